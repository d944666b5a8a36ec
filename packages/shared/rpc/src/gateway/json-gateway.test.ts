import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { createServer, request, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { posixOnly } from "@leaderlab/files/testing";
import * as lnd from "@leaderlab/proto/lnd";
import { implement } from "../routing/handler.ts";
import { createRouter } from "../routing/router.ts";
import { createJsonGateway } from "./json-gateway.ts";

test(
  "a stream that waits for its client leaves no listener behind, and ends when the client goes",
  posixOnly,
  async () => {
    const events = new EventEmitter();
    const left = once(events, "left");
    let sent = 0;
    const state = implement(lnd.state, {
      /** Streams endlessly, in messages larger than the socket buffer. */
      async *SubscribeState() {
        try {
          for (;;) {
            sent += 1;
            yield { state: "LOCKED" };
          }
        } finally {
          events.emit("left");
        }
      },
    });
    const router = createRouter({ implementations: [state], onFault: assert.ifError });
    const gateway = createJsonGateway(router, {
      unary: { emitUnset: true, separator: "," },
      stream: { emitUnset: true, separator: "," },
      ignoreUnknown: false,
      errorSpace: " ",
      errorDetails: true,
      maxBodyBytes: 1000,
      metadataKey: () => undefined,
    });
    let response: ServerResponse | undefined;
    const waits: number[] = [];
    const server = createServer((incoming, outgoing) => {
      response = outgoing;
      outgoing.on("drain", () => waits.push(outgoing.listenerCount("close")));
      gateway(incoming, outgoing);
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    const outgoing = request({ host: "127.0.0.1", port, path: "/v1/state/subscribe" }).end();
    const [incoming] = await once(outgoing, "response");
    incoming.resume();
    while (waits.length < 20) await once(response as ServerResponse, "drain");
    assert.equal(new Set(waits).size, 1, `listeners for its end: ${waits}`);
    incoming.pause();
    outgoing.on("error", () => {});
    outgoing.destroy();
    await left;
    assert.ok(sent > 0);
    assert.equal(response?.listenerCount("drain"), 1, "that of this test");
    server.close();
  },
);

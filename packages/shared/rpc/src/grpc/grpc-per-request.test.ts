import assert from "node:assert/strict";
import { test } from "node:test";
import type { StreamReader } from "../http2/call-stream.ts";
import type { Exchange } from "./grpc-exchange.ts";
import { servePerRequest } from "./grpc-per-request.ts";

/** Lets every promise that can settle do so. */
const turn = () => new Promise((resolve) => setImmediate(resolve));

test("a client that does not read holds back the next request, also after a response that came late", async () => {
  const requests = [Buffer.from("one"), Buffer.from("two")];
  const sent: string[] = [];
  const answered: string[] = [];
  let drain: () => void = () => {};
  let client: StreamReader | undefined;
  const exchange = {
    endpoint: { method: { decodeRequest: String, encodeResponse: String } },
    stream: {
      isPaused: false,
      onClose() {},
      read: (reader: StreamReader) => {
        client = reader;
      },
    },
    reader: { bufferedBytes: 0, push() {}, next: () => requests.shift() },
    reply: {
      isFinished: false,
      send(response: string) {
        sent.push(response);
        return false;
      },
      drained: () =>
        new Promise<void>((resolve) => {
          drain = resolve;
        }),
    },
    startDeadline: () => undefined,
  };
  servePerRequest(exchange as unknown as Exchange, {
    admit: () => undefined,
    answer(request) {
      answered.push(String(request));
      return Promise.resolve(`to ${request}`);
    },
    end() {},
  });
  client?.data(Buffer.alloc(0));
  await turn();
  assert.deepEqual([answered, sent], [["one"], ["to one"]]);
  drain();
  await turn();
  assert.deepEqual(sent, ["to one", "to two"]);
});

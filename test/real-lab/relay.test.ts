// Tests the relay in front of a simulated node or, with LEADERLAB_TEST_REAL set to a folder, a real one.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createSecureServer, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { after, describe, test } from "node:test";
import { startLab } from "@leaderlab/lab-core";
import { CallErrors, type CallHook } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { type LndRelayOptions, startLndRelay } from "@leaderlab/real-lnd/relay";
import { RpcError } from "@leaderlab/rpc";
import { createRpcClient } from "@leaderlab/rpc/client";
import {
  callGrpc,
  callRest,
  callWebSocket,
  frame,
  type Method,
  type Server,
  transports,
} from "./relay-clients.ts";

const { AddInvoice, GetInfo, ListInvoices, LookupInvoice, SignMessage } = lnd.lightning.methods;
const { HtlcInterceptor, SendPaymentV2, TrackPaymentV2 } = lnd.router.methods;

const lab = await startLab({ real: process.env["LEADERLAB_TEST_REAL"] ?? false, web: false });
after(() => lab.stop());
const key = readFileSync(join(dirname(lab.certPath), "tls.key"));
const direct: Server = { ...findOwnPorts(), cert: Buffer.from(lab.cert), macaroon: lab.macaroon };

/** A real node's log has the ports that bypass the lab's own relay. */
function findOwnPorts() {
  const { nodes, program } = lab.status();
  const log = program.startsWith("real") ? readFileSync(nodes[0]?.logPath ?? "", "utf8") : "";
  return {
    rpcAddress:
      /RPC server listening on (\S+)/.exec(log)?.[1] ??
      lab.grpcHost.replace("localhost", "127.0.0.1"),
    restAddress: /gRPC proxy started at (\S+)/.exec(log)?.[1] ?? new URL(lab.restUrl).host,
  };
}

/** Starts a relay whose hook passes everything, unless `hook` says otherwise. */
async function startRelay(hook: Partial<CallHook> = {}, options: Partial<LndRelayOptions> = {}) {
  const seen: string[] = [];
  const ended = Promise.withResolvers<string>();
  const note = (text: string) => {
    seen.push(text);
    return "pass" as const;
  };
  const relay = await startLndRelay({
    ...{ ...direct, key },
    observe: () => ({
      hook: { response: () => "pass", status: () => "pass", ...hook },
      interceptors: [
        {
          request: (message) => note(`request ${Object(message).memo ?? ""}`),
          response: (message) => note(`response ${Object(message).status ?? ""}`),
          end: (error) => ended.resolve(error?.code ?? "OK"),
        },
      ],
    }),
    onUnknown: (kind, name, error) => seen.push(`${kind} ${name}: ${error?.code ?? "OK"}`),
    ...options,
  });
  return { ...direct, ...relay, seen, ended: ended.promise, [Symbol.asyncDispose]: relay.close };
}

const createOrder = async (outcome: "settle" | "hold" = "settle") => {
  const { invoice, paymentHash } = await lab.counterparty.createInvoice({ satoshis: 10, outcome });
  return { invoice, paymentHash, order: { payment_request: invoice, timeout_seconds: 60 } };
};
const encode = (method: Method, request: object) => frame(method.encodeRequest(request));

describe("the app gets the same reply as without the relay", async () => {
  const { invoice, paymentHash } = await createOrder();
  await lab.counterparty.pay(invoice, { from: "lnd" });
  const [hash, unknownHash] = [Buffer.from(paymentHash, "hex"), Buffer.alloc(32, 7)];
  const track = (bytes: Buffer) => `GET /v2/router/track/${bytes.toString("base64url")}=`;

  const grpcCalls: Readonly<Record<string, [string, Buffer]>> = {
    // lnd encodes a map in a random order, and this response has none.
    "a response": [SignMessage.path, encode(SignMessage, { msg: hash })],
    "an error": [LookupInvoice.path, encode(LookupInvoice, { r_hash: unknownHash })],
    "a stream": [TrackPaymentV2.path, encode(TrackPaymentV2, { payment_hash: hash })],
    "a stream's error": [
      TrackPaymentV2.path,
      encode(TrackPaymentV2, { payment_hash: unknownHash }),
    ],
    "a malformed request": [GetInfo.path, frame(Buffer.from([0xff]))],
    "a missing method": ["/lnrpc.Lightning/NextYear", frame(Buffer.alloc(0))],
  };
  for (const [name, [path, body]] of Object.entries(grpcCalls)) {
    test(`gRPC: ${name}`, async () => {
      await using relay = await startRelay();
      assert.deepEqual(await callGrpc(relay, path, body), await callGrpc(direct, path, body));
    });
  }

  const restCalls: Readonly<Record<string, [string, string?]>> = {
    "a response": [`GET /v1/payreq/${invoice}`],
    "a query": ["GET /v1/payments?max_payments=1&reversed=true"],
    "an error": [`GET /v1/invoice/${unknownHash.toString("hex")}`],
    "a stream": [track(hash)],
    "a stream's error": [track(unknownHash)],
    "a field that lnd rejects": ["POST /v1/invoices", '{"next_year": 1}'],
    "malformed JSON": ["POST /v1/invoices", "{"],
    "a missing route": ["GET /v9/next-year"],
  };
  for (const [name, [route, body]] of Object.entries(restCalls)) {
    test(`REST and WebSocket: ${name}`, async () => {
      await using relay = await startRelay();
      assert.deepEqual(await callRest(relay, route, body), await callRest(direct, route, body));
      if (route.includes("?") || body === "{") return;
      const messages = await callWebSocket(direct, route, body);
      assert.deepEqual(await callWebSocket(relay, route, body), messages);
      assert.equal(messages.length, 1);
    });
  }
});

test("a field that leaderlab does not know arrives in both directions, in a message of any size", async () => {
  const echo = createSecureServer({ cert: direct.cert, key });
  echo.on("stream", async (stream: ServerHttp2Stream) => {
    stream.respond({ ":status": 200 }, { waitForTrailers: true });
    stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": 0, "next-year": "yes" }));
    stream.end(await buffer(stream));
  });
  await once(echo.listen(0, "127.0.0.1"), "listening");
  using _stop = { [Symbol.dispose]: () => void echo.close() };
  const rpcAddress = `127.0.0.1:${(echo.address() as AddressInfo).port}`;
  await using relay = await startRelay({}, { rpcAddress });
  // Field 999 is true, and field 1 is longer than many HTTP/2 frames.
  const known = AddInvoice.encodeRequest({ memo: "x".repeat(3_000_000) });
  const body = frame(Buffer.concat([Buffer.from([0xb8, 0x3e, 1]), known]));
  for (const path of [AddInvoice.path, "/lnrpc.Lightning/NextYear"]) {
    const { bytes, trailers } = await callGrpc(relay, path, body);
    assert.ok(bytes.equals(body));
    assert.deepEqual(trailers, { "grpc-status": "0", "next-year": "yes" });
  }
  assert.equal(relay.seen.at(-1), "method /lnrpc.Lightning/NextYear: OK");
});

test("a two-way stream stays open, and its connection ends with the relay", async () => {
  const opened = Promise.withResolvers<void>();
  const observe = () => {
    opened.resolve();
    return { interceptors: [] };
  };
  await using relay = await startRelay({}, { observe });
  const client = createRpcClient(relay.rpcAddress, { ca: relay.cert });
  using _close = { [Symbol.dispose]: () => client.close() };
  const settings = { metadata: { macaroon: relay.macaroon } };
  const ended = Array.fromAsync(client.bidi(HtlcInterceptor, settings));
  await opened.promise;
  await client.unary(ListInvoices, {}, settings);
  await Promise.all([assert.rejects(ended, { code: "UNAVAILABLE" }), relay.close()]);
});

for (const [transport, send] of Object.entries(transports)) {
  const hasInvoice = async (memo: string) =>
    (await callRest(direct, "GET /v1/invoices?reversed=true")).text.includes(memo);

  /** Makes a call, and gives up on it once a hook has lost that part. */
  async function interrupt(
    part: "request" | "response" | "status",
    method: Method,
    request: object,
  ) {
    const app = new AbortController();
    const lose = () => {
      setImmediate(() => app.abort());
      return "lose";
    };
    await using relay = await startRelay({ [part]: lose });
    const received = await send(relay, method, request, app.signal).catch(() => "");
    return { received, code: await relay.ended, seen: relay.seen };
  }

  describe(transport, () => {
    test("the observers get a copy of the request and of each response", async () => {
      await using relay = await startRelay();
      await send(relay, SendPaymentV2, (await createOrder()).order);
      assert.equal(await relay.ended, "OK");
      assert.match(relay.seen.join(), /^request ,(response IN_FLIGHT,)+response SUCCEEDED$/);
    });

    test("a lost request has no effect", async () => {
      const memo = `lost over ${transport}`;
      assert.deepEqual(await interrupt("request", AddInvoice, { memo }), {
        received: "",
        code: "CANCELLED",
        seen: [],
      });
      assert.equal(await hasInvoice(memo), false);
    });

    test("a call whose response is lost has its effect", async () => {
      const memo = `unanswered over ${transport}`;
      const { received, code, seen } = await interrupt("response", AddInvoice, { memo });
      assert.doesNotMatch(received, /lnbcrt/);
      assert.deepEqual([code, seen], ["CANCELLED", [`request ${memo}`]]);
      assert.equal(await hasInvoice(memo), true);
    });

    test("a lost error leaves the call hanging", async () => {
      const { received, code } = await interrupt("status", SendPaymentV2, { payment_request: "x" });
      assert.deepEqual([received, code], ["", "CANCELLED"]);
    });

    test("a request that a hook delivers after the app has gone still takes effect", async () => {
      const memo = `late over ${transport}`;
      const app = new AbortController();
      const observe: LndRelayOptions["observe"] = ({ signal }) => ({
        interceptors: [
          {
            async request() {
              app.abort();
              await once(signal, "abort");
              return "pass" as const;
            },
            end: () => ended.resolve(),
          },
        ],
      });
      const ended = Promise.withResolvers<void>();
      await using relay = await startRelay({}, { observe });
      await send(relay, AddInvoice, { memo }, app.signal).catch(() => {});
      await ended.promise;
      assert.equal(await hasInvoice(memo), true);
    });

    test("a hook can end a payment's call with an error, and the payment goes on", async () => {
      const { invoice, order } = await createOrder("hold");
      const abort = new AbortController();
      const error = new RpcError("UNAVAILABLE", "upstream request timeout");
      const response = () => {
        setImmediate(() => abort.abort(error));
        return "pass" as const;
      };
      await using relay = await startRelay({ signal: abort.signal, response });
      assert.match(await send(relay, SendPaymentV2, order), /upstream request timeout/);
      assert.equal(await relay.ended, "UNAVAILABLE");
      assert.equal((await lab.counterparty.settleInvoice(invoice)).state, "settled");
    });
  });
}

test("a WebSocket that is refused before its upgrade gets the error as a message", async () => {
  const errors = new CallErrors();
  const take = () => new RpcError("UNAVAILABLE", "out of order");
  errors.add({ paths: [GetInfo.path], responses: undefined, take, onEnd() {} });
  await using relay = await startRelay(
    {},
    { observe: (call) => ({ hook: errors.wrap(call, undefined), interceptors: [] }) },
  );
  const messages = await callWebSocket(relay, "GET /v1/getinfo");
  assert.match(messages.join(), /"code":14,"message":"out of order"/);
});

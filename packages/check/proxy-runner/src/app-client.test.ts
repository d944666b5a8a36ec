import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { gzipSync } from "node:zlib";
import { parseMacaroon } from "@leaderlab/lnd-node/macaroon";
import { WebSocketServer } from "ws";
import { awaitResponse, type Transport } from "./app-client.ts";
import { type LndCall, lndCalls } from "./lnd-calls.ts";

/** Starts a plain HTTP server in place of a proxy, and returns a function that calls it. */
async function serve(context: TestContext, respond?: RequestListener) {
  const server = createServer(respond).listen(0, "127.0.0.1");
  context.after(() => void server.close().closeAllConnections());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const endpoint = { host: "127.0.0.1", port, isTls: false, prefix: "/lnd" };
  const options = { signal: new AbortController().signal, acceptsGzip: true };
  const call = (transport: Transport, lndCall: LndCall) =>
    awaitResponse<{ seen: string[] }>(transport, endpoint, lndCall, options);
  return { server, call };
}

test("a REST call has a macaroon, and its fields are in the path, the query or the body", async (t) => {
  const { call } = await serve(t, async (request, response) => {
    parseMacaroon(Buffer.from(String(request.headers["grpc-metadata-macaroon"]), "hex"));
    const body = JSON.stringify({ seen: [request.method, request.url, await text(request)] });
    response.writeHead(200, { "Content-Encoding": "gzip" }).end(gzipSync(body));
  });
  for (const [lndCall, expected] of [
    [lndCalls.listInvoices(3), "GET /lnd/v1/invoices?num_max_invoices=3 "],
    [lndCalls.lookupUnknownInvoice, `GET /lnd/v1/invoice/${"ab".repeat(32)} `],
    [lndCalls.signMessage(3), 'POST /lnd/v1/signmessage {"msg":"AAAA"}'],
  ] as const)
    assert.equal((await call("rest", lndCall)).seen?.join(" "), expected);
});

test("an error page, a stream's error and a reset each become a one-line error", async (t) => {
  const { call } = await serve(t, ({ url = "", socket }, response) => {
    if (url.includes("getinfo"))
      response.writeHead(413).end("<title>413</title>\n<h1>Too\nLarge</h1>");
    else if (url.includes("state")) response.end('{"result":{}}\n{"error":{"code":2}}\n');
    else response.writeHead(200).write("{", () => socket.resetAndDestroy());
  });
  await assert.rejects(call("rest", lndCalls.getInfo), { message: "413 Too Large" });
  await assert.rejects(call("rest", lndCalls.subscribeState), { message: '{"code":2}' });
  await assert.rejects(call("rest", lndCalls.listInvoices(1)), { code: "ECONNRESET" });
  await assert.rejects(call("webSocket", lndCalls.getInfo), /status 413 instead of 101/);
});

test("a browser's WebSocket has the macaroon in its subprotocol, and a POST is its first message", async (t) => {
  const { server, call } = await serve(t);
  const sockets = new WebSocketServer({ server });
  sockets.on("connection", async (socket, { url, headers }) => {
    const protocol = headers["sec-websocket-protocol"]?.split("+")[0];
    const seen = [url, protocol, String((await once(socket, "message"))[0])];
    socket.send(JSON.stringify({ result: { seen } }), () => socket.close());
  });
  assert.deepEqual((await call("browserWebSocket", lndCalls.addInvoice("a"))).seen, [
    "/lnd/v1/invoices?method=POST",
    "Grpc-Metadata-Macaroon",
    '{"memo":"a"}',
  ]);
});

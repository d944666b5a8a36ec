import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import { request } from "node:https";
import type { AddressInfo } from "node:net";
import { pipeline } from "node:stream";
import { buffer } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { findFreePort } from "@leaderlab/rpc/ports";
import { proxyContract } from "./proxy-contract.ts";

interface Behavior {
  /** How often a request is sent if its connection breaks. Default: 1. */
  readonly attempts?: number;
  readonly headers?: IncomingHttpHeaders;
  readonly isStrict?: boolean;
  /** The requests that the proxy answers itself, with an empty object. */
  readonly answers?: (client: IncomingMessage) => boolean;
}

/**
 * Runs the steady state on a proxy that forwards REST to the first node, and knows no WebSockets.
 * Resolves with the remarks of the pass.
 */
async function runSteady(t: TestContext, behavior: Behavior) {
  const { attempts = 1, headers, isStrict = false, answers } = behavior;
  const [host, port] = ["127.0.0.1", await findFreePort({ count: 4 })];
  const places = [0, 2].map((at) => ({ host, restPort: port + at, grpcPort: port + at + 1 }));
  const forward = async (client: IncomingMessage) => {
    const { method, url: path } = client;
    const merged = { ...client.headers, upgrade: undefined, connection: undefined, ...headers };
    const kept = Object.fromEntries(Object.entries(merged).filter(([, value]) => value));
    const options = { host, port, method, path, headers: kept, rejectUnauthorized: false };
    const body = await buffer(client);
    for (let attempt = 0; attempt < attempts; attempt++) {
      const sent = request(options).on("error", () => {});
      const [response] = await once(sent.end(body), "response").catch(() => []);
      if (response !== undefined) return response as IncomingMessage;
    }
    return undefined;
  };
  const proxy = createServer(async (client, reply) => {
    if (answers?.(client)) return void client.resume().on("end", () => reply.end("{}"));
    const response = await forward(client);
    if (response === undefined) reply.writeHead(502).end();
    else pipeline(response, reply.writeHead(response.statusCode ?? 502), () => {});
  }).listen(0, host);
  t.after(() => void proxy.close().closeAllConnections());
  await once(proxy, "listening");
  const entrances = { rest: { host, port: (proxy.address() as AddressInfo).port, isTls: false } };
  const remarks: string[] = [];
  const context = { skip: () => {}, diagnostic: (line: string) => remarks.push(line) };
  const [steady] = proxyContract({ scenarios: ["steady"], isStrict }).cases;
  await steady?.run({ entrances, places }, context);
  return remarks.join("\n");
}

test("a user's own proxy carries an app's traffic", { concurrency: true }, async (suite) => {
  await Promise.all([
    suite.test("a pass names what was carried, even with the proxy's own macaroon", async (t) => {
      const remarks = await runSteady(t, { headers: { "grpc-metadata-macaroon": "0201" } });
      assert.match(remarks, /^Carried over REST: macaroons, .*large responses and subscriptions\./);
      assert.match(remarks, /^not met: WebSockets get through over REST: .* instead of 101$/m);
    }),
    suite.test("a warning fails with isStrict", (t) =>
      assert.rejects(runSteady(t, { isStrict: true }), /PROXY010: A WebSocket needs/),
    ),
    suite.test("a repeated write fails", (t) =>
      assert.rejects(runSteady(t, { attempts: 2 }), /made 2 invoices.*PROXY008/s),
    ),
    suite.test("a dropped macaroon fails", (t) =>
      assert.rejects(
        runSteady(t, { headers: { "grpc-metadata-macaroon": undefined } }),
        /expected 1 macaroon, got 0.*PROXY009/s,
      ),
    ),
  ]);
});

test("only lnd's responses count", { concurrency: true }, async (suite) => {
  await Promise.all([
    suite.test("a server that never calls lnd fails", (t) =>
      assert.rejects(
        runSteady(t, { answers: ({ url = "" }) => !url.includes("subscribe") }),
        /the leader responds to every request: .* not from one of the lab's nodes/,
      ),
    ),
    suite.test("calls that the proxy answers itself are not carried", async (t) => {
      const remarks = await runSteady(t, { answers: ({ method }) => method !== "GET" });
      assert.doesNotMatch(remarks, /^Carried over REST: .*(write|DELETE|subservers|large req)/m);
      assert.match(remarks, /^not met: writes get through .* never reached a node$/m);
      assert.match(remarks, /^not met: large requests get through .* never reached a node$/m);
    }),
    suite.test("a pass says that no write with a lost response reached a node", async (t) => {
      let writes = 0;
      const answers = ({ method, url }: IncomingMessage) =>
        method === "POST" && url === "/v1/invoices" && ++writes > 1;
      assert.match(await runSteady(t, { answers }), /^Not checked over REST: whether a write/m);
    }),
  ]);
});

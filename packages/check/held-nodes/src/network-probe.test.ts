import assert from "node:assert/strict";
import { after, test } from "node:test";
import type { HeldState } from "@leaderlab/check-model";
import { type NetworkAction, runNetworkProbe } from "./network-probe.ts";
import { createNodePool } from "./node-pool.ts";
import type { HttpRequest, SimulatedNode } from "./simulated-node.ts";

const nodes = createNodePool();
after(() => nodes.stop());

const get = (path: string, scheme: "http" | "https" = "https"): NetworkAction => ({
  kind: "http",
  scheme,
  port: 8080,
  path,
  headers: [],
});
const tcp = (port: number): NetworkAction => ({ kind: "tcp", port });
const grpc: NetworkAction = { kind: "grpc", port: 10_009, service: "" };

/** Whether it passes, and a part of what it saw. */
const seen: readonly (readonly [NetworkAction, HeldState, boolean, string])[] = [
  [get("/v1/state"), "WAITING_TO_START", true, '{"state":"WAITING_TO_START"}'],
  [get("/v1/state", "http"), "SERVER_ACTIVE", false, "HTTP 400 Client sent an HTTP request to"],
  [get("/v1/state/"), "SERVER_ACTIVE", false, "HTTP 404"],
  [get("/v1/getinfo"), "SERVER_ACTIVE", false, "HTTP 500"],
  [get("/v1/unlockwallet"), "LOCKED", false, "HTTP 501"],
  [get("/v1/state/subscribe"), "SERVER_ACTIVE", false, "no response"],
  [{ ...get("/v1/state"), port: 10_009 }, "SERVER_ACTIVE", false, "not HTTP"],
  [get("/v1/state"), "hanging", false, "no response"],
  [get("/v1/state"), "nothing-listening", false, "connection refused"],
  [tcp(10_009), "WAITING_TO_START", true, "connected"],
  [tcp(9735), "WAITING_TO_START", false, "connection refused"],
  [tcp(9735), "SERVER_ACTIVE", true, "connected"],
  [tcp(8080), "stopped-leader", true, "connected"],
  [grpc, "SERVER_ACTIVE", false, "TLS"],
];

test("the kubelet's probes get what lnd answers", async () => {
  for (const [action, state, isSuccess, output] of seen) {
    const outcome = await runNetworkProbe(action, await nodes.node(state));
    assert.equal(outcome.isSuccess, isSuccess, `${JSON.stringify(action)} in ${state}`);
    assert.ok(outcome.detail.includes(output), outcome.detail);
  }
});

/** What the kubelet makes of a server that answers in this way. */
const answered = (rest: SimulatedNode["rest"], action = get("/", "http")) =>
  runNetworkProbe(action, { connects: () => true, rest });
const reply = (status: number, ...headers: [string, string][]) => ({ status, headers, body: "" });

test("from 200 to 399 is success, and the rest is not", async () => {
  for (const status of [200, 204, 304, 399, 400, 404, 500, 501]) {
    const { isSuccess } = await answered(async () => reply(status));
    assert.equal(isSuccess, status < 400, String(status));
  }
});

test("path, query and headers are sent as written, with the kube-probe user agent", async () => {
  let seen: HttpRequest | undefined;
  const headers = [
    ["X-A", "1"],
    ["User-Agent", "mine"],
  ] as const;
  const action = { ...get("/v1/state/?a=%2F&b"), headers } as NetworkAction;
  await answered(async (request) => {
    seen = request;
    return reply(200);
  }, action);
  assert.equal(`${seen?.method} ${seen?.path}`, "GET /v1/state/?a=%2F&b");
  const given = { "user-agent": "mine", accept: "*/*", connection: "close", "x-a": "1" };
  assert.deepEqual(Object.fromEntries(seen?.headers ?? []), given);
});

test("a redirect is followed on the same host, and counts as success to another", async () => {
  const redirected = (location: string) =>
    answered(async ({ path }) =>
      path === "/end" ? reply(503) : reply(302, ["Location", location]),
    );
  assert.equal((await redirected("/end")).isSuccess, false);
  assert.deepEqual(await redirected("http://example.com/end"), {
    isSuccess: true,
    detail: "HTTP 302, redirected to example.com, not followed",
  });
  assert.equal((await redirected("/again")).detail, "stopped after 10 redirects");
});

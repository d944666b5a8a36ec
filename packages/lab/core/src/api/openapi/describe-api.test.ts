import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import * as z from "zod";
import type { Lab } from "../../running/lab.ts";
import { startLab } from "../../start-lab.ts";
import { describeApi } from "./describe-api.ts";

const { paths, components } = describeApi();

let lab: Lab;
before(async () => {
  lab = await startLab({ nodes: 2 });
  await lab.fault({ kind: "blackhole", link: "lnd-2:etcd" });
});
after(() => lab.stop());

test("each route describes the parameters of its path", () => {
  for (const [path, operations] of Object.entries(paths)) {
    for (const { parameters = [] } of Object.values(operations)) {
      const described = parameters.filter((parameter) => parameter.in === "path");
      assert.deepEqual(
        described.map(({ name }) => `{${name}}`),
        path.match(/\{\w+\}/g) ?? [],
        path,
      );
    }
  }
});

describe("replies are as described", () => {
  before(async () => {
    const headers = { "content-type": "application/json" };
    await fetch(new URL("/api/programs", lab.apiUrl), {
      method: "POST",
      headers,
      body: '{"name":"app"}',
    });
  });
  for (const [path, { get }] of Object.entries(paths)) {
    const content = get?.responses["200"] as { readonly content: Record<string, object> };
    if (get === undefined || !("application/json" in content.content)) continue;
    test(`GET ${path}`, async () => {
      const { schema } = content.content["application/json"] as { readonly schema: object };
      const name = path.startsWith("/api/nodes/") ? "lnd-1" : "app";
      const response = await fetch(new URL(path.replace("{name}", name), lab.apiUrl));
      assert.equal(response.status, 200);
      z.fromJSONSchema(withDefinitions(schema)).parse(await response.json());
    });
  }
});

/** The schemas that are referred to, where zod looks for them. */
function withDefinitions(schema: object) {
  const text = JSON.stringify({ ...schema, $defs: components.schemas });
  return JSON.parse(text.replaceAll("#/components/schemas/", "#/$defs/"));
}

test("the health and the metrics of a running cluster can be read", async () => {
  const health = await fetch(new URL("/health", lab.apiUrl));
  assert.deepEqual([health.status, await health.json()], [200, { status: "ok" }]);
  const metrics = await (await fetch(new URL("/metrics", lab.apiUrl))).text();
  assert.match(metrics, /^leaderlab_node_up\{node="lnd-1"\} 1$/m);
  assert.match(metrics, /^leaderlab_faults \d+$/m);
});

test("actions and knobs apply to peers and to the leader, as described", async () => {
  const ask = (method: string, path: string, body = "") =>
    fetch(new URL(`/api/nodes/${path}`, lab.apiUrl), { method, body });
  const act = async (path: string) => JSON.parse(await (await ask("POST", path)).text());
  const { Snapshot, Peer } = components.schemas;
  const paused = await act("alice/pause");
  assert.deepEqual([paused.node, paused.peers[0].isPaused], ["alice", true]);
  assert.deepEqual(Object.keys(paused.peers[0]), Peer["required"]);
  assert.deepEqual(Object.keys(paused).sort(), Object.keys(Snapshot["properties"] ?? {}).sort());
  assert.equal((await act("alice/resume")).peers[0].isPaused, false);
  assert.equal((await ask("PATCH", "alice/knobs", '{"holdIn":null}')).status, 200);
  assert.equal((await act("alice/kill")).peers[0].status, "stopped");
  assert.equal((await act("lnd/kill")).node, "lnd-1");
  assert.equal((await ask("POST", "lnd/kill")).status, 409);
  assert.equal((await ask("PATCH", "lnd/knobs", "{}")).status, 409);
});

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { type Cluster, networkOf, startCluster } from "@leaderlab/cluster";
import { Ledger } from "@leaderlab/ledger";
import type { Router } from "express";
import * as z from "zod";
import { type Playground, startPlayground } from "../playground.ts";
import { createApi } from "../routes/api.ts";
import { serviceRoutes } from "../routes/service-routes.ts";
import { describeApi } from "./describe-api.ts";

const { paths, components } = describeApi();

let cluster: Cluster;
let playground: Playground;
before(async () => {
  cluster = await startCluster({ nodes: 2 });
  await cluster.inject({ kind: "blackhole", link: "lnd-2:etcd" });
  const clock = createRealClock();
  const network = networkOf(new Ledger(() => clock.unixNow()), cluster, []);
  playground = await startPlayground({ cluster, network, clock, port: 0 });
});
after(async () => {
  await playground.stop();
  await cluster.stop();
});

/** Each route as `get /api/faults/{id}`, those of routers within it too. */
function routesOf(router: Router, prefix: string): readonly string[] {
  return router.stack.flatMap((layer) => {
    const { route, handle } = layer;
    if (route === undefined) {
      return "stack" in handle ? routesOf(handle as unknown as Router, prefix) : [];
    }
    const path = `${prefix}${route.path}`.replaceAll(/:(\w+)/g, "{$1}");
    return route.stack.map(({ method }) => `${method} ${path}`);
  });
}

test("it names every route, and no other", () => {
  const { router, close } = createApi(cluster, createRealClock());
  const routes = new Set([...routesOf(router, "/api"), ...routesOf(serviceRoutes(cluster), "")]);
  const described = Object.entries(paths).flatMap(([path, methods]) =>
    Object.keys(methods).map((method) => `${method} ${path}`),
  );
  assert.deepEqual(described.toSorted(), [...routes].toSorted());
  close();
});

describe("replies are as described", () => {
  before(async () => {
    const headers = { "content-type": "application/json" };
    await fetch(new URL("/api/programs", playground.url), {
      method: "POST",
      headers,
      body: '{"name":"app"}',
    });
  });
  for (const [path, { get }] of Object.entries(paths)) {
    const content = get?.responses["200"] as { readonly content: Record<string, object> };
    if (get === undefined || !("application/json" in content.content)) continue;
    // Only `leaderlab up` serves these, and its tests check the replies.
    if (path === "/api/lab" || path === "/api/network") continue;
    test(`GET ${path}`, async () => {
      const { schema } = content.content["application/json"] as { readonly schema: object };
      const response = await fetch(new URL(path.replace("{name}", "app"), playground.url));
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
  const health = await fetch(new URL("/health", playground.url));
  assert.deepEqual([health.status, await health.json()], [200, { status: "ok" }]);
  const metrics = await (await fetch(new URL("/metrics", playground.url))).text();
  assert.match(metrics, /^leaderlab_node_up\{node="lnd-1"\} 1$/m);
  assert.match(metrics, /^leaderlab_faults \d+$/m);
});

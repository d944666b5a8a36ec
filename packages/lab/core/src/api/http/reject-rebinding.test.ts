import assert from "node:assert/strict";
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { startCluster } from "@leaderlab/cluster-core";
import { startApiServer } from "../api-server.ts";
import type { ApiServerOptions } from "../api-server-options.ts";

/** Serves a lab, and returns the status of a request with each `Host` header. */
async function requestAs(
  hosts: readonly string[],
  path: string,
  options: Pick<ApiServerOptions, "connection"> = {},
) {
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 0 });
  // The lab treats this spelling of 127.0.0.1 as an external address, so the test exposes nothing.
  const server = { cluster, clock: createRealClock(), host: "127.1", port: 0, hasPage: false };
  await using api = await startApiServer({ ...server, ...options });
  const statuses: unknown[] = [];
  for (const host of hosts) {
    const request = get(`${api.url}${path}`, { headers: { host }, agent: false });
    const [response] = (await once(request, "response")) as [IncomingMessage];
    statuses.push(response.resume().statusCode);
  }
  return statuses;
}

const localHosts = [
  "192.168.1.5:5170",
  "[fd00::1]:5170",
  "lab:5170",
  "Laptop.local.",
  "host.docker.internal",
];
const publicHosts = ["example.com:5170", "127.0.0.1.example.com", "lab.local.example.com."];

test("on an external address, the macaroons and calls are served only under local names", async () => {
  for (const path of ["api/connections", "API/Connections/", "api/calls"]) {
    assert.deepEqual(await requestAs([...localHosts, ...publicHosts], path), [
      ...localHosts.map(() => 200),
      ...publicHosts.map(() => 403),
    ]);
  }
});

test("other routes accept any name, unless the lab was started for apps to connect to", async () => {
  assert.deepEqual(await requestAs(["example.com"], "api/snapshot"), [200]);
  const statuses = await requestAs(["example.com", "lab"], "api/snapshot", { connection: {} });
  assert.deepEqual(statuses, [403, 200]);
});

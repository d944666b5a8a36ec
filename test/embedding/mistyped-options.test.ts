import assert from "node:assert/strict";
import { test } from "node:test";
import { checkCommand, probeContract } from "@leaderlab/check-core";
import { startHeldLab } from "@leaderlab/check-held-nodes";
import { createVirtualClock } from "@leaderlab/clock";
import { startCluster } from "@leaderlab/cluster-core";
import { startMemoryCluster } from "@leaderlab/cluster-core/memory";
import { startLnd, startNetwork } from "@leaderlab/cluster-core/standalone";
import { createEtcd3Client } from "@leaderlab/election-client/etcd3";
import { startEtcd } from "@leaderlab/etcd-server";
import { startLeaderProxy } from "@leaderlab/leader-proxy";

/** Bypasses the type checker, as a JavaScript caller would. */
const untyped = (options: object) => options as never;

test("every function rejects a mistyped option before starting anything, and suggests the right name", async () => {
  const calls: readonly (readonly [meant: string, call: () => unknown])[] = [
    ["port", () => startEtcd(untyped({ prot: 1 }))],
    ["listen.socketPath", () => startEtcd(untyped({ listen: [{ socketpath: "/tmp/s" }] }))],
    ["holdIn", () => startLnd(untyped({ holdin: "LOCKED" }))],
    ["channels.capacity", () => startNetwork(untyped({ channels: [{ capacitty: 5 }] }))],
    ["nodes", () => startCluster(untyped({ node: 2 }))],
    ["proxy.restPort", () => startCluster(untyped({ proxy: { restport: 1 } }))],
    ["ttl", () => startMemoryCluster(untyped({ seed: 1, TTL: 5 }))],
    ["backends", () => startLeaderProxy(untyped({ backend: [] }))],
    ["timeoutMs", () => probeContract(untyped({ timeout: 5 }))],
    ["isLintOnly", () => checkCommand("true", untyped({ lintOnly: true }))],
    ["random", () => startHeldLab(untyped({ clock: createVirtualClock(), rnadom: 1 }))],
    ["endpoints", () => createEtcd3Client(untyped({ endpoint: "127.0.0.1:2379" }))],
  ];
  for (const [meant, call] of calls) {
    const message = new RegExp(`: there is no option \\S+; did you mean ${meant}\\?$`);
    await assert.rejects(async () => call(), { name: "TypeError", message }, meant);
  }
});

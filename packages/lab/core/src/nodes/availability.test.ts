import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeCluster, nodeStates } from "../testing/fake-cluster.ts";
import { findProblem, getAvailability, needNodes } from "./availability.ts";

const { assign } = Object;

test("a call acts if its nodes are ready, rejects if one is offline, and otherwise waits", () => {
  const states: readonly (readonly [(cluster: FakeCluster) => unknown, string, RegExp?])[] = [
    [() => {}, "acts"],
    [({ etcd }) => assign(etcd, { isRunning: false }), "acts"],
    [({ first }) => assign(first, nodeStates.killed), "waits", /^no leader serves yet/],
    [({ first }) => assign(first, { isPaused: true }), "waits", /^no leader serves yet/],
    [({ first }) => assign(first, { status: "stopping" }), "waits", /^no leader serves yet/],
    [({ alice }) => assign(alice, nodeStates.starting), "waits", /^alice does not serve yet/],
    [({ alice }) => assign(alice, { isPaused: true }), "rejects", /^alice is paused/],
    [
      ({ first, second }) => [assign(first, nodeStates.killed), assign(second, { isPaused: true })],
      "rejects",
      /^lnd-1 is killed .*; lnd-2 is paused/,
    ],
    [
      (cluster) => {
        cluster.alice.isPaused = true;
        cluster.inject({ kind: "pause", node: "alice" }, 500);
      },
      "waits",
      /^alice does not serve yet/,
    ],
    [
      (cluster) => {
        cluster.first.flags = ["--db.backend=etcd"];
        cluster.inject({ kind: "blackhole", link: "lnd-1:etcd" });
      },
      "waits",
      /^the link lnd-1:etcd is partitioned/,
    ],
    [
      ({ first, etcd }) => [assign(first, nodeStates.killed), assign(etcd, { isPaused: true })],
      "is blocked",
      /etcd is paused/,
    ],
  ];
  for (const [arrange, expected, expectedProblem = /^$/] of states) {
    const cluster = new FakeCluster();
    arrange(cluster);
    const names = ["lnd", "alice"];
    const { isMet, findObstacle } = needNodes(cluster, () => names);
    const problem = findProblem(cluster, names);
    const unmet = findObstacle() === undefined ? "waits" : "is blocked";
    assert.equal(isMet() ? (problem ? "rejects" : "acts") : unmet, expected, String(arrange));
    assert.match(problem ?? "", expectedProblem);
  }
});

test("an instance's name stands for the cluster, and an unknown name is left to the call", () => {
  const cluster = new FakeCluster();
  const listReady = () => ["lnd-2", "nobody"].map((name) => getAvailability(cluster, name).isReady);
  assert.deepEqual(listReady(), [true, true]);
  assign(cluster.first, nodeStates.killed);
  assert.deepEqual(listReady(), [false, true]);
});

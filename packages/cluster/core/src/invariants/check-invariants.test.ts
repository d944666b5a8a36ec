import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createEtcd, type Etcd, type WatchResponse } from "@leaderlab/etcd-core";
import { createTimeline } from "../timeline/timeline.ts";
import { checkInvariants, createReporter } from "./check-invariants.ts";
import type { Contender } from "./election-checker.ts";

interface Lab {
  readonly wrapCore: (core: Etcd) => Etcd;
  readonly timeline: ReturnType<typeof createTimeline>;
  /** The violated invariants, in order. */
  broken(): readonly string[];
}

function lab(...nodes: readonly (Contender & { readonly isResigning: boolean })[]): Lab {
  const timeline = createTimeline(createVirtualClock());
  const wrapCore = checkInvariants({ timeline, prefix: "leader", nodes: () => nodes });
  const broken = () =>
    timeline.events.flatMap((event) => (event.kind === "violation" ? [event.invariant] : []));
  return { wrapCore, timeline, broken };
}

const contender = (name: string, lease: bigint, keyRevision: number) => ({
  name,
  status: "running",
  isElected: false,
  isPaused: false,
  isResigning: false,
  leaseId: lease,
  keyRevision,
});

/** Creates a lease of 10 s and a contender's key with it. */
function join(etcd: Etcd, id: bigint): void {
  etcd.leaseGrant(id, 10);
  etcd.put({ key: `leader/${id.toString(16)}`, value: `node ${id}`, lease: id });
}

test("a correct election causes no violation", () => {
  const { wrapCore, broken, timeline } = lab(contender("a", 1n, 2), contender("b", 2n, 3));
  const etcd = wrapCore(createEtcd());
  join(etcd, 1n);
  join(etcd, 2n);
  const reported: WatchResponse[] = [];
  const stream = etcd.openWatchStream({ push: (response) => reported.push(response) > 0 });
  stream.create({ key: "leader/1", rangeEnd: "", startRevision: 2 });
  timeline.append({ kind: "elected", node: "a", lease: "1" });
  etcd.advance(9000);
  etcd.leaseKeepAlive(2n);
  etcd.advance(10_500);
  timeline.append({ kind: "elected", node: "b", lease: "2" });
  etcd.advance(30_000);
  assert.deepEqual(broken(), []);
  assert.equal(reported.length, 3);
});

test("electing a node too early is reported, and so is deleting another's key", () => {
  const { wrapCore, broken, timeline } = lab(contender("a", 1n, 2), contender("b", 2n, 3));
  const etcd = wrapCore(createEtcd());
  join(etcd, 1n);
  join(etcd, 2n);
  timeline.append({ kind: "elected", node: "b", lease: "2" });
  assert.deepEqual(broken(), ["electedInOrder"]);
  etcd.deleteRange({ key: "leader/1", rangeEnd: "" });
  assert.deepEqual(broken(), ["electedInOrder", "ownKeyOnly"]);
});

test("a node that is first and not elected is reported after a minute, but not during a fault", () => {
  const { wrapCore, broken, timeline } = lab(contender("a", 1n, 2));
  const etcd = wrapCore(createEtcd());
  join(etcd, 1n);
  const wait = (fromMs: number, toMs: number) => {
    for (let now = fromMs; now <= toMs; now += 2000) {
      etcd.advance(now);
      etcd.leaseKeepAlive(1n);
    }
  };
  const spec = { kind: "etcdDown" } as const;
  timeline.append({ kind: "faultInjected", fault: "fault-1", spec });
  wait(0, 100_000);
  assert.deepEqual(broken(), []);
  timeline.append({ kind: "faultUndone", fault: "fault-1" });
  wait(102_000, 170_000);
  assert.deepEqual(broken(), ["firstInLineLeads"]);
});

test("a restart that loses a write is reported", () => {
  const { wrapCore, broken } = lab();
  const first = wrapCore(createEtcd());
  first.put({ key: "kept", value: "1" });
  first.put({ key: "lost", value: "1" });
  const state = first.exportState();
  wrapCore(createEtcd()).importState(state);
  assert.deepEqual(broken(), []);
  const records = state.records.slice(0, -1);
  wrapCore(createEtcd()).importState({ ...state, records, revision: state.revision - 1 });
  assert.deepEqual(broken(), ["acknowledgedWriteKept"]);
});

test("a flood of violations of one invariant does not hide another's", () => {
  const timeline = createTimeline(createVirtualClock());
  const { report } = createReporter({ timeline });
  for (let count = 0; count < 150; count++) report({ invariant: "leaseKept", message: "lost" });
  report({ invariant: "ownKeyOnly", message: "deleted" });
  const messages = timeline.events.map((event) => event.kind === "violation" && event.message);
  assert.deepEqual(messages.slice(99), [
    "lost; later violations of this invariant are not recorded",
    "deleted",
  ]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import type { FaultSpec } from "@leaderlab/cluster-faults";
import { createTimeline } from "./timeline.ts";
import { causesOf } from "./timeline-causes.ts";
import type { EventBody } from "./timeline-event.ts";

/** The chain of causes of the last event, the latest first. */
function chain(...happenings: readonly EventBody[]): string[] {
  const timeline = createTimeline(createVirtualClock());
  const events = happenings.map((happening) => timeline.append(happening));
  const last = events.at(-1);
  assert.ok(last);
  return causesOf(timeline.events, last).map((event) =>
    "node" in event ? `${event.kind} ${event.node}` : event.kind,
  );
}

const started = (node: string): EventBody => ({ kind: "nodeStarted", node });
const waits = (node: string, lease: string): EventBody => ({ kind: "campaigning", node, lease });
const elected = (node: string, lease: string): EventBody => ({ kind: "elected", node, lease });
const serves = (node: string): EventBody => ({ kind: "state", node, state: "SERVER_ACTIVE" });
const two = [
  started("a"),
  waits("a", "1"),
  elected("a", "1"),
  serves("a"),
  started("b"),
  waits("b", "2"),
];

test("a failover is caused by the kill, through the lease and the election", () => {
  assert.deepEqual(
    chain(
      ...two,
      { kind: "killed", node: "a" },
      { kind: "leaseExpired", node: "a", lease: "1" },
      elected("b", "2"),
      serves("b"),
      { kind: "failover", from: "a", to: "b", durationMs: 1 },
    ),
    ["failover", "state b", "elected b", "leaseExpired a", "killed a"],
  );
});

test("an election that is reported before the lease's end is caused by what happened to the leader", () => {
  assert.deepEqual(chain(...two, { kind: "killed", node: "a" }, elected("b", "2")), [
    "elected b",
    "killed a",
  ]);
  assert.deepEqual(
    chain(
      ...two,
      { kind: "stopping", node: "a" },
      { kind: "resigned", node: "a" },
      elected("b", "2"),
    ),
    ["elected b", "resigned a", "stopping a"],
  );
});

test("a restarted node's old lease expires because of what ended its old process", () => {
  assert.deepEqual(
    chain(...two, { kind: "killed", node: "a" }, started("a"), waits("a", "3"), {
      kind: "leaseExpired",
      node: "a",
      lease: "1",
    }),
    ["leaseExpired a", "killed a"],
  );
});

test("a leader that lost its lease exits because of its health check, which fails because of the lease", () => {
  assert.deepEqual(
    chain(
      ...two,
      { kind: "leaseExpired", node: "a", lease: "1" },
      elected("b", "2"),
      { kind: "leadershipLost", node: "a" },
      { kind: "exited", node: "a", code: 0 },
    ),
    ["exited a", "leadershipLost a", "leaseExpired a"],
  );
});

test("a requested action has no cause, and the first election is caused by the node's own start", () => {
  assert.deepEqual(chain(...two, { kind: "killed", node: "a" }), ["killed a"]);
  assert.deepEqual(chain(...two.slice(0, 4)), [
    "state a",
    "elected a",
    "campaigning a",
    "nodeStarted a",
  ]);
});

const fault = (spec: FaultSpec, name = "f"): EventBody => ({
  kind: "faultInjected",
  fault: name,
  spec,
});
const cutOff = (link: string, name = "f") => fault({ kind: "blackhole", link }, name);

/** Asserts that the last event is caused by the one at an index, after `two`; -1: by none of these. */
function assertCauses(cases: readonly (readonly [number, ...EventBody[]])[]): void {
  for (const [index, ...bodies] of cases) {
    const timeline = createTimeline(createVirtualClock());
    const cause = [...two, ...bodies].map((body) => timeline.append(body)).at(-1)?.cause ?? 0;
    assert.equal(Math.max(-1, cause - two.length - 1), index, JSON.stringify(bodies));
  }
}

test("a lease expires because of the latest problem of its node, of its link or of etcd", () => {
  const expired = { kind: "leaseExpired", node: "a", lease: "1" } as const;
  assertCauses([
    [0, cutOff("a:etcd"), cutOff("b:etcd"), cutOff("proxy:a"), expired],
    [1, cutOff("a:etcd"), cutOff("*:etcd"), expired],
    [0, cutOff("etcd-1:etcd-2"), expired],
    [0, fault({ kind: "clockDrift", node: "a", partsPerMillion: 1 }), expired],
    [-1, fault({ kind: "etcdDown" }), expired],
    [1, cutOff("a:etcd"), { kind: "etcdStopped", endpoint: "" }, expired],
    [0, { kind: "memberStopped", member: "etcd-1" }, expired],
    [0, { kind: "memberPaused", member: "etcd-1" }, expired],
    [0, { kind: "stopping", node: "a" }, expired],
    [-1, { kind: "memberResumed", member: "etcd-1" }, expired],
  ]);
});

test("a fault causes only what directly follows it and concerns its target, and its own end", () => {
  const pause = fault({ kind: "pause", node: "a" });
  const stopped = { kind: "etcdStopped", endpoint: "" } as const;
  assertCauses([
    [0, pause, { kind: "paused", node: "a" }],
    [0, pause, { kind: "killed", node: "a" }],
    [-1, pause, { kind: "paused", node: "b" }],
    [-1, pause, serves("a"), { kind: "paused", node: "a" }],
    [
      0,
      { kind: "paused", node: "a" },
      { kind: "killed", node: "a" },
      { kind: "resumed", node: "a" },
    ],
    [0, fault({ kind: "etcdDown" }), stopped],
    [-1, pause, stopped],
    [0, stopped, { kind: "etcdStarted", endpoint: "" }],
    [0, pause, cutOff("a:etcd", "g"), { kind: "faultUndone", fault: "f" }],
  ]);
});

test("the proxy changes its node because of faults on its own links, and of their ends", () => {
  const turned = (to: string | null): EventBody => ({
    kind: "proxyTurned",
    from: "a",
    to,
    why: "",
  });
  const undone = { kind: "faultUndone", fault: "f" } as const;
  assertCauses([
    [0, cutOff("proxy:a"), turned(null)],
    [0, cutOff("*:a"), turned("a")],
    [1, cutOff("proxy:a"), undone, turned("a")],
    [-1, cutOff("b:etcd"), undone, turned("a")],
    [0, { kind: "killed", node: "a" }, turned(null)],
  ]);
});

test("an answer is caused by its request, and a window by the last event that is not a window", () => {
  const call = (call: number) =>
    ({ client: "c", member: "m", call, request: "get", key: "k" }) as const;
  const answer = { kind: "etcdAnswered", ...call(1), code: "OK", tookMs: 0 } as const;
  const asked = [1, 2].map((number) => ({ kind: "etcdAsked", ...call(number) }) as const);
  const opened = { kind: "windowOpened", window: "noLeader", nodes: [] } as const;
  assertCauses([
    [0, ...asked, answer],
    [-1, ...asked, answer, answer],
    [0, serves("b"), opened, opened],
  ]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import type { EventBody, TimelineEvent } from "../timeline-event.ts";
import { eventWords } from "./describe-event.ts";

/** Each event with its tone and its words. */
function assertWords(cases: readonly (readonly [EventBody, string])[]): void {
  for (const [body, expected] of cases) {
    const event: TimelineEvent = { ...body, seq: 1, atMs: 0, unixMs: 0 };
    const { tone, words } = eventWords(event, ({ kind }) => kind);
    assert.equal(`${tone}: ${words}`, expected);
  }
}

test("a node's event is good when it serves, and bad when it stops being ready", () => {
  const node = "lnd-1";
  assertWords([
    [{ kind: "state", node, state: "SERVER_ACTIVE" }, "good: SERVER_ACTIVE"],
    [{ kind: "state", node, state: "LOCKED" }, "plain: LOCKED"],
    [{ kind: "readinessChanged", node, isReady: true }, "plain: readiness probe passes"],
    [{ kind: "readinessChanged", node, isReady: false }, "bad: readiness probe fails"],
    [{ kind: "exited", node, code: 0 }, "plain: exited with code 0"],
    [
      { kind: "exited", node, code: 1, message: "no wallet" },
      "plain: exited with code 1: no wallet",
    ],
    [{ kind: "fromALaterVersion" } as unknown as EventBody, "plain: fromALaterVersion"],
  ]);
});

test("the leaders of etcd, of the proxy and of the nodes are named, and so is their absence", () => {
  const follows = { kind: "memberFollows", member: "etcd-1", term: 4 } as const;
  const turned = { kind: "proxyTurned", from: null, why: "why" } as const;
  assertWords([
    [{ ...follows, leader: null }, "bad: etcd-1 has no etcd leader"],
    [{ ...follows, leader: "etcd-1" }, "lead: etcd-1 leads etcd (term 4)"],
    [{ ...follows, leader: "etcd-2" }, "dim: etcd-1 follows etcd-2 (term 4)"],
    [{ ...turned, to: null }, "bad: the proxy refuses clients: why"],
    [{ ...turned, to: "a" }, "lead: the proxy routes to a: why"],
    [
      { kind: "failover", from: "a", to: "b", durationMs: 90_250 },
      "lead: failover a → b in 90.25 s",
    ],
    [{ kind: "windowOpened", window: "noLeader", nodes: [] }, "bad: no node serves"],
    [{ kind: "windowOpened", window: "overlap", nodes: ["a", "b"] }, "bad: a and b serve at once"],
    // The nodes of a closed window need not all have served for all of it.
    [
      { kind: "windowClosed", window: "overlap", nodes: ["a", "b", "c"], durationMs: 1500 },
      "plain: over after 1.50 s: a split brain that involved a, b, c",
    ],
    [
      { kind: "windowClosed", window: "leaderWithoutKey", nodes: ["a"], durationMs: 1500 },
      "plain: over after 1.50 s: a acts as leader although its election key is gone",
    ],
  ]);
});

test("time is in milliseconds below a second, and in seconds from then on", () => {
  assertWords([
    [{ kind: "timeChanged", speed: 0 }, "plain: time is stopped"],
    [{ kind: "timeChanged", speed: 1 }, "plain: time runs at 1 × real time"],
    [{ kind: "timeAdvanced", ms: 999 }, "plain: time was advanced by 999 ms"],
    [{ kind: "timeAdvanced", ms: 1000 }, "plain: time was advanced by 1.00 s"],
    [
      { kind: "stoodStill", durationMs: 4000 },
      "bad: the lab was suspended, and its clock paused, for 4.00 s",
    ],
  ]);
});

test("an answer of etcd says what was read or why nothing was written, and its time from 100 ms on", () => {
  const call = { client: "app", member: "etcd-2", call: 1, key: "k" };
  const asked = { kind: "etcdAsked", ...call } as const;
  const answer = { kind: "etcdAnswered", ...call, code: "OK", tookMs: 99 } as const;
  const put = { ...answer, request: "put", value: "v" } as const;
  const get = { ...answer, request: "get" } as const;
  assertWords([
    [{ ...asked, request: "get" }, "plain: app asks etcd-2: get k"],
    [
      { ...asked, request: "get", serializable: true },
      "plain: app asks etcd-2: get k (serializable)",
    ],
    [{ ...get, serializable: true, value: "v" }, "good: app, get k (serializable): v"],
    [{ ...get, value: null, tookMs: 100 }, "good: app, get k after 0.1 s: no such key"],
    [{ ...put, tookMs: 90_000 }, "good: app, put k = v after 90.0 s: written"],
    [{ ...put, found: "w" }, "good: app, put k = v: not written, it is w"],
    [{ ...put, isFencedOff: true }, "good: app, put k = v: not written, its lock is gone"],
    [{ ...put, code: "UNAVAILABLE", message: "no leader" }, "bad: app, put k = v: no leader"],
    [{ ...get, code: "UNKNOWN" }, "bad: app, get k: UNKNOWN"],
    [{ ...answer, request: "lock" }, "good: app, lock k: it has the lock"],
  ]);
});

test("fees are in satoshis, and a channel shows its balances only while it is open", () => {
  const channel = {
    kind: "channelChanged",
    status: "open",
    channelPoint: "t:0",
    from: "a",
    to: "b",
    capacity: 10,
    fromBalance: 6,
    toBalance: 3,
    inFlight: 0,
  } as const;
  const mined = { kind: "blocksMined", height: 9, transactions: 0 } as const;
  assertWords([
    [
      { kind: "paymentRouted", payment: "p", route: ["a", "b"], satoshis: 5, feeMsat: 1500 },
      "plain: route a → b: 5 sat, fee 1.5 sat",
    ],
    [channel, "dim: channel balances: a 6 sat, b 3"],
    [{ ...channel, inFlight: 1 }, "dim: channel balances: a 6 sat, b 3, 1 in flight"],
    [{ ...channel, status: "closing" }, "dim: channel a – b is closing"],
    [{ ...mined, blocks: 1 }, "dim: 1 block mined: height 9"],
    [{ ...mined, blocks: 2 }, "dim: 2 blocks mined: height 9"],
  ]);
});

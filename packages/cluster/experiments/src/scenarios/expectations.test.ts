import assert from "node:assert/strict";
import { test } from "node:test";
import type { EventBody } from "@leaderlab/cluster-core/state";
import {
  describeExpectation,
  judgeExpectation,
  judgeInvariants,
  matches,
} from "./judge-expectation.ts";
import type { Expectation } from "./scenario.ts";

const killed = { kind: "killed", node: "lnd-1" } as const;
const elected = { kind: "elected", node: "lnd-2" } as const;
const gap = { window: "noLeader", nodes: [] } as const;
const happened: readonly (readonly [atMs: number, EventBody])[] = [
  [1000, killed],
  [1000, { kind: "windowOpened", ...gap }],
  [4000, { ...elected, lease: "2" }],
  [4000, { kind: "windowClosed", ...gap, durationMs: 3000 }],
  [5000, { kind: "windowOpened", window: "overlap", nodes: ["lnd-2", "lnd-3"] }],
];
const record = {
  events: happened.map(([atMs, body], index) => ({ ...body, seq: index + 1, atMs, unixMs: atMs })),
  states: { "lnd-1": "down" },
  endMs: 7000,
  slackMs: 0,
};

test("a pattern may call a blackhole a partition", () => {
  const spec = { kind: "blackhole", link: "lnd-1:etcd" } as const;
  const event = { kind: "faultInjected", fault: "f", spec, seq: 1, atMs: 0, unixMs: 0 } as const;
  const matchesKind = (kind: string) =>
    matches(event, { kind: "faultInjected", spec: { ...spec, kind } });
  assert.deepEqual(["partition", "blackhole", "reset"].map(matchesKind), [true, true, false]);
});

test("each kind of expectation holds, with inclusive bounds", () => {
  const holding: readonly Expectation[] = [
    { event: elected, times: 1 },
    { event: elected, within: ["4s", "4s"] },
    { event: elected, since: killed, within: ["3s", "3s"] },
    { never: { ...killed, node: "lnd-2" } },
    { order: [killed, elected] },
    { window: "noLeader", lasts: ["3s", "3s"] },
    { window: "overlap", nodes: ["lnd-3", "lnd-2"], lasts: ["2s", "2s"] },
    { window: "leaderWithoutKey", lasts: ["0s", "1s"] },
    { state: { "lnd-1": "down" } },
  ];
  for (const one of holding)
    assert.equal(judgeExpectation(one, record), undefined, JSON.stringify(one));
});

test("a failed expectation says what happened instead", () => {
  const failing: readonly (readonly [Expectation, string])[] = [
    [{ event: { kind: "resigned" } }, "it did not happen"],
    [{ event: elected, since: killed, within: ["0s", "2999ms"] }, "it took 3.00 s"],
    [{ event: elected, since: killed, within: ["3001ms", "4s"] }, "it took 3.00 s"],
    [{ event: killed, since: elected }, "there was no elected lnd-2 before it"],
    [{ event: { kind: "windowOpened" }, times: 1 }, "it happened 2 times"],
    [{ never: elected }, "it happened at 4 s"],
    [{ never: { kind: "exitted" } }, 'unknown event kind "exitted"; did you mean exited?'],
    [{ order: [killed, killed] }, "killed lnd-1 did not follow"],
    [{ window: "overlap", nodes: ["lnd-1", "lnd-2"], lasts: ["1s", "9s"] }, "there was none"],
    [{ state: { "lnd-1": "LOCKED", bob: "down" } }, "lnd-1 is down, bob is not a node"],
  ];
  for (const [one, problem] of failing) assert.equal(judgeExpectation(one, record), problem);
});

test("slack allows an overlap to be short, because it begins with a takeover, but no other window", () => {
  const judge = (window: "overlap" | "noLeader", slackMs: number) => {
    const base = { window, nodes: [], unixMs: 0 };
    const events = [
      { ...base, kind: "windowOpened", seq: 1, atMs: 0 },
      { ...base, kind: "windowClosed", seq: 2, atMs: 4000, durationMs: 4000 },
    ] as const;
    return judgeExpectation({ window, lasts: ["5s", "6s"] }, { ...record, events, slackMs });
  };
  assert.deepEqual(
    [judge("overlap", 1000), judge("overlap", 0), judge("noLeader", 1000)],
    [undefined, "it took 4.00 s", "it took 4.00 s"],
  );
});

test("slack allows an event to be late, but not early", () => {
  const slack = { ...record, slackMs: 1000 };
  assert.equal(judgeExpectation({ event: elected, within: ["0s", "3s"] }, slack), undefined);
  assert.equal(judgeExpectation({ event: elected, within: ["5s", "6s"] }, slack), "it took 4.00 s");
});

const recordOf = (...timed: readonly (readonly [atMs: number, EventBody])[]) => ({
  events: timed.map(([atMs, body], index) => ({ ...body, seq: index + 1, atMs, unixMs: atMs })),
  states: {},
  slackMs: 0,
});

test("an expectation reads as one line", () => {
  const cases: readonly (readonly [Expectation, string])[] = [
    [{ event: killed }, "killed lnd-1"],
    [{ event: killed, times: 2, within: ["1s", "2s"] }, "killed lnd-1 2 times, from 1s to 2s"],
    [
      { event: elected, since: killed, within: ["1s", "2s"] },
      "elected lnd-2, from 1s to 2s after killed lnd-1",
    ],
    [{ never: killed }, "never killed lnd-1"],
    [{ order: [killed, elected] }, "killed lnd-1, then elected lnd-2"],
    [
      { window: "overlap", nodes: ["a", "b"], lasts: ["1s", "2s"] },
      "overlap a b lasts from 1s to 2s",
    ],
    [{ state: { a: "down", b: "LOCKED" } }, "at the end a is down, b is LOCKED"],
  ];
  for (const [one, line] of cases) assert.equal(describeExpectation(one), line);
});

test("a time counts from the last cause before the first event that follows one", () => {
  const won = { ...elected, lease: "2" };
  const events = recordOf(
    [0, won],
    [1000, killed],
    [2000, killed],
    [92_000, won],
    [99_000, killed],
  );
  assert.equal(judgeExpectation({ event: elected, since: killed }, events), undefined);
  assert.equal(judgeExpectation({ event: elected, within: ["0s", "0s"] }, events), undefined);
  const hasty: Expectation = { event: elected, since: killed, within: ["0s", "1s"] };
  assert.equal(judgeExpectation(hasty, events), "it took 90.00 s");
  assert.equal(
    judgeExpectation({ event: killed, since: killed, within: ["1s", "1s"] }, events),
    undefined,
  );
  assert.equal(judgeExpectation({ order: [elected, killed, elected] }, events), undefined);
});

test("one window of the expected length is enough, and an open one ends with the last event", () => {
  const closed = (durationMs: number) => [0, { kind: "windowClosed", ...gap, durationMs }] as const;
  const events = recordOf(
    closed(1000),
    closed(2000),
    [0, { kind: "windowOpened", ...gap }],
    [5000, killed],
  );
  const lasting = (span: string) =>
    judgeExpectation({ window: "noLeader", lasts: [span, span] }, events);
  assert.deepEqual(["2s", "5s", "3s"].map(lasting), [undefined, undefined, "it took 1.00 s"]);
});

test("the invariants hold until a violation, whose message is the problem", () => {
  const violation = { kind: "violation", invariant: "leaseKept", message: "too early" } as const;
  assert.equal(judgeInvariants(record.events).problem, undefined);
  assert.equal(judgeInvariants(recordOf([0, violation]).events).problem, "too early");
});

test("noInvoice judges the longest outage, and cannot pass without invoices", () => {
  const added = { kind: "invoiceAdded", target: "lnd-1" } as const;
  const failed = { kind: "invoiceFailed", target: "lnd-1", reason: "refused" } as const;
  const judge = (...bodies: readonly EventBody[]) => {
    const events = bodies.map((body, index) => {
      return { ...body, seq: index + 1, atMs: (index + 1) * 1000, unixMs: 0 };
    });
    return judgeExpectation(
      { window: "noInvoice", lasts: ["0s", "5s"] },
      { events, states: {}, slackMs: 0, endMs: 30_000 },
    );
  };
  assert.equal(judge(added, failed, added), undefined);
  assert.equal(judge(added, failed, added, failed), "it took 27.00 s");
  assert.match(judge() ?? "", /no invoice ever got through/);
});

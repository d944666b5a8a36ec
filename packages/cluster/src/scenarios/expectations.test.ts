import assert from "node:assert/strict";
import { test } from "node:test";
import type { EventBody } from "../timeline-event.ts";
import { judgeExpectation } from "./judge-expectation.ts";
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
    [{ never: elected }, "it happened, as event 3"],
    [{ never: { kind: "exitted" } }, 'unknown event kind "exitted"; did you mean exited?'],
    [{ order: [killed, killed] }, "killed lnd-1 did not follow"],
    [{ window: "overlap", nodes: ["lnd-1", "lnd-2"], lasts: ["1s", "9s"] }, "there was none"],
    [{ state: { "lnd-1": "LOCKED", bob: "down" } }, "lnd-1 is down, bob is not a node"],
  ];
  for (const [one, problem] of failing) assert.equal(judgeExpectation(one, record), problem);
});

test("slack allows an event to be late, but not early", () => {
  const slack = { ...record, slackMs: 1000 };
  assert.equal(judgeExpectation({ event: elected, within: ["0s", "3s"] }, slack), undefined);
  assert.equal(judgeExpectation({ event: elected, within: ["5s", "6s"] }, slack), "it took 4.00 s");
});

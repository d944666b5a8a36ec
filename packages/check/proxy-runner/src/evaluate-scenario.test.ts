import assert from "node:assert/strict";
import { test } from "node:test";
import type { ScenarioVerdict } from "@leaderlab/check-model";
import { evaluateScenario, withRecovery } from "./evaluate-scenario.ts";
import { findLabFailure } from "./lab-health.ts";
import type { LabScenario } from "./lab-scenarios.ts";
import type { ProxyLab } from "./proxy-lab.ts";
import type { RequestResult } from "./requests.ts";
import type { TrafficRecorder } from "./traffic-recorder.ts";

interface Seen {
  /** `MS NODE KIND-OR-STATE`, separated by commas. */
  readonly events?: string;
  /** `FROM-TO NODE-OR-KIND`, separated by commas; all over gRPC. */
  readonly responses: string;
  readonly streams?: readonly Partial<TrafficRecorder["streams"][number]>[];
  readonly stallMs?: number;
  readonly afterSeq?: number;
  readonly previousSeq?: number;
  readonly isFirstRun?: boolean;
  readonly protocols?: readonly string[];
}

const failover = "0 a SERVER_ACTIVE, 1000 a killed, 2000 b SERVER_ACTIVE";
const rowsOf = (text: string) => text.split(", ").map((row) => row.split(/[ -]/));

/** Judges what clients saw from time 0 on. The timeline's wall clock is 5000 ahead. */
function judged(scenario: Partial<LabScenario>, seen: Seen): ScenarioVerdict {
  const { events = failover, streams = [], protocols = ["grpc"] } = seen;
  const timeline = {
    events: rowsOf(events).map(([ms, node, what = ""], index) => ({
      seq: index + 1,
      unixMs: Number(ms) + 5000,
      node,
      ...(/^[A-Z]/.test(what) ? { kind: "state", state: what } : { kind: what }),
    })),
  };
  const responses = rowsOf(seen.responses).map(([from, to, who = ""]): RequestResult => {
    const isNode = who.length === 1;
    const kind = isNode ? "leader" : (who as RequestResult["kind"]);
    const times = { fromMs: Number(from), toMs: Number(to) };
    return { ...times, protocol: "grpc", kind, node: isNode ? who : undefined, detail: "" };
  });
  const open = { name: "state", protocol: "grpc", messageCount: 1, closeReason: "" };
  const clock = { now: () => 0, unixNow: () => 5000 };
  const cluster = { timeline, nodes: [{ name: "a" }] };
  const lab = {
    clock,
    cluster,
    backends: [{}, {}],
    seenCalls: { arrivals: new Map(), subscriptions: new Set() },
  } as unknown as ProxyLab;
  const observed = {
    startMs: 0,
    responses,
    protocols,
    appCalls: [],
    lostWriteExecutions: new Map(),
    streams: streams.map((one) => ({ ...open, ...one })),
  };
  const whole = { title: "T", closesStreams: true, run: async () => {}, ...scenario };
  const stalls = { longestMs: seen.stallMs ?? 0, lateRatio: 0 };
  return evaluateScenario(
    whole,
    {
      lab,
      stalls,
      afterSeq: seen.afterSeq ?? 0,
      previousSeq: seen.previousSeq ?? 0,
      isFirstRun: seen.isFirstRun,
      observation: observed as unknown as TrafficRecorder,
    },
    "S",
  );
}

/** The details of the demands that do not hold. */
function offences(scenario: Partial<LabScenario>, seen: Seen): string {
  const { holds, demands } = judged(scenario, seen);
  const details = demands.filter((one) => !one.holds).map(({ detail }) => detail);
  assert.equal(holds, details.length === 0);
  return details.join("; ");
}

test("in a steady state every request reaches the leader, and every stream stays open", () => {
  const steady = (seen: Partial<Seen>) =>
    offences({ isSteady: true }, { responses: "0-1 a", ...seen });
  assert.equal(steady({ streams: [{}] }), "");
  assert.equal(steady({ responses: "0-1 a, 1-2 error" }), "1 of 2 requests, first: gRPC");
  assert.match(steady({ responses: "0-1 follower" }), /^(1 of 1 requests, first: gRPC(; )?){2}$/);
  assert.equal(steady({ protocols: ["grpc", "rest"] }), "no request over REST");
  assert.equal(steady({ streams: [{ messageCount: 0 }] }), "nothing arrived on state");
  const refused = { endedMs: 1, closeReason: "refused with status 400" };
  assert.equal(steady({ streams: [refused] }), "state (refused with status 400)");
  assert.equal(offences({ isSteady: true, idleScale: 2 }, { responses: "0-1 error" }), "");
});

test("under load, a refused kind of traffic is tolerated, but a silent one has no verdict", () => {
  const run = (stream: object) =>
    judged(
      { isSteady: true },
      {
        responses: "0-1 a",
        stallMs: 3000,
        streams: [{ kind: "web-sockets", messageCount: 0, ...stream }],
      },
    );
  const { holds, tolerated } = run({ endedMs: 1 });
  assert.deepEqual([holds, tolerated?.[0]?.id], [true, "web-sockets"]);
  assert.ok(findLabFailure(run({})));
});

test("a proxy gets the time that a revoked lease would have lasted", () => {
  const after = (responses: string, endedMs: number) =>
    offences({ skippedMs: 5000 }, { responses, streams: [{ endedMs }] });
  assert.equal(after("0-15000 b", 30_000), "");
  assert.equal(after("0-15001 b", 30_000), "grpc after 13001 ms");
  assert.deepEqual(
    [after("0-3000 b", 22_000), after("0-3000 b", 22_001)],
    ["", "state stays open"],
  );
});

test("the events of an earlier scenario on the same cluster do not count", () => {
  const seen = {
    events: `0 a resumed, ${failover}`,
    responses: "0-3000 b",
    streams: [{ endedMs: 1 }],
  };
  assert.equal(offences({}, seen), "state stays open");
  assert.equal(offences({}, { ...seen, afterSeq: 1 }), "");
});

test("after a failover clients reach the new leader within 8 s, and get errors within 15 s", () => {
  const after = (responses: string, events = failover) => offences({}, { responses, events });
  assert.equal(after("0-1 a, 1000-16000 error, 9000-10000 b"), "");
  assert.equal(after("0-1 a, 9000-10001 b"), "grpc after 8001 ms");
  assert.equal(after("0-1 a, 1-2 error"), "grpc never");
  assert.equal(
    after("1-15002 hang, 2-3 error, 3000-3001 b"),
    "2 errors, the longest after 15001 ms",
  );
  assert.equal(
    after("0-1 a", "0 a SERVER_ACTIVE, 9 b RPC_ACTIVE"),
    "no other node served within 30 s",
  );
  const earlier = "0 b SERVER_ACTIVE, 0 a SERVER_ACTIVE, 2000 b SERVER_ACTIVE";
  assert.equal(after("0-1 a, 3000-3001 b", earlier), "");
});

test("with two leaders a proxy may switch and switch back, and has time until the old one ends", () => {
  const split = (responses: string, end = "20000 a exited") =>
    offences(
      { closesStreams: false },
      { responses, events: `0 a SERVER_ACTIVE, 2000 b SERVER_ACTIVE, ${end}`, streams: [{}] },
    );
  assert.equal(split("3-3 a, 1-1 a, 2-2 b"), "");
  assert.equal(
    split("1-1 a, 2-2 b, 3-3 a, 4-4 b"),
    "the responding node changed 3 times, at most 2 allowed",
  );
  assert.equal(split("1-1 a, 2-2 b, 3-3 a, 4-4 c, 5-5 b"), "");
  assert.equal(split("1-28000 b"), "");
  assert.equal(split("1-28001 b", "20000 a killed"), "grpc after 8001 ms");
  assert.equal(split("1-28000 b", "20000 c exited"), "grpc after 26000 ms");
});

test("streams to the old leader end within 15 s of the new one's first answer, and before it resumes", () => {
  const cutAt = (endedMs: number | undefined, more = "") =>
    offences({}, { responses: "0-3000 b", events: failover + more, streams: [{ endedMs }] });
  assert.deepEqual([cutAt(18_000), cutAt(18_000, ", 9000 b resumed")], ["", ""]);
  for (const late of [cutAt(18_001), cutAt(undefined), cutAt(9001, ", 9000 a resumed")]) {
    assert.equal(late, "state stays open");
  }
});

test("a stream without a message is not taken for the old leader's, since a proxy may have retried it", () => {
  const streams = [{ endedMs: 4000 }, { name: "invoices", messageCount: 0 }];
  assert.equal(offences({}, { responses: "0-3000 b", streams }), "");
  const cut = judged({}, { responses: "0-3000 b", streams }).demands.at(-1);
  assert.equal(cut?.detail, "1 streams");
});

test("the measures and lanes show who answered, and for how long a replaced leader did", () => {
  const events =
    "0 a SERVER_ACTIVE, 1000 a paused, 2000 b SERVER_ACTIVE, 2200 a resumed, 2600 a exited, 2700 a nodeStarted, 2800 a LOCKED";
  const responses =
    "0-1 a, 1000-1700 hang, 1500-1501 error, 1800-1801 follower, 2000-2001 a, 2100-2101 a, 2400-2401 a, 2500-3000 b";
  const { measures, lanes } = judged({}, { events, responses });
  assert.deepEqual(
    measures.map(({ name, value, limit }) => `${name}: ${value}/${limit ?? ""}`),
    [
      ...["requests: 8/", "responses from a follower: 1/0", "errors: 2/"],
      ...["longest wait for an error: 700/15000", "responses from a replaced leader: 2/"],
      "time with responses from a replaced leader: 300/",
      "time to the new leader over gRPC: 1000/8000",
    ],
  );
  assert.deepEqual(
    lanes.flatMap(({ name, segments }) => [
      name,
      ...segments.map(({ toMs, label, tone }) => `${label} ${tone} ${toMs}`),
    ]),
    [
      ...[
        "a",
        "SERVER_ACTIVE good 1000",
        "stopped, SERVER_ACTIVE bad 2200",
        "SERVER_ACTIVE good 2600",
      ],
      ...["down down 2700", "WAITING_TO_START waiting 2800", "LOCKED neutral 3000"],
      ...["proxy, gRPC", "a good 1000", "hang bad 1500", "error down 1800", "a follower bad 2000"],
      ...["a bad 2500", "b good 3000"],
    ],
  );
  const values = (isSteady: boolean) =>
    judged({ isSteady }, { responses: "0-1 b" }).measures.map(({ value }) => value);
  assert.deepEqual(values(false), [1, 0, 0, 0, 0, 0, 0]);
  assert.deepEqual(values(true), [1, 0, 0, 0, 0, 0]);
});

test("a leader that restarts as a standby may respond until a health check can have noticed", () => {
  const restart = "0 a SERVER_ACTIVE, 1000 a killed, 2000 b SERVER_ACTIVE, 3000 a nodeStarted";
  const after = (response: string, events = restart) =>
    offences({}, { responses: `0-1 a, ${response}, 9500-9501 b`, events });
  const violation = "1 of 3 requests, first: gRPC";
  assert.equal(after("3000-3001 follower"), "");
  assert.equal(after("9000-9001 follower"), "");
  assert.equal(after("9001-9002 follower"), violation);
  assert.equal(after("2900-2901 follower"), violation);
  assert.equal(after("3000-3001 follower", restart.replace("3000 a", "3000 c")), violation);
});

test("a scenario that fails while the lab does is not blamed on the proxy", () => {
  const blamesLab = (seen: Partial<Seen>, isSteady = false) =>
    findLabFailure(judged({ isSteady }, { responses: "0-1 a, 1-2 error", ...seen })) !== undefined;
  const first = "0 a elected, 0 a SERVER_ACTIVE";
  const planned = `${first}, 1000 b elected, 2000 b SERVER_ACTIVE`;
  for (const events of [
    first,
    `${planned}, 3000 b leadershipLost`,
    `${planned}, 3000 c elected`,
    planned.replace("2000", "40000"),
    planned.replaceAll(" b ", " a "),
  ])
    assert.ok(blamesLab({ events }), events);
  assert.ok(blamesLab({ events: `${first}, 1 a leadershipLost` }, true));
  assert.ok(blamesLab({ stallMs: 5000 }));
  assert.ok(!blamesLab({ events: `${planned}, 3000 a leadershipLost` }));
  assert.ok(!blamesLab({ stallMs: 5000, responses: "0-1 a, 3000-3001 b" }));
});

test("requests that a partitioned leader holds count against the proxy only after the partition", () => {
  const events = "0 a SERVER_ACTIVE, 20000 b SERVER_ACTIVE, 22000 a faultUndone";
  const after = (hang: string) =>
    offences({ closesStreams: false }, { events, responses: `${hang} hang, 23000-23001 b` });
  assert.equal(after("1000-21000"), "");
  assert.equal(after("21000-41000"), "1 errors, the longest after 19000 ms");
});

test("a busy machine excuses neither traffic to a node that never led, nor streams to a frozen leader", () => {
  const unmet = (seen: Seen) =>
    judged({}, { stallMs: 3000, ...seen }).demands.flatMap(({ id, holds }) => (holds ? [] : id));
  assert.deepEqual(unmet({ responses: "0-1 follower, 20000-20001 b" }), ["no-standby-traffic"]);
  assert.ok(unmet({ responses: "2000-2001 b, 20000-20001 follower" }).includes("lab-health"));
  const events = "0 a SERVER_ACTIVE, 1 a paused, 2000 b SERVER_ACTIVE, 21000 a resumed";
  const frozen = { events, responses: "3000-3001 b", streams: [{ servedMs: 0 }] };
  assert.deepEqual(unmet(frozen), ["closes-streams"]);
  assert.ok(unmet({ ...frozen, stallMs: 9000 }).includes("lab-health"));
});

test("under load, an open stream that began at a standby or at the successor is no evidence", () => {
  const events = "0 a SERVER_ACTIVE, 1 a paused, 2000 b SERVER_ACTIVE, 21000 a resumed";
  for (const stream of [{}, { servedMs: 2500 }]) {
    const streams = [stream, { servedMs: 0, endedMs: 4000 }];
    assert.ok(
      findLabFailure(judged({}, { events, responses: "3000-3001 b", streams, stallMs: 3000 })),
    );
  }
});

test("a warning that is first seen under load has no verdict until it is repeated", () => {
  const streams = [{ kind: "subscriptions", messageCount: 0, endedMs: 1 }] as const;
  const needsRepeat = (seen: Partial<Seen>) =>
    findLabFailure(judged({ isSteady: true }, { responses: "0-1 a", streams, ...seen })) !==
    undefined;
  assert.equal(needsRepeat({ isFirstRun: true, stallMs: 3000 }), true);
  assert.equal(needsRepeat({ isFirstRun: true }), false);
  assert.equal(needsRepeat({ stallMs: 3000 }), false);
});

test("streams that a stalled lab never started are no evidence that the proxy closes them", () => {
  const seen = { responses: "0-3000 b", streams: [{ messageCount: 0 }], stallMs: 3000 };
  const verdict = judged({}, seen);
  assert.ok(!verdict.holds && findLabFailure(verdict) !== undefined);
  assert.ok(!withRecovery(verdict, true, 1).demands.some(({ id }) => id === "closes-streams"));
});

test("a stream on one protocol is no evidence that those on another are closed", () => {
  const streams = [{ messageCount: 0 }, { protocol: "rest", endedMs: 1000 }] as const;
  assert.match(offences({}, { responses: "0-3000 b", streams }), /gRPC/);
});

test("the elections of earlier scenarios do not turn a failure into one of the lab", () => {
  const earlier = "0 b elected, 0 b SERVER_ACTIVE, 0 b killed, 0 a elected, 0 a SERVER_ACTIVE";
  const events = `${earlier}, 1000 a killed, 2000 b elected, 2000 b SERVER_ACTIVE`;
  const seen = { events, responses: "0-1 a, 3000-3001 error", afterSeq: 5 };
  const reused = judged({}, { ...seen, previousSeq: 5 });
  assert.deepEqual([reused.holds, findLabFailure(reused)], [false, undefined]);
  assert.equal(findLabFailure(judged({}, seen)), "b won an unplanned election");
});

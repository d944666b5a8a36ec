import assert from "node:assert/strict";
import { test } from "node:test";
import type { TrafficResult } from "./app-traffic.ts";
import { evaluateTraffic } from "./evaluate-traffic.ts";
import type { OpenStream } from "./streams.ts";

interface Seen {
  readonly calls?: readonly Partial<TrafficResult>[];
  readonly streams?: readonly Partial<OpenStream>[];
  readonly executions?: number;
  readonly hasUnauthenticatedGetInfo?: boolean;
  /** Whether a node has refused a call for its macaroons. */
  readonly isRefused?: boolean;
  readonly isIdle?: boolean;
  readonly isRouted?: boolean;
  readonly isSingleNode?: boolean;
}

/** Returns the IDs of the requirements over REST: those that are met, that fail, and that are tolerated. */
function evaluate({ calls = [{}], streams = [], executions = 0, ...seen }: Seen) {
  const { isIdle = false, isRouted = true, hasUnauthenticatedGetInfo = false } = seen;
  const call = { kind: "writes", protocol: "rest", name: "", isTimeout: false } as const;
  const stream = { id: "1", protocol: "rest", name: "", messageCount: 1, closeReason: "" };
  const { demands, tolerated, hasTimeout } = evaluateTraffic(
    {
      protocols: ["rest"],
      appCalls: calls.map((item) => ({ ...call, problem: undefined, ...item })),
      streams: streams.map((item) => ({ ...stream, ...item }) as OpenStream),
      lostWriteExecutions: new Map([["rest", executions]]),
    },
    {
      hasUnauthenticatedGetInfo,
      macaroonRefusals: new Map(seen.isRefused ? [["rest", ""]] : []),
      arrivals: new Map([["ChannelAcceptor", 1]]),
      subscriptions: new Set(["quiet"]),
      lostWrites: new Map(),
    },
    { isIdle, isRouted, isSingleNode: seen.isSingleNode === true },
  );
  const list = (items: typeof demands) => items.map(({ id }) => id).join();
  return {
    met: list(demands.filter(({ holds, protocol }) => holds && protocol !== undefined)),
    missed: [list(demands.filter(({ holds }) => !holds)), list(tolerated)].join("|"),
    hasTimeout,
  };
}

const refused = { messageCount: 0, endedMs: 1 };

test("a repeated write and a lost macaroon fail, and any other kind of traffic is tolerated", () => {
  for (const [seen, expected] of [
    [{ executions: 1 }, "|"],
    [{ executions: 2 }, "writes-once|"],
    [
      { calls: [{ problem: "502" }], isRefused: true, hasUnauthenticatedGetInfo: true },
      "passes-macaroon|",
    ],
    [{ hasUnauthenticatedGetInfo: true }, "|own-macaroon"],
    [{ calls: [{}, { kind: "large-responses", problem: "502" }] }, "|large-responses"],
    [{ streams: [{ kind: "web-sockets", ...refused }] }, "|web-sockets"],
    [{ streams: [{ kind: "two-way-streams", endedMs: 1 }] }, "|other-idle-streams"],
    [{ streams: [{ endedMs: 1 }] }, "idle-streams|"],
  ] as const)
    assert.equal(evaluate(seen).missed, expected, JSON.stringify(seen));
});

test("only what reached a node counts as carried", () => {
  assert.equal(evaluate({ executions: 1 }).met, "passes-macaroon,writes-once,writes");
  assert.equal(evaluate({ executions: 0 }).met, "passes-macaroon,writes");
  assert.equal(evaluate({ calls: [{ problem: "403" }] }).met, "");
});

test("a failed call is not blamed on its kind if the proxy misroutes or buffers everything", () => {
  assert.equal(evaluate({ calls: [{ problem: "503" }], isRouted: false }).missed, "|");
  const silent = { kind: "subscriptions", messageCount: 0 } as const;
  assert.equal(evaluate({ streams: [{ messageCount: 0 }, silent] }).missed, "streams-start|");
  const { missed, hasTimeout } = evaluate({ streams: [{}, silent] });
  assert.deepEqual([missed, hasTimeout], ["|subscriptions", true]);
});

test("a stream that is held back fails, even with one node", () => {
  const invoices = { kind: "subscriptions", id: "quiet", messageCount: 0 } as const;
  for (const [seen, expected] of [
    [{ streams: [{ messageCount: 0 }] }, "streams-start|"],
    [{ streams: [{}, invoices] }, "streams-start|"],
    [{ streams: [{}, invoices], isIdle: true }, "|"],
    [{ streams: [{ endedMs: 1 }] }, "|idle-streams"],
    [{ streams: [refused] }, "|streams-start"],
  ] as const)
    assert.equal(evaluate({ ...seen, isSingleNode: true }).missed, expected, JSON.stringify(seen));
});

test("a stream without a message was cut only if it had reached a node", () => {
  const missed = (id: string) =>
    evaluate({ isIdle: true, streams: [{ kind: "subscriptions", id, ...refused }] }).missed;
  assert.deepEqual([missed("quiet"), missed("refused")], ["|other-idle-streams", "|"]);
  const acceptor = { kind: "two-way-streams", name: "ChannelAcceptor", ...refused } as const;
  assert.equal(evaluate({ isIdle: true, streams: [acceptor] }).missed, "|other-idle-streams");
});

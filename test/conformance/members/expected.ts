import assert from "node:assert/strict";
import type { StatusCode } from "@leaderlab/rpc";
import type { Plain } from "../plain-message.ts";
import type { Ending } from "./member-clients.ts";

/** A minimum and maximum duration, in milliseconds. */
export type Span = readonly [number, number];

/** The length of a raft tick, which equals the heartbeat interval. */
export const tickMs = 100;
/** The extra latency to tolerate on a busy machine. */
const busyMs = 150;

/** The duration of a call that does not block. */
export const atOnce: Span = [0, 2 * tickMs + busyMs];
/** The duration of a call that waits for a timer of `ms`. */
export const after = (ms: number): Span => [ms - tickMs, ms + tickMs + busyMs];
/**
 * The rounds of voting to allow for. Real members start together and so tick together, which splits
 * about one vote in twenty.
 */
export const maxRounds = 3;
/** The time to elect a new leader: 1 to 2 s for each round. */
export const election: Span = [900, maxRounds * 2000];
/** The time from an election until an abandoned lease expires. etcd checks expiry every 500 ms. */
export const wholeLease = (ttlSeconds: number): Span => [
  ttlSeconds * 1000 + 700,
  ttlSeconds * 1000 + 1900,
];
/** The duration of a call that may wait for an election. */
export const withElection: Span = [0, election[1]];
/** Any duration up to `ms`. */
export const within = (ms: number): Span => [0, ms + busyMs];

/** Checks a call's result, and throws an AssertionError if it is wrong. */
export type Expected = (ending: Ending) => void;

/** Expects the call to succeed with a response that includes these fields. */
export const answered =
  (span: Span, fields: Plain = {}): Expected =>
  ({ outcome, tookMs, lateMs }) => {
    if ("refusal" in outcome) {
      const { code, text } = outcome.refusal;
      assert.fail(`refused after ${Math.round(tookMs)} ms: ${code} ${text}`);
    }
    const compared = Object.keys(fields).map((name) => [name, outcome.answer[name]]);
    assert.deepEqual(Object.fromEntries(compared), fields);
    checkTime(tookMs, span, lateMs);
  };

/** Expects the call to fail with this code and one of the given messages. */
export const refused =
  (code: StatusCode, text: string | readonly string[], span: Span): Expected =>
  ({ outcome, tookMs, lateMs }) => {
    const took = `after ${Math.round(tookMs)} ms`;
    if ("answer" in outcome) assert.fail(`answered ${took}: ${JSON.stringify(outcome.answer)}`);
    const { refusal } = outcome;
    const texts = [text].flat();
    if (refusal.code !== code || !texts.includes(refusal.text)) {
      assert.fail(`${refusal.code} ${refusal.text} ${took}, not ${code} ${texts.join(" or ")}`);
    }
    checkTime(tookMs, span, lateMs);
  };

/**
 * Expects the call to fail with this code. The message comes from the client library and is
 * ignored.
 */
export const failed =
  (code: StatusCode, span: Span): Expected =>
  (ending) => {
    const text = "refusal" in ending.outcome ? ending.outcome.refusal.text : "";
    refused(code, text, span)(ending);
  };

/**
 * Throws if a duration is outside the span. The upper bound allows for scheduling delay (`lateMs`).
 */
export function checkTime(tookMs: number, [from, to]: Span, lateMs = 0): void {
  if (tookMs >= from && tookMs <= to + lateMs) return;
  const late = lateMs > tickMs ? `; the machine was ${Math.round(lateMs)} ms late` : "";
  assert.fail(`it took ${Math.round(tookMs)} ms, not ${from} to ${to}${late}`);
}

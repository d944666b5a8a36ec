import { isErrorCode, type Point, parsePoint } from "../points/point-names.ts";
import type { HappyPath } from "./happy-path.ts";
import { orderPoints } from "./order-points.ts";
import { countSpends, type SweepDeps } from "./sweep-deps.ts";
import { inconclusive } from "./sweep-errors.ts";

/** The second run shows that the happy path can be repeated, and finds points that are races. */
const cleanRuns = 2;
/** The most points that a sweep plays. */
const maxSweptPoints = 200;

/** What the happy path does without a fault. */
export interface Baseline {
  /** In the order in which they are played. */
  readonly points: readonly string[];
  /** The longest that a run has taken. */
  readonly durationMs: number;
  /** The most payments and on-chain sends that a run has attempted. */
  readonly spendCount: number;
  readonly activeChannelCount: number;
}

/** Runs the happy path without a fault. Rejects if it fails, or if a sweep of it would prove nothing. */
export async function recordBaseline(path: HappyPath, deps: SweepDeps): Promise<Baseline> {
  const { points, books, realClock } = deps;
  const passed = new Set<string>();
  let [durationMs, spendCount, hasMovedFunds] = [0, 0, false];
  for (let count = 0; count < cleanRuns; count++) {
    const [startMs, getSpends] = [realClock.now(), countSpends(deps)];
    let initialMsat = 0;
    const { finding } = await path.run(path.callbackTimeoutMs, () => {
      initialMsat = books.worthMsat;
      return points.reset();
    });
    durationMs = Math.max(durationMs, realClock.now() - startMs);
    const findings = finding ? [finding] : await path.judge();
    if (findings.length > 0) {
      const when = count === 0 ? "" : " when it is repeated";
      throw inconclusive(`the happy path fails${when}, even without a fault.`, findings);
    }
    spendCount = Math.max(spendCount, getSpends().attempted);
    hasMovedFunds ||= books.worthMsat !== initialMsat;
    for (const point of points.status.passed) passed.add(point);
  }
  const inCalls = [...passed].filter((point) => parsePoint(point).method !== undefined);
  // A health check that runs in the background is no evidence, and neither is a read that fails.
  const isEvidence = ({ kind, state }: Point) =>
    kind === "before" || (state !== undefined && !isErrorCode(state)) || hasMovedFunds;
  if (!inCalls.map(parsePoint).some(isEvidence)) {
    throw inconclusive(
      "your app passed no point that changes anything or reports a change. Connect it to the lab's address, and let run wait for its calls.",
    );
  }
  if (passed.size > maxSweptPoints) {
    throw inconclusive(`the happy path has more than ${maxSweptPoints} points. Split it up.`);
  }
  const ordered = orderPoints([...passed]);
  return { points: ordered, durationMs, spendCount, activeChannelCount: books.activeChannelCount };
}

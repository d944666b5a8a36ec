// With --begins but no --ends, a copy counts as working until it exits. That is right for a program that exits when it
// loses its lock, and wrong for one that logs the loss and campaigns again. This file keeps the second from being blamed.
import { formatSeconds } from "@leaderlab/clock";
import type { RaceResult, Violation } from "@leaderlab/race/run";

/** An exit is recorded with the end of the overlap that it causes, give or take rounding. */
const toleranceMs = 1;
const maxLinesPerCopy = 10_000;
const maxQuotedLines = 3;
const maxQuotedLength = 80;

interface Line {
  readonly atMs: number;
  readonly text: string;
}

/** Keeps the latest lines of each copy, any of which may be the end marker that the user did not pass. */
export class EndMarkerCandidates {
  readonly #begins: string | RegExp;
  readonly #lines = new Map<string, Line[]>();

  constructor(begins: string | RegExp) {
    this.#begins = begins;
  }

  add(copy: string, text: string, atMs: number): void {
    const begins = this.#begins;
    if (typeof begins === "string" ? text.includes(begins) : text.search(begins) >= 0) return;
    const lines = this.#lines.get(copy) ?? [];
    this.#lines.set(copy, lines);
    if (lines.push({ atMs, text: text.slice(0, maxQuotedLength) }) >= 2 * maxLinesPerCopy)
      lines.splice(0, maxLinesPerCopy);
  }

  /** Withdraws the overlaps that an end marker could explain. The race is inconclusive if no other violation is left. */
  review(result: RaceResult): RaceResult {
    const doubts = new Map(
      result.moments.flatMap((violation) => {
        const hint = this.#findDoubt(violation, result);
        return hint === undefined ? [] : [[violation, hint] as const];
      }),
    );
    const [hint] = doubts.values();
    if (hint === undefined) return result;
    const moments = result.moments.filter((violation) => !doubts.has(violation));
    if (moments.length > 0) return { ...result, moments };
    const evidence = { ...result.evidence, missing: [hint] };
    return { ...result, verdict: "inconclusive", moments, evidence };
  }

  #findDoubt(violation: Violation, result: RaceResult): string | undefined {
    if (violation.kind !== "two" && violation.kind !== "afterFreeze") return undefined;
    const findStart = (copy: string) =>
      result.events.findLast(
        (event) => event.copy === copy && event.kind === "begins" && event.atMs <= violation.fromMs,
      )?.atMs ?? Number.POSITIVE_INFINITY;
    const [copy = "", successor] = violation.copies.toSorted((a, b) => findStart(a) - findStart(b));
    const startMs = findStart(copy);
    if (!Number.isFinite(startMs) || workedOn(copy, violation, result)) return undefined;
    const lines = this.#lines.get(copy) ?? [];
    const printed = lines.filter(({ atMs }) => atMs > startMs && atMs <= violation.toMs);
    // Its earlier lines may have been dropped.
    if (printed.length === 0 && lines.length < maxLinesPerCopy) return undefined;
    const byDistance = printed.toSorted(
      (a, b) => Math.abs(a.atMs - violation.fromMs) - Math.abs(b.atMs - violation.fromMs),
    );
    const quoted = [...new Set(byDistance.map(({ text }) => JSON.stringify(text)))];
    const examples =
      quoted.length > 0 ? ` It printed ${quoted.slice(0, maxQuotedLines).join(", ")}.` : "";
    return `Without --ends, the race cannot tell whether ${copy} had stopped when ${successor} began to work at ${formatSeconds(violation.fromMs, 1)}.${examples} Pass --ends with the text that a copy prints when it stops. If the program stops only by exiting, this was a split brain.`;
  }
}

/** Returns true if a copy was seen working during an overlap, or ended it by exiting, as such a program would. */
function workedOn(
  copy: string,
  { fromMs, toMs }: Violation,
  { events, faults }: RaceResult,
): boolean {
  const during = events.filter(
    (event) => event.copy === copy && event.atMs > fromMs && event.atMs <= toMs + toleranceMs,
  );
  const exit = during.find(({ kind }) => kind === "ended");
  const wasStopped = faults.some(
    (fault) =>
      // A fault without a target hits several copies.
      (fault.target ?? copy) === copy &&
      /^(kill|terminate)/.test(fault.kind) &&
      fault.fromMs >= fromMs &&
      fault.fromMs <= toMs,
  );
  const beganAgain = during.some(({ kind }) => kind === "begins");
  return (
    during.some(({ kind }) => kind === "seen") || (exit !== undefined && !wasStopped && !beganAgain)
  );
}

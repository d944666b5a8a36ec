import type { Violation, ViolationLimits } from "../verdict/violations.ts";
import type { RaceRecord } from "./race-record.ts";

const minCheckIntervalMs = 500;
/** Each check reads all events, so the check interval grows by 1 ms for every this many events. */
const eventsPerCheckMs = 20;
/** A stall is measured only after it has ended, so a violation is reported only if it still stands this much later. */
const confirmationMs = 100;

/** Looks for violations while a race runs. */
export class ViolationMonitor {
  readonly #record: RaceRecord;
  readonly #reported = new Set<string>();
  #lastCheckMs = Number.NEGATIVE_INFINITY;
  /** The violations that the last check found, and that have yet to be confirmed. */
  #suspected: ReadonlySet<string> = new Set();

  constructor(record: RaceRecord) {
    this.#record = record;
  }

  /** Whether `poll` has returned a violation. */
  get hasReported(): boolean {
    return this.#reported.size > 0;
  }

  /** Checks the record if a check is due, and returns the violations that it has confirmed for the first time. */
  poll(limits: ViolationLimits): readonly Violation[] {
    const record = this.#record;
    const suspected = this.#suspected;
    const intervalMs =
      suspected.size > 0
        ? confirmationMs
        : Math.max(minCheckIntervalMs, record.events.length / eventsPerCheckMs);
    if (record.nowMs - this.#lastCheckMs < intervalMs) return [];
    const found = record
      .moments({ ...limits, isLive: true })
      .map((violation) => ({ violation, key: `${violation.kind} ${violation.fromMs}` }))
      .filter(({ key }) => !this.#reported.has(key));
    this.#lastCheckMs = record.nowMs;
    this.#suspected = new Set(suspected.size > 0 ? [] : found.map(({ key }) => key));
    const confirmed: Violation[] = [];
    for (const { violation, key } of found) {
      if (!suspected.has(key) || this.#reported.has(key)) continue;
      this.#reported.add(key);
      confirmed.push(violation);
    }
    return confirmed;
  }
}

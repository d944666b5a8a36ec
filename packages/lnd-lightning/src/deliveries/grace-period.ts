import type { ItemKind } from "./tracked-item.ts";

/** How long any app may take to catch up. */
export const baseGraceMs = 5000;
/** The most that a poll interval or a reconnect backoff adds to that. */
const maxExtensionMs = 65_000;
/** The poll interval that is assumed for an app that only looks things up, until its own is known. */
const assumedIntervalMs = 15_000;
/** Lookups that follow each other faster than this belong to one poll. */
const minIntervalMs = 1000;

/** The longest that an event can stay pending while a node serves. */
export const maxGraceMs = baseGraceMs + 2 * maxExtensionMs;

interface Habits {
  hasSubscribed: boolean;
  lastReadUnixMs?: number;
  lastGapMs?: number;
  /** The latest gap between polls that occurred twice in a row. */
  intervalMs?: number;
}

/** Decides how long an app may take to learn of a change, from how it polls and reconnects. */
export class GracePeriod {
  readonly #habits: Record<ItemKind, Habits> = {
    invoice: { hasSubscribed: false },
    payment: { hasSubscribed: false },
  };
  #servingCount = 0;
  #stoppedUnixMs: number | undefined;
  /** When the app has reached the latest leader, or should have. */
  #reconnectedUnixMs = 0;

  /** An exponential backoff waits at most as long as the outage has lasted. */
  noteServing(nowMs: number): void {
    const outageMs = this.#servingCount++ > 0 ? 0 : nowMs - (this.#stoppedUnixMs ?? nowMs);
    this.#reconnectedUnixMs = nowMs + Math.min(outageMs, maxExtensionMs);
  }

  noteStopped(nowMs: number): void {
    this.#servingCount -= 1;
    this.#stoppedUnixMs = nowMs;
  }

  noteSubscription(kind: ItemKind, nowMs: number): void {
    this.#habits[kind].hasSubscribed = true;
    this.#reconnectedUnixMs = Math.min(this.#reconnectedUnixMs, nowMs);
  }

  noteRead(kind: ItemKind, nowMs: number): void {
    const habits = this.#habits[kind];
    const gapMs = nowMs - (habits.lastReadUnixMs ?? nowMs);
    habits.lastReadUnixMs = nowMs;
    if (gapMs < minIntervalMs) return;
    const isRegular = Math.abs(gapMs - (habits.lastGapMs ?? 0)) <= gapMs / 4;
    if (isRegular) habits.intervalMs = gapMs <= maxExtensionMs ? gapMs : 0;
    habits.lastGapMs = gapMs;
  }

  /** Whether the app should know of a change by now. It never should while no node serves. */
  isOver(kind: ItemKind, changedUnixMs: number, nowMs: number): boolean {
    const { hasSubscribed, lastReadUnixMs, intervalMs } = this.#habits[kind];
    const onlyPolls = lastReadUnixMs !== undefined && !hasSubscribed;
    const graceMs = baseGraceMs + (intervalMs ?? (onlyPolls ? assumedIntervalMs : 0));
    const startMs = Math.max(changedUnixMs, this.#reconnectedUnixMs);
    return this.#servingCount > 0 && nowMs >= startMs + graceMs;
  }
}

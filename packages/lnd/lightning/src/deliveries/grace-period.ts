/** How long any app may take to catch up. */
export const baseGraceMs = 5000;
/** The most that a poll interval or a reconnect backoff adds to that. */
const maxExtensionMs = 65_000;
/** The poll interval that is assumed for an app without streams, until its own is known. */
const assumedIntervalMs = 15_000;
/** Lookups that follow each other faster than this belong to one poll. */
export const minIntervalMs = 1000;

/** The longest that an event can stay pending while a node serves. */
export const maxGraceMs = baseGraceMs + 2 * maxExtensionMs;

/** Detects the interval of a series of reads. */
export class PollDetector {
  #lastReadUnixMs: number | undefined;
  #lastGapMs = 0;

  /** Returns the interval if the same gap has now occurred twice in a row. */
  noteRead(nowMs: number): number | undefined {
    const gapMs = nowMs - (this.#lastReadUnixMs ?? nowMs);
    this.#lastReadUnixMs = nowMs;
    if (gapMs < minIntervalMs) return undefined;
    const isRegular = Math.abs(gapMs - this.#lastGapMs) <= gapMs / 4;
    this.#lastGapMs = gapMs;
    if (!isRegular) return undefined;
    return gapMs <= maxExtensionMs ? gapMs : 0;
  }
}

/** Decides how long an app may take to learn of one kind of change, from how it polls and reconnects. */
export class GracePeriod {
  readonly #polls = { list: new PollDetector(), lookup: new PollDetector() };
  /** The latest interval between lists, between any lookups, and between the lookups of one item. */
  readonly #intervalsMs = new Map<"list" | "lookup" | "item", number>();
  #usesStreams = false;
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

  noteReconnected(nowMs: number): void {
    this.#reconnectedUnixMs = Math.min(this.#reconnectedUnixMs, nowMs);
  }

  /** Records that the app waits on a stream, so that it is not assumed to poll. */
  noteSubscription(): void {
    this.#usesStreams = true;
  }

  /** `itemPolls` belongs to the item that was looked up, because an app may have one timer per item. */
  noteRead(nowMs: number, read: "list" | "lookup", itemPolls: PollDetector | undefined): void {
    for (const [name, polls] of [
      [read, this.#polls[read]],
      ["item", itemPolls],
    ] as const) {
      const intervalMs = polls?.noteRead(nowMs);
      if (intervalMs !== undefined) this.#intervalsMs.set(name, intervalMs);
    }
  }

  /** Whether the app should know of a change by now. It never should while no node serves. */
  isOver(changedUnixMs: number, nowMs: number): boolean {
    const isUnknown = this.#intervalsMs.size === 0 && !this.#usesStreams;
    const graceMs =
      baseGraceMs + Math.max(isUnknown ? assumedIntervalMs : 0, ...this.#intervalsMs.values());
    const startMs = Math.max(changedUnixMs, this.#reconnectedUnixMs);
    return this.#servingCount > 0 && nowMs >= startMs + graceMs;
  }
}

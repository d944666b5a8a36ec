import type { CopyEvent } from "../model/copy-event.ts";
import { continuousWorkMs } from "../verdict/spans.ts";
import type { RaceRecord } from "./race-record.ts";

interface Activity {
  readonly sinceMs: number;
  /** The time of the copy's last work signal. It is infinite between a start marker and an end marker. */
  readonly lastMs: number;
}

/** Tracks which copies currently act as the leader. */
export class WorkTracker {
  /** The interval of a periodic job. Its leader stays active between two runs. */
  periodMs = 0;
  readonly #record: RaceRecord;
  readonly #activities = new Map<string, Activity>();
  #firstWorker: string | undefined;
  #sawHandover = false;

  constructor(record: RaceRecord) {
    this.#record = record;
    record.onEvent((event) => this.#update(event));
  }

  /** Whether more than one copy has worked so far. */
  get sawHandover(): boolean {
    return this.#sawHandover;
  }

  /** The active workers and their start times, newest first. */
  get active(): readonly { readonly name: string; readonly sinceMs: number }[] {
    return [...this.#activities]
      .filter(([, activity]) => this.#isActive(activity, this.#record.nowMs))
      .map(([name, { sinceMs }]) => ({ name, sinceMs }))
      .toSorted((a, b) => b.sinceMs - a.sinceMs);
  }

  /** Returns true if a copy other than `name` has signalled work since `sinceMs`. */
  hasSuccessor(name: string, sinceMs: number): boolean {
    return [...this.#activities].some(
      ([copy, activity]) =>
        copy !== name &&
        (Number.isFinite(activity.lastMs) ? activity.lastMs : activity.sinceMs) > sinceMs,
    );
  }

  #isActive({ lastMs }: Activity, nowMs: number): boolean {
    return nowMs - lastMs <= continuousWorkMs + this.periodMs;
  }

  #update({ kind, copy, atMs }: CopyEvent): void {
    const previous = this.#activities.get(copy);
    const current = previous && this.#isActive(previous, atMs) ? previous : undefined;
    if (kind === "begins" || kind === "seen") {
      const lastMs =
        kind === "begins" ? Number.POSITIVE_INFINITY : Math.max(atMs, current?.lastMs ?? atMs);
      this.#activities.set(copy, { sinceMs: current?.sinceMs ?? atMs, lastMs });
      this.#firstWorker ??= copy;
      this.#sawHandover ||= copy !== this.#firstWorker;
    } else if (kind === "rests" && this.periodMs > 0) {
      if (current)
        this.#activities.set(copy, { ...current, lastMs: Math.min(atMs, current.lastMs) });
    } else if (kind === "rests" || kind === "ended") {
      this.#activities.delete(copy);
    }
  }
}

import type { Clock } from "@leaderlab/clock";
import type { CopyEvent, CopyEventBody } from "../model/copy-event.ts";
import type { Recording } from "../verdict/blind-spots.ts";
import type { Lag } from "../verdict/lag.ts";
import { findViolations, type Violation, type ViolationLimits } from "../verdict/violations.ts";

/** Identical reports of one copy are recorded at most this often. */
const minReportIntervalMs = 20;

/** The log of everything that the copies do in one race. */
export class RaceRecord implements Recording {
  isTruncated = false;
  rejectedReport: string | undefined;
  readonly #clock: Clock;
  readonly #startMs: number;
  readonly #maxEvents: number;
  readonly #events: CopyEvent[] = [];
  readonly #lags: Lag[] = [];
  readonly #listeners = new Set<(event: CopyEvent) => void>();
  readonly #lastReports = new Map<string, { readonly atMs: number; readonly content: string }>();

  constructor(clock: Clock, maxEvents = 1_000_000) {
    this.#clock = clock;
    this.#startMs = clock.now();
    this.#maxEvents = maxEvents;
  }

  /** Milliseconds since the start of the race. */
  get nowMs(): number {
    return this.#clock.now() - this.#startMs;
  }

  get events(): readonly CopyEvent[] {
    return this.#events;
  }

  get lags(): readonly Lag[] {
    return this.#lags;
  }

  /** Records an event. Pass `atMs` if it happened earlier than now. */
  add(copy: string, body: CopyEventBody, atMs = this.nowMs): void {
    if (body.kind === "seen") {
      const content = `${body.token} ${body.etcd?.lockVersion} ${body.job}`;
      const last = this.#lastReports.get(copy);
      if (last?.content === content && atMs - last.atMs < minReportIntervalMs) return;
      this.#lastReports.set(copy, { atMs, content });
    }
    const event = { ...body, copy, atMs };
    if (this.#events.length < this.#maxEvents) this.#events.push(event);
    else this.isTruncated = true;
    for (const listener of this.#listeners) listener(event);
  }

  /** Records a stall of `lateMs` that has just ended. */
  noteLag(lateMs: number): void {
    if (this.#lags.length < this.#maxEvents) this.#lags.push({ atMs: this.nowMs, lateMs });
    else this.isTruncated = true;
  }

  /** Subscribes to future events. Returns a function that unsubscribes. */
  onEvent(listener: (event: CopyEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Returns the violations so far. */
  moments(limits: ViolationLimits): readonly Violation[] {
    return findViolations(this.#events, this.nowMs, { ...limits, lags: this.#lags });
  }
}

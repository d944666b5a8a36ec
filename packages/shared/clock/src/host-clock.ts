import { type Clock, nothingSettled, sleepWith, type Timer } from "./clock.ts";
import { abortable } from "./timeout.ts";

/** The maximum drift in parts per million, which is 50%. */
const maxDriftPpm = 500_000;

/** Options for `createHostClock`. */
export interface HostClockOptions {
  /**
   * How much faster this clock runs than the base clock, in parts per million. A negative value
   * makes it slower. Default: 0.
   */
  readonly driftPartsPerMillion?: number;
  /** How far its wall-clock time is ahead of the base clock's. Default: 0. */
  readonly skewMs?: number;
}

/**
 * The clock of one simulated host or process, derived from a shared clock. It can drift, be paused
 * (like SIGSTOP) and be stopped for good when its process exits.
 *
 * While it is paused no timers fire, but `now` keeps advancing. On resume, overdue timers fire in
 * order before any later ones, and promises settle between them as they do on the base clock.
 */
export interface HostClock extends Clock {
  readonly isPaused: boolean;
  readonly hasEnded: boolean;
  readonly driftPartsPerMillion: number;
  /** The offset added to `unixNow`. It does not affect `now` or timers, which are monotonic. */
  skewMs?: number;
  /** Suspends all timers, as SIGSTOP does. Has no effect if already paused. */
  pause(): void;
  /** Resumes timers, as SIGCONT does. Has no effect if not paused. */
  resume(): void;
  /**
   * Changes the drift from now on, without making the time jump. Throws a RangeError beyond
   * ±500,000 parts per million.
   */
  setDrift(partsPerMillion: number): void;
  /**
   * Simulates the death of the process: cancels all timers and ignores new ones. Pending sleeps
   * never settle unless their signal aborts, so the code awaiting them is simply garbage-collected.
   */
  end(): void;
}

/** Creates a host clock that follows `base`. */
export function createHostClock(
  base: Clock,
  options: HostClockOptions = {},
): HostClock & { skewMs: number } {
  const clock = new DriftingClock(base);
  if (options.driftPartsPerMillion !== undefined) clock.setDrift(options.driftPartsPerMillion);
  clock.skewMs = options.skewMs ?? 0;
  return clock;
}

/**
 * Waits until a paused host clock resumes. Returns undefined at once for any other clock. Rejects if
 * `signal` aborts first, and otherwise never settles if the process dies.
 */
export function untilResumed(clock: Clock, signal?: AbortSignal): Promise<void> | undefined {
  if (!(clock instanceof DriftingClock && clock.isPaused)) return undefined;
  const resumed = signal ? abortable(clock.resumed, signal) : clock.resumed;
  return resumed.then(() => untilResumed(clock, signal));
}

/**
 * A host clock's timer, which is either scheduled on the base clock, in the backlog, or idle.
 * Scheduled timers form a doubly linked list in insertion order, so that setting and cancelling
 * them is cheap.
 */
class HostTimer implements Timer {
  dueMs = 0;
  readonly callback: () => unknown;
  /** The underlying timer on the base clock, once one has been created. */
  base: Timer | undefined = undefined;
  /** Whether it is in the list of scheduled timers. */
  isScheduled = false;
  previous: HostTimer | undefined = undefined;
  next: HostTimer | undefined = undefined;
  readonly #clock: DriftingClock;

  constructor(clock: DriftingClock, callback: () => unknown) {
    this.#clock = clock;
    this.callback = callback;
  }

  cancel(): void {
    this.#clock.drop(this);
  }

  reset(delayMs: number): void {
    this.#clock.set(this, delayMs);
  }
}

class DriftingClock implements HostClock {
  skewMs = 0;
  /** Resolves at the end of the current pause. */
  resumed = Promise.resolve();
  #resolveResumed = () => {};
  readonly #base: Clock;
  #first: HostTimer | undefined;
  #last: HostTimer | undefined;
  /** Timers that became due while the clock was paused, in order. */
  readonly #backlog: HostTimer[] = [];
  #drainTimer: Timer | undefined;
  /** The readings of both clocks at the last drift change, or undefined if there was none. */
  #anchor: { baseMs: number; nowMs: number } | undefined;
  #driftPpm = 0;
  #isPaused = false;
  #hasEnded = false;

  constructor(base: Clock) {
    this.#base = base;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  get driftPartsPerMillion(): number {
    return this.#driftPpm;
  }

  get #rate(): number {
    return 1 + this.#driftPpm / 1_000_000;
  }

  now(): number {
    if (this.#anchor === undefined) return this.#base.now();
    return this.#anchor.nowMs + (this.#base.now() - this.#anchor.baseMs) * this.#rate;
  }

  get timeZone(): Clock["timeZone"] {
    return this.#base.timeZone;
  }

  unixNow(): number {
    if (this.#anchor === undefined) return this.#base.unixNow() + this.skewMs;
    return this.#base.unixNow() + this.skewMs + (this.now() - this.#base.now());
  }

  setTimer(delayMs: number, callback: () => unknown): Timer {
    const timer = new HostTimer(this, callback);
    this.set(timer, delayMs);
    return timer;
  }

  /** Schedules or reschedules a timer. Called by HostTimer. */
  set(timer: HostTimer, delayMs: number): void {
    if (this.#hasEnded) return;
    if (timer.isScheduled) this.#unlink(timer);
    else this.#dropFromBacklog(timer);
    timer.dueMs = this.now() + Math.max(0, delayMs);
    this.#link(timer);
    this.#scheduleOnBase(timer, delayMs / this.#rate);
  }

  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return sleepWith(this, delayMs, signal);
  }

  pause(): void {
    if (this.#isPaused) return;
    this.resumed = new Promise((resolve) => {
      this.#resolveResumed = resolve;
    });
    this.#isPaused = true;
    this.#drainTimer?.cancel();
    this.#drainTimer = undefined;
  }

  resume(): void {
    this.#isPaused = false;
    this.#resolveResumed();
    this.#drain();
  }

  setDrift(partsPerMillion: number): void {
    if (!(Math.abs(partsPerMillion) <= maxDriftPpm)) {
      const bounds = `between -${maxDriftPpm} and ${maxDriftPpm} parts per million`;
      throw new RangeError(`setDrift: ${partsPerMillion} is not ${bounds}`);
    }
    if (partsPerMillion === this.#driftPpm) return;
    const nowMs = this.now();
    this.#anchor = { baseMs: this.#base.now(), nowMs };
    this.#driftPpm = partsPerMillion;
    for (let timer = this.#first; timer !== undefined; timer = timer.next) {
      this.#scheduleOnBase(timer, (timer.dueMs - nowMs) / this.#rate);
    }
  }

  end(): void {
    this.#hasEnded = true;
    for (let timer = this.#first; timer !== undefined; timer = this.#first) {
      timer.base?.cancel();
      this.#unlink(timer);
    }
    this.#backlog.length = 0;
    this.#drainTimer?.cancel();
  }

  /** Cancels a timer, whether it is scheduled or in the backlog. Called by HostTimer. */
  drop(timer: HostTimer): void {
    if (!timer.isScheduled) {
      this.#dropFromBacklog(timer);
      return;
    }
    timer.base?.cancel();
    this.#unlink(timer);
  }

  #dropFromBacklog(timer: HostTimer): void {
    if (this.#backlog.length === 0) return;
    const index = this.#backlog.indexOf(timer);
    if (index >= 0) this.#backlog.splice(index, 1);
  }

  #scheduleOnBase(timer: HostTimer, delayMs: number): void {
    if (timer.base === undefined) {
      timer.base = this.#base.setTimer(delayMs, () => this.#onDue(timer));
    } else timer.base.reset(delayMs);
  }

  #link(timer: HostTimer): void {
    timer.isScheduled = true;
    timer.previous = this.#last;
    if (this.#last === undefined) this.#first = timer;
    else this.#last.next = timer;
    this.#last = timer;
  }

  /** Removes a timer from the list of scheduled timers. */
  #unlink(timer: HostTimer): void {
    const { previous, next } = timer;
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
    timer.previous = undefined;
    timer.next = undefined;
    timer.isScheduled = false;
  }

  /** Fires a timer that is due on the base clock, or adds it to the backlog. */
  #onDue(timer: HostTimer): unknown {
    this.#unlink(timer);
    if (this.#isPaused || this.#backlog.length > 0) {
      this.#backlog.push(timer);
      return nothingSettled;
    }
    return this.#fire(timer);
  }

  #fire({ dueMs, callback }: HostTimer): unknown {
    // Do not let rounding fire a timer early. A caller that then waited for the remainder would
    // loop forever.
    if (this.#anchor !== undefined && this.now() < dueMs) {
      this.#anchor = { baseMs: this.#base.now(), nowMs: dueMs };
    }
    return callback();
  }

  #drain(): void {
    this.#drainTimer?.cancel();
    this.#drainTimer = undefined;
    if (this.#backlog.length === 0 || this.#hasEnded) return;
    this.#drainTimer = this.#base.setTimer(0, () => {
      this.#drainTimer = undefined;
      const next = this.#backlog.shift();
      if (next === undefined) return;
      try {
        this.#fire(next);
      } finally {
        if (!this.#isPaused) this.#drain();
      }
    });
  }
}

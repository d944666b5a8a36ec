import { type Clock, nothingSettled, sleepWith, type Timer } from "./clock.ts";

/** The largest drift of a clock, in parts per million: half of its speed. */
const maxDrift = 500_000;

/** Options of a host's clock. */
export interface HostClockOptions {
  /** How much faster than its base it runs, in parts per million (negative: slower). Default 0. */
  readonly driftPartsPerMillion?: number;
  /** How far its time of day is ahead. Default 0. */
  readonly skewMs?: number;
}

/**
 * The clock of one host or process on top of a shared clock: it can be frozen as SIGSTOP freezes a process, drift away
 * from the others, and end with its process.
 *
 * While it is paused no timer fires, but `now` keeps advancing, as time does for a stopped process. When it resumes,
 * every timer that came due in between fires, in order, before any that comes due later; promises settle between two
 * timers as they do on the base clock.
 */
export interface HostClock extends Clock {
  readonly isPaused: boolean;
  readonly hasEnded: boolean;
  readonly driftPartsPerMillion: number;
  /** How far its time of day (`unixNow`) is set ahead. `now` and timers are monotonic, and ignore it. */
  skewMs?: number;
  /** Holds every timer back, as SIGSTOP does. Has no effect on a paused clock. */
  pause(): void;
  /** Lets timers fire again, as SIGCONT does. Has no effect on a running clock. */
  resume(): void;
  /**
   * From now on the clock gains (or, if negative, loses) this much; the time it shows does not jump. Throws a
   * RangeError beyond 500,000 parts per million.
   */
  setDrift(partsPerMillion: number): void;
  /**
   * The process is gone: every timer is dropped and no new one is set. A sleep no longer settles unless its signal
   * aborts; what waits for it is left to the garbage collector, as a killed process leaves its work undone.
   */
  end(): void;
}

/** A host's clock that follows `base`. */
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
 * A timer of a host: waiting at the base clock, queued in the backlog, or idle. Those at the base clock form a linked
 * list in the order in which they were set, so that setting and cancelling are cheap.
 */
class HostTimer implements Timer {
  dueMs = 0;
  readonly callback: () => unknown;
  /** Its timer at the base clock, set or not. */
  base: Timer | undefined = undefined;
  /** Whether it is in the list of those that wait at the base clock. */
  isWaiting = false;
  before: HostTimer | undefined = undefined;
  after: HostTimer | undefined = undefined;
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
  readonly #base: Clock;
  #first: HostTimer | undefined;
  #last: HostTimer | undefined;
  /** Timers that came due while the clock was paused, in order; fired one by one. */
  readonly #backlog: HostTimer[] = [];
  #draining: Timer | undefined;
  /** The readings of both clocks when the drift was last set; undefined until then. */
  #since: { baseMs: number; nowMs: number } | undefined;
  #drift = 0;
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
    return this.#drift;
  }

  get #rate(): number {
    return 1 + this.#drift / 1_000_000;
  }

  now(): number {
    if (this.#since === undefined) return this.#base.now();
    return this.#since.nowMs + (this.#base.now() - this.#since.baseMs) * this.#rate;
  }

  unixNow(): number {
    if (this.#since === undefined) return this.#base.unixNow() + this.skewMs;
    return this.#base.unixNow() + this.skewMs + (this.now() - this.#base.now());
  }

  setTimer(delayMs: number, callback: () => unknown): Timer {
    const timer = new HostTimer(this, callback);
    this.set(timer, delayMs);
    return timer;
  }

  /** Called by timers: sets one, which may already be waiting. */
  set(timer: HostTimer, delayMs: number): void {
    if (this.#hasEnded) return;
    if (timer.isWaiting) this.#unlink(timer);
    else this.#dropFromBacklog(timer);
    timer.dueMs = this.now() + Math.max(0, delayMs);
    this.#link(timer);
    this.#setAtBase(timer, delayMs / this.#rate);
  }

  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return sleepWith(this, delayMs, signal);
  }

  pause(): void {
    this.#isPaused = true;
    this.#draining?.cancel();
    this.#draining = undefined;
  }

  resume(): void {
    this.#isPaused = false;
    this.#drain();
  }

  setDrift(partsPerMillion: number): void {
    if (!(Math.abs(partsPerMillion) <= maxDrift)) {
      const bounds = `between -${maxDrift} and ${maxDrift} parts per million`;
      throw new RangeError(`setDrift: ${partsPerMillion} is not ${bounds}`);
    }
    if (partsPerMillion === this.#drift) return;
    const nowMs = this.now();
    this.#since = { baseMs: this.#base.now(), nowMs };
    this.#drift = partsPerMillion;
    for (let timer = this.#first; timer !== undefined; timer = timer.after) {
      this.#setAtBase(timer, (timer.dueMs - nowMs) / this.#rate);
    }
  }

  end(): void {
    this.#hasEnded = true;
    for (let timer = this.#first; timer !== undefined; timer = this.#first) {
      timer.base?.cancel();
      this.#unlink(timer);
    }
    this.#backlog.length = 0;
    this.#draining?.cancel();
  }

  /** Called by timers: removes one, wherever it is waiting. */
  drop(timer: HostTimer): void {
    if (!timer.isWaiting) {
      this.#dropFromBacklog(timer);
      return;
    }
    timer.base?.cancel();
    this.#unlink(timer);
  }

  #dropFromBacklog(timer: HostTimer): void {
    if (this.#backlog.length === 0) return;
    const at = this.#backlog.indexOf(timer);
    if (at >= 0) this.#backlog.splice(at, 1);
  }

  #setAtBase(timer: HostTimer, delayMs: number): void {
    if (timer.base === undefined) {
      timer.base = this.#base.setTimer(delayMs, () => this.#come(timer));
    } else timer.base.reset(delayMs);
  }

  #link(timer: HostTimer): void {
    timer.isWaiting = true;
    timer.before = this.#last;
    if (this.#last === undefined) this.#first = timer;
    else this.#last.after = timer;
    this.#last = timer;
  }

  /** Removes a timer from the list: it no longer waits at the base clock. */
  #unlink(timer: HostTimer): void {
    const { before, after } = timer;
    if (before === undefined) this.#first = after;
    else before.after = after;
    if (after === undefined) this.#last = before;
    else after.before = before;
    timer.before = undefined;
    timer.after = undefined;
    timer.isWaiting = false;
  }

  /** The base clock reports that a timer is due. */
  #come(timer: HostTimer): unknown {
    this.#unlink(timer);
    if (this.#isPaused || this.#backlog.length > 0) {
      this.#backlog.push(timer);
      return nothingSettled;
    }
    return this.#fire(timer);
  }

  #fire({ dueMs, callback }: HostTimer): unknown {
    // Rounding must not let a timer fire early: a caller that then waits for the remainder would never finish.
    if (this.#since !== undefined && this.now() < dueMs) {
      this.#since = { baseMs: this.#base.now(), nowMs: dueMs };
    }
    return callback();
  }

  #drain(): void {
    this.#draining?.cancel();
    this.#draining = undefined;
    if (this.#backlog.length === 0 || this.#hasEnded) return;
    this.#draining = this.#base.setTimer(0, () => {
      this.#draining = undefined;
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

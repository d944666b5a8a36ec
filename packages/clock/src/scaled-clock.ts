import { type Clock, sleepWith, type Timer } from "./clock.ts";
import { SuspensionDetector } from "./suspension-detector.ts";
import { type PendingTimer, settle, TimerQueue } from "./timer-queue.ts";

/** The maximum speed, as a multiple of the base clock's. */
const maxSpeed = 1000;

/**
 * Limits the timers fired by one `advance`, so that a timer that keeps rescheduling itself cannot
 * hang it.
 */
const maxTimersPerAdvance = 10_000_000;

/** A clock that follows a base clock at an adjustable speed, and can be paused. */
export interface ScaledClock extends Clock {
  /** The speed relative to the base clock. 0 means paused. */
  readonly speed: number;
  /** Changes the speed from now on. Throws a RangeError unless it is between 0 and 1000. */
  setSpeed(speed: number): void;
  /**
   * Advances a paused clock and fires due timers, like `VirtualClock.advance`. Awaits `untilQuiet`
   * at the start and after each timer. By default that waits for pending promises to settle.
   * Rejects if the clock is running.
   */
  advance(ms: number, untilQuiet?: () => Promise<void>): Promise<void>;
  /**
   * Advances a paused clock to its next timer and fires it. Resolves to false if there is none.
   * Rejects if the clock is running.
   */
  step(): Promise<boolean>;
  /**
   * Stops counting time during which this process is suspended, for example by SIGSTOP or system
   * sleep, so that no leases expire meanwhile. Delays of up to 1 s count as ordinary scheduling. On
   * a faster clock that threshold shrinks in proportion, down to 0.1 s.
   *
   * After each suspension, and before the next timer fires, the wall-clock time is corrected and
   * `listener` receives the duration in real milliseconds.
   */
  skipStandstills(listener: (durationMs: number) => void): void;
}

/** Creates a clock that runs at the same speed as `base` until `setSpeed` is called. */
export function createScaledClock(base: Clock): ScaledClock {
  return new AdjustableClock(base);
}

class AdjustableClock implements ScaledClock {
  readonly #base: Clock;
  readonly #timers = new TimerQueue(() => this.now());
  #unixOffsetMs: number;
  /** The readings of both clocks when the speed last changed. */
  #anchor: { readonly baseMs: number; readonly nowMs: number };
  #speed = 1;
  #armed: { readonly dueMs: number; readonly timer: Timer } | undefined;
  #suspensions: SuspensionDetector | undefined;
  #onSuspension: (durationMs: number) => void = () => {};

  constructor(base: Clock) {
    this.#base = base;
    const baseMs = base.now();
    this.#anchor = { baseMs, nowMs: baseMs };
    this.#unixOffsetMs = base.unixNow() - baseMs;
  }

  get speed(): number {
    return this.#speed;
  }

  now(): number {
    if (this.#speed === 0) return this.#anchor.nowMs;
    const baseMs = this.#base.now();
    const missedMs = this.#suspensions?.read(baseMs) ?? 0;
    if (missedMs > 0) {
      this.#anchor = { baseMs: this.#anchor.baseMs + missedMs, nowMs: this.#anchor.nowMs };
    }
    return this.#anchor.nowMs + (baseMs - this.#anchor.baseMs) * this.#speed;
  }

  unixNow(): number {
    return this.#unixOffsetMs + this.now();
  }

  setTimer(delayMs: number, callback: () => unknown): Timer {
    const pending = this.#timers.add(this.now() + Math.max(0, delayMs), callback);
    this.#arm();
    return {
      cancel: () => {
        pending.cancel();
        this.#arm();
      },
      reset: (newDelayMs) => {
        pending.reset(newDelayMs);
        this.#arm();
      },
    };
  }

  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return sleepWith(this, delayMs, signal);
  }

  setSpeed(speed: number): void {
    if (!(speed >= 0 && speed <= maxSpeed)) {
      throw new RangeError(`setSpeed: ${speed} is not between 0 and ${maxSpeed}`);
    }
    this.#moveTo(this.now());
    this.#speed = speed;
    this.#suspensions?.setSpeed(speed);
    this.#disarm();
    this.#arm();
  }

  async advance(ms: number, untilQuiet = settle): Promise<void> {
    this.#requirePaused("advance");
    const untilMs = this.now() + ms;
    await untilQuiet();
    for (let fired = 0; this.#speed === 0; fired++) {
      const next = this.#timers.first;
      if (next === undefined || next.dueMs > untilMs) break;
      if (fired >= maxTimersPerAdvance) throw new Error("advance: timers keep setting timers");
      await this.#jumpToAndFire(next, untilQuiet);
    }
    if (this.#speed === 0) this.#moveTo(untilMs);
  }

  async step(): Promise<boolean> {
    this.#requirePaused("step");
    await settle();
    const next = this.#timers.first;
    if (next === undefined || this.#speed !== 0) return false;
    await this.#jumpToAndFire(next);
    return true;
  }

  skipStandstills(listener: (durationMs: number) => void): void {
    this.#onSuspension = listener;
    this.#suspensions = new SuspensionDetector(this.#base.now(), this.#base.unixNow());
    this.#suspensions.setSpeed(this.#speed);
    this.#disarm();
    this.#arm();
  }

  #requirePaused(method: string): void {
    if (this.#speed !== 0) throw new Error(`${method}: time runs automatically; stop it first`);
  }

  async #jumpToAndFire(next: PendingTimer, untilQuiet = settle): Promise<void> {
    this.#moveTo(Math.max(this.now(), next.dueMs));
    this.#fire(next);
    await untilQuiet();
  }

  #moveTo(nowMs: number): void {
    this.#anchor = { baseMs: this.#base.now(), nowMs };
  }

  #fire(pending: PendingTimer): void {
    this.#timers.remove(pending);
    pending.callback();
  }

  /** Schedules this clock's next timer on the base clock. */
  #arm(): void {
    const dueMs = this.#speed === 0 ? undefined : this.#timers.first?.dueMs;
    if (dueMs === this.#armed?.dueMs) return;
    this.#disarm();
    if (dueMs === undefined) return;
    const dueInMs = (dueMs - this.now()) / this.#speed;
    const delayMs = Math.min(dueInMs, this.#suspensions?.maxTimerMs ?? dueInMs);
    this.#armed = { dueMs, timer: this.#base.setTimer(delayMs, () => this.#wake()) };
    const baseMs = this.#base.now();
    this.#suspensions?.expect(baseMs, baseMs + Math.max(0, delayMs));
  }

  #disarm(): void {
    this.#armed?.timer.cancel();
    this.#armed = undefined;
    this.#suspensions?.expect(this.#base.now(), undefined);
  }

  #reportSuspension(): void {
    const durationMs = this.#suspensions?.take(this.#base.now(), this.#base.unixNow()) ?? 0;
    if (durationMs === 0) return;
    this.#unixOffsetMs += durationMs;
    this.#onSuspension(durationMs);
  }

  /**
   * Fires due timers. Timers that their callbacks set wait for the next wake-up, so that time can
   * pass in between.
   */
  #wake(): void {
    this.#armed = undefined;
    const nowMs = this.now();
    this.#suspensions?.expect(this.#base.now(), undefined);
    try {
      this.#reportSuspension();
      const { nextOrder } = this.#timers;
      for (let next = this.#timers.first; next !== undefined; next = this.#timers.first) {
        if (next.dueMs > nowMs || next.order >= nextOrder) break;
        this.#fire(next);
      }
    } finally {
      this.#arm();
    }
  }
}

import { type Clock, sleepWith, type Timer } from "./clock.ts";
import { type Duration, invalidRange, toDelay } from "./parse-duration.ts";
import { SuspensionDetector } from "./suspension-detector.ts";
import { type PendingTimer, settle, TimerQueue } from "./timer-queue.ts";

/** The maximum speed, as a multiple of the base clock's. */
const maxSpeed = 1000;

/**
 * Limits the timers fired by one `advance`, so that a timer that keeps rescheduling itself cannot
 * hang it.
 */
const maxTimersPerAdvance = 10_000_000;

/** Smaller differences between the base clock's two times are rounding, not a jump. */
const minJumpMs = 100;

/** A sum of delays can miss the end of an advance by this much, because of floating-point rounding. */
const roundingMs = 0.001;

/**
 * A clock that follows a base clock at an adjustable speed, and can be paused.
 *
 * When the base clock's wall-clock time jumps, after system sleep or because it was set, `unixNow`
 * jumps by the same amount, while `now` and timers do not. A paused clock jumps when it resumes.
 */
export interface ScaledClock extends Clock {
  /** The speed relative to the base clock. 0 means paused. */
  readonly speed: number;
  /** Changes the speed from now on. Throws a RangeError unless it is between 0 and 1000. */
  setSpeed(speed: number): void;
  /**
   * Advances a paused clock and fires due timers, like `VirtualClock.advance`. Awaits `waitForIdle`
   * at the start and after each timer. By default that waits for pending promises to settle.
   * Rejects if the clock is running.
   */
  advance(duration: Duration, waitForIdle?: () => Promise<void>): Promise<void>;
  /**
   * Advances a paused clock to its next timer and fires it. Resolves to false if there is none.
   * Rejects if the clock is running.
   */
  step(): Promise<boolean>;
  /**
   * Stops counting time during which this process cannot run, because of synchronous work, a crowded
   * machine, SIGSTOP or system sleep, so that no leases expire meanwhile. While a timer is pending,
   * at most 40 ms pass in one turn of the event loop, or 4 ms of real time on a fast clock.
   *
   * Wall-clock time still includes a suspension. If it lasted more than a second, `listener`
   * receives its duration in real milliseconds before the next timer fires.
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
  /** `unixNow() - now()`. */
  #unixOffsetMs: number;
  /** The same difference on the base clock, as of its last jump. */
  #baseOffsetMs: number;
  /** The readings of both clocks when the speed last changed. */
  #anchor: { readonly baseMs: number; readonly nowMs: number };
  #latestMs = Number.NEGATIVE_INFINITY;
  #speed = 1;
  #baseTimer: { readonly dueMs: number; readonly timer: Timer } | undefined;
  #suspensionDetector: SuspensionDetector | undefined;
  #onSuspension: (durationMs: number) => void = () => {};

  constructor(base: Clock) {
    this.#base = base;
    const baseMs = base.now();
    this.#anchor = { baseMs, nowMs: baseMs };
    this.#baseOffsetMs = base.unixNow() - baseMs;
    this.#unixOffsetMs = this.#baseOffsetMs;
  }

  get speed(): number {
    return this.#speed;
  }

  now(): number {
    if (this.#speed === 0) return this.#anchor.nowMs;
    const baseMs = this.#base.now();
    const suspendedMs = this.#suspensionDetector?.read(baseMs) ?? 0;
    if (suspendedMs > 0) {
      this.#anchor = { baseMs: this.#anchor.baseMs + suspendedMs, nowMs: this.#anchor.nowMs };
      this.#unixOffsetMs += suspendedMs;
    }
    const nowMs = this.#anchor.nowMs + (baseMs - this.#anchor.baseMs) * this.#speed;
    // Time stands still during a stall, so a rounding error could set it back, which etcd refuses.
    this.#latestMs = Math.max(this.#latestMs, nowMs);
    return this.#latestMs;
  }

  get timeZone(): Clock["timeZone"] {
    return this.#base.timeZone;
  }

  unixNow(): number {
    const nowMs = this.now();
    this.#followWallClock();
    return this.#unixOffsetMs + nowMs;
  }

  setTimer(delayMs: number, callback: () => unknown): Timer {
    const pendingTimer = this.#timers.add(this.now() + Math.max(0, delayMs), callback);
    this.#arm();
    return {
      cancel: () => {
        pendingTimer.cancel();
        this.#arm();
      },
      reset: (newDelayMs) => {
        pendingTimer.reset(newDelayMs);
        this.#arm();
      },
    };
  }

  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return sleepWith(this, delayMs, signal);
  }

  setSpeed(speed: number): void {
    if (!(speed >= 0 && speed <= maxSpeed)) {
      throw invalidRange(`setSpeed: ${String(speed)} is not between 0 and ${maxSpeed}`);
    }
    this.#followWallClock();
    this.#moveTo(this.now());
    this.#speed = speed;
    this.#suspensionDetector?.setSpeed(speed);
    this.#disarm();
    this.#arm();
  }

  async advance(duration: Duration, waitForIdle = settle): Promise<void> {
    const ms = toDelay(duration, "advance");
    this.#requirePaused("advance");
    const untilMs = this.now() + ms;
    await waitForIdle();
    for (let fired = 0; this.#speed === 0; fired++) {
      const next = this.#timers.first;
      if (next === undefined || next.dueMs > untilMs + roundingMs) break;
      if (fired >= maxTimersPerAdvance) throw new Error("advance: timers keep setting timers");
      await this.#jumpToAndFire(next, waitForIdle);
    }
    // A concurrent caller may have advanced the clock further.
    if (this.#speed === 0) this.#moveTo(Math.max(this.now(), untilMs));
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
    this.#suspensionDetector = new SuspensionDetector(this.#base.now(), this.#base.unixNow());
    this.#suspensionDetector.setSpeed(this.#speed);
    this.#disarm();
    this.#arm();
  }

  #followWallClock(): void {
    if (this.#speed === 0) return;
    const beforeMs = this.#base.now();
    const jumpMs = this.#base.unixNow() - beforeMs - this.#baseOffsetMs;
    if (Math.abs(jumpMs) < minJumpMs) return;
    // The process may have been preempted between the two readings, which is not a jump.
    if (this.#base.now() - beforeMs > Math.abs(jumpMs) / 2) return;
    this.#baseOffsetMs += jumpMs;
    this.#unixOffsetMs += jumpMs;
  }

  #requirePaused(method: string): void {
    if (this.#speed !== 0) throw new Error(`${method}: time runs automatically; stop it first`);
  }

  async #jumpToAndFire(next: PendingTimer, waitForIdle = settle): Promise<void> {
    this.#moveTo(Math.max(this.now(), next.dueMs));
    this.#fire(next);
    await waitForIdle();
  }

  #moveTo(nowMs: number): void {
    this.#anchor = { baseMs: this.#base.now(), nowMs };
  }

  #fire(pendingTimer: PendingTimer): void {
    this.#timers.remove(pendingTimer);
    pendingTimer.callback();
  }

  /** Schedules this clock's next timer on the base clock. */
  #arm(): void {
    const dueMs = this.#speed === 0 ? undefined : this.#timers.first?.dueMs;
    if (dueMs === undefined) this.#unwatch();
    if (dueMs === this.#baseTimer?.dueMs) return;
    this.#disarm();
    if (dueMs === undefined) return;
    const dueInMs = (dueMs - this.now()) / this.#speed;
    const delayMs = Math.min(dueInMs, this.#suspensionDetector?.watch(this.#base.now()) ?? dueInMs);
    this.#baseTimer = { dueMs, timer: this.#base.setTimer(delayMs, () => this.#wake()) };
  }

  #unwatch(): void {
    // This reading accounts for a suspension that is under way.
    this.now();
    this.#suspensionDetector?.unwatch();
  }

  #disarm(): void {
    this.#baseTimer?.timer.cancel();
    this.#baseTimer = undefined;
  }

  /**
   * Fires due timers. Timers that their callbacks set wait for the next wake-up, so that time can
   * pass in between.
   */
  #wake(): void {
    this.#baseTimer = undefined;
    const nowMs = this.now();
    const suspendedMs = this.#suspensionDetector?.tick(this.#base.now(), this.#base.unixNow()) ?? 0;
    try {
      if (suspendedMs > 0) this.#onSuspension(suspendedMs);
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

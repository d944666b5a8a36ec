import type { Clock, ScaledClock } from "@leaderlab/clock";
import type { TimeControl, TimeMode } from "../../time/time-control.ts";
import { TimeError } from "../../time/time-error.ts";
import type { PendingWork } from "./pending-work.ts";

/**
 * The number of consecutive event loop turns without traffic after which the network counts as
 * idle.
 */
const quietTurns = 8;
/**
 * Stop waiting for an idle network after this many turns. The remaining traffic comes from external
 * clients.
 */
const maxTurns = 2000;
/**
 * The furthest that a step advances when nothing happens. It covers a lease expiry and the next
 * health check.
 */
const longestStepMs = 120_000;

export interface SocketsTimeOptions {
  readonly clock: Clock;
  /** Returns the total bytes sent within the cluster. While it is growing, data is in flight. */
  readonly traffic: () => number;
  /** The work on other threads that nodes wait for. */
  readonly work: PendingWork;
  /** Whether etcd is external, in which case its leases run in real time. */
  readonly hasExternalEtcd: boolean;
}

/**
 * Controls the clock of a cluster on real sockets. Sockets and external programs always run in real
 * time, so before advancing to the next timer it waits for in-flight data to arrive.
 */
export class SocketsTime implements TimeControl {
  readonly #options: SocketsTimeOptions;
  #speedBefore = 1;
  #isMoving = false;

  constructor(options: SocketsTimeOptions) {
    this.#options = options;
  }

  get mode(): TimeMode {
    if (this.speed === 0) return "paused";
    return this.speed === 1 ? "real" : "scaled";
  }

  get speed(): number {
    const { clock } = this.#options;
    return isScaled(clock) ? clock.speed : 1;
  }

  setSpeed(speed: number): void {
    const clock = this.#scaled();
    if (this.#isMoving)
      throw new TimeError("the clock is already being advanced; wait for that to finish");
    clock.setSpeed(speed);
    if (speed !== 0) this.#speedBefore = speed;
  }

  pause(): void {
    this.setSpeed(0);
  }

  resume(): void {
    if (this.speed === 0) this.setSpeed(this.#speedBefore);
  }

  /** Advances from timer to timer until `isDone` returns true. By default it fires one timer. */
  async step(isDone: () => boolean = () => true): Promise<void> {
    await this.#move(async (clock) => {
      const untilMs = clock.now() + longestStepMs;
      while (clock.speed === 0 && clock.now() < untilMs && (await clock.step())) {
        await this.#waitForIdle();
        if (isDone()) return;
      }
    });
  }

  async advance(ms: number): Promise<void> {
    if (!(ms >= 0 && Number.isFinite(ms)))
      throw new RangeError(`advance: ${ms} is not a valid duration`);
    await this.#move((clock) => clock.advance(ms, () => this.#waitForIdle()));
  }

  /**
   * Implements `ClusterRuntime.onStandstill`. It does nothing with an external etcd, which keeps
   * running while this process is suspended.
   */
  skipStandstills(listener: (durationMs: number) => void): void {
    const { clock, hasExternalEtcd } = this.#options;
    if (isScaled(clock) && !hasExternalEtcd) clock.skipStandstills(listener);
  }

  /** Implements `ClusterRuntime.finishEarly`. An `advance` or `step` in progress ends early. */
  finishEarly(): void {
    const { clock } = this.#options;
    if (isScaled(clock) && clock.speed < 1) clock.setSpeed(1);
  }

  async #move(work: (clock: ScaledClock) => Promise<void>): Promise<void> {
    const clock = this.#scaled();
    if (clock.speed !== 0) throw new TimeError("time is running: pause it first");
    if (this.#isMoving)
      throw new TimeError("the clock is already being advanced; wait for that to finish");
    this.#isMoving = true;
    try {
      await this.#waitForIdle();
      // The clock resumes if the cluster is stopped in the meantime.
      if (clock.speed === 0) await work(clock);
      await this.#waitForIdle();
    } finally {
      this.#isMoving = false;
    }
  }

  async #waitForIdle(): Promise<void> {
    const { traffic, work } = this.#options;
    let seen = traffic();
    for (let round = 0, quiet = 0; round < maxTurns && quiet < quietTurns; round++) {
      await work.settled();
      await new Promise<void>((resolve) => setImmediate(resolve));
      const now = traffic();
      quiet = now === seen && !isUsingFiles() ? quiet + 1 : 0;
      seen = now;
    }
  }

  #scaled(): ScaledClock {
    const { clock, hasExternalEtcd } = this.#options;
    if (hasExternalEtcd) {
      throw new TimeError(
        "time cannot be controlled with an external etcd, whose leases run in real time",
      );
    }
    if (isScaled(clock)) return clock;
    throw new TimeError(
      "this clock cannot be controlled; start the cluster with a clock from createScaledClock",
    );
  }
}

function isScaled(clock: Clock): clock is ScaledClock {
  return "setSpeed" in clock;
}

function isUsingFiles(): boolean {
  return process.getActiveResourcesInfo().some((resource) => resource.startsWith("FS"));
}

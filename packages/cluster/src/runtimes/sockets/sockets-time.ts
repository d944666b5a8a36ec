import type { Clock, ScaledClock } from "@leaderlab/clock";
import type { TimeControl, TimeMode } from "../../time/time-control.ts";
import { TimeError } from "../../time/time-error.ts";
import type { PendingWork } from "./pending-work.ts";

/** How many turns of the event loop in a row must be quiet before everything in transit has arrived. */
const quietTurns = 8;
/** What is not quiet by then is traffic of other clients. */
const maxTurns = 2000;
/** How far a step goes when nothing happens: beyond the end of a lease and the next health check. */
const longestStepMs = 120_000;

export interface SocketsTimeOptions {
  readonly clock: Clock;
  /** The number of bytes between the cluster's parts: while it grows, something is in transit. */
  readonly traffic: () => number;
  /** The work on other threads that nodes wait for. */
  readonly work: PendingWork;
  /** Whether etcd is not the lab's own, so that its leases run in real time. */
  readonly hasForeignEtcd: boolean;
}

/**
 * The time of a cluster on real sockets. Its clocks can run faster, stop and be advanced; sockets and other connected
 * programs continue in real time, so everything in transit arrives before time is advanced to the next timer.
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
    if (this.#isMoving) throw new TimeError("time is being moved already; wait for that");
    clock.setSpeed(speed);
    if (speed !== 0) this.#speedBefore = speed;
  }

  pause(): void {
    this.setSpeed(0);
  }

  resume(): void {
    if (this.speed === 0) this.setSpeed(this.#speedBefore);
  }

  /** Advances from timer to timer until it is over; without a condition, by one timer. */
  async step(isOver: () => boolean = () => true): Promise<void> {
    await this.#move(async (clock) => {
      const untilMs = clock.now() + longestStepMs;
      while (clock.speed === 0 && clock.now() < untilMs && (await clock.step())) {
        await this.#quiet();
        if (isOver()) return;
      }
    });
  }

  async advance(ms: number): Promise<void> {
    if (!(ms >= 0 && Number.isFinite(ms))) throw new RangeError(`advance: ${ms} is no time`);
    await this.#move((clock) => clock.advance(ms, () => this.#quiet()));
  }

  /** For `ClusterRuntime.onStandstill`. An etcd that is not the lab's does not stop with it: then all time counts. */
  skipStandstills(listener: (durationMs: number) => void): void {
    const { clock, hasForeignEtcd } = this.#options;
    if (isScaled(clock) && !hasForeignEtcd) clock.skipStandstills(listener);
  }

  /** For `ClusterRuntime.finishEarly`: a running `advance` or `step` ends early. */
  finishEarly(): void {
    const { clock } = this.#options;
    if (isScaled(clock) && clock.speed < 1) clock.setSpeed(1);
  }

  async #move(work: (clock: ScaledClock) => Promise<void>): Promise<void> {
    const clock = this.#scaled();
    if (clock.speed !== 0) throw new TimeError("time is running: pause it first");
    if (this.#isMoving) throw new TimeError("time is being moved already; wait for that");
    this.#isMoving = true;
    try {
      await this.#quiet();
      // Time runs again when the cluster stops meanwhile.
      if (clock.speed === 0) await work(clock);
      await this.#quiet();
    } finally {
      this.#isMoving = false;
    }
  }

  async #quiet(): Promise<void> {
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
    const { clock, hasForeignEtcd } = this.#options;
    if (hasForeignEtcd) {
      throw new TimeError(
        "time cannot be controlled with an external etcd, whose leases run in real time",
      );
    }
    if (isScaled(clock)) return clock;
    throw new TimeError(
      "time cannot be steered: start the cluster with a clock of createScaledClock",
    );
  }
}

function isScaled(clock: Clock): clock is ScaledClock {
  return "setSpeed" in clock;
}

function isUsingFiles(): boolean {
  return process.getActiveResourcesInfo().some((resource) => resource.startsWith("FS"));
}

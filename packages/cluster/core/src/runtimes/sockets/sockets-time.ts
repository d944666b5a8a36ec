import {
  type Clock,
  type Duration,
  type HeartbeatClock,
  type ScaledClock,
  settle,
  toMilliseconds,
} from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { is } from "@leaderlab/options";
import type { TimeControl, TimeMode } from "../../time/time-control.ts";
import { TimeError } from "../../time/time-error.ts";
import type { PendingWork } from "./pending-work.ts";

/**
 * The number of consecutive event loop turns without traffic after which the network counts as
 * idle.
 */
const idleTurnsRequired = 8;
/**
 * Stop waiting for an idle network after this many turns. The remaining traffic comes from external
 * clients.
 */
const maxTurns = 2000;
/**
 * The furthest that a step advances when nothing happens. It covers a lease expiry and the next
 * health check.
 */
const maxStepMs = 120_000;
/** How often `runUntilSettled` advances a paused clock, in real time. */
const pollIntervalMs = 5;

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
  #speedBeforePause = 1;
  #isAdvancing = false;
  #isShuttingDown = false;
  /** The `advanceIfPaused` in progress, which concurrent waits share. */
  #backgroundAdvance: Promise<void> | undefined;
  #listSkippableClocks: () => readonly HeartbeatClock[] = () => [];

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
    const clock = this.#requireScaledClock();
    // The shutdown needs its timers.
    if (this.#isShuttingDown) return;
    if (this.#isAdvancing)
      throw new TimeError("the clock is already being advanced; wait for that to finish");
    clock.setSpeed(is.number(speed, "setSpeed: the speed"));
    if (clock.speed !== 0) this.#speedBeforePause = clock.speed;
  }

  pause(): void {
    this.setSpeed(0);
  }

  resume(): void {
    if (this.speed === 0) this.setSpeed(this.#speedBeforePause);
  }

  /** Advances from timer to timer until `isDone` returns true. By default it fires one timer. */
  async step(isDone: () => boolean = () => true): Promise<void> {
    await this.#advanceExclusively(async (clock) => {
      const untilMs = clock.now() + maxStepMs;
      while (clock.speed === 0 && clock.now() < untilMs && (await clock.step())) {
        await this.#waitForIdle();
        if (isDone()) return;
      }
    });
  }

  /** Awaits `work`. Whenever the clock is paused meanwhile, it advances at its last speed. */
  async runUntilSettled<T>(work: Promise<T>): Promise<T> {
    const settled = new AbortController();
    const abort = () => settled.abort();
    work.then(abort, abort);
    const realClock = createRealClock();
    for (;;) {
      await realClock.sleep(pollIntervalMs, settled.signal).catch(() => {});
      if (settled.signal.aborted) return work;
      await this.advanceIfPaused(pollIntervalMs * this.#speedBeforePause);
    }
  }

  /** Implements `Cluster.advanceIfPaused`. It always yields to the event loop. */
  async advanceIfPaused(ms: number): Promise<void> {
    const { clock, work } = this.#options;
    await settle();
    if (!isScaled(clock) || clock.speed !== 0 || this.#isAdvancing || work.isPending) return;
    this.#backgroundAdvance ??= clock
      .advance(ms, () => this.#waitForIdle())
      .finally(() => {
        this.#backgroundAdvance = undefined;
      });
    await this.#backgroundAdvance;
  }

  async advance(duration: Duration): Promise<void> {
    const ms = toMilliseconds(duration, "advance");
    await this.#advanceExclusively(async (clock) => {
      const resumes: (() => void)[] = [];
      const resumeHeartbeats = () => {
        for (const resume of resumes.splice(0)) resume();
      };
      const prepareJump = async () => {
        resumeHeartbeats();
        if (clock.speed === 0) await clock.advance(0, () => this.#waitForIdle());
        // The jump follows in the same turn of the event loop, so no fault can begin before it.
        resumes.push(...this.#listSkippableClocks().map((skipped) => skipped.suspend()));
      };
      await clock.advance(ms, prepareJump).finally(resumeHeartbeats);
    });
  }

  /** Sets the function that returns the clocks whose timers an advance may skip at that moment. */
  skipHeartbeats(listClocks: () => readonly HeartbeatClock[]): void {
    this.#listSkippableClocks = listClocks;
  }

  /**
   * Implements `ClusterRuntime.onSuspension`. It does nothing with an external etcd, which keeps
   * running while this process is suspended.
   */
  skipSuspensions(listener: (durationMs: number) => void): void {
    const { clock, hasExternalEtcd } = this.#options;
    if (isScaled(clock) && !hasExternalEtcd) clock.skipStandstills(listener);
  }

  /** Implements `ClusterRuntime.prepareShutdown`. An `advance` or `step` in progress ends early. */
  prepareShutdown(): void {
    this.#isShuttingDown = true;
    const { clock } = this.#options;
    if (isScaled(clock) && clock.speed < 1) clock.setSpeed(1);
  }

  async #advanceExclusively(work: (clock: ScaledClock) => Promise<void>): Promise<void> {
    const clock = this.#requireScaledClock();
    if (this.#isShuttingDown) {
      const error = new TimeError("cannot advance the clock: the cluster was stopped");
      throw Object.assign(error, { code: "LAB_STOPPED" });
    }
    if (clock.speed !== 0) throw new TimeError("time is running: pause it first");
    if (this.#isAdvancing)
      throw new TimeError("the clock is already being advanced; wait for that to finish");
    this.#isAdvancing = true;
    try {
      await this.#backgroundAdvance;
      await this.#waitForIdle();
      // The clock resumes if the cluster is stopped in the meantime.
      if (clock.speed === 0) await work(clock);
      await this.#waitForIdle();
    } finally {
      this.#isAdvancing = false;
    }
  }

  async #waitForIdle(): Promise<void> {
    const { traffic, work } = this.#options;
    let lastTraffic = traffic();
    for (let turn = 0, idleTurns = 0; turn < maxTurns && idleTurns < idleTurnsRequired; turn++) {
      await work.settled();
      await new Promise<void>((resolve) => setImmediate(resolve));
      const currentTraffic = traffic();
      idleTurns = currentTraffic === lastTraffic && !hasPendingFileIo() ? idleTurns + 1 : 0;
      lastTraffic = currentTraffic;
    }
  }

  #requireScaledClock(): ScaledClock {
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

export function isScaled(clock: Clock): clock is ScaledClock {
  return "setSpeed" in clock;
}

function hasPendingFileIo(): boolean {
  return process.getActiveResourcesInfo().some((resource) => resource.startsWith("FS"));
}

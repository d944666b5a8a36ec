import type { Clock, Random, Timer } from "@leaderlab/clock";
import { CrashLoop, type ProbeAnswer, ProbeWorker } from "@leaderlab/cluster/memory";
import type { TimedProbe } from "../../model/cluster/cluster-plan.ts";

/** A container, as its kubelet controls it. */
export interface ContainerControl {
  start(): void;
  /** Sends SIGTERM. The process reports its end by `ended`. */
  stop(): void;
  /** Sends SIGKILL, after the grace period. */
  kill(): void;
}

/** What a kubelet needs. */
export interface KubeletParts<Probed extends TimedProbe> {
  readonly clock: Clock;
  /** Randomness for the moment in their period at which probes run. */
  readonly random: Random;
  readonly probes: readonly Probed[];
  /** The result of a probe; a promise resolves when the result is there, and must not reject. */
  answer(probe: Probed): ProbeAnswer | Promise<{ readonly isSuccess: boolean }>;
  readonly control: ContainerControl;
  /** `terminationGracePeriodSeconds`; default 30 s. */
  readonly graceMs?: number;
  /** The readiness has changed. */
  onChange(): void;
  /** A probe has caused a restart of the container. */
  onRestart(probe: Probed): void;
}

/** The time until the end of a container is noticed and a new one runs. */
const startMs = 1000;
const defaultGraceMs = 30_000;

/**
 * The kubelet's work for one node's container, which is always restarted: startup probes before the others, readiness
 * for traffic, liveness and startup for restarts, with back-off. It begins with a container that has just started and
 * uses the clock it is given. Readiness ends with the container; a container without a readiness probe is ready once it
 * has started.
 */
export class Kubelet<Probed extends TimedProbe = TimedProbe> {
  readonly #parts: KubeletParts<Probed>;
  readonly #workers: readonly ProbeWorker[];
  readonly #crashLoop = new CrashLoop();
  readonly #hasReadiness: boolean;
  readonly #hasStartup: boolean;
  #startedMs: number | undefined;
  #isStarted: boolean;
  #passesReadiness: boolean;
  #wasReady = false;
  #isStopped = false;
  #grace: Timer | undefined;
  #restart: Timer | undefined;

  constructor(parts: KubeletParts<Probed>) {
    this.#parts = parts;
    const { clock, random, probes } = parts;
    this.#hasReadiness = probes.some(({ role }) => role === "readiness");
    this.#hasStartup = probes.some(({ role }) => role === "startup");
    this.#isStarted = !this.#hasStartup;
    this.#passesReadiness = !this.#hasReadiness;
    this.#startedMs = clock.now();
    this.#workers = probes.map((probe) => {
      const worker = new ProbeWorker({
        clock,
        role: probe.role,
        timings: probe.timings,
        answer: () => parts.answer(probe),
        startedMs: () => this.#startedMs,
        hasTurn: () => (probe.role === "startup") !== this.#isStarted,
        turn: (isSuccess) => this.#onResult(probe, isSuccess),
      });
      worker.start(random.nextFloat() * probe.timings.periodMs);
      return worker;
    });
    this.#report();
  }

  /** Whether traffic is sent to it. */
  get isReady(): boolean {
    return this.#startedMs !== undefined && this.#isStarted && this.#passesReadiness;
  }

  /** The container's process has ended, for whatever reason; it is started again. */
  ended(): void {
    if (this.#startedMs === undefined || this.#isStopped) return;
    this.#grace?.cancel();
    this.#startedMs = undefined;
    this.#isStarted = !this.#hasStartup;
    this.#passesReadiness = !this.#hasReadiness;
    // The running call was about this container, not about the next one.
    for (const worker of this.#workers) worker.renew();
    this.#report();
    const { clock, control } = this.#parts;
    const waitMs = this.#crashLoop.waitAfterEnd(clock.now());
    this.#restart = clock.setTimer(Math.max(startMs, waitMs), () => {
      this.#startedMs = clock.now();
      control.start();
      this.#report();
    });
  }

  /** Cancels every timer; the container stays as it is, and is not started again. */
  stop(): void {
    this.#isStopped = true;
    for (const worker of this.#workers) worker.stop();
    this.#grace?.cancel();
    this.#restart?.cancel();
  }

  #onResult(probe: Probed, isSuccess: boolean): void {
    if (probe.role === "readiness") this.#passesReadiness = isSuccess;
    else if (isSuccess) this.#isStarted = true;
    else this.#end(probe);
    this.#report();
  }

  #end(probe: Probed): void {
    const { clock, control, graceMs = defaultGraceMs } = this.#parts;
    this.#parts.onRestart(probe);
    this.#grace?.cancel();
    this.#grace = clock.setTimer(graceMs, () => control.kill());
    control.stop();
  }

  #report(): void {
    if (this.isReady === this.#wasReady) return;
    this.#wasReady = this.isReady;
    this.#parts.onChange();
  }
}

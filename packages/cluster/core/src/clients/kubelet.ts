import type { Clock, Timer } from "@leaderlab/clock";
import { CrashLoop } from "./crash-loop.ts";
import { type ProbeAnswer, ProbeWorker, type ProbeWorkerParts } from "./probe-worker.ts";

/** The parts of a probe that the kubelet needs to schedule it. */
export type TimedProbe = Pick<ProbeWorkerParts, "role" | "timings">;

/** The operations that the kubelet performs on a container. */
export interface ContainerControl<TProbe = TimedProbe> {
  start(): void;
  /** Sends SIGTERM, because `probe` has failed. The caller reports the exit with `Kubelet.onExit`. */
  stop(probe: TProbe): void;
  /** Sends SIGKILL, after the grace period. Leave it out if `stop` enforces that period itself. */
  kill?(): void;
}

/** Options for a `Kubelet`. */
export interface KubeletOptions<TProbe extends TimedProbe> {
  readonly clock: Clock;
  /** Picks the delay of a probe's first run, within its period. */
  pickOffsetMs(periodMs: number): number;
  readonly probes: readonly TProbe[];
  /** Runs a probe. A returned promise must not reject. */
  answer(probe: TProbe): ProbeAnswer | Promise<{ readonly isSuccess: boolean }>;
  /** Default: the container is only probed. */
  readonly control?: ContainerControl<TProbe>;
  /** `terminationGracePeriodSeconds`, in milliseconds. Default: 30000. */
  readonly graceMs?: number;
  /** Called when the container's readiness changes. */
  onChange?(): void;
  /** Called when a probe causes a restart. */
  onRestart?(probe: TProbe): void;
}

/** The minimum time from a container's exit until its replacement runs. */
const minRestartDelayMs = 1000;
const defaultGraceMs = 30_000;

/**
 * Simulates the kubelet for one container with `restartPolicy: Always`. The startup probe gates the
 * others, readiness controls traffic, and liveness and startup failures restart the container with
 * backoff. The container counts as just started when this is created. Without a readiness probe, it
 * is ready once it has started.
 */
export class Kubelet<TProbe extends TimedProbe = TimedProbe> {
  readonly #options: KubeletOptions<TProbe>;
  readonly #workers: readonly ProbeWorker[];
  readonly #crashLoop = new CrashLoop();
  readonly #hasReadiness: boolean;
  readonly #hasStartup: boolean;
  #startedMs: number | undefined;
  #isStarted: boolean;
  #passesReadiness: boolean;
  #wasReady = false;
  #isStopped = false;
  #graceTimer: Timer | undefined;
  #restartTimer: Timer | undefined;

  constructor(options: KubeletOptions<TProbe>) {
    this.#options = options;
    const { clock, probes } = options;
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
        answer: () => options.answer(probe),
        startedMs: () => this.#startedMs,
        hasTurn: () => (probe.role === "startup") !== this.#isStarted,
        turn: (isSuccess) => this.#onResult(probe, isSuccess),
      });
      worker.start(options.pickOffsetMs(probe.timings.periodMs));
      return worker;
    });
    this.#reportReadiness();
  }

  /** Whether the container gets traffic. */
  get isReady(): boolean {
    return this.#startedMs !== undefined && this.#isStarted && this.#passesReadiness;
  }

  /** Handles the exit of the container's process by scheduling a restart. */
  onExit(): void {
    if (this.#startedMs === undefined || this.#isStopped) return;
    this.#reset(undefined);
    const { clock, control } = this.#options;
    const waitMs = this.#crashLoop.waitAfterEnd(clock.now());
    this.#restartTimer = clock.setTimer(Math.max(minRestartDelayMs, waitMs), () => {
      this.#startedMs = clock.now();
      control?.start();
      this.#reportReadiness();
    });
  }

  /** Handles the start of a new process, so that a pending kill or restart does not hit it. */
  onStart(): void {
    this.#reset(this.#options.clock.now());
  }

  /** Cancels all timers. The container is left as it is and never restarted. */
  stop(): void {
    this.#isStopped = true;
    for (const worker of this.#workers) worker.stop();
    this.#graceTimer?.cancel();
    this.#restartTimer?.cancel();
  }

  #reset(startedMs: number | undefined): void {
    this.#graceTimer?.cancel();
    this.#restartTimer?.cancel();
    this.#startedMs = startedMs;
    this.#isStarted = !this.#hasStartup;
    this.#passesReadiness = !this.#hasReadiness;
    // Discard probes in flight, which belong to the old container.
    for (const worker of this.#workers) worker.renew();
    this.#reportReadiness();
  }

  #onResult(probe: TProbe, isSuccess: boolean): void {
    if (probe.role === "readiness") this.#passesReadiness = isSuccess;
    else if (isSuccess) this.#isStarted = true;
    else this.#terminate(probe);
    this.#reportReadiness();
  }

  #terminate(probe: TProbe): void {
    const { clock, control, graceMs = defaultGraceMs } = this.#options;
    this.#options.onRestart?.(probe);
    this.#graceTimer?.cancel();
    this.#graceTimer = clock.setTimer(graceMs, () => control?.kill?.());
    control?.stop(probe);
  }

  #reportReadiness(): void {
    if (this.isReady === this.#wasReady) return;
    this.#wasReady = this.isReady;
    this.#options.onChange?.();
  }
}

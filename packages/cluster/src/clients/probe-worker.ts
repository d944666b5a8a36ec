import type { Clock, Timer } from "@leaderlab/clock";
import type { ProbeSettings } from "@leaderlab/lnd-timing";

/** The result of one call of a probe. */
export interface ProbeAnswer {
  readonly isSuccess: boolean;
  /** How long the call takes. With Infinity, it hangs until the probe's timeout. */
  readonly durationMs: number;
}

/** Options for a `ProbeWorker`. */
export interface ProbeWorkerParts {
  readonly clock: Clock;
  readonly role: "readiness" | "liveness" | "startup";
  readonly timings: ProbeSettings & {
    readonly initialDelayMs: number;
    /** Failures within this time of the container's start are ignored. */
    readonly graceMs?: number;
  };
  /**
   * Runs the probe once. A returned promise must enforce the timeout itself and must not reject.
   */
  answer(): ProbeAnswer | Promise<{ readonly isSuccess: boolean }>;
  /** Returns when the current container started, or undefined if none is running. */
  startedMs(): number | undefined;
  /**
   * Returns true if this probe is enabled. A startup probe runs only until it passes, and the
   * others only afterwards.
   */
  hasTurn(): boolean;
  /** Called when consecutive results reach the success or failure threshold. */
  turn(isSuccess: boolean): void;
}

/**
 * Runs one probe every period. Its ticks stay regular across restarts of the container, a slow call skips ticks, and
 * liveness and startup probes pause after a failure until there is a new container. Mirrors: kubelet's prober worker.
 */
export class ProbeWorker {
  readonly #options: ProbeWorkerParts;
  readonly #successThreshold: number;
  #timer: Timer | undefined;
  #isOnHold = false;
  #last: boolean | undefined;
  #consecutive = 0;
  #generation = 0;
  #isStopped = false;

  constructor(options: ProbeWorkerParts) {
    this.#options = options;
    // Kubernetes requires a success threshold of 1 for liveness and startup probes.
    this.#successThreshold = options.role === "readiness" ? options.timings.successThreshold : 1;
  }

  /** Starts probing after `delayMs`. */
  start(delayMs: number): void {
    this.#wait(this.#options.clock.now() + delayMs);
  }

  stop(): void {
    this.#timer?.cancel();
    this.#isStopped = true;
    this.#generation += 1;
  }

  /** Resets the worker for a new container, discarding results from the old one. */
  renew(): void {
    this.#generation += 1;
    this.#isOnHold = false;
    this.#last = undefined;
    this.#consecutive = 0;
  }

  #wait(dueMs: number): void {
    const { clock } = this.#options;
    this.#timer = clock.setTimer(dueMs - clock.now(), () => this.#tick(dueMs));
  }

  /** Runs the probe if it is due. The next tick is the first one after the call has ended. */
  #tick(dueMs: number): void {
    const { clock, timings } = this.#options;
    const { initialDelayMs, timeoutMs, periodMs } = timings;
    const next = (tookMs: number): void => {
      this.#wait(dueMs + Math.max(1, Math.ceil(tookMs / periodMs)) * periodMs);
    };
    const startedMs = this.#options.startedMs();
    const isEarly = startedMs === undefined || clock.now() - startedMs < initialDelayMs;
    if (isEarly || this.#isOnHold || !this.#options.hasTurn()) {
      next(0);
      return;
    }
    const generation = this.#generation;
    const answered = this.#options.answer();
    if (answered instanceof Promise) {
      void answered.then(({ isSuccess }) => {
        if (this.#isStopped) return;
        if (generation === this.#generation) this.#recordResult(isSuccess);
        next(clock.now() - dueMs);
      });
      return;
    }
    const { isSuccess, durationMs } = answered;
    const tookMs = Math.min(durationMs, timeoutMs);
    clock.setTimer(tookMs, () => {
      if (generation === this.#generation) this.#recordResult(isSuccess && durationMs < timeoutMs);
    });
    next(tookMs);
  }

  #recordResult(isSuccess: boolean): void {
    const { role, timings, clock } = this.#options;
    const aliveMs = clock.now() - (this.#options.startedMs() ?? 0);
    if (!isSuccess && this.#last === undefined && aliveMs < (timings.graceMs ?? 0)) return;
    this.#consecutive = isSuccess === this.#last ? this.#consecutive + 1 : 1;
    this.#last = isSuccess;
    const threshold = isSuccess ? this.#successThreshold : timings.failureThreshold;
    if (this.#consecutive < threshold) return;
    if (!isSuccess && role !== "readiness") {
      this.#isOnHold = true;
      this.#consecutive = 0;
    }
    this.#options.turn(isSuccess);
  }
}

import type { Clock, Timer } from "@leaderlab/clock";
import type { ProbeSettings } from "@leaderlab/lnd-timing";

/** The result of one probe attempt. */
export interface ProbeAnswer {
  readonly isSuccess: boolean;
  /**
   * How long the attempt takes, in milliseconds. Infinity means that it hangs until the timeout.
   */
  readonly durationMs: number;
  /** @internal How long the attempt continues after it has timed out. Default: 0. */
  readonly overrunMs?: number;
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
   * Runs the probe once and returns its result. An asynchronous probe must enforce its own timeout
   * and must not reject.
   */
  answer(): ProbeAnswer | Promise<{ readonly isSuccess: boolean }>;
  /** Returns when the current container started, or undefined if none is running. */
  startedMs(): number | undefined;
  /**
   * Returns true if the probe should run now. A startup probe runs only until it passes. Readiness
   * and liveness probes run only after that.
   */
  hasTurn(): boolean;
  /**
   * Called with the probe's new status when consecutive results reach the success or failure
   * threshold.
   */
  turn(isSuccess: boolean): void;
}

/**
 * Runs a probe periodically, like the kubelet's prober worker. The schedule is not reset when the
 * container restarts. An attempt that outlasts the period is followed by the next one at once.
 * After reaching the failure threshold, liveness and startup probes are suspended until a new
 * container starts.
 */
export class ProbeWorker {
  readonly #options: ProbeWorkerParts;
  readonly #successThreshold: number;
  #timer: Timer | undefined;
  #isSuspended = false;
  #lastResult: boolean | undefined;
  #consecutiveResults = 0;
  #generation = 0;
  #isStopped = false;

  constructor(options: ProbeWorkerParts) {
    this.#options = options;
    // Kubernetes requires a success threshold of 1 for liveness and startup probes.
    this.#successThreshold = options.role === "readiness" ? options.timings.successThreshold : 1;
  }

  /** Starts probing after `delayMs`. */
  start(delayMs: number): void {
    this.#scheduleTick(this.#options.clock.now() + delayMs);
  }

  stop(): void {
    this.#timer?.cancel();
    this.#isStopped = true;
    this.#generation += 1;
  }

  /** Resets the worker for a new container, discarding results from the old one. */
  renew(): void {
    this.#generation += 1;
    this.#isSuspended = false;
    this.#lastResult = undefined;
    this.#consecutiveResults = 0;
  }

  #scheduleTick(dueMs: number, busyMs = 0): void {
    const { clock } = this.#options;
    this.#timer = clock.setTimer(Math.max(busyMs, dueMs - clock.now()), () => this.#tick(dueMs));
  }

  /** Runs the probe if it is due. Like Go's ticker, it keeps one of the ticks that a call misses. */
  #tick(dueMs: number): void {
    const { clock, timings } = this.#options;
    const { initialDelayMs, timeoutMs, periodMs } = timings;
    const scheduleNext = (busyMs: number): void => {
      const ticks = Math.floor((clock.now() + busyMs - dueMs) / periodMs);
      this.#scheduleTick(dueMs + Math.max(1, ticks) * periodMs, busyMs);
    };
    const startedMs = this.#options.startedMs();
    const isInInitialDelay = startedMs === undefined || clock.now() - startedMs < initialDelayMs;
    if (isInInitialDelay || this.#isSuspended || !this.#options.hasTurn()) {
      scheduleNext(0);
      return;
    }
    const generation = this.#generation;
    const result = this.#options.answer();
    if (result instanceof Promise) {
      void result.then(({ isSuccess }) => {
        if (this.#isStopped) return;
        if (generation === this.#generation) this.#recordResult(isSuccess);
        scheduleNext(0);
      });
      return;
    }
    const { isSuccess, durationMs, overrunMs = 0 } = result;
    const tookMs = durationMs < timeoutMs ? durationMs : timeoutMs + overrunMs;
    clock.setTimer(tookMs, () => {
      if (generation === this.#generation) this.#recordResult(isSuccess && durationMs < timeoutMs);
    });
    scheduleNext(tookMs);
  }

  #recordResult(isSuccess: boolean): void {
    const { role, timings, clock } = this.#options;
    const uptimeMs = clock.now() - (this.#options.startedMs() ?? 0);
    if (!isSuccess && this.#lastResult === undefined && uptimeMs < (timings.graceMs ?? 0)) return;
    this.#consecutiveResults = isSuccess === this.#lastResult ? this.#consecutiveResults + 1 : 1;
    this.#lastResult = isSuccess;
    const threshold = isSuccess ? this.#successThreshold : timings.failureThreshold;
    if (this.#consecutiveResults < threshold) return;
    if (!isSuccess && role !== "readiness") {
      this.#isSuspended = true;
      this.#consecutiveResults = 0;
    }
    this.#options.turn(isSuccess);
  }
}

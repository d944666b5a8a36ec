import type { Clock } from "@leaderlab/clock";
import { EtcdClientError } from "@leaderlab/election-core";

/** Options of a `CallTimeout`. */
export interface CallTimeoutOptions {
  readonly clock: Pick<Clock, "setTimer">;
  readonly timeoutMs: number;
  /** Aborts all calls. */
  readonly signal: AbortSignal;
}

/**
 * Applies a timeout to etcd calls. Abort controllers are pooled, because in a simulation creating a
 * controller costs as much as the rest of the call. Reuse is safe, since etcd clients stop
 * listening to a signal once their call has settled.
 */
export class CallTimeout {
  readonly #options: CallTimeoutOptions;
  /** Controllers that are ready for reuse. */
  readonly #idleControllers: AbortController[] = [];
  /** All controllers that have not been aborted. They share one listener on `options.signal`. */
  readonly #liveControllers = new Set<AbortController>();

  constructor(options: CallTimeoutOptions) {
    this.#options = options;
    const { signal } = options;
    signal.addEventListener("abort", () => {
      for (const controller of this.#liveControllers) controller.abort(signal.reason);
    });
  }

  /**
   * Runs a call. It fails with DEADLINE_EXCEEDED on timeout, or with the reason of
   * `options.signal`.
   */
  async run<T>(call: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { clock, timeoutMs } = this.#options;
    const controller = this.#idleControllers.pop() ?? this.#create();
    const timer = clock.setTimer(timeoutMs, () =>
      controller.abort(new EtcdClientError("DEADLINE_EXCEEDED", "context deadline exceeded")),
    );
    try {
      return await call(controller.signal);
    } finally {
      timer.cancel();
      if (controller.signal.aborted) this.#liveControllers.delete(controller);
      else this.#idleControllers.push(controller);
    }
  }

  #create(): AbortController {
    const { signal } = this.#options;
    const controller = new AbortController();
    if (signal.aborted) controller.abort(signal.reason);
    else this.#liveControllers.add(controller);
    return controller;
  }
}

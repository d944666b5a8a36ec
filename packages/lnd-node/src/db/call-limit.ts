import type { Clock } from "@leaderlab/clock";
import { EtcdClientError } from "@leaderlab/election";

/** What limiting calls needs. */
export interface CallLimitOptions {
  readonly clock: Pick<Clock, "setTimer">;
  readonly timeoutMs: number;
  /** Ends all calls. */
  readonly signal: AbortSignal;
}

/**
 * Ends calls that take too long. Clients of etcd leave a signal alone once their call has settled, so one call after
 * the other uses the same: in a simulation, a new signal costs as much as the rest of a call.
 */
export class CallLimit {
  readonly #options: CallLimitOptions;
  /** Not aborted, and used by no call. */
  readonly #idle: AbortController[] = [];
  /** All that are not aborted. They share one listener on the options' signal, however many calls time out. */
  readonly #live = new Set<AbortController>();

  constructor(options: CallLimitOptions) {
    this.#options = options;
    const { signal } = options;
    signal.addEventListener("abort", () => {
      for (const ending of this.#live) ending.abort(signal.reason);
    });
  }

  /** Runs a call that fails with DEADLINE_EXCEEDED after the time, or with the reason of the options' signal. */
  async run<T>(call: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { clock, timeoutMs } = this.#options;
    const ending = this.#idle.pop() ?? this.#create();
    const timer = clock.setTimer(timeoutMs, () =>
      ending.abort(new EtcdClientError("DEADLINE_EXCEEDED", "context deadline exceeded")),
    );
    try {
      return await call(ending.signal);
    } finally {
      timer.cancel();
      if (ending.signal.aborted) this.#live.delete(ending);
      else this.#idle.push(ending);
    }
  }

  #create(): AbortController {
    const { signal } = this.#options;
    const ending = new AbortController();
    if (signal.aborted) ending.abort(signal.reason);
    else this.#live.add(ending);
    return ending;
  }
}

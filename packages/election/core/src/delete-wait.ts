import { nothingSettled, type Timer } from "@leaderlab/clock";
import type { CallbackStream, StreamListener, WatchResult } from "./etcd-client.ts";
import { isTransient, type ResumeWatchOptions, revisionAfter } from "./resume-watch.ts";
import { type Backoff, createBackoff } from "./until-available.ts";

/**
 * Waits until a watched key is deleted. This is the callback-based equivalent of iterating
 * `resumeWatch`: it allocates no promise per reconnect, which matters when thousands of simulated
 * nodes are waiting.
 */
export class DeleteWait implements StreamListener<WatchResult> {
  /** Rejects with the signal's reason, or with the EtcdClientError that ended the watch. */
  readonly deleted: Promise<void>;
  readonly #options: ResumeWatchOptions;
  readonly #backoff: Required<Backoff>;
  readonly #onAbort = () => this.#fail(this.#options.signal.reason);
  #nextRevision: number;
  #stream: CallbackStream | undefined;
  #timer: Timer | undefined;
  #resolve: () => void = () => {};
  #reject: (error: unknown) => void = () => {};

  constructor(options: ResumeWatchOptions) {
    const { clock, signal, startRevision } = options;
    this.#options = options;
    this.#backoff = createBackoff(clock);
    this.#nextRevision = startRevision;
    this.deleted = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    signal.addEventListener("abort", this.#onAbort, { once: true });
    if (signal.aborted) this.#onAbort();
    else this.#open();
  }

  /** Handles a watch response. */
  onMessage(result: WatchResult): unknown {
    this.#backoff.reset();
    this.#nextRevision = revisionAfter(result, this.#nextRevision);
    if (!result.events.some((event) => event.type === "delete")) return nothingSettled;
    this.#cleanUp();
    return this.#resolve();
  }

  /** Handles the end of the stream, and schedules a reconnect if the error is transient. */
  onEnd(error: unknown): unknown {
    this.#stream = undefined;
    if (error !== undefined && !isTransient(error)) return this.#fail(error);
    const delayMs = this.#backoff.next();
    if (this.#timer !== undefined) this.#timer.reset(delayMs);
    else this.#timer = this.#options.clock.setTimer(delayMs, () => this.#open());
    return nothingSettled;
  }

  #open(): unknown {
    const { client, range } = this.#options;
    this.#stream = client.openWatch?.(range, this.#nextRevision, this);
    return nothingSettled;
  }

  #fail(error: unknown): void {
    this.#cleanUp();
    this.#reject(error);
  }

  #cleanUp(): void {
    this.#options.signal.removeEventListener("abort", this.#onAbort);
    this.#timer?.cancel();
    this.#stream?.close();
  }
}

/** The initial and maximum backoff of Kubernetes, in milliseconds. */
const initialBackoffMs = 10_000;
const maxBackoffMs = 300_000;

/**
 * Computes CrashLoopBackOff delays as the kubelet does. The first restart is immediate. After that,
 * the delay starts at 10 s and doubles up to 5 min. It resets once a container has run for 10 min.
 */
export class CrashLoop {
  #nextBackoffMs = 0;
  #lastExitMs = Number.NEGATIVE_INFINITY;

  /** Returns the restart delay, in milliseconds, for a container that exits at `nowMs`. */
  waitAfterEnd(nowMs: number): number {
    if (nowMs - this.#lastExitMs > 2 * maxBackoffMs) this.#nextBackoffMs = 0;
    const waitMs = this.#nextBackoffMs;
    this.#nextBackoffMs = Math.min(maxBackoffMs, waitMs === 0 ? initialBackoffMs : waitMs * 2);
    this.#lastExitMs = nowMs;
    return waitMs;
  }
}

/** The initial and maximum backoff of Kubernetes, in milliseconds. */
const firstMs = 10_000;
const maxMs = 300_000;

/**
 * Computes CrashLoopBackOff delays. The first restart is immediate; the delay then starts at 10 s
 * and doubles up to 5 min. It resets after a container has run for 10 min. Mirrors: kubelet's
 * back-off of crashing containers.
 */
export class CrashLoop {
  #nextMs = 0;
  #lastMs = Number.NEGATIVE_INFINITY;

  /** Returns the restart delay, in milliseconds, for a container that exits at `nowMs`. */
  waitAfterEnd(nowMs: number): number {
    if (nowMs - this.#lastMs > 2 * maxMs) this.#nextMs = 0;
    const waitMs = this.#nextMs;
    this.#nextMs = Math.min(maxMs, waitMs === 0 ? firstMs : waitMs * 2);
    this.#lastMs = nowMs;
    return waitMs;
  }
}

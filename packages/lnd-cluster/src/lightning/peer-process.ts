import type { Clock } from "@leaderlab/clock";
import type { LndNode, WalletState } from "@leaderlab/lnd-sim";

/** The grace period before a stopping peer is killed. */
const stopTimeoutMs = 1000;

/** The current lnd process of a peer. Starts and stops run one at a time. */
export class PeerProcess {
  readonly #startProcess: () => Promise<LndNode>;
  readonly #clock: Clock;
  readonly #restartListeners: (() => void)[] = [];
  #node: LndNode | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(first: LndNode, startProcess: () => Promise<LndNode>, clock: Clock) {
    this.#startProcess = startProcess;
    this.#clock = clock;
    this.#adopt(first);
  }

  get state(): WalletState | undefined {
    return this.#node?.state;
  }

  onRestart(listener: () => void): void {
    this.#restartListeners.push(listener);
  }

  start(): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#node !== undefined) return;
      this.#adopt(await this.#startProcess());
      for (const listener of this.#restartListeners) listener();
    });
  }

  stop(): Promise<void> {
    return this.#enqueue(async () => {
      const [node, clock] = [this.#node, this.#clock];
      if (node === undefined) return;
      const timer = clock.setTimer(stopTimeoutMs, () => void node.kill());
      // A graceful stop would not finish on a paused or slow clock.
      await ("speed" in clock && Number(clock.speed) < 1 ? node.kill() : node.stop());
      timer.cancel();
    });
  }

  #adopt(node: LndNode): void {
    this.#node = node;
    void node.exited.then(() => {
      if (this.#node === node) this.#node = undefined;
    });
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(work);
    this.#queue = done.catch(() => {});
    return done;
  }
}

import type { Clock } from "@leaderlab/clock";
import type { Channel } from "@leaderlab/ledger";
import type { ChannelStore } from "./channel-store.ts";

/** The dependencies of a `ChannelPersister`. */
export interface ChannelPersisterDeps {
  readonly store: Pick<ChannelStore, "save">;
  /** Called when a channel's state has been stored, with its update count at that time. */
  readonly onSaved: (channel: Channel, updates: number) => void;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
  /**
   * If given, the write of a channel with pending HTLCs is delayed a little. Most HTLCs resolve
   * within that time, so that a payment costs one write per channel instead of two.
   */
  readonly batchClock?: Pick<Clock, "setTimer"> | undefined;
}

const batchDelayMs = 10;

/**
 * Writes changed channels to the node's database. Changes that arrive during a write are batched
 * into the next one.
 */
export class ChannelPersister {
  readonly #deps: ChannelPersisterDeps;
  readonly #changed = new Set<Channel>();
  #isWriting = false;
  #isScheduled = false;

  constructor(deps: ChannelPersisterDeps) {
    this.#deps = deps;
  }

  /** Schedules a write of a changed channel. */
  markChanged(channel: Channel): void {
    this.#changed.add(channel);
    const { batchClock } = this.#deps;
    if (batchClock === undefined || channel.htlcs.length === 0) void this.#write();
    else if (!this.#isScheduled) {
      this.#isScheduled = true;
      batchClock.setTimer(batchDelayMs, () => {
        this.#isScheduled = false;
        void this.#write();
      });
    }
  }

  /**
   * Writes batches until no change is left, and never rejects. A failed batch is retried together
   * with the next change.
   */
  async #write(): Promise<void> {
    const { store, onSaved, signal } = this.#deps;
    if (this.#isWriting) return;
    this.#isWriting = true;
    while (this.#changed.size > 0 && !signal.aborted) {
      const batch = [...this.#changed].map((channel) => [channel, channel.updates] as const);
      this.#changed.clear();
      try {
        await store.save(batch.map(([channel]) => channel));
        for (const [channel, updates] of batch) onSaved(channel, updates);
      } catch {
        for (const [channel] of batch) this.#changed.add(channel);
        break;
      }
    }
    this.#isWriting = false;
  }
}

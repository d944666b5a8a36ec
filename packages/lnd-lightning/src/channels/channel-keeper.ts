import type { Channel } from "@leaderlab/ledger";
import type { ChannelStore } from "./channel-store.ts";

/** What a keeper needs. */
export interface ChannelKeeperParts {
  readonly store: ChannelStore;
  /** A channel's state with this number of changes is in the database. */
  readonly onSaved: (channel: Channel, updates: number) => void;
  /** Aborts when the node must stop. */
  readonly signal: AbortSignal;
}

/** Keeps the state of a node's channels in its database: one write at a time, with all that has changed since the last. */
export class ChannelKeeper {
  readonly #parts: ChannelKeeperParts;
  readonly #changed = new Set<Channel>();
  #isWriting = false;

  constructor(parts: ChannelKeeperParts) {
    this.#parts = parts;
  }

  /** A channel has changed. */
  note(channel: Channel): void {
    this.#changed.add(channel);
    if (!this.#isWriting) void this.#write();
  }

  /** Never rejects. What a database did not take is written with the next change. */
  async #write(): Promise<void> {
    const { store, onSaved, signal } = this.#parts;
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

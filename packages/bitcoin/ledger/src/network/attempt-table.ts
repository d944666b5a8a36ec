import type { Channel, Htlc } from "../channels/channel.ts";
import type { HtlcProgress, SentPayment } from "../htlcs/htlc-progress.ts";
import type { CustomRecords } from "../routes/route.ts";
import type { ChannelLookup } from "../routes/route-graph.ts";
import { convertedTable, type StateTable, type TrackedMap } from "../state/state-table.ts";

/** One HTLC of an attempt, with the channel that carries it. */
export interface Leg {
  readonly channel: Channel;
  readonly htlc: Htlc;
  /** The custom records that were sent with the HTLC, if it has any. */
  readonly wireRecords?: CustomRecords;
}

/** An attempt in flight, with the HTLCs added so far. */
export interface Attempt extends SentPayment {
  readonly legs: Leg[];
  readonly watchers: Set<() => void>;
  /**
   * Set on the remainder of an attempt that a forwarder has split: the ID of the payer's attempt, and
   * the forwarder's position. The legs before that position are no longer part of the remainder.
   */
  readonly split?: { readonly id: string; readonly position: number };
}

/** An attempt as plain data. Its legs refer to their channels by ID. */
interface SavedAttempt extends Omit<Attempt, "legs" | "watchers"> {
  readonly legs: readonly (Omit<Leg, "channel"> & { readonly channelId: string })[];
}

/** Creates the table that saves the attempts in flight. One changes only while it is out of the map. */
export function attemptTable(attempts: TrackedMap<Attempt>, channels: ChannelLookup): StateTable {
  return convertedTable<Attempt, SavedAttempt>(attempts, {
    toRow: ({ legs, watchers: _watchers, ...sent }) => ({
      ...sent,
      legs: legs.map(({ channel, ...leg }) => ({ ...leg, channelId: channel.id })),
    }),
    restore(saved, key) {
      const legs = saved.legs.map(({ channelId, ...leg }) => {
        const channel = channels.channelOf(channelId) as Channel;
        // A channel recognizes its HTLCs by object identity.
        const { from, index } = leg.htlc;
        const htlc = channel.htlcs.find((other) => other.from === from && other.index === index);
        return { ...leg, channel, htlc: htlc ?? leg.htlc };
      });
      attempts.set(key, { ...saved, legs, watchers: new Set() });
    },
  });
}

/** Evicts the oldest finished attempt. */
export function evictOldest(progress: Map<string, HtlcProgress>): void {
  for (const [id, { status }] of progress) {
    if (status !== "settled" && status !== "failed") continue;
    progress.delete(id);
    return;
  }
}

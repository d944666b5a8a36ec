import type { Channel } from "../channels/channel.ts";
import type { LedgerEvent } from "./events.ts";

type Emit = (to: string, event: LedgerEvent) => void;

/** Makes a channel usable once its two sides are connected, unless it is abandoned or stalled. */
export function activateLink(channel: Channel, emit: Emit): void {
  if (channel.abandonedAt.size > 0 || channel.hasStalledClose) return;
  channel.isActive = true;
  for (const side of [channel.terms.fundee, channel.terms.funder]) {
    emit(side, { kind: "channel", change: "ACTIVE_CHANNEL", channel });
  }
}

/** Makes a channel unusable because the side `by` has gone away. */
export function deactivateLink(channel: Channel, by: string, emit: Emit): void {
  if (channel.closing?.peerView === "active") channel.edit(channel.closing).peerView = "inactive";
  if (!channel.isActive) return;
  channel.isActive = false;
  for (const side of [by, channel.peerOf(by)]) {
    emit(side, { kind: "channel", change: "INACTIVE_CHANNEL", channel });
  }
}

import type { Channel } from "../channels/channel.ts";
import type { Forwarder } from "../htlcs/htlc-progress.ts";
import type { ChannelLookup } from "../routes/route-graph.ts";
import type { LedgerEvent } from "./events.ts";

/** The ledger state and functions that `Payments` needs. */
export interface PaymentsDeps {
  readonly channels: ChannelLookup;
  readonly getForwarder: (identity: string) => Forwarder | undefined;
  /** @internal */
  readonly isFrozen?: (identity: string) => boolean;
  /** Whether the last HTLC of a payment stays in its channel after its payee has settled it. */
  readonly isKept?: (payee: string, hash: string) => boolean;
  readonly height: () => number;
  readonly emit: (to: string, event: LedgerEvent) => void;
  readonly unixNow: () => number;
  /** Called when the receiver of an HTLC in a force-closed channel has settled or failed it. */
  readonly onDecided?: (channel: Channel) => void;
}

import type { HtlcNotice } from "@leaderlab/ledger";
import { type Broadcast, createBroadcast } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";

/** The on-chain and Lightning events that RPC clients can subscribe to. */
export interface NodeStreams {
  readonly blocks: Broadcast<{ readonly height: number; readonly hash: string }>;
  readonly transactions: Broadcast<lnd.TransactionInput>;
  readonly peers: Broadcast<lnd.PeerEventInput>;
  readonly channels: Broadcast<lnd.ChannelEventUpdateInput>;
  readonly graph: Broadcast<lnd.GraphTopologyUpdateInput>;
  /** Signals that the multi-channel backup has changed. */
  readonly backups: Broadcast<void>;
  readonly messages: Broadcast<lnd.CustomMessageInput>;
  readonly htlcs: Broadcast<HtlcNotice>;
}

export function createNodeStreams(): NodeStreams {
  return {
    blocks: createBroadcast(),
    transactions: createBroadcast(),
    peers: createBroadcast(),
    channels: createBroadcast(),
    graph: createBroadcast(),
    backups: createBroadcast(),
    messages: createBroadcast(),
    htlcs: createBroadcast(),
  };
}

import type { HtlcNotice } from "@leaderlab/ledger";
import { createNotices, type Notices } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";

/** What happens to a node on the chain and on the Lightning network, as its subscribers get it. */
export interface NodeStreams {
  readonly blocks: Notices<{ readonly height: number; readonly hash: string }>;
  readonly transactions: Notices<lnd.TransactionInput>;
  readonly peers: Notices<lnd.PeerEventInput>;
  readonly channels: Notices<lnd.ChannelEventUpdateInput>;
  readonly graph: Notices<lnd.GraphTopologyUpdateInput>;
  /** The backup of all channels has changed. */
  readonly backups: Notices<void>;
  readonly messages: Notices<lnd.CustomMessageInput>;
  readonly htlcs: Notices<HtlcNotice>;
}

/** Streams without subscribers. */
export function createNodeStreams(): NodeStreams {
  return {
    blocks: createNotices(),
    transactions: createNotices(),
    peers: createNotices(),
    channels: createNotices(),
    graph: createNotices(),
    backups: createNotices(),
    messages: createNotices(),
    htlcs: createNotices(),
  };
}

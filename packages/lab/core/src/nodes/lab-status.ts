import type { ClusterSnapshot } from "@leaderlab/cluster-core";
import type { ChannelBalances } from "@leaderlab/cluster-core/state";
import type { NetworkChannel, NetworkInvoice, NetworkStatus } from "@leaderlab/lnd-sim";

/** Changes to a node's own settings. A missing field stays as it is, and an empty one is reset. */
export interface NodeChanges {
  readonly alias?: string | undefined;
  /** The lnd version, such as `0.19`. */
  readonly version?: string | undefined;
  /** lnd flags, which follow those that the lab gives to every node. */
  readonly flags?: readonly string[] | undefined;
}

/** A node or peer of a running lab. */
export interface NodeDetails {
  readonly name: string;
  readonly role: "node" | "peer";
  /** The wallet state, or null if the node is not running. */
  readonly state: string | null;
  readonly isPaused: boolean;
  /** The public key in hex, or null if the node has not served yet. */
  readonly pubkey: string | null;
  /** Empty if lnd derives the alias from the public key. */
  readonly alias: string;
  /** Its lnd version, such as `0.19.3`. */
  readonly version: string;
  /** Its own lnd flags, without those that every node gets. Passwords are masked. */
  readonly flags: readonly string[];
  readonly grpcHost: string;
  readonly restUrl: string;
  readonly lndDir: string;
  readonly certPath: string;
  readonly macaroonPath: string;
  readonly logPath: string;
}

/** What `leaderlab status` shows. */
export interface LabStatus extends Pick<NetworkStatus, "missedEvents" | "eventCounts"> {
  readonly pid: number;
  /** What your node runs, such as `simulated lnd 0.22.0` or `real lnd 0.22.0 (PATH)`. */
  readonly program: string;
  /** Describes any states and methods of a real lnd that leaderlab does not recognize. They make verdicts inconclusive. */
  readonly unknowns?: string;
  /** The lab's folder, or null if the lab is discarded on exit. */
  readonly dir: string | null;
  /** The block height, or null if the lab has no chain. */
  readonly height: number | null;
  /** The node that leads, or null if none does. A node that has lost its election key does not lead. */
  readonly leader: string | null;
  /** The status of your node's Postgres, or null if it has none. */
  readonly postgres: ClusterSnapshot["postgresStatus"];
  /** The path of `.env`. */
  readonly envPath: string;
  /** The nodes, then the peers. */
  readonly nodes: readonly NodeDetails[];
  readonly channels: readonly ChannelBalances[];
  /** The channels whose close is unconfirmed, or whose coins have not all been swept. */
  readonly pendingCloses: readonly NetworkChannel[];
  /** The invoices whose preimage is released, and whose payment is neither collected nor lost yet. */
  readonly releasedInvoices: readonly NetworkInvoice[];
  /**
   * What your node has gained in its channels and on chain since the lab started, after fees. A loss
   * is negative.
   */
  readonly gainedMsat: number;
  /** What is wrong with the lab, and which of its settings would fix your app's failed calls. */
  readonly hints: readonly string[];
}

/** A channel that the lab has closed. */
export interface ClosedChannel {
  readonly channelPoint: string;
  readonly closingTxid: string;
  readonly isForced: boolean;
}

/** How to close a channel. */
export interface CloseOptions {
  /** Whether to force close it, as `lncli closechannel --force` does. Default: false. */
  readonly force: boolean;
  /** The side that closes it. Default: the funder, if it is online. */
  readonly by?: string | undefined;
  /** With false, nothing is mined to confirm the close. Default: true. */
  readonly confirmed?: boolean | undefined;
}

/** What `DELETE /api/peers/NAME` returns. */
export interface RemovedPeer {
  readonly name: string;
  readonly closedChannels: readonly ClosedChannel[];
}

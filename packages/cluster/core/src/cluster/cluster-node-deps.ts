import type { Clock } from "@leaderlab/clock";
import type { LightningNetwork } from "@leaderlab/lnd-lightning";
import type { LndRelease } from "@leaderlab/lnd-node";
import type { DatabaseFence } from "@leaderlab/lnd-node/postgres";
import type { NodeMonitor } from "@leaderlab/lnd-sim";
import type { HistoryLimits } from "@leaderlab/rpc";
import type { Host } from "../runtimes/cluster-runtime.ts";
import type { Timeline } from "../timeline/timeline.ts";

export interface ClusterNodeDeps {
  /** The (simulated) machine that the node runs on. */
  readonly host: Host;
  readonly timeline: Timeline;
  /** The cluster's clock, which does not drift or pause with the node. */
  readonly clock: Clock;
  readonly lightning: LightningNetwork;
  /** @internal Whether a partition separates the node from etcd. */
  readonly isPartitioned?: () => boolean;
  /** @internal The fence that the nodes of a cluster share, if they have one. */
  readonly fence?: DatabaseFence | undefined;
  /** @internal The etcd endpoints for the node's watchdog. Omit it to run without a watchdog. */
  readonly watchdogEndpoints?: readonly string[] | undefined;
  /** @internal Returns the current releases of the cluster's leaders so far. */
  readonly listLeaderReleases?: () => readonly LndRelease[];
  /** The password of the wallet to create when the node finds none. Default: none is created. */
  readonly password?: string;
  /** Returns whether to create a wallet when the node finds none. Default: always. */
  readonly createsWallet?: () => boolean;
  /** Lets a paused clock run until a shutdown is complete. Default: the caller moves the clock. */
  readonly finish?: <T>(work: Promise<T>) => Promise<T>;
  readonly history: HistoryLimits | false;
  readonly monitor?: NodeMonitor | undefined;
  /** The etcd member that the node connects to. Undefined with a single-member etcd. */
  readonly member?: string;
}

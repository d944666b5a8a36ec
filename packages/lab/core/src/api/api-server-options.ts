import type { Clock } from "@leaderlab/clock";
import type { Cluster } from "@leaderlab/cluster-core";
import type { ChannelNetwork } from "@leaderlab/lnd-sim";
import type { RunningLab } from "../running/running-lab.ts";
import type { ConnectionOptions } from "./routes/describe-connections.ts";

/** Options for `startApiServer`. */
export interface ApiServerOptions {
  readonly cluster: Cluster;
  readonly clock: Clock;
  /** The cluster's chain and channels, if it has any. */
  readonly network?: ChannelNetwork | undefined;
  /**
   * Tells the page how apps reach the nodes. If it is set, no route answers to a public DNS name.
   * Default: on loopback, until the lab stops.
   */
  readonly connection?: ConnectionOptions | undefined;
  /** Adds and removes peers, and stops the lab. Without it, those routes return 409. */
  readonly lab?: RunningLab | undefined;
  /** The address to listen on. Default: 127.0.0.1. */
  readonly host?: string;
  /** The port to listen on, or 0 for a free one. */
  readonly port: number;
  /** Whether to serve the web page as well as the API. Default: true. */
  readonly hasPage?: boolean;
  /**
   * @internal Whether to load Express and the routes only for the first request. A command's lab must
   * not, because it may outlive the files of its installation.
   */
  readonly isLazy?: boolean;
}

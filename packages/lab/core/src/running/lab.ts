import type { Duration } from "@leaderlab/clock";
import type { Cluster, ClusterNode } from "@leaderlab/cluster-core";
import type { ActiveFault } from "@leaderlab/cluster-faults";
import type { ChannelOrder, Counterparty } from "@leaderlab/lnd-sim";
import type { LabEnv } from "../folder/lab-env.ts";
import type { ClosedChannel, CloseOptions, LabStatus, RemovedPeer } from "../nodes/lab-status.ts";
import type { OpenChannelOptions } from "../nodes/open-channel.ts";
import type { PointsStatus } from "../points/points-status.ts";
import type { FailAtOptions, SweepOptions, SweepReport } from "../sweep/sweep-options.ts";
import type { LabFault } from "./lab-faults.ts";

/** What a client needs to connect to a node. */
export interface Connection {
  /** The gRPC address, such as `localhost:10009`. */
  readonly grpcHost: string;
  /** The REST URL, such as `https://127.0.0.1:8080`. */
  readonly restUrl: string;
  /** The self-signed TLS certificate in PEM format. */
  readonly cert: string;
  readonly certPath: string;
  /** The admin macaroon in hex. */
  readonly macaroon: string;
  readonly macaroonPath: string;
}

/** A process in a lab. Each method does what the command of its name does. */
export interface LabProcess {
  readonly name: string;
  /** Kills it, like `kill -9`. A leader cannot resign, so without `handover` its lease has to expire. */
  kill(): Promise<void>;
  /**
   * Stops it gracefully, like SIGTERM, and waits for its exit. A leader resigns. The data stays. It
   * is killed if that takes 60 s. A paused node must be resumed or killed instead. With `handover`,
   * the watchdog kills a serving node, and revokes any node's lease.
   */
  stop(): Promise<void>;
  /**
   * Starts it on the same ports. It resolves when a node serves, waits as a standby or is held. If
   * it gets no further, as when etcd is down, a warning says why, and it resolves 30 s after the TTL.
   */
  start(): Promise<void>;
  /** Stops it if it is running, then starts it. */
  restart(): Promise<void>;
  /** Freezes it, like SIGSTOP. Calls to it hang, and the rest of the lab keeps running. */
  pause(): Promise<void>;
  /** Lets it continue, like SIGCONT. A leader that was replaced meanwhile does not know that yet. */
  resume(): Promise<void>;
}

/** An instance of your node, or a peer. Its addresses bypass the proxy. */
export interface LabNode
  extends LabProcess,
    Connection,
    Pick<ClusterNode, "state" | "isPaused" | "history" | "override"> {
  /** The public key in hex, which the instances of your node share. Empty until it has served. */
  readonly pubkey: string;
}

/** What sets one node or peer apart. A missing field stays as it is, and an empty one is reset. */
export interface NodeOptions {
  readonly alias?: string | undefined;
  /** The lnd version, such as "0.19". */
  readonly lndVersion?: string | undefined;
  /** lnd flags, which follow those that the lab gives to every node. */
  readonly lndFlags?: readonly string[] | undefined;
}

/**
 * A running lab. Its addresses and credentials are those of your node, and follow the leader. Its
 * methods are named after the commands, and those that pay, mine or fund are on `counterparty`.
 */
export interface Lab extends Connection, AsyncDisposable, Pick<Cluster, "invariants" | "timeline"> {
  /** What `fault`, `override`, `failAt` and `failNextPayment` have injected, and is still in effect. */
  readonly faults: readonly LabFault[];
  /** The variables of the lab's `.env`, for an app in another process. */
  readonly env: LabEnv;
  /** The URL of the page and the HTTP API. Commands take it as `--api`. */
  readonly apiUrl: string;
  /** Acts as everyone but your app: it pays and creates invoices, mines, and funds wallets. */
  readonly counterparty: Counterparty;
  /** @internal A temporary folder, which is removed when the lab stops. */
  readonly runFolder: string;

  /** Returns the Postgres of a lab with `db: "postgres"`, a cluster's etcd, or one of its members. */
  node(name: "postgres" | "etcd" | `etcd-${number}`): LabProcess;
  /**
   * Returns an instance of your node, such as `lnd-2`, or a peer, such as `alice`. `lnd` is the
   * instance that leads at the time of this call. While none of several leads, that throws.
   * `bitcoind` is your node's chain backend, which you can only stop and start.
   */
  node(name: string): LabNode;
  /**
   * Waits until a leader serves and the proxy routes to it, and returns that node. After a kill or
   * pause, that is the successor, but a partitioned leader counts until its lease expires. A virtual
   * clock advances meanwhile. It rejects 30 s after the TTL. If no node can become the leader without
   * your help, a warning says why after 3 s. With `locked`, it also returns a leader that waits for
   * its password, so call it again after unlocking.
   *
   * A gRPC client that called during the outage backs off, so its calls keep failing for a second or
   * two, with UNAVAILABLE and the proxy's TLS alert 80.
   */
  waitForLeader(): Promise<LabNode>;
  /** Returns the nodes, the leader, the channels, the block height, and what your node has gained. */
  status(): LabStatus;

  /** Starts a new peer with 1 BTC and no channel. */
  addPeer(name: string, options?: NodeOptions): Promise<LabNode>;
  /** Closes a peer's channels, and removes it. With `force`, it force closes them. */
  removePeer(name: string, options?: { readonly force?: boolean }): Promise<RemovedPeer>;
  /** Restarts a node or peer with other settings. */
  setNode(name: string, options: NodeOptions): Promise<LabNode>;
  /**
   * Gives the funder enough coins, opens a channel, and mines the blocks that confirm it. During a
   * failover, it waits for the leader.
   *
   * @example
   * await lab.openChannel("lnd:bob=1000000,400000"); // 400,000 satoshis start on bob's side.
   */
  openChannel(
    channel: string | ChannelOrder,
    options?: OpenChannelOptions,
  ): Promise<{ readonly channelPoint: string }>;
  /** Closes a channel, and mines the blocks that confirm that. `status` lists the channel points. */
  closeChannel(channelPoint: string, options?: Partial<CloseOptions>): Promise<ClosedChannel>;

  /**
   * Injects a fault, which lasts until its `undo` or `heal`. Your app's link is `client:proxy`, or
   * `client:lnd` in a lab without a proxy.
   *
   * @example
   * await lab.fault({ kind: "partition", link: "lnd:etcd" });
   */
  fault(...args: Parameters<Cluster["fault"]>): Promise<ActiveFault>;
  /** Undoes all of `faults`. A node that was stopped, killed or paused stays so. */
  heal(): Promise<void>;

  /**
   * Runs your app's happy path, and then again with each fault at each of its points. It
   * rejects with `LAB_SWEEP_FAILED` at the first one that your app does not survive, and
   * with `LAB_SWEEP_INCONCLUSIVE` if it can prove nothing.
   *
   * @example
   * await lab.sweep({
   *   run: async () => lab.counterparty.pay(await shop.checkout()),
   *   check: async ({ gainedMsat }) => assert.equal(await shop.revenueMsat(), gainedMsat),
   * });
   */
  sweep(options: SweepOptions): Promise<SweepReport>;
  /** Returns the points that your app has passed: the moments at which a fault can be injected. */
  points(): PointsStatus;
  /**
   * Injects a fault once, when your app next reaches a point. By default the leader is killed, and
   * comes back as a standby. It resolves as soon as the point is armed, and rejects if the point can
   * never be reached. `null` arms none. Either way, `points` starts over.
   *
   * @example
   * await lab.failAt("lost:SendPaymentV2:SUCCEEDED", { by: "stop" });
   */
  failAt(point: string | null, options?: FailAtOptions): Promise<void>;

  /** Pauses, resumes, steps or speeds up the lab's clock. Your app's timers are not affected. */
  readonly time: Cluster["time"];
  /**
   * Advances a virtual or paused clock by milliseconds, or by a duration such as "1h". While no
   * fault or election is under way, a cluster skips its keep-alives, so a day passes quickly.
   */
  advance(duration: Duration): Promise<void>;

  /**
   * Stops everything, rejects the calls that still wait, and deletes the lab's files unless it has a
   * `dir`. Calling it again does nothing.
   */
  stop(): Promise<void>;
}

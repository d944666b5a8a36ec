import type { Clock, Duration } from "@leaderlab/clock";
import type {
  ActiveFault,
  ClusterLink,
  FaultInput,
  InjectOptions,
} from "@leaderlab/cluster-faults";
import type { LightningNetwork } from "@leaderlab/lnd-lightning";
import type { Counterparty } from "@leaderlab/lnd-sim";
import type { WithDurations } from "@leaderlab/options";
import type { InvariantReport } from "../invariants/invariant-report.ts";
import type { ConnectEtcd } from "../runtimes/cluster-runtime.ts";
import type { ProgramLink } from "../runtimes/program-link.ts";
import type { TimeControl } from "../time/time-control.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { AdminAction } from "./admin-action.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { ClusterPeers } from "./cluster-peers.ts";
import type { ClusterProcess, ServerProcess } from "./cluster-process.ts";
import type { ClusterProxy } from "./cluster-proxy.ts";
import type { EtcdProcess } from "./etcd-process.ts";
import type { ClusterSnapshot } from "./snapshot.ts";

/** A running cluster. */
export interface Cluster extends AsyncDisposable {
  readonly timeline: Timeline;
  readonly nodes: readonly ClusterNode[];
  /**
   * The node that leads, if any, which is what `node("lnd")` returns. In a split brain, it is the
   * one that etcd has elected last. Without an election, it is the holder of the fence, or else the
   * first node that serves.
   */
  readonly leader: ClusterNode | undefined;
  /** Lightning nodes outside the cluster that it has started. */
  readonly peers: ClusterPeers;
  /** The payment network shared by the nodes and peers. */
  readonly lightning: LightningNetwork;
  /** Acts as the other party. To it, the whole cluster is one node named `lnd`. */
  readonly counterparty: Counterparty;
  readonly etcdEndpoints: readonly string[];
  readonly sessionTtlSeconds: number;
  /** @internal The cluster's own Postgres, if it has one. */
  readonly postgres: ServerProcess | undefined;
  /** Returns the node or peer with this name, or for `lnd` the leader. Throws a NodeStateError if there is none. */
  node(name: string): ClusterNode;
  /**
   * Returns the node or etcd member with this name, or `etcd` or `postgres`. Throws a NodeStateError
   * if there is none, or a FaultError if the cluster has no Postgres of its own.
   */
  process(name: string): ClusterProcess;
  /** Returns the cluster's current state. */
  snapshot(): ClusterSnapshot;
  /**
   * Returns the status of each invariant, and the periods of split brain or downtime so far (see
   * `WindowName`).
   */
  invariants(): InvariantReport;
  /**
   * Calls `listener` whenever the snapshot changes, other than by time passing. Returns a function
   * that unsubscribes.
   */
  onChange(listener: () => void): () => void;
  /** The cluster's clock, from which each node's clock is derived. */
  readonly clock: Clock;
  /** The mode and speed of the cluster's clock, and `step`, which advances to the next event. */
  readonly time: TimeControl;
  /**
   * Advances a paused or virtual clock by milliseconds, or by a duration such as "90s". Rejects if
   * the clock is running.
   */
  advance(duration: Duration): Promise<void>;
  /** Sets the clock's speed, from 0 (paused) to 1000. Throws a TimeError in memory. */
  setSpeed(speed: number): void;
  /** Controls the cluster's built-in etcd. */
  readonly etcd: EtcdProcess;
  /**
   * Changes the built-in etcd as an operator would with etcdctl. Rejects with a FaultError if etcd
   * is external or unavailable, or refuses the change.
   */
  administer(action: AdminAction): Promise<void>;
  /** The proxy in front of the nodes, or undefined if the cluster has no proxy. */
  readonly proxy: ClusterProxy | undefined;
  /**
   * Creates an etcd client for your own program, connected to one member (`etcd-2`, or `etcd` if
   * there is only one). Throws a FaultError if that member does not exist.
   */
  readonly connectEtcd: ConnectEtcd;
  /** The active faults, in the order in which they were injected. */
  readonly faults: readonly ActiveFault[];
  /**
   * Injects a fault, which stays active until it is undone. Rejects with a FaultError if the spec
   * is invalid.
   */
  fault(
    spec: WithDurations<FaultInput>,
    options?: WithDurations<InjectOptions>,
  ): Promise<ActiveFault>;
  /**
   * Returns a link with a method for each kind of link fault.
   *
   * @example
   * await cluster.link("lnd-1", "etcd").latency({ latencyMs: 200 });
   */
  link(from: string, to: string): ClusterLink;
  /**
   * Opens dedicated etcd endpoints for an external program, over the link `NAME:etcd`. Only
   * available on real sockets. Rejects with a FaultError if the name is invalid or already in use.
   */
  openProgramLink(name: string): Promise<ProgramLink>;
  /** Awaits `work`, advancing virtual time until it settles. */
  finish<T>(work: Promise<T>): Promise<T>;
  /**
   * Advances a paused clock on behalf of a wait. Unlike `advance`, it may overlap with any other
   * call, records no event, and does nothing while something else moves the clock.
   * @internal
   */
  advanceIfPaused(ms: number): Promise<void>;
  /**
   * Undoes all faults, then stops the nodes and the built-in etcd. On sockets, a paused or slowed
   * clock returns to real time, and nodes still running after one second are killed. If one part
   * fails to stop, the rest are still stopped before the promise rejects. Further calls return the
   * same promise.
   */
  stop(): Promise<void>;
}

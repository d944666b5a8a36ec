import type { Clock } from "@leaderlab/clock";
import type { LightningNetwork } from "@leaderlab/lnd-sim";
import type { EmbeddedPostgres } from "../database/embedded-postgres.ts";
import type { ActiveFault, InjectOptions } from "../faults/active-fault.ts";
import { createFaultBoard, type FaultBoard } from "../faults/fault-board.ts";
import { FaultError } from "../faults/fault-kind.ts";
import type { FaultSpec } from "../faults/fault-table.ts";
import { type ClusterLink, linkShorthand } from "../faults/link-shorthand.ts";
import { followInvariants, type InvariantReport } from "../invariants/invariant-report.ts";
import { observeWindows } from "../invariants/windows.ts";
import type { ClusterRuntime, ConnectEtcd, OwnEtcd } from "../runtimes/cluster-runtime.ts";
import { type DatabaseChoice, type EtcdEndpoint, withoutPassword } from "../runtimes/node-flags.ts";
import type { ProgramLink } from "../runtimes/program-link.ts";
import type { ProxySettings } from "../runtimes/runtime-proxy.ts";
import type { TimeControl } from "../time/time-control.ts";
import { measureFailovers } from "../timeline/failovers.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { type ClusterNode, NodeStateError } from "./cluster-node.ts";
import type { ClusterPeers } from "./cluster-peers.ts";
import { type ClusterProcess, processOfMember } from "./cluster-process.ts";
import { ClusterProxy } from "./cluster-proxy.ts";
import { createEtcdProcess, type EtcdProcess } from "./etcd-process.ts";
import { createFaultTargets } from "./fault-targets.ts";
import { type ElectionKeyChange, observeKeys } from "./observe-keys.ts";
import { recordedTimeControl } from "./recorded-time-control.ts";
import { type ClusterSnapshot, describeCluster } from "./snapshot.ts";

/** How long nodes on real sockets may take to stop, in real time, before they are killed. */
const stopLimitMs = 1000;

/** A running cluster. */
export interface Cluster extends AsyncDisposable {
  readonly timeline: Timeline;
  readonly nodes: readonly ClusterNode[];
  /** Nodes outside of the cluster that it has started. */
  readonly peers: ClusterPeers;
  /** The network that nodes and peers pay over. */
  readonly lightning: LightningNetwork;
  readonly etcdEndpoints: readonly string[];
  readonly sessionTtlSeconds: number;
  /** Throws a NodeStateError for a name that no node has. */
  node(name: string): ClusterNode;
  /** A node or a member of etcd. Throws a NodeStateError for a name that neither has. */
  process(name: string): ClusterProcess;
  /** The current state of everything. */
  snapshot(): ClusterSnapshot;
  /** Which invariants hold, and the windows so far. */
  invariants(): InvariantReport;
  /** Calls back when a snapshot would differ in more than its time; the returned function ends that. */
  onChange(listener: () => void): () => void;
  /** The time of the whole cluster; each node's own clock is based on it. */
  readonly clock: Clock;
  /** The status and the control of the cluster's time. */
  readonly time: TimeControl;
  /** The cluster's own etcd, as a process. */
  readonly etcd: EtcdProcess;
  /** The proxy in front of the nodes; undefined without one. */
  readonly proxy: ClusterProxy | undefined;
  /**
   * A client of etcd for a program of yours, named `client`, at one member: `etcd-2`, or `etcd` when there is one etcd.
   * Throws a FaultError for a member that does not exist.
   */
  readonly connectEtcd: ConnectEtcd;
  /** The active faults, in the order in which they were injected. */
  readonly faults: readonly ActiveFault[];
  /** Injects a fault until it is undone. Rejects with a FaultError that says what is wrong with the spec. */
  inject(spec: FaultSpec, options?: InjectOptions): Promise<ActiveFault>;
  /**
   * The link between two ends, with a method for each kind of fault on it: `link("lnd-1", "etcd").latency({ latencyMs
   * })`.
   */
  link(from: string, to: string): ClusterLink;
  /**
   * Addresses of etcd for a program that is no node, over a link of its own: `NAME:etcd`. Only on real sockets. Rejects
   * with a FaultError for a name that is taken or unusable.
   */
  openProgramLink(name: string): Promise<ProgramLink>;
  /** Waits for something that takes the cluster's time; virtual time is advanced until it has settled. */
  finish<T>(work: Promise<T>): Promise<T>;
  /**
   * Undoes every fault, then stops every node and the etcd in memory. On sockets, stopped or slow time runs normally
   * for that, and a node that has not ended after a second is killed.
   */
  stop(): Promise<void>;
}

/** The parts of a running cluster. */
export interface RunningParts {
  readonly runtime: ClusterRuntime;
  readonly timeline: Timeline;
  /** The cluster's own etcd; undefined when the cluster uses an etcd that it did not start. */
  readonly etcd: OwnEtcd | undefined;
  readonly postgres: EmbeddedPostgres | undefined;
  readonly database: DatabaseChoice;
  readonly endpoints: readonly EtcdEndpoint[];
  readonly nodes: readonly ClusterNode[];
  readonly peers: ClusterPeers;
  readonly lightning: LightningNetwork;
  /** Namespace and prefix of the election's keys, concatenated. */
  readonly electionPrefix: string;
  readonly sessionTtlSeconds: number;
  /** Whether the election's keys are watched, as a client of etcd. */
  readonly followsElection: boolean;
}

/** A cluster whose nodes can be started, on any runtime; it watches the election's keys from the beginning. */
export class RunningCluster implements Cluster {
  readonly timeline: Timeline;
  readonly nodes: readonly ClusterNode[];
  readonly peers: ClusterPeers;
  readonly lightning: LightningNetwork;
  readonly etcdEndpoints: readonly string[];
  readonly sessionTtlSeconds: number;
  readonly etcd: EtcdProcess;
  readonly time: TimeControl;
  readonly invariants: () => InvariantReport;
  readonly #registry: FaultBoard;
  readonly #runtime: ClusterRuntime;
  readonly #etcd: OwnEtcd | undefined;
  readonly #postgres: EmbeddedPostgres | undefined;
  readonly #postgresDsn: string | null;
  readonly #electionPrefix: string;
  readonly #endpoints: readonly EtcdEndpoint[];
  #proxy: ClusterProxy | undefined;
  /** The links of programs that are no nodes. */
  #programs: string[] = [];
  /** The election's keys by lease, oldest first. */
  readonly #keys = new Map<string, ElectionKeyChange>();
  /** Which node campaigned with a lease, until its key is gone: two nodes can have the same id. */
  readonly #holders = new Map<string, string>();
  readonly #listeners = new Set<() => void>();
  /** Aborts when `stop` begins. */
  readonly #ending = new AbortController();
  readonly #stopped = new AbortController();
  readonly #observing: Promise<void>;

  constructor(parts: RunningParts) {
    const { timeline, database, endpoints, nodes, runtime } = parts;
    this.timeline = timeline;
    this.nodes = nodes;
    this.peers = parts.peers;
    this.lightning = parts.lightning;
    this.#runtime = runtime;
    this.#etcd = parts.etcd;
    this.#postgres = parts.postgres;
    this.#postgresDsn = database.backend === "postgres" ? withoutPassword(database.dsn) : null;
    this.etcdEndpoints = endpoints.map(
      ({ address, isTls }) => `http${isTls ? "s" : ""}://${address}`,
    );
    this.sessionTtlSeconds = parts.sessionTtlSeconds;
    this.#electionPrefix = parts.electionPrefix;
    this.#endpoints = endpoints;
    this.time = recordedTimeControl(runtime.time, runtime.clock, timeline);
    this.etcd = createEtcdProcess(parts.etcd, timeline);
    const targets = createFaultTargets({
      runtime,
      etcd: parts.etcd,
      process: this.etcd,
      node: (name) => this.node(name),
      ending: this.#ending.signal,
    });
    this.#registry = createFaultBoard({
      targets,
      clock: runtime.clock,
      onChange: ({ kind, fault: { id: fault, spec } }) =>
        timeline.append(kind === "faultInjected" ? { kind, fault, spec } : { kind, fault }),
    });
    this.#observing = this.#observeQueue(parts.followsElection ? endpoints[0] : undefined);
    runtime.onStandstill?.((durationMs) =>
      timeline.append({ kind: "stoodStill", durationMs: Math.round(durationMs) }),
    );
    measureFailovers(timeline, runtime.clock);
    const windows = observeWindows(timeline, runtime.clock);
    this.invariants = followInvariants(timeline, windows, () => ({
      isObserved: parts.etcd !== undefined,
      hasProxy: this.#proxy !== undefined,
    }));
    timeline.onEvent((event) => {
      if (event.kind === "campaigning") this.#holders.set(event.lease, event.node);
      this.#changed();
    });
  }

  get clock(): Clock {
    return this.#runtime.clock;
  }

  get proxy(): ClusterProxy | undefined {
    return this.#proxy;
  }

  /** Adds a proxy, before the first node is started. Rejects with Node's error when a port is in use. */
  async openProxy(settings: ProxySettings): Promise<void> {
    const { nodes, timeline } = this;
    const [etcd] = this.#endpoints;
    const prefix = this.#electionPrefix;
    const runtime = this.#runtime;
    this.#proxy = await ClusterProxy.start({ runtime, timeline, nodes, etcd, prefix, settings });
  }

  get faults(): readonly ActiveFault[] {
    return this.#registry.faults;
  }

  readonly connectEtcd: ConnectEtcd = (client, { member, ...options }) => {
    const { members } = this.etcd;
    const endpoint = members.length === 0 ? this.#endpoints[0] : this.etcd.member(member).endpoint;
    if (endpoint === undefined) throw new FaultError("this cluster has no etcd");
    return this.#runtime.connectClient(client, endpoint, options);
  };

  inject(spec: FaultSpec, options?: InjectOptions): Promise<ActiveFault> {
    return this.#registry.inject(spec, options);
  }

  link(from: string, to: string): ClusterLink {
    return linkShorthand(from, to, (spec, options) => this.inject(spec, options));
  }

  async openProgramLink(name: string): Promise<ProgramLink> {
    const opened = await this.#runtime.openProgramLink?.(name, this.#endpoints);
    if (opened === undefined) throw new FaultError("a cluster in memory has no addresses");
    this.#programs.push(`${name}:etcd`);
    return {
      ...opened,
      close: async () => {
        this.#programs = this.#programs.filter((link) => link !== `${name}:etcd`);
        await opened.close();
      },
    };
  }

  finish<T>(work: Promise<T>): Promise<T> {
    return this.#runtime.finish(work);
  }

  node(name: string): ClusterNode {
    const found = this.nodes.find((node) => node.name === name);
    if (found !== undefined) return found;
    const names = this.nodes.map((node) => node.name).join(", ");
    throw new NodeStateError(`unknown node ${name}; the nodes are ${names}`);
  }

  process(name: string): ClusterProcess {
    const member = this.etcd.members.find((one) => one.name === name);
    return member === undefined ? this.node(name) : processOfMember(member);
  }

  snapshot(): ClusterSnapshot {
    const etcd = this.#etcd;
    const { timeline, nodes, etcdEndpoints, sessionTtlSeconds } = this;
    const parts = {
      timeline,
      nodes,
      etcdEndpoints,
      postgres: this.#postgresDsn,
      sessionTtlSeconds,
      unixMs: this.#runtime.clock.unixNow(),
      keys: [...this.#keys.values()],
      faults: this.faults,
      time: this.time,
      isEtcdRunning: this.etcd.isRunning,
      members: this.etcd.members,
      programs: this.#programs,
      isOwnEtcd: etcd !== undefined,
      electionPrefix: this.#electionPrefix,
      proxy: this.#proxy?.snapshot ?? null,
    };
    return describeCluster(parts, etcd && ((lease) => etcd.leaseRemainingMs(lease)));
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }

  async stop(): Promise<void> {
    this.#ending.abort();
    this.#runtime.finishEarly?.();
    await this.#registry.undoAll();
    this.#stopped.abort(new Error("the cluster stops"));
    if (this.#proxy !== undefined) await this.#runtime.finish(this.#proxy.stop());
    const running = this.#all.filter((node) => node.status === "running");
    // Nodes that cannot reach etcd would wait for it until they give up.
    if (!this.etcd.isRunning) await this.etcd.start();
    for (const member of this.etcd.members) {
      if (member.isPaused) member.resume();
      await member.start();
    }
    for (const node of running) if (node.isPaused) await node.resume();
    if (this.#runtime.kind === "sockets") await this.#endNodes();
    else await this.#runtime.finish(Promise.all(running.map((node) => node.stop())));
    await this.#runtime.finish(this.#observing);
    await this.#postgres?.stop();
    await this.#etcd?.close();
    await this.#runtime.close?.();
  }

  get #all(): readonly ClusterNode[] {
    return [...this.nodes, ...this.peers.nodes];
  }

  async #endNodes(): Promise<void> {
    const { clock, time } = this;
    const over = new AbortController();
    const isOver = clock.sleep(stopLimitMs * Math.max(1, time.speed), over.signal).catch(() => {});
    await Promise.all(this.#all.map((node) => node.end(isOver)));
    over.abort();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  /** Watches the election's keys. One that disappears although its holder did not resign has expired with its lease. */
  async #observeQueue(etcd: EtcdEndpoint | undefined): Promise<void> {
    if (etcd === undefined) return;
    const { clock } = this.#runtime;
    const client = this.#etcd?.observe?.() ?? this.#runtime.connectObserver(etcd);
    const { signal } = this.#stopped;
    const observed = { client, clock, prefix: this.#electionPrefix, signal };
    try {
      for await (const change of observeKeys(observed)) this.#receive(change);
    } catch {
      // Stopped, or refused by etcd: the nodes, which need the same from it, report the reason.
    } finally {
      client.close();
    }
  }

  #receive(change: ElectionKeyChange): void {
    const { kind, lease, id } = change;
    if (kind === "added") this.#keys.set(lease, change);
    else this.#keys.delete(lease);
    const node = this.#holders.get(lease) ?? id;
    if (kind === "added") this.timeline.append({ kind: "queued", node, lease });
    if (kind === "removed" && !this.#hasResigned(node, lease)) {
      this.timeline.append({ kind: "leaseExpired", node, lease });
    }
    if (kind === "removed") this.#holders.delete(lease);
    this.#changed();
  }

  /**
   * A leader that ends on its own deletes its key, while its lease lives on; one that hangs during its shutdown may be
   * too late.
   */
  #hasResigned(name: string, lease: string): boolean {
    const node = this.nodes.find((candidate) => candidate.name === name);
    if (node?.isResigning !== true || node.leaseId?.toString(16) !== lease) return false;
    return (
      this.#etcd === undefined || this.#etcd.leaseRemainingMs(BigInt(`0x${lease}`)) !== undefined
    );
  }
}

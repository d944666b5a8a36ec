import type { Clock, Duration } from "@leaderlab/clock";
import {
  type ActiveFault,
  type ClusterLink,
  createFaultBoard,
  createLinkShorthand,
  type FaultBoard,
  FaultError,
  type FaultInput,
  type InjectOptions,
} from "@leaderlab/cluster-faults";
import type { LightningNetwork } from "@leaderlab/lnd-lightning";
import { type Counterparty, clusterName } from "@leaderlab/lnd-sim";
import { is, type WithDurations, wrongType } from "@leaderlab/options";
import { formatInput } from "@leaderlab/text";
import { type InvariantReport, trackInvariants } from "../invariants/invariant-report.ts";
import { observeWindows } from "../invariants/windows.ts";
import type { ClusterRuntime, ConnectEtcd, ManagedEtcd } from "../runtimes/cluster-runtime.ts";
import type { ManagedPostgres } from "../runtimes/managed-postgres.ts";
import {
  type DatabaseChoice,
  type EtcdEndpoint,
  hasElection,
  withoutPassword,
} from "../runtimes/node-flags.ts";
import type { ProgramLink } from "../runtimes/program-link.ts";
import type { ProxySettings } from "../runtimes/runtime-proxy.ts";
import type { TimeControl } from "../time/time-control.ts";
import { measureFailovers } from "../timeline/failovers.ts";
import type { InvariantChecks } from "../timeline/invariant-table.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { AdminAction } from "./admin-action.ts";
import type { ClientRevocations } from "./client-revocations.ts";
import type { Cluster } from "./cluster-api.ts";
import { createClusterCounterparty } from "./cluster-counterparty.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { ClusterPeers } from "./cluster-peers.ts";
import { type ClusterProcess, type ServerProcess, toServerProcess } from "./cluster-process.ts";
import { ClusterProxy } from "./cluster-proxy.ts";
import { ElectionObserver } from "./election-observer.ts";
import type { ElectionQueue } from "./election-queue.ts";
import { EtcdAdmin } from "./etcd-admin.ts";
import { createEtcdProcess, type EtcdProcess } from "./etcd-process.ts";
import { createFaultTargets } from "./fault-targets.ts";
import { findLeader } from "./find-leader.ts";
import { createMembersServer } from "./members-server.ts";
import { NodeStateError } from "./node-state-error.ts";
import {
  createPostgresProcess,
  getPostgresStatus,
  type PostgresProcess,
  refusePostgres,
} from "./postgres-process.ts";
import { createRecordingTimeControl } from "./recorded-time-control.ts";
import { type ClusterSnapshot, describeCluster } from "./snapshot.ts";
import { stopCluster } from "./stop-cluster.ts";
import { watchStability } from "./watch-stability.ts";

/** A snapshot lists one election key per node, plus at most this many other keys. */
const maxExtraKeys = 1000;

export interface RunningClusterDeps {
  readonly runtime: ClusterRuntime;
  readonly timeline: Timeline;
  /** The built-in etcd. Undefined when the cluster uses an external one. */
  readonly etcd: ManagedEtcd | undefined;
  readonly postgres: ManagedPostgres | undefined;
  readonly database: DatabaseChoice;
  readonly endpoints: readonly EtcdEndpoint[];
  readonly nodes: readonly ClusterNode[];
  readonly peers: ClusterPeers;
  readonly lightning: LightningNetwork;
  /** The election's key prefix, including the namespace. */
  readonly electionPrefix: string;
  readonly sessionTtlSeconds: number;
  /** The clock's time at the start of the timeline. */
  readonly startMs: number;
  readonly safeguards: ClusterSnapshot["safeguards"];
  /** Whether to watch the election keys with an etcd client. */
  readonly watchesElection: boolean;
  readonly revocations: ClientRevocations;
  /** How often each invariant has been exercised. */
  readonly checks: InvariantChecks;
}

/**
 * The implementation of `Cluster` for both runtimes. It starts watching the election keys before
 * any node starts.
 */
export class RunningCluster implements Cluster {
  readonly timeline: Timeline;
  readonly nodes: readonly ClusterNode[];
  readonly peers: ClusterPeers;
  readonly lightning: LightningNetwork;
  readonly etcdEndpoints: readonly string[];
  readonly sessionTtlSeconds: number;
  readonly etcd: EtcdProcess;
  readonly postgres: PostgresProcess | undefined;
  readonly time: TimeControl;
  readonly invariants: () => InvariantReport;
  readonly #faultRegistry: FaultBoard;
  readonly #runtime: ClusterRuntime;
  readonly #etcd: ManagedEtcd | undefined;
  readonly #postgres: ManagedPostgres | undefined;
  readonly #postgresDsn: string | null;
  readonly #hasElection: boolean;
  readonly #electionPrefix: string;
  readonly #startMs: number;
  readonly #safeguards: ClusterSnapshot["safeguards"];
  readonly #endpoints: readonly EtcdEndpoint[];
  /** etcd, its members and Postgres, by name. */
  readonly #servers = new Map<string, ServerProcess>();
  #proxy: ClusterProxy | undefined;
  #counterparty: Counterparty | undefined;
  /** The link names of external programs. */
  #programLinkNames: string[] = [];
  readonly #queue: ElectionQueue;
  readonly #checks: InvariantChecks;
  readonly #admin: EtcdAdmin;
  readonly #listeners = new Set<() => void>();
  /** Aborts when `stop` begins. */
  readonly #stopController = new AbortController();
  #stopPromise: Promise<void> | undefined;
  readonly #queueWatch: Promise<void>;

  constructor(deps: RunningClusterDeps) {
    const { timeline, database, endpoints, nodes, runtime } = deps;
    this.timeline = timeline;
    this.nodes = nodes;
    this.peers = deps.peers;
    this.lightning = deps.lightning;
    this.#runtime = runtime;
    this.#etcd = deps.etcd;
    this.#postgres = deps.postgres;
    this.#postgresDsn = database.backend === "postgres" ? withoutPassword(database.dsn) : null;
    this.etcdEndpoints = endpoints.map(
      ({ address, isTls }) => `http${isTls ? "s" : ""}://${address}`,
    );
    this.sessionTtlSeconds = deps.sessionTtlSeconds;
    this.#hasElection = hasElection(database);
    this.#electionPrefix = deps.electionPrefix;
    this.#startMs = deps.startMs;
    this.#safeguards = deps.safeguards;
    this.#endpoints = endpoints;
    this.time = createRecordingTimeControl(runtime.time, runtime.clock, timeline);
    this.#checks = deps.checks;
    const observer = new ElectionObserver(deps, () => this.#notifyListeners());
    this.#queue = observer.queue;
    const etcdProcess = createEtcdProcess(
      deps.etcd,
      timeline,
      () => this.#queue.resync(),
      endpoints.length > 0,
    );
    this.etcd = etcdProcess;
    const server = toServerProcess(
      deps.etcd?.members ? createMembersServer(deps.etcd, timeline) : etcdProcess.server,
      timeline,
    );
    this.#servers.set(server.name, server);
    this.#admin = new EtcdAdmin({ ...deps, observer, server });
    const postgres = deps.postgres && createPostgresProcess(deps.postgres, timeline);
    this.postgres = postgres;
    if (postgres !== undefined) this.#servers.set(postgres.name, postgres);
    const targets = createFaultTargets({
      isPostgres: (name) => this.#isPostgres(name),
      requirePostgres: () => this.#requirePostgres(),
      ...deps,
      process: this.etcd,
      node: (name) => this.node(name),
      stopSignal: this.#stopController.signal,
    });
    this.#faultRegistry = createFaultBoard({
      targets,
      clock: runtime.clock,
      countsHits: true,
      onChange: ({ kind, fault: { id: fault, spec } }) =>
        timeline.append(kind === "faultInjected" ? { kind, fault, spec } : { kind, fault }),
    });
    this.#queueWatch = observer.run(deps.watchesElection ? endpoints : []);
    runtime.onSuspension?.((durationMs) =>
      timeline.append({ kind: "stoodStill", durationMs: Math.round(durationMs) }),
    );
    runtime.skipHeartbeatsWhile?.(watchStability(this, deps.etcd, postgres));
    measureFailovers(timeline, runtime.clock);
    const windows = observeWindows(timeline, runtime.clock);
    this.invariants = trackInvariants(timeline, windows, () => ({
      isEtcdObserved: deps.etcd !== undefined,
      isStandalone: endpoints.length === 0,
      hasProxy: this.#proxy !== undefined,
      counts: this.#checks,
    }));
    timeline.onEvent(() => this.#notifyListeners());
  }

  get leader(): ClusterNode | undefined {
    return findLeader(this);
  }

  get clock(): Clock {
    return this.#runtime.clock;
  }

  advance(duration: Duration): Promise<void> {
    return this.time.advance(duration);
  }

  advanceIfPaused(ms: number): Promise<void> {
    const runtime = this.#runtime;
    return runtime.advanceIfPaused?.(ms) ?? runtime.finish(runtime.clock.sleep(ms));
  }

  setSpeed(speed: number): void {
    this.time.setSpeed(speed);
  }

  get counterparty(): Counterparty {
    this.#counterparty ??= createClusterCounterparty(this);
    return this.#counterparty;
  }

  get proxy(): ClusterProxy | undefined {
    return this.#proxy;
  }

  /** Adds a proxy. Must be called before any node starts. Rejects if a port is in use. */
  async openProxy(settings: ProxySettings): Promise<void> {
    const { nodes, timeline } = this;
    // A proxy that watches etcd routes only to an elected node.
    const etcd = this.#hasElection ? this.#endpoints[0] : undefined;
    const prefix = this.#electionPrefix;
    const runtime = this.#runtime;
    const deps = { runtime, timeline, nodes, etcd, prefix, settings, checks: this.#checks };
    this.#proxy = await ClusterProxy.start(deps);
  }

  get faults(): readonly ActiveFault[] {
    return this.#faultRegistry.faults;
  }

  readonly connectEtcd: ConnectEtcd = (client, { member, ...options }) => {
    const { members } = this.etcd;
    const endpoint = members.length === 0 ? this.#endpoints[0] : this.etcd.member(member).endpoint;
    if (endpoint === undefined) throw new FaultError("this cluster has no etcd");
    return this.#runtime.connectClient(client, endpoint, options);
  };

  fault(
    spec: WithDurations<FaultInput>,
    options?: WithDurations<InjectOptions>,
  ): Promise<ActiveFault> {
    if (this.#stopController.signal.aborted) {
      return Promise.reject(new FaultError("cannot inject a fault: the cluster was stopped"));
    }
    return this.#faultRegistry.inject(spec, options);
  }

  administer(action: AdminAction): Promise<void> {
    is.object(action, "administer: the action");
    return this.#admin.perform(action);
  }

  link(from: string, to: string): ClusterLink {
    is.string(from, "link: the first name");
    is.string(to, "link: the second name");
    return createLinkShorthand(from, to, (spec, options) => this.fault(spec, options));
  }

  async openProgramLink(name: string): Promise<ProgramLink> {
    is.string(name, "openProgramLink: the name");
    if (this.#endpoints.length === 0) throw new FaultError("this lab has no etcd to connect to");
    const programLink = await this.#runtime.openProgramLink?.(name, this.#endpoints);
    if (programLink === undefined)
      throw new FaultError("a simulated cluster has no network addresses; use the sockets runtime");
    this.#programLinkNames.push(`${name}:etcd`);
    return {
      ...programLink,
      addRpcFault: async (fault) => {
        if (this.#etcd === undefined) throw new FaultError("this cluster uses an external etcd");
        const matchesPeer = (peer: string) => programLink.hasPeer(peer);
        return this.#etcd.injectFault({ ...fault, matchesPeer });
      },
      close: async () => {
        this.#programLinkNames = this.#programLinkNames.filter((link) => link !== `${name}:etcd`);
        await programLink.close();
      },
    };
  }

  finish<T>(work: Promise<T>): Promise<T> {
    if (typeof work === "function") throw wrongType("finish: the work", "a promise", work);
    return this.#runtime.finish(Promise.resolve(work));
  }

  node(name: string): ClusterNode {
    const { nodes, peers } = this;
    const found =
      nodes.find((node) => node.name === name) ?? peers.nodes.find((peer) => peer.name === name);
    if (found !== undefined) return found;
    const names = nodes.map((node) => node.name).join(", ");
    if (name === clusterName && nodes.length > 0) {
      const leader = nodes.length === 1 ? nodes[0] : findLeader(this);
      if (leader !== undefined) return leader;
      throw new NodeStateError(
        `no node leads now; wait for the next leader, or name one of ${names}`,
      );
    }
    const error = new NodeStateError(`unknown node ${formatInput(name)}; the nodes are ${names}`);
    throw Object.assign(error, { code: "LAB_NOT_FOUND" });
  }

  process(name: string): ClusterProcess {
    const member = this.etcd.members.find((candidate) => candidate.name === name);
    if (member !== undefined && !this.#servers.has(name)) {
      this.#servers.set(name, toServerProcess(member, this.timeline));
    }
    if (this.#isPostgres(name)) return this.#requirePostgres();
    return this.#servers.get(name) ?? this.node(name);
  }

  #isPostgres(name: string): boolean {
    return name === "postgres" && !this.peers.nodes.some((peer) => peer.name === name);
  }

  #requirePostgres(): PostgresProcess {
    if (this.postgres === undefined) throw refusePostgres(this.#postgresDsn !== null);
    return this.postgres;
  }

  snapshot(): ClusterSnapshot {
    const etcd = this.#etcd;
    const { timeline, nodes, etcdEndpoints, sessionTtlSeconds } = this;
    const deps = {
      timeline,
      nodes,
      etcdEndpoints,
      peers: this.peers.nodes,
      postgres: this.#postgresDsn,
      postgresStatus: getPostgresStatus(this.postgres),
      sessionTtlSeconds,
      unixMs: this.#runtime.clock.unixNow(),
      atMs: this.#runtime.clock.now() - this.#startMs,
      keys: this.#queue.list(nodes.length + maxExtraKeys),
      faults: this.faults,
      time: this.time,
      isEtcdRunning: this.etcd.isRunning,
      members: this.etcd.members,
      programs: this.#programLinkNames,
      safeguards: this.#safeguards,
      isOwnEtcd: etcd !== undefined || etcdEndpoints.length === 0,
      electionPrefix: this.#electionPrefix,
      proxy: this.#proxy?.snapshot ?? null,
    };
    return describeCluster(deps, etcd && ((lease) => etcd.leaseRemainingMs(lease)));
  }

  onChange(listener: () => void): () => void {
    is.callback(listener, "onChange: the listener");
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #notifyListeners(): void {
    for (const listener of this.#listeners) listener();
  }

  stop(): Promise<void> {
    this.#stopController.abort();
    this.peers.close();
    this.#stopPromise ??= stopCluster({
      hasChannels: Boolean(this.lightning.ledger?.channels.length),
      runtime: this.#runtime,
      nodes: [...this.nodes, ...this.peers.nodes],
      process: this.etcd,
      servers: [...this.#servers.values()],
      etcd: this.#etcd,
      postgres: this.#postgres,
      proxy: this.#proxy,
      undoFaults: () => this.#faultRegistry.undoAll(),
      stopWatching: () => {
        this.#queue.stop();
        return this.#queueWatch;
      },
    });
    return this.#stopPromise;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }
}

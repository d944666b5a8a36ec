import { createHostClock, createVirtualClock, type VirtualClock } from "@leaderlab/clock";
import {
  type AppliedToxic,
  FaultError,
  formatLinkName,
  isPeerLink,
  type LinkName,
} from "@leaderlab/cluster-faults";
import type { Etcd } from "@leaderlab/etcd-core";
import type { EtcdConnection } from "@leaderlab/lnd-node";
import type { TimeControl } from "../../time/time-control.ts";
import type { Tracer } from "../../trace/tracer.ts";
import type {
  ClientOptions,
  ClusterRuntime,
  HistoryRetention,
  ManagedEtcd,
  ManagedMember,
  MembersOptions,
  ResolvedHostOptions,
} from "../cluster-runtime.ts";
import type { EtcdAdminClient } from "../etcd-admin-client.ts";
import { parseEtcdFlags } from "../etcd-flags.ts";
import { describePeerLinks, requirePeerLink } from "../members/require-peer-link.ts";
import type { EtcdEndpoint } from "../node-flags.ts";
import type { RuntimeProxy, RuntimeProxyOptions } from "../runtime-proxy.ts";
import { connectMemoryEtcd } from "./authenticated-client.ts";
import { forkRandom } from "./fork-random.ts";
import { createHistoryLimit } from "./history-limit.ts";
import { type AdministeredEtcd, createMemoryAdminClient } from "./memory-admin-client.ts";
import type { NetworkHost } from "./memory-connection.ts";
import { MemoryEtcd } from "./memory-etcd.ts";
import { MemoryEtcdClient } from "./memory-etcd-client.ts";
import { MemoryHost } from "./memory-host.ts";
import { MemoryMembers } from "./memory-members.ts";
import { type DialCallbacks, MemoryNetwork, type NetworkLatency } from "./memory-network.ts";
import { MemoryPostgres } from "./memory-postgres.ts";
import { startMemoryProxy } from "./start-memory-proxy.ts";
import { VirtualTime } from "./virtual-time.ts";

export interface MemoryRuntimeOptions {
  /** The random seed. The same seed, options and calls produce a byte-identical timeline. */
  readonly seed: number;
  readonly network?: NetworkLatency;
  readonly etcdFlags?: readonly string[];
  /** Wraps each node's etcd connection. For tests only. */
  readonly wrapConnection?: (connection: EtcdConnection) => EtcdConnection;
  /** See `HostEnvironment.abridgesStartup`. */
  readonly abridgesStartup?: boolean;
  /** Records the mechanism behind the run. Default: nothing is traced. */
  readonly tracer?: Tracer | undefined;
}

const etcdAddress = "10.0.0.1:2379";
/** The step by which the clock is advanced while etcd's members hold their first election. */
const electionStepMs = 100;

/**
 * Runs a cluster without sockets, files, threads or real time. It uses one virtual clock, an
 * in-memory network, and randomness derived from one seed.
 */
export class MemoryRuntime implements ClusterRuntime {
  readonly kind = "memory";
  readonly clock: VirtualClock;
  readonly time: TimeControl;
  readonly #options: MemoryRuntimeOptions;
  readonly #time: VirtualTime;
  readonly #network: MemoryNetwork;
  /** The host that clients and probes run on. */
  readonly #clientHost: NetworkHost;
  readonly #hosts = new Map<string, MemoryHost>();
  /** Called for each request that reaches a node through the proxy. */
  #onProxied: (node: string) => void = () => {};
  /** Returns the etcd process that listens on an address. */
  #findEtcd: (address: string) => AdministeredEtcd | undefined = () => undefined;
  #hasProxy = false;
  #hasPostgres = false;
  #members: readonly ManagedMember[] = [];
  /** The host that the lab's own observer runs on. */
  readonly #observerHost: NetworkHost;

  constructor(options: MemoryRuntimeOptions) {
    const { seed, network: speed = {} } = options;
    this.clock = createVirtualClock(undefined, { settle: "microtasks" });
    options.tracer?.useClock(this.clock);
    this.#time = new VirtualTime(this.clock);
    this.time = this.#time;
    this.#options = options;
    this.#network = new MemoryNetwork({ clock: this.clock, seed, speed });
    this.#clientHost = { name: "client", clock: createHostClock(this.clock) };
    this.#observerHost = { name: "observer", clock: createHostClock(this.clock) };
  }

  async startEtcd(
    wrapCore: (core: Etcd) => Etcd,
    retention: HistoryRetention,
    membership?: MembersOptions,
  ): Promise<ManagedEtcd> {
    const { clock } = this;
    if (membership !== undefined) return this.#startMembers(wrapCore, membership);
    const limitHistory = createHistoryLimit(clock, retention);
    const random = forkRandom(this.#options.seed, "etcd");
    const network = this.#network;
    const location = { network, address: etcdAddress };
    const settings = parseEtcdFlags(this.#options.etcdFlags);
    const etcd = new MemoryEtcd({
      clock,
      random,
      ...location,
      ...settings,
      wrapCore,
      limitHistory,
      tracer: this.#options.tracer,
    });
    this.#findEtcd = () => etcd;
    return {
      endpoint: { address: etcdAddress, isTls: false, insecureSkipVerify: false },
      leaseRemainingMs: (lease) => etcd.core.leaseRemainingMs(lease),
      replicas: () => {
        const isActive = etcd.isRunning && !etcd.clock.isPaused;
        const store = isActive ? etcd.apply((core) => core) : etcd.core;
        return [{ name: "etcd", store, isLeader: etcd.isRunning }];
      },
      stop: async () => etcd.stop(),
      terminate: () => etcd.terminate(),
      start: async () => etcd.start(),
      pause: () => etcd.clock.pause(),
      resume: () => etcd.clock.resume(),
      wipe: async () => etcd.wipe(),
      injectFault: (fault) => etcd.injectFault(fault),
      close: async () => etcd.stop(),
    };
  }

  /** Starts the members, and advances the clock until they have elected a leader. */
  async #startMembers(
    wrapCore: (core: Etcd) => Etcd,
    membership: MembersOptions,
  ): Promise<ManagedEtcd> {
    const members = new MemoryMembers({
      clock: this.clock,
      network: this.#network,
      settings: parseEtcdFlags(this.#options.etcdFlags),
      wrapCore,
      membership,
      tracer: this.#options.tracer,
      createRandom: (name) => forkRandom(this.#options.seed, name),
    });
    this.#members = members.members;
    this.#findEtcd = (address) => members.findHost(address);
    while (!members.isReady) await this.#time.advance(electionStepMs);
    return members;
  }

  async startPostgres(): Promise<MemoryPostgres> {
    this.#hasPostgres = true;
    return new MemoryPostgres(this.#network, this.clock);
  }

  createHost(name: string, index: number, options: ResolvedHostOptions): MemoryHost {
    const { unlockPassword, openDatabase } = options;
    const { seed, abridgesStartup, wrapConnection = (connection) => connection } = this.#options;
    const { clock } = this;
    const { tracer } = this.#options;
    const networking = { network: this.#network, clientHost: this.#clientHost };
    const shared = { clock, seed, password: unlockPassword, wrapConnection, ...networking };
    const onProxied = () => this.#onProxied(name);
    const host = new MemoryHost({
      name,
      index,
      ...shared,
      onProxied,
      abridgesStartup,
      tracer,
      openDatabase,
    });
    this.#hosts.set(name, host);
    return host;
  }

  connectObserver({ user }: Pick<EtcdEndpoint, "user"> = {}): EtcdConnection {
    const host = this.#observerHost;
    const dial = (callbacks: DialCallbacks) =>
      this.#network.dialDirect(host, etcdAddress, callbacks);
    return connectMemoryEtcd({ host, dial }, user);
  }

  connectAdmin({ address }: EtcdEndpoint): EtcdAdminClient {
    const etcd = this.#findEtcd(address);
    if (etcd === undefined) throw new FaultError(`no etcd listens on ${address}`);
    return createMemoryAdminClient(etcd);
  }

  connectClient(name: string, { address }: EtcdEndpoint, options: ClientOptions = {}) {
    const host = { name, clock: createHostClock(this.clock) };
    const dial = (callbacks: DialCallbacks) => this.#network.dial(host, address, callbacks);
    const tracer = this.#options.tracer?.traceConnection(name, host.clock);
    return new MemoryEtcdClient({ host, dial, tracer, ...options });
  }

  async startProxy(options: RuntimeProxyOptions): Promise<RuntimeProxy> {
    this.#onProxied = options.onProxied;
    this.#hasProxy = true;
    return startMemoryProxy({
      network: this.#network,
      host: { name: "proxy", clock: createHostClock(this.clock) },
      clientHost: this.#clientHost,
      resolveAddress: (node) => this.#hosts.get(node)?.rpcAddress ?? "",
      options,
    });
  }

  addToxic(applied: AppliedToxic) {
    if (isPeerLink(applied.link)) requirePeerLink(applied, this.#members);
    else this.#requireLink(applied.link);
    return this.#network.addToxic(applied);
  }

  /**
   * Throws a FaultError for a link that never carries traffic, since a fault on it would do
   * nothing.
   */
  #requireLink(link: LinkName): void {
    const { from, to } = link;
    const isProxy = (name: string) => name === "proxy" && this.#hasProxy;
    const isNode = (name: string) => this.#hosts.has(name);
    const isUsed =
      to === "etcd"
        ? from === "*" || isNode(from) || isProxy(from)
        : isNode(to)
          ? ["*", "client"].includes(from) || isProxy(from)
          : isProxy(to) && ["*", "client"].includes(from);
    if (isUsed || (to === "postgres" && this.#hasPostgres && (from === "*" || isNode(from))))
      return;
    const postgresLinks = this.#hasPostgres ? ", NODE:postgres" : "";
    const proxyLinks = this.#hasProxy ? ", proxy:etcd, proxy:NODE, client:proxy" : "";
    throw new FaultError(
      `unknown link ${formatLinkName(link)}; in memory the links are NODE:etcd, client:NODE${postgresLinks}${proxyLinks}, and * for ` +
        `every client of one; the nodes are ${formatNodeNames([...this.#hosts.keys()])}${describePeerLinks(this.#members)}`,
    );
  }

  finish<T>(work: Promise<T>): Promise<T> {
    return this.#time.finish(work);
  }
}

/** Lists the first few node names. */
function formatNodeNames(names: readonly string[]): string {
  const [shownNames, ellipsis] = [names.slice(0, 3).join(", "), names.length > 3 ? " …" : ""];
  return `${shownNames}${ellipsis}`;
}

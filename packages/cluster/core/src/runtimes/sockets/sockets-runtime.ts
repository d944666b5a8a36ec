import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Clock, createPromptClock, type Random } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { type AppliedToxic, isPeerLink, type Undo } from "@leaderlab/cluster-faults";
import { LinkRegistry } from "@leaderlab/cluster-faults/links";
import { createEtcd3Client, goDefaults } from "@leaderlab/election-client/etcd3";
import type { Etcd } from "@leaderlab/etcd-core";
import type { ControllableEtcd } from "@leaderlab/etcd-server";
import type { KeyValueStore } from "@leaderlab/lnd-node";
import { channelOptionsFor } from "@leaderlab/rpc/client";
import type {
  ClientOptions,
  ClosableEtcdClient,
  ClusterRuntime,
  HistoryRetention,
  Host,
  ManagedEtcd,
  MembersOptions,
  ResolvedHostOptions,
} from "../cluster-runtime.ts";
import type { EtcdAdminClient } from "../etcd-admin-client.ts";
import { parseEtcdFlags } from "../etcd-flags.ts";
import { createGrpcAdminClient } from "../grpc-admin-client.ts";
import { joinHostPort } from "../listen-address.ts";
import type { PostgresOptions } from "../managed-postgres.ts";
import { describePeerLinks, requirePeerLink } from "../members/require-peer-link.ts";
import { MemoryNetwork } from "../memory/memory-network.ts";
import { type EtcdEndpoint, nodeFolder } from "../node-flags.ts";
import type { ProgramLink } from "../program-link.ts";
import type { RuntimeProxy, RuntimeProxyOptions } from "../runtime-proxy.ts";
import type { HostLinks } from "./host-links.ts";
import { LabCertificate } from "./lab-certificate.ts";
import type { LinkedPostgres } from "./linked-postgres.ts";
import { PendingWork } from "./pending-work.ts";
import { ProgramLinks } from "./program-links.ts";
import { ServersClock } from "./servers-clock.ts";
import { SocketsEtcd } from "./sockets-etcd.ts";
import { SocketsHost } from "./sockets-host.ts";
import { SocketsMembers } from "./sockets-members.ts";
import { SocketsPostgres } from "./sockets-postgres.ts";
import { isScaled, SocketsTime } from "./sockets-time.ts";
import { type SocketsProxy, startSocketsProxy } from "./start-sockets-proxy.ts";
import { StoredPostgres } from "./stored-postgres.ts";

export interface SocketsRuntimeOptions {
  /** The cluster's clock. It must be a `ScaledClock` for time control to work. */
  readonly clock: Clock;
  /** See `ClusterRuntime.autoFinish`. Default: false. */
  readonly autoFinish?: boolean;
  readonly random: Random;
  /** The folder for the nodes' files. */
  readonly folder: string;
  /** The endpoints of an external etcd. If given, no etcd is started. */
  readonly etcd?: readonly EtcdEndpoint[];
  /** An etcd configured on the command line, which replaces the default etcd. */
  readonly customEtcd?: ControllableEtcd;
  readonly etcdFlags?: readonly string[];
  /** The built-in etcd's port, or 0 for a free one. */
  readonly etcdPort?: number;
  /** The first node's gRPC port. The other nodes use consecutive ports. 0 picks free ports. */
  readonly rpcPort?: number;
  readonly restPort?: number;
  /** The IP address that the built-in etcd listens on. Default: 127.0.0.1. */
  readonly etcdHost?: string;
  /** Opens the database of nodes with `--db.backend=bolt`. Default: a file in the node's folder. */
  readonly openDatabase?: () => KeyValueStore;
  readonly postgres?: PostgresOptions;
  /** Called when everything has stopped. */
  readonly onClose?: () => void;
}

/** The longest reconnect backoff of an etcd client, in real time. */
const maxReconnectBackoffMs = 1200;

/** Runs a cluster on real sockets on 127.0.0.1, with a link between every pair of components. */
export class SocketsRuntime implements ClusterRuntime {
  readonly kind = "sockets";
  readonly clock: Clock;
  readonly time: SocketsTime;
  readonly autoFinish: boolean;
  readonly #options: SocketsRuntimeOptions;
  readonly #registry = new LinkRegistry();
  readonly #work = new PendingWork();
  readonly #stopping = new AbortController();
  readonly #certificate = new LabCertificate();
  readonly #hosts: (Host & { readonly name: string; readonly machine: HostLinks })[] = [];
  readonly #programs: ProgramLinks;
  /** Lets etcd's members exchange messages while the cluster's clock is paused. */
  readonly #promptClock: Clock;
  /** The clock of etcd and the proxy. */
  readonly #heartbeatClock: ServersClock;
  #proxy: SocketsProxy | undefined;
  /** Carries the raft traffic between etcd members. */
  #peerNetwork: MemoryNetwork | undefined;
  #members: SocketsMembers | undefined;
  /** The built-in etcd, if it has a single member. */
  #etcd: ManagedEtcd | undefined;
  #postgres: SocketsPostgres | StoredPostgres | undefined;

  constructor(options: SocketsRuntimeOptions) {
    const { clock, folder } = options;
    this.clock = clock;
    this.autoFinish = options.autoFinish ?? false;
    this.time = new SocketsTime({
      clock,
      traffic: () => this.#registry.traffic + (this.#storedPostgres?.traffic ?? 0),
      work: this.#work,
      hasExternalEtcd: options.etcd !== undefined,
    });
    this.#promptClock = isScaled(clock) ? createPromptClock(clock) : clock;
    this.#heartbeatClock = new ServersClock(this.#promptClock, this.time);
    this.#options = options;
    const { random } = options;
    this.#programs = new ProgramLinks({ clock, random, registry: this.#registry });
    mkdirSync(folder, { recursive: true, mode: 0o700 });
  }

  #writePasswordFile(name: string, { unlockPassword }: ResolvedHostOptions): string {
    const path = join(this.#options.folder, `wallet-password-of-${name}`);
    writeFileSync(path, `${unlockPassword}\n`, { mode: 0o600 });
    return path;
  }

  async startEtcd(
    wrapCore: (core: Etcd) => Etcd,
    _retention: HistoryRetention,
    members?: MembersOptions,
  ): Promise<ManagedEtcd> {
    const { random, folder, etcdPort: port = 0, customEtcd: custom } = this.#options;
    if (members !== undefined) return this.#startMembers(wrapCore, members);
    this.#etcd = await SocketsEtcd.start({
      settings: parseEtcdFlags(this.#options.etcdFlags),
      custom,
      clock: this.#etcdClock,
      random,
      folder,
      host: this.#options.etcdHost,
      port,
      wrapCore,
      mapClientUrls: this.#programs.mapClientUrls,
      onStop: () => {
        for (const { machine } of this.#hosts) machine.closeEtcdRelay();
        this.#proxy?.etcdRelay?.shut();
        this.#programs.shut();
      },
      onStart: async () => {
        for (const { machine } of this.#hosts) await machine.openEtcdRelay();
        await this.#proxy?.etcdRelay?.open();
        await this.#programs.reopen();
        // Hold the clock until clients have reconnected. Otherwise an advance would expire all
        // their leases first.
        const reconnected = createRealClock().sleep(maxReconnectBackoffMs, this.#stopping.signal);
        void this.#work.track(reconnected.catch(() => {}));
      },
    });
    return this.#etcd;
  }

  async #startMembers(
    wrapCore: (core: Etcd) => Etcd,
    membership: MembersOptions,
  ): Promise<ManagedEtcd> {
    const { random, etcdPort: port = 0, customEtcd: custom } = this.#options;
    const clock = this.#promptClock;
    const seed = random.nextUint32();
    this.#peerNetwork = new MemoryNetwork({ clock, seed, speed: { latencyMs: 0 } });
    const machinesUsing = (address: string) =>
      this.#hosts.map(({ machine }) => machine).filter((machine) => machine.usesEtcd(address));
    const etcd = await SocketsMembers.start({
      settings: parseEtcdFlags(this.#options.etcdFlags),
      custom,
      clock: this.#etcdClock,
      random,
      host: this.#options.etcdHost,
      port,
      network: this.#peerNetwork,
      wrapCore,
      mapClientUrls: this.#programs.mapClientUrls,
      membership,
      onStop: (address) => {
        for (const machine of machinesUsing(address)) machine.closeEtcdRelay();
        this.#programs.shut(address);
      },
      onStart: async (address) => {
        for (const machine of machinesUsing(address)) await machine.openEtcdRelay();
        await this.#programs.reopen(address);
      },
    });
    this.#members = etcd;
    return etcd;
  }

  /** An etcd that the user has configured keeps the cluster's clock, and is never skipped ahead. */
  get #etcdClock(): Clock {
    return this.#options.customEtcd || !isScaled(this.clock) ? this.clock : this.#heartbeatClock;
  }

  async startPostgres(): Promise<LinkedPostgres> {
    const { clock, random, postgres: { store, port = 0 } = {} } = this.#options;
    const work = this.#work;
    this.#postgres = await (store === undefined
      ? SocketsPostgres.start({ clock, random, registry: this.#registry, port })
      : StoredPostgres.start(store, { clock: this.#promptClock, seed: random.nextUint32(), work }));
    return this.#postgres;
  }

  /** Its links are not on sockets, so the registry does not have them. */
  get #storedPostgres(): StoredPostgres | undefined {
    return this.#postgres instanceof StoredPostgres ? this.#postgres : undefined;
  }

  openProgramLink(name: string, etcd: readonly EtcdEndpoint[]): Promise<ProgramLink> {
    return this.#programs.open(name, etcd);
  }

  createHost(name: string, index: number, options: ResolvedHostOptions): Host {
    const { clock, random, folder, rpcPort = 0, restPort = 0 } = this.#options;
    const { listen } = options;
    const listenAddress = (basePort: number) =>
      `127.0.0.1:${basePort === 0 ? 0 : basePort + index}`;
    const paths = {
      folder: options.folder ?? nodeFolder(folder, name),
      passwordFile: this.#writePasswordFile(name, options),
      rpcAddress:
        listen === undefined ? listenAddress(rpcPort) : joinHostPort(listen.host, listen.rpcPort),
      restAddress:
        listen === undefined ? listenAddress(restPort) : joinHostPort(listen.host, listen.restPort),
    };
    const shared = {
      name,
      clock,
      random,
      registry: this.#registry,
      stopSignal: this.#stopping.signal,
    };
    const host =
      options.createHost?.({ ...shared, ...paths }) ??
      new SocketsHost(
        {
          ...shared,
          isOwnEtcd: (address) =>
            (this.#members?.members ?? [this.#etcd]).some(
              (etcd) => etcd?.endpoint.address === address,
            ),
          work: this.#work,
          certificate: options.hasOwnCertificate ? new LabCertificate() : this.#certificate,
          openDatabase: options.openDatabase ?? this.#options.openDatabase,
          postgres: this.#postgres,
          labEnvironment: options.labEnvironment,
          hasIdleEtcdLink: options.hasIdleEtcdLink,
        },
        paths,
      );
    this.#hosts.push(host);
    return host;
  }

  async removeHost(name: string): Promise<void> {
    const index = this.#hosts.findIndex((host) => host.name === name);
    if (index >= 0) await this.#hosts.splice(index, 1)[0]?.machine.removeLinks();
  }

  connectObserver(
    endpoint: EtcdEndpoint,
    fallbacks: readonly EtcdEndpoint[] = [],
  ): ClosableEtcdClient {
    const endpoints = [endpoint, ...fallbacks].map(({ address }) => address);
    return this.connectClient("observer", endpoint, { endpoints });
  }

  connectAdmin(endpoint: EtcdEndpoint): EtcdAdminClient {
    return createGrpcAdminClient(endpoint, this.clock);
  }

  connectClient(
    _name: string,
    { address, user, isTls, insecureSkipVerify }: EtcdEndpoint,
    options: ClientOptions & { readonly endpoints?: readonly string[] } = {},
  ): ClosableEtcdClient {
    return createEtcd3Client({
      ...goDefaults,
      endpoints: [address],
      ...options,
      clock: this.clock,
      ...(user !== undefined && { user }),
      channelOptions: channelOptionsFor(isTls ? { insecureSkipVerify } : undefined),
    });
  }

  async startProxy(options: RuntimeProxyOptions): Promise<RuntimeProxy> {
    const { clock, random } = this.#options;
    const heartbeatClock = this.#heartbeatClock;
    const deps = {
      clock,
      heartbeatClock,
      random,
      registry: this.#registry,
      hosts: this.#hosts,
      options,
    };
    this.#proxy = await startSocketsProxy(deps);
    return this.#proxy;
  }

  addToxic(applied: AppliedToxic): Undo {
    const members = this.#members?.members ?? [];
    if (isPeerLink(applied.link)) {
      requirePeerLink(applied, members);
      return this.#peerNetwork?.addToxic(applied) ?? (() => {});
    }
    if (applied.link.to === "postgres" && this.#storedPostgres)
      return this.#storedPostgres.addToxic(applied);
    return this.#registry.addToxic(applied, describePeerLinks(members));
  }

  finish<T>(work: Promise<T>): Promise<T> {
    return this.time.runUntilSettled(work);
  }

  advanceIfPaused(ms: number): Promise<void> {
    return this.time.advanceIfPaused(ms);
  }

  skipHeartbeatsWhile(isStable: () => boolean): void {
    // etcd's own timers are skipped too, and its flags may give them work, such as compactions.
    if (this.#options.customEtcd || this.#options.etcdFlags?.length) return;
    const listClocks = () => [
      this.#heartbeatClock,
      ...this.#hosts.flatMap((host) => (host instanceof SocketsHost ? host.heartbeatClock : [])),
    ];
    this.time.skipHeartbeats(() => (isStable() ? listClocks() : []));
  }

  onSuspension(listener: (durationMs: number) => void): void {
    this.time.skipSuspensions(listener);
  }

  prepareShutdown(): void {
    this.#stopping.abort();
    this.time.prepareShutdown();
  }

  async close(): Promise<void> {
    await this.#registry.stop();
    this.#options.onClose?.();
  }
}

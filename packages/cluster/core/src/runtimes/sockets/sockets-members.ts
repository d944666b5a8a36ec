import type { Clock, Random } from "@leaderlab/clock";
import { FaultError, type RpcFault, type Undo } from "@leaderlab/cluster-faults";
import type { Etcd } from "@leaderlab/etcd-core";
import {
  type ClientUrlMapper,
  type ClusterHooks,
  type ClusterMember,
  type ControllableEtcd,
  checkDump,
  type EtcdCluster,
  type Inspection,
  type MemberStartOptions,
  startEtcdCluster,
} from "@leaderlab/etcd-server";
import type {
  ClosableEtcdClient,
  ManagedEtcd,
  ManagedMember,
  MembersOptions,
} from "../cluster-runtime.ts";
import type { EtcdSettings } from "../etcd-flags.ts";
import type { EtcdStore } from "../etcd-store.ts";
import { toConnectAddress } from "../listen-address.ts";
import { CommittedStore } from "../members/committed-store.ts";
import { PeerConnections } from "../members/peer-connections.ts";
import type { MemoryNetwork } from "../memory/memory-network.ts";
import type { EtcdEndpoint } from "../node-flags.ts";
import { etcdLimits, etcdListenOptions, graceMs, injectServerFault } from "./sockets-etcd.ts";

export interface SocketsMembersOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** The IP address to listen on. Default: 127.0.0.1. */
  readonly host?: string | undefined;
  /** The first member's port. The others use the following ports. 0 picks free ones. */
  readonly port: number;
  /** The network between the members. */
  readonly network: MemoryNetwork;
  readonly wrapCore: (core: Etcd) => Etcd;
  readonly mapClientUrls?: ClientUrlMapper;
  readonly membership: MembersOptions;
  /**
   * Called with a member's address when it stops or starts, so that links to it refuse or accept
   * connections.
   */
  readonly onStop: (address: string) => void;
  readonly onStart: (address: string) => Promise<void>;
  readonly settings?: EtcdSettings;
  /** Starts the members with the caller's settings. Default: the lab's own settings. */
  readonly custom?: CustomMembers | undefined;
}

type CustomMembers = Pick<ControllableEtcd, "startMembers" | "maxTxnOps" | "graceMs">;

/** The lab's built-in etcd cluster. Its members run in this process, each on its own port. */
export class SocketsMembers implements ManagedEtcd {
  readonly endpoint: EtcdEndpoint;
  readonly #members = new WeakMap<ClusterMember, SocketsMember>();
  readonly #cluster: EtcdCluster;
  readonly #committedStore: CommittedStore;
  readonly #options: SocketsMembersOptions;
  #nextDump: string | undefined;

  private constructor(
    cluster: EtcdCluster,
    committedStore: CommittedStore,
    options: SocketsMembersOptions,
  ) {
    this.#cluster = cluster;
    this.#committedStore = committedStore;
    this.#options = options;
    this.endpoint = (this.members[0] as SocketsMember).endpoint;
  }

  /**
   * All members, including members that were added through the API and have not been started yet.
   */
  get members(): readonly SocketsMember[] {
    return this.#cluster.members.map((member) => {
      const existing = this.#members.get(member);
      if (existing !== undefined) return existing;
      const created = new SocketsMember(member, this.#cluster, this.#options);
      this.#members.set(member, created);
      return created;
    });
  }

  /** Starts the members. Rejects with Node's error (such as EADDRINUSE) if a port is in use. */
  static async start(options: SocketsMembersOptions): Promise<SocketsMembers> {
    const { clock, network, wrapCore, membership, custom } = options;
    const { maxTxnOps } = custom ?? options.settings ?? etcdLimits;
    const committedStore = new CommittedStore(clock, maxTxnOps, wrapCore);
    let instance: SocketsMembers | undefined;
    const hooks: ClusterHooks = {
      network: new PeerConnections(network),
      mapClientUrls: options.mapClientUrls,
      onOperation: committedStore.apply,
      onRestore: committedStore.restore,
      onChange: ({ id }) => {
        const member = instance?.members.find((candidate) => candidate.id === id);
        if (member !== undefined) membership.onChange(member);
      },
    };
    const cluster = await (custom?.startMembers(clock, hooks) ?? startMembers(options, hooks));
    instance = new SocketsMembers(cluster, committedStore, options);
    return instance;
  }

  observe(): ClosableEtcdClient {
    return this.#committedStore.observe();
  }

  get store(): EtcdStore | undefined {
    return this.#cluster.members.some(({ isRunning }) => isRunning)
      ? readOnlyStore(this.#cluster)
      : undefined;
  }

  leaseRemainingMs(lease: bigint): number | undefined {
    const { leader } = this.#cluster;
    const leaseInfo = leader?.inspection.leases().find(({ id }) => id === lease);
    return leaseInfo?.remainingMs;
  }

  async stop(): Promise<void> {
    await Promise.all(this.members.map((member) => member.kill()));
  }

  async start(): Promise<void> {
    const dump = this.#nextDump;
    this.#nextDump = undefined;
    if (dump === undefined) {
      const currentMembers = this.members.filter(({ isRemoved }) => !isRemoved);
      await Promise.all(currentMembers.map((member) => member.start()));
      return;
    }
    await this.#cluster.load(dump);
    await Promise.all(this.members.map(({ endpoint }) => this.#options.onStart(endpoint.address)));
  }

  async wipe(): Promise<void> {
    for (const member of this.members) await member.wipe();
  }

  loadOnNextStart(dump: string): void {
    try {
      checkDump(dump);
    } catch (error) {
      throw new FaultError(error instanceof Error ? error.message : String(error));
    }
    this.#nextDump = dump;
  }

  injectFault(fault: RpcFault): Undo {
    const running = this.#cluster.members.filter(({ isRunning }) => isRunning);
    if (running.length === 0)
      throw new FaultError("etcd is stopped, so the fault would have no effect; start etcd first");
    const undos = running.map((member) => injectServerFault(member, fault));
    return () => {
      for (const undo of undos) undo();
    };
  }

  close(): Promise<void> {
    return this.#cluster.stop({ graceMs: this.#options.custom?.graceMs ?? graceMs });
  }
}

function startMembers(
  { clock, random, host, port, membership, settings: flags }: SocketsMembersOptions,
  hooks: ClusterHooks,
): Promise<EtcdCluster> {
  const settings = { clock, random, port, history: false, ...etcdListenOptions(host) } as const;
  return startEtcdCluster(
    { members: membership.count, ...settings, ...etcdLimits, ...flags },
    hooks,
  );
}

/** Returns a read-only view of the leader's store. Writing to it directly would bypass raft. */
function readOnlyStore(cluster: EtcdCluster): EtcdStore {
  const inspectLeader = (): Inspection => {
    if (cluster.leader !== undefined) return cluster.leader.inspection;
    throw new FaultError(
      "etcd's keys are not available, because it has no leader. Start a majority of its members",
    );
  };
  const rejectWrite = () => {
    throw new FaultError(
      "the keys of an etcd cluster can only be changed by a client, such as etcdctl. Use one, or start etcd with a single member",
    );
  };
  return {
    list: (prefix) => inspectLeader().list(prefix),
    leases: () => inspectLeader().leases(),
    put: rejectWrite,
    delete: rejectWrite,
    expireLease: rejectWrite,
    // A dump needs no quorum, because disaster recovery starts with one.
    dump: () => cluster.dump(),
  };
}

class SocketsMember implements ManagedMember {
  readonly name: string;
  readonly id: bigint;
  readonly #member: ClusterMember;
  readonly #cluster: EtcdCluster;
  readonly #options: SocketsMembersOptions;

  constructor(member: ClusterMember, cluster: EtcdCluster, options: SocketsMembersOptions) {
    this.#member = member;
    this.#cluster = cluster;
    this.#options = options;
    this.name = member.name;
    this.id = member.id;
  }

  /** The address is empty until the member first starts. */
  get endpoint(): EtcdEndpoint {
    const address = toConnectAddress(this.#member.endpoint.replace(/^https?:\/\//, ""));
    const isTls = this.#member.endpoint.startsWith("https:");
    return { address, isTls, insecureSkipVerify: isTls };
  }

  get isRunning(): boolean {
    return this.#member.isRunning;
  }

  get isRemoved(): boolean {
    return this.#member.isRemoved;
  }

  get isPaused(): boolean {
    return this.#member.isPaused;
  }

  get leader(): string | null {
    const { leaderId } = this.#member;
    if (leaderId === undefined) return null;
    return this.#cluster.members.find(({ id }) => id === leaderId)?.name ?? null;
  }

  get term(): number {
    return this.#member.term;
  }

  async kill(): Promise<void> {
    if (!this.isRunning) return;
    this.#options.onStop(this.endpoint.address);
    await this.#member.kill();
  }

  async stop(): Promise<void> {
    if (!this.isRunning) return;
    await this.#member.stop();
    this.#options.onStop(this.endpoint.address);
  }

  async wipe(): Promise<void> {
    await this.kill();
    await this.#member.wipe();
  }

  async start(options?: MemberStartOptions): Promise<void> {
    if (this.isRunning) return;
    await this.#member.start(options);
    await this.#options.onStart(this.endpoint.address);
  }

  pause(): void {
    this.#member.pause();
  }

  resume(): void {
    this.#member.resume();
  }

  moveLeader(): Promise<void> {
    return this.#member.moveLeader();
  }
}

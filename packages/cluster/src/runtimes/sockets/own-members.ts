import type { Clock, Random } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import {
  type ClientUrlMapper,
  type ClusterHooks,
  type ClusterMemberHandle,
  type ControllableEtcd,
  checkDump,
  type EtcdClusterHandle,
  type Inspection,
  type MemberStartOptions,
  startEtcdCluster,
} from "@leaderlab/etcd-server";
import { FaultError, type RpcFault, type Undo } from "../../faults/index.ts";
import type {
  ManagedEtcd,
  ManagedMember,
  MembersOptions,
  ObserverClient,
} from "../cluster-runtime.ts";
import type { EtcdStore } from "../etcd-store.ts";
import { CommittedStore } from "../members/committed-store.ts";
import { PeerConnections } from "../members/peer-connections.ts";
import type { MemoryNetwork } from "../memory/memory-network.ts";
import type { EtcdEndpoint } from "../node-flags.ts";
import { etcdAccess, etcdLimits, graceMs, injectInto } from "./sockets-etcd.ts";

/** What an etcd of several members on sockets needs. */
export interface SocketsMembersOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** The port of the first member, the others follow; 0 for free ones. */
  readonly port: number;
  /** Carries what members say to each other. */
  readonly network: MemoryNetwork;
  readonly wrapCore: (core: Etcd) => Etcd;
  readonly mapClientUrls?: ClientUrlMapper;
  readonly wanted: MembersOptions;
  /** Called with the address of a member when its process ends and begins, so that its port refuses connections. */
  readonly onStop: (address: string) => void;
  readonly onStart: (address: string) => Promise<void>;
  /** Starts them; default: with the lab's own settings. */
  readonly given?: GivenMembers | undefined;
}

type GivenMembers = Pick<ControllableEtcd, "startMembers" | "maxTxnOps" | "graceMs">;

/** The lab's own etcd with several members in this process, each on a port of its own. */
export class SocketsMembers implements ManagedEtcd {
  readonly endpoint: EtcdEndpoint;
  readonly #members = new WeakMap<ClusterMemberHandle, SocketsMember>();
  readonly #cluster: EtcdClusterHandle;
  readonly #agreed: CommittedStore;
  readonly #options: SocketsMembersOptions;
  #nextDump: string | undefined;

  private constructor(
    cluster: EtcdClusterHandle,
    agreed: CommittedStore,
    options: SocketsMembersOptions,
  ) {
    this.#cluster = cluster;
    this.#agreed = agreed;
    this.#options = options;
    this.endpoint = (this.members[0] as SocketsMember).endpoint;
  }

  /** Clients may add members, which can then be started here. */
  get members(): readonly SocketsMember[] {
    return this.#cluster.members.map((member) => {
      const known = this.#members.get(member);
      if (known !== undefined) return known;
      const created = new SocketsMember(member, this.#cluster, this.#options);
      this.#members.set(member, created);
      return created;
    });
  }

  /** Rejects with Node's error (EADDRINUSE …) when a port is not available. */
  static async start(options: SocketsMembersOptions): Promise<SocketsMembers> {
    const { clock, network, wrapCore, wanted, given } = options;
    const { maxTxnOps } = given ?? etcdLimits;
    const agreed = new CommittedStore(clock, maxTxnOps, wrapCore);
    let started: SocketsMembers | undefined;
    const hooks: ClusterHooks = {
      network: new PeerConnections(network),
      mapClientUrls: options.mapClientUrls,
      onOperation: agreed.apply,
      onRestore: agreed.restore,
      onChange: ({ id }) => {
        const member = started?.members.find((one) => one.id === id);
        if (member !== undefined) wanted.onChange(member);
      },
    };
    const cluster = await (given?.startMembers(clock, hooks) ?? startMembers(options, hooks));
    started = new SocketsMembers(cluster, agreed, options);
    return started;
  }

  observe(): ObserverClient {
    return this.#agreed.observe();
  }

  get store(): EtcdStore | undefined {
    const { leader } = this.#cluster;
    return leader && shownStore(leader.inspection, () => this.#cluster.dump());
  }

  leaseRemainingMs(lease: bigint): number | undefined {
    const { leader } = this.#cluster;
    const found = leader?.inspection.leases().find(({ id }) => id === lease);
    return found?.remainingMs;
  }

  async stop(): Promise<void> {
    await Promise.all(this.members.map((member) => member.kill()));
  }

  async start(): Promise<void> {
    const dump = this.#nextDump;
    this.#nextDump = undefined;
    if (dump === undefined) {
      await Promise.all(this.members.map((member) => member.start()));
      return;
    }
    await this.#cluster.load(dump);
    await Promise.all(this.members.map(({ endpoint }) => this.#options.onStart(endpoint.address)));
  }

  startNextWith(dump: string): void {
    try {
      checkDump(dump);
    } catch (error) {
      throw new FaultError(error instanceof Error ? error.message : String(error));
    }
    this.#nextDump = dump;
  }

  injectFault(fault: RpcFault): Undo {
    const running = this.#cluster.members.filter(({ isRunning }) => isRunning);
    if (running.length === 0) throw new FaultError("etcd is down: it can do nothing wrong");
    const undos = running.map((member) => injectInto(member, fault));
    return () => {
      for (const undo of undos) undo();
    };
  }

  close(): Promise<void> {
    return this.#cluster.stop({ graceMs: this.#options.given?.graceMs ?? graceMs });
  }
}

function startMembers(
  { clock, random, port, wanted }: SocketsMembersOptions,
  hooks: ClusterHooks,
): Promise<EtcdClusterHandle> {
  const place = { clock, random, port, history: false, access: etcdAccess } as const;
  return startEtcdCluster({ members: wanted.count, ...place, ...etcdLimits }, hooks);
}

/** Members change what they store only together, for a client. */
function shownStore(inspection: Inspection, dump: () => string): EtcdStore {
  const refuse = () => {
    throw new FaultError(
      "an etcd of several members is changed by its clients only, such as etcdctl; start it with one member",
    );
  };
  return {
    list: (prefix) => inspection.list(prefix),
    leases: () => inspection.leases(),
    put: refuse,
    delete: refuse,
    expireLease: refuse,
    dump,
  };
}

class SocketsMember implements ManagedMember {
  readonly name: string;
  readonly id: bigint;
  readonly #member: ClusterMemberHandle;
  readonly #cluster: EtcdClusterHandle;
  readonly #options: SocketsMembersOptions;

  constructor(
    member: ClusterMemberHandle,
    cluster: EtcdClusterHandle,
    options: SocketsMembersOptions,
  ) {
    this.#member = member;
    this.#cluster = cluster;
    this.#options = options;
    this.name = member.name;
    this.id = member.id;
  }

  /** Its address is empty before its first start. */
  get endpoint(): EtcdEndpoint {
    const address = this.#member.endpoint.replace(/^https?:\/\//, "");
    const isTls = this.#member.endpoint.startsWith("https:");
    return { address, isTls, insecureSkipVerify: isTls };
  }

  get isRunning(): boolean {
    return this.#member.isRunning;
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

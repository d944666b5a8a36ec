import type { Clock, Random } from "@leaderlab/clock";
import type { RpcFault, Undo } from "@leaderlab/cluster-faults";
import { createEtcd, type Etcd } from "@leaderlab/etcd-core";
import { foundingDisk, transferLeadership } from "@leaderlab/etcd-member";
import { leadingMember } from "../../timeline/state/member-state.ts";
import type { TracedEtcd } from "../../trace/traced-etcd.ts";
import type { Tracer } from "../../trace/tracer.ts";
import type {
  ClosableEtcdClient,
  ManagedEtcd,
  ManagedMember,
  MembersOptions,
} from "../cluster-runtime.ts";
import type { EtcdSettings } from "../etcd-flags.ts";
import type { EtcdReplica } from "../etcd-replica.ts";
import { CommittedStore } from "../members/committed-store.ts";
import { PeerConnections } from "../members/peer-connections.ts";
import type { EtcdEndpoint } from "../node-flags.ts";
import { MemoryMember } from "./memory-member.ts";
import type { MemoryNetwork } from "./memory-network.ts";

export interface MemoryMembersOptions {
  readonly clock: Clock;
  /** Returns the source of randomness for the member with this name. */
  readonly createRandom: (name: string) => Random;
  readonly network: MemoryNetwork;
  readonly settings: EtcdSettings;
  readonly wrapCore: (core: Etcd) => Etcd;
  readonly membership: MembersOptions;
  readonly tracer?: Tracer | undefined;
}

/** A simulated etcd cluster on the in-memory network. */
export class MemoryMembers implements ManagedEtcd {
  readonly members: readonly ManagedMember[];
  readonly endpoint: EtcdEndpoint;
  readonly #hosts: readonly MemoryMember[];
  readonly #committedStore: CommittedStore;
  /** The members that have not started since their disks were erased. */
  readonly #wipedHosts = new Set<MemoryMember>();

  constructor({
    clock,
    createRandom,
    network,
    settings,
    wrapCore,
    membership,
    tracer,
  }: MemoryMembersOptions) {
    const committedStore = new CommittedStore(clock, settings.maxTxnOps, wrapCore);
    const peers = new PeerConnections(network);
    const initialMembers = Array.from({ length: membership.count }, (_, index) => {
      const name = `etcd-${index + 1}`;
      const peerUrls = [`http://${name}:2380`];
      return { id: BigInt(index + 1), name, peerUrls, clientUrls: [], isLearner: false };
    });
    const voters = initialMembers.map(({ id }) => id);
    const members: SimulatedMember[] = [];
    this.#hosts = initialMembers.map((info, index) => {
      const address = `10.0.0.${index + 1}:2379`;
      const host = new MemoryMember({
        info,
        initialMembers,
        clock,
        network,
        peers,
        address,
        ...settings,
        disk: foundingDisk(voters),
        random: createRandom(info.name),
        onOperation: committedStore.apply,
        tracer,
        onChange: () => {
          tracer?.inspectEtcd();
          const member = members[index];
          if (member !== undefined) membership.onChange(member);
        },
      });
      members.push(new SimulatedMember(host, address, clock, this));
      return host;
    });
    this.#committedStore = committedStore;
    this.members = members;
    this.endpoint = (members[0] as SimulatedMember).endpoint;
    for (const host of this.#hosts) host.start();
    tracer?.traceEtcd(() => this.#inspect());
  }

  /** Whether every member is running and has a leader. */
  get isReady(): boolean {
    return this.#hosts.every(({ member }) => member?.leader !== undefined);
  }

  observe(): ClosableEtcdClient {
    return this.#committedStore.observe();
  }

  replicas(): readonly EtcdReplica[] {
    const leader = this.leader;
    return this.#hosts.map((host) => ({
      name: host.info.name,
      // `apply` brings the leader's lease timers up to date.
      store: host === leader ? host.apply((core) => core) : host.core,
      isLeader: host === leader,
    }));
  }

  leaseRemainingMs(lease: bigint): number | undefined {
    return this.leader?.core.leaseRemainingMs(lease);
  }

  async stop(): Promise<void> {
    for (const host of this.#hosts) host.kill();
  }

  async start(): Promise<void> {
    for (const host of this.#hosts) this.startHost(host);
  }

  async wipe(): Promise<void> {
    for (const host of this.#hosts) this.wipeHost(host);
  }

  /** Returns the member that listens on `address`. */
  findHost(address: string): MemoryMember | undefined {
    return this.#hosts[this.members.findIndex(({ endpoint }) => endpoint.address === address)];
  }

  /** Starts a member. As in etcd, one that has lost its disk refuses if a peer has seen it run. */
  startHost(host: MemoryMember): void {
    const { id } = host.info;
    const isKnownTo = ({ member, clock, core }: MemoryMember) =>
      member !== undefined && !clock.isPaused && Boolean(core.members.get(id)?.clientUrls.length);
    if (this.#wipedHosts.has(host) && this.#hosts.some(isKnownTo)) {
      throw new Error(`member ${id.toString(16)} has already been bootstrapped`);
    }
    this.#wipedHosts.delete(host);
    host.start();
  }

  wipeHost(host: MemoryMember): void {
    host.kill();
    host.disk = foundingDisk(this.#hosts.map(({ info }) => info.id));
    this.#wipedHosts.add(host);
    if (this.#wipedHosts.size < this.#hosts.length) return;
    this.#committedStore.restore(createEtcd({ peers: [] }).exportState());
  }

  injectFault(fault: RpcFault): Undo {
    const undos = this.#hosts.map((host) => host.injectFault(fault));
    return () => {
      for (const undo of undos) void undo();
    };
  }

  close(): Promise<void> {
    return this.stop();
  }

  get leader(): MemoryMember | undefined {
    const leader = leadingMember(this.members);
    return leader && this.#hosts.find(({ info }) => info.name === leader.name);
  }

  #inspect(): TracedEtcd {
    const { leader } = this;
    const members = this.#hosts.map((host) => ({
      name: host.info.name,
      store: host.core,
      isLeader: host === leader,
      log: host.disk.log,
    }));
    return { committed: this.#committedStore.core, members };
  }
}

class SimulatedMember implements ManagedMember {
  readonly name: string;
  readonly endpoint: EtcdEndpoint;
  readonly #host: MemoryMember;
  readonly #clock: Clock;
  readonly #cluster: MemoryMembers;

  constructor(host: MemoryMember, address: string, clock: Clock, cluster: MemoryMembers) {
    this.#host = host;
    this.#clock = clock;
    this.#cluster = cluster;
    this.name = host.info.name;
    this.endpoint = { address, isTls: false, insecureSkipVerify: false };
  }

  get isRunning(): boolean {
    return this.#host.member !== undefined;
  }

  get isPaused(): boolean {
    return this.isRunning && this.#host.clock.isPaused;
  }

  get leader(): string | null {
    const leader = this.#host.member?.leader;
    return leader === undefined ? null : `etcd-${leader}`;
  }

  get term(): number {
    return this.#host.member?.knownTerm ?? 0;
  }

  async kill(): Promise<void> {
    this.#host.kill();
  }

  stop(): Promise<void> {
    return this.#host.stop();
  }

  async start(): Promise<void> {
    this.#cluster.startHost(this.#host);
  }

  async wipe(): Promise<void> {
    this.#cluster.wipeHost(this.#host);
  }

  pause(): void {
    this.#host.pause();
  }

  resume(): void {
    this.#host.resume();
  }

  async moveLeader(): Promise<void> {
    if (!this.isRunning) throw new Error(`${this.name} is not running`);
    await transferLeadership(this.#cluster.leader?.member, this.#host.info.id, this.#clock);
  }
}

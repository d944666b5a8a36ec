import type { Clock, Random } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import { foundingDisk } from "@leaderlab/etcd-member";
import type { RpcFault, Undo } from "../../faults/fault-kind.ts";
import { leadingMember } from "../../timeline/state/member-state.ts";
import type { MembersWanted, ObserverClient, OwnEtcd, OwnMember } from "../cluster-runtime.ts";
import { CommittedStore } from "../members/committed-store.ts";
import { PeerConnections } from "../members/peer-connections.ts";
import type { EtcdEndpoint } from "../node-flags.ts";
import { MemoryMember } from "./memory-member.ts";
import type { MemoryNetwork } from "./memory-network.ts";

/** What a simulated etcd of several members needs. */
export interface MemoryMembersOptions {
  readonly clock: Clock;
  /** Randomness for the member with this number. */
  readonly randomOf: (name: string) => Random;
  readonly network: MemoryNetwork;
  readonly maxTxnOps: number;
  readonly wrapCore: (core: Etcd) => Etcd;
  readonly wanted: MembersWanted;
}

/** A simulated etcd of several members. */
export class MemoryMembers implements OwnEtcd {
  readonly members: readonly OwnMember[];
  readonly endpoint: EtcdEndpoint;
  readonly #hosts: readonly MemoryMember[];
  readonly #agreed: CommittedStore;

  constructor({ clock, randomOf, network, maxTxnOps, wrapCore, wanted }: MemoryMembersOptions) {
    const agreed = new CommittedStore(clock, maxTxnOps, wrapCore);
    const peers = new PeerConnections(network);
    const founders = Array.from({ length: wanted.count }, (_, index) => {
      const name = `etcd-${index + 1}`;
      const peerUrls = [`http://${name}:2380`];
      return { id: BigInt(index + 1), name, peerUrls, clientUrls: [], isLearner: false };
    });
    const voters = founders.map(({ id }) => id);
    const members: SimulatedMember[] = [];
    this.#hosts = founders.map((facts, index) => {
      const address = `10.0.0.${index + 1}:2379`;
      const host = new MemoryMember({
        ...{ facts, founders, clock, network, peers, address, maxTxnOps },
        disk: foundingDisk(voters),
        random: randomOf(facts.name),
        onOperation: agreed.apply,
        onChange: () => {
          const member = members[index];
          if (member !== undefined) wanted.onChange(member);
        },
      });
      members.push(new SimulatedMember(host, address, () => this.#leader));
      return host;
    });
    this.#agreed = agreed;
    this.members = members;
    this.endpoint = (members[0] as SimulatedMember).endpoint;
    for (const host of this.#hosts) host.start();
  }

  /** Whether a member leads that the others can hear. */
  get isReady(): boolean {
    return this.#hosts.every(({ member }) => member?.leader !== undefined);
  }

  observe(): ObserverClient {
    return this.#agreed.observe();
  }

  leaseRemainingMs(lease: bigint): number | undefined {
    return this.#leader?.core.leaseRemainingMs(lease);
  }

  async stop(): Promise<void> {
    for (const host of this.#hosts) host.kill();
  }

  async start(): Promise<void> {
    for (const host of this.#hosts) host.start();
  }

  strike(fault: RpcFault): Undo {
    const undos = this.#hosts.map((host) => host.strike(fault));
    return () => {
      for (const undo of undos) void undo();
    };
  }

  close(): Promise<void> {
    return this.stop();
  }

  get #leader(): MemoryMember | undefined {
    const leader = leadingMember(this.members);
    return leader && this.#hosts.find(({ facts }) => facts.name === leader.name);
  }
}

class SimulatedMember implements OwnMember {
  readonly name: string;
  readonly endpoint: EtcdEndpoint;
  readonly #host: MemoryMember;
  readonly #leader: () => MemoryMember | undefined;

  constructor(host: MemoryMember, address: string, leader: () => MemoryMember | undefined) {
    this.#host = host;
    this.#leader = leader;
    this.name = host.facts.name;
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

  async stop(): Promise<void> {
    const { member } = this.#host;
    const heir = member?.core.members
      .list()
      .find(({ id }) => id !== member.id && member.peers.connectedSince(id) !== undefined);
    if (member?.isLeader && heir !== undefined) await member.leadership.move(heir.id);
    this.#host.kill();
  }

  async start(): Promise<void> {
    this.#host.start();
  }

  pause(): void {
    this.#host.pause();
  }

  resume(): void {
    this.#host.resume();
  }

  async moveLeader(): Promise<void> {
    const leader = this.#leader()?.member;
    if (leader === undefined)
      throw new Error("no member leads: there is no quorum, or an election is under way");
    if (leader.id !== this.#host.facts.id) await leader.leadership.move(this.#host.facts.id);
  }
}

import {
  type Clock,
  createHostClock,
  type HostClock,
  type Random,
  type Timer,
} from "@leaderlab/clock";
import {
  createEtcd,
  type Etcd,
  type Member as MemberFacts,
  type ReplicatedEtcd,
} from "@leaderlab/etcd-core";
import {
  Member,
  type MemberDisk,
  type MemberNetwork,
  type Operation,
} from "@leaderlab/etcd-member";
import type { RpcFault, Undo } from "../../faults/fault-kind.ts";
import {
  answerOf,
  EtcdClientConnection,
  type EtcdOfConnections,
} from "./etcd-client-connection.ts";
import type { EtcdUnaryRequest, EtcdUnaryResponse } from "./etcd-messages.ts";
import { LeaderMonitor } from "./leader-monitor.ts";
import type { NetworkHost } from "./memory-connection.ts";
import type { MemoryNetwork } from "./memory-network.ts";
import { RpcFaults } from "./rpc-faults.ts";

/** What a member of a simulated etcd needs. */
export interface MemoryMemberOptions {
  readonly facts: MemberFacts;
  readonly founders: readonly MemberFacts[];
  readonly disk: MemberDisk;
  readonly clock: Clock;
  readonly random: Random;
  /** Between clients and members. */
  readonly network: MemoryNetwork;
  /** Between members. */
  readonly peers: MemberNetwork;
  /** `10.0.0.2:2379` */
  readonly address: string;
  readonly maxTxnOps: number;
  readonly onOperation: (index: number, operation: Operation) => void;
  readonly onChange: () => void;
}

/** A member of a simulated etcd, as a process on a host of the network. */
export class MemoryMember implements NetworkHost, EtcdOfConnections {
  /** As for a single etcd, so that a node's link to it has the same name. */
  readonly name = "etcd";
  readonly #options: MemoryMemberOptions;
  readonly #faults: RpcFaults;
  readonly #clients = new Set<EtcdClientConnection>();
  #clock: HostClock;
  #core: ReplicatedEtcd;
  #member: Member | undefined;
  #timer: Timer | undefined;
  #monitor: LeaderMonitor | undefined;
  #untilServing: Promise<void> | undefined;
  #unlisten: () => void = () => {};

  constructor(options: MemoryMemberOptions) {
    this.#options = options;
    this.#faults = new RpcFaults(options.random);
    this.#clock = createHostClock(options.clock);
    this.#core = this.#createCore();
  }

  get facts(): MemberFacts {
    return this.#options.facts;
  }

  /** Its process; undefined while it does not run. */
  get member(): Member | undefined {
    return this.#member;
  }

  get clock(): HostClock {
    return this.#clock;
  }

  get core(): Etcd {
    return this.#core;
  }

  get untilServing(): Promise<void> | undefined {
    return this.#untilServing;
  }

  get monitor(): LeaderMonitor | undefined {
    return this.#monitor;
  }

  /** It may have to ask the leader. */
  get renewsAtOnce(): boolean {
    return false;
  }

  start(): void {
    if (this.#member !== undefined) return;
    const { clock, facts, disk, random, peers, network, address } = this.#options;
    this.#clock = createHostClock(clock);
    this.#core = this.#createCore();
    if (disk.state !== undefined) this.#core.catchUpWith(disk.state);
    const member = new Member({
      id: facts.id,
      core: this.#core,
      disk,
      clock: this.#clock,
      random,
      peers: peers.peersOf(facts.id),
      onOperation: this.#options.onOperation,
      onApplied: () => this.#arm(),
      onLeader: this.#options.onChange,
    });
    this.#member = member;
    this.#monitor = new LeaderMonitor(this.#clock, () => member.leader !== undefined);
    peers.join(member, this.#clock);
    this.#unlisten = network.listen(address, this, (endpoint) => {
      this.#clients.add(new EtcdClientConnection(this, endpoint));
    });
    this.#untilServing = this.#publish(member);
    this.#options.onChange();
  }

  kill(): void {
    const member = this.#member;
    if (member === undefined) return;
    this.#member = undefined;
    this.#unlisten();
    for (const client of [...this.#clients]) client.close();
    this.#clients.clear();
    this.#options.peers.leave(member);
    member.end();
    this.#timer = undefined;
    this.#clock.end();
    this.#options.onChange();
  }

  pause(): void {
    this.#clock.pause();
    this.#options.onChange();
  }

  resume(): void {
    this.#clock.resume();
    this.#options.onChange();
  }

  strike(fault: RpcFault): Undo {
    return this.#faults.strike(fault);
  }

  outcome(method: string) {
    return this.#faults.judge(method);
  }

  apply<T>(work: (core: Etcd) => T): T {
    this.#core.advance(this.#clock.now());
    try {
      return work(this.#core);
    } finally {
      this.#arm();
    }
  }

  async answer(request: EtcdUnaryRequest): Promise<EtcdUnaryResponse> {
    const member = this.#running;
    if (request.method === "Range") {
      if (request.request.serializable !== true) await member.confirmRead();
      return this.apply((core) => answerOf(core, request));
    }
    if (request.method !== "LeaseGrant") return member.propose((core) => answerOf(core, request));
    const id = this.#drawLeaseId();
    return member.propose((core) => core.leaseGrant(id, request.request.ttlSeconds));
  }

  renew(lease: bigint): Promise<number> {
    return this.#running.leases.renew(lease);
  }

  forget(client: EtcdClientConnection): void {
    this.#clients.delete(client);
  }

  /** Tells the others its address through the log. Mirrors: publishV3 in etcd server/etcdserver/server.go. */
  async #publish(member: Member): Promise<void> {
    const { facts, address } = this.#options;
    const { name, id } = facts;
    for (let isDone = false; !isDone && !member.hasEnded; ) {
      isDone = await member
        .propose((core) => core.members.publish(name, [`http://${address}`], id))
        .then(() => true)
        .catch(() => false);
    }
    if (this.#member === member) this.#untilServing = undefined;
  }

  get #running(): Member {
    if (this.#member === undefined) throw new Error(`${this.facts.name} does not run`);
    return this.#member;
  }

  #createCore(): ReplicatedEtcd {
    const { facts, founders, maxTxnOps } = this.#options;
    const peers = founders.filter(({ id }) => id !== facts.id);
    return createEtcd({ nowMs: this.#clock.now(), member: facts, peers, maxTxnOps });
  }

  #drawLeaseId(): bigint {
    const { random } = this.#options;
    return (BigInt(random.nextUint32() >>> 1) << 32n) | BigInt(random.nextUint32());
  }

  /** Wakes when the store has work: watchers that are behind, progress to report. */
  #arm(): void {
    const dueMs = this.#core.nextDeadline();
    if (dueMs === undefined) return;
    this.#timer?.cancel();
    this.#timer = this.#clock.setTimer(dueMs - this.#clock.now(), () => this.apply(() => {}));
  }
}

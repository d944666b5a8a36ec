import {
  createHostClock,
  createSeededRandom,
  type HostClock,
  type Random,
  type VirtualClock,
} from "@leaderlab/clock";
import {
  createEtcd,
  EtcdError,
  type Member as MemberInfo,
  type ReplicatedEtcd,
} from "@leaderlab/etcd-core";
import type { Member } from "../member/member.ts";
import { MemberLifecycle, type MemberLifecycleOptions } from "../member/member-lifecycle.ts";
import type { PeerNetwork } from "../network/peer-network.ts";
import type { MemberDisk } from "../protocol/operation.ts";
import { alterMessages, type PlantedBug } from "./planted-bug.ts";

/** What the members of a `SimulatedCluster` share. */
interface ClusterContext {
  readonly clock: VirtualClock;
  readonly network: PeerNetwork;
  readonly seed: number;
  readonly initialMembers: readonly MemberInfo[];
  readonly bug: PlantedBug | undefined;
  readonly memberOptions: Partial<MemberLifecycleOptions>;
}

/** A member of a `SimulatedCluster`. Its disk outlives its processes. */
export class SimulatedMember {
  readonly info: MemberInfo;
  readonly lifecycle: MemberLifecycle;
  disk: MemberDisk;
  readonly #cluster: ClusterContext;
  /** Rejects the client requests in progress when the process exits. */
  readonly #requests = new Set<(reason: unknown) => void>();
  #clock: HostClock | undefined;
  #core: ReplicatedEtcd | undefined;
  #random: Random;
  #starts = 0;

  constructor(cluster: ClusterContext, info: MemberInfo, disk: MemberDisk) {
    const { clock, network, bug, memberOptions } = cluster;
    this.#cluster = cluster;
    this.info = info;
    this.disk = disk;
    this.#random = this.#createRandom();
    this.lifecycle = new MemberLifecycle({
      ...memberOptions,
      id: info.id,
      name: info.name,
      baseClock: clock,
      network: bug?.alterMessage === undefined ? network : alterMessages(network, bug.alterMessage),
      random: { ...this.#random, nextUint32: () => this.#random.nextUint32() },
      exit: () => this.kill(),
    });
  }

  get id(): bigint {
    return this.info.id;
  }

  /** The running process. Throws while the member is stopped. */
  get process(): Member {
    const { member } = this.lifecycle;
    if (member === undefined) throw new Error(`${this.info.name} is not running`);
    return member;
  }

  /** The store of the current or most recent process. */
  get core(): ReplicatedEtcd {
    if (this.#core === undefined) throw new Error(`${this.info.name} was never started`);
    return this.#core;
  }

  get isRunning(): boolean {
    return this.lifecycle.member !== undefined;
  }

  get isFrozen(): boolean {
    return this.#clock?.isPaused ?? false;
  }

  get isLeader(): boolean {
    return this.lifecycle.member?.isLeader ?? false;
  }

  /** Whether the member has learned of its removal. Its process exits a second later. */
  get isRemoved(): boolean {
    return this.lifecycle.isRemoved;
  }

  start(): void {
    const { clock: baseClock, initialMembers, bug } = this.#cluster;
    const clock = createHostClock(baseClock);
    const peers = initialMembers.filter(({ id }) => id !== this.id);
    if (this.#starts > 0) bug?.corruptDisk?.(this.disk);
    const core = createEtcd({ nowMs: clock.now(), member: this.info, peers });
    this.#core = bug?.wrapStore?.(core) ?? core;
    this.#clock = clock;
    this.#random = this.#createRandom();
    this.#starts += 1;
    this.lifecycle.start({ core: this.#core, disk: this.disk, clock });
    void this.lifecycle.publish(this.info.clientUrls);
  }

  kill(): void {
    this.lifecycle.kill();
    for (const reject of this.#requests) reject(new EtcdError("stopped"));
    this.#requests.clear();
  }

  freeze(): void {
    this.#clock?.pause();
  }

  thaw(): void {
    this.#clock?.resume();
  }

  /** Runs a request as if a client had sent it: it waits while the member is frozen, and fails if it exits. */
  request<T>(run: (process: Member) => Promise<T>): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      const { process } = this;
      this.#requests.add(reject);
      const forget = () => this.#requests.delete(reject);
      this.#clock?.setTimer(0, () => void run(process).finally(forget).then(resolve, reject));
    });
  }

  /** Like `Member.confirmRead`, unless the planted bug skips that. */
  confirmRead(): Promise<void> {
    return this.#cluster.bug?.skipsReadIndex ? Promise.resolve() : this.process.confirmRead();
  }

  #createRandom(): Random {
    return createSeededRandom(this.#cluster.seed * 1000 + Number(this.id) * 100 + this.#starts);
  }
}

import { createVirtualClock, type VirtualClock } from "@leaderlab/clock";
import type { Member as MemberInfo } from "@leaderlab/etcd-core";
import type { MemberLifecycleOptions } from "../member/member-lifecycle.ts";
import { PeerNetwork } from "../network/peer-network.ts";
import { foundingDisk, joiningDisk } from "../protocol/operation.ts";
import type { PlantedBug } from "./planted-bug.ts";
import { SimulatedMember } from "./simulated-member.ts";

/** A cluster of members with the ids 1, 2, 3 and so on, on a virtual clock. */
export class SimulatedCluster {
  readonly clock: VirtualClock = createVirtualClock(undefined, { settle: "microtasks" });
  readonly network = new PeerNetwork(this.clock);
  readonly seed: number;
  readonly initialMembers: readonly MemberInfo[];
  readonly bug: PlantedBug | undefined;
  readonly memberOptions: Partial<MemberLifecycleOptions>;
  readonly #members: SimulatedMember[];

  constructor(
    seed = 1,
    size = 3,
    bug?: PlantedBug,
    memberOptions: Partial<MemberLifecycleOptions> = {},
  ) {
    this.seed = seed;
    this.bug = bug;
    this.memberOptions = memberOptions;
    this.initialMembers = Array.from({ length: size }, (_, index) => memberInfo(index + 1, false));
    const voters = this.initialMembers.map(({ id }) => id);
    this.#members = this.initialMembers.map(
      (info) => new SimulatedMember(this, info, foundingDisk(voters)),
    );
    for (const member of this.members) member.start();
  }

  /** All members in order of creation, including stopped and removed ones. */
  get members(): readonly SimulatedMember[] {
    return this.#members;
  }

  /** Creates a learner. The caller adds it to the cluster and starts it. */
  createLearner(): SimulatedMember {
    const info = memberInfo(this.#members.length + 1, true);
    const member = new SimulatedMember(this, info, joiningDisk());
    this.#members.push(member);
    return member;
  }

  /** The running members that serve clients, which excludes learners. */
  get serving(): readonly SimulatedMember[] {
    return this.members.filter((member) => member.isRunning && !member.process.isLearner);
  }

  /** The members that believe they are the leader. */
  get leaders(): readonly SimulatedMember[] {
    return this.members.filter((member) => member.isLeader);
  }

  /** Advances the clock until all running members agree on one leader. */
  async elect(): Promise<{ leader: SimulatedMember; followers: readonly SimulatedMember[] }> {
    for (let steps = 0; steps < 100; steps++) {
      await this.clock.advance(50);
      const [leader, ...others] = this.leaders;
      const running = this.members.filter(({ isRunning }) => isRunning);
      const agree = running.every(({ process }) => process.leader === leader?.id);
      if (leader !== undefined && others.length === 0 && agree) {
        return { leader, followers: running.filter((member) => member !== leader) };
      }
    }
    throw new Error("no leader was elected within 5 s");
  }

  /**
   * Advances the clock in steps of 50 ms until the promise settles. `result` is its value as a
   * string, its error message, or "pending".
   */
  async outcome(
    promise: Promise<unknown>,
    withinMs: number,
  ): Promise<{ result: string; afterMs: number }> {
    const startMs = this.clock.now();
    let result: string | undefined;
    promise.then(
      (value) => (result = String(value)),
      (error: Error) => (result = error.message),
    );
    await this.clock.advance(0);
    while (result === undefined && this.clock.now() - startMs < withinMs) {
      await this.clock.advance(50);
    }
    return { result: result ?? "pending", afterMs: this.clock.now() - startMs };
  }
}

function memberInfo(number: number, isLearner: boolean): MemberInfo {
  const name = `etcd-${number}`;
  const peerUrls = [`http://${name}:2380`];
  return { id: BigInt(number), name, peerUrls, clientUrls: [], isLearner };
}

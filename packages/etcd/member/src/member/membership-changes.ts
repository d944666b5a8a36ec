import type { Clock } from "@leaderlab/clock";
import { EtcdError, type Member } from "@leaderlab/etcd-core";
import type { Raft } from "@leaderlab/raft";
import type { MemberProcess, RequestContext } from "../protocol/member-process.ts";
import type { Operation, SnapshotState } from "../protocol/operation.ts";
import type { LeaderForwarder } from "./leader-forwarder.ts";
import type { Counters } from "./member-stats.ts";

interface MembershipChangesDeps {
  readonly raft: Raft<Operation, SnapshotState>;
  readonly clock: Clock;
  readonly counters: Counters;
  readonly forwarder: LeaderForwarder;
  /** Whether changes that could cost the quorum are rejected. Mirrors: --strict-reconfig-check. */
  readonly isStrict: boolean;
}

/**
 * The fraction of the leader's log that a learner must have replicated before it can be promoted.
 * Mirrors: readyPercentThreshold.
 */
const readyFraction = 0.9;

/** A peer counts as healthy once it has been connected for this long. Mirrors: HealthInterval. */
const healthyAfterMs = 5000;

/**
 * Adds, updates, promotes and removes members.
 *
 * Mirrors: the membership calls and their strict checks in etcd server/etcdserver/server.go.
 */
export class MembershipChanges {
  readonly #member: MemberProcess;
  readonly #deps: MembershipChangesDeps;

  constructor(member: MemberProcess, deps: MembershipChangesDeps) {
    this.#member = member;
    this.#deps = deps;
  }

  /** Adds a member. Rejects with `notEnoughStarted`, `unhealthy`, or the errors of `Membership.add`. */
  async add(newMember: Member, context?: RequestContext): Promise<void> {
    if (this.#deps.isStrict) this.#requireSafeToAdd(newMember);
    const kind = newMember.isLearner ? "addLearner" : "addVoter";
    await this.#member.proposeChange(
      { kind, memberId: newMember.id },
      ({ members }) => members.add(newMember),
      context,
    );
  }

  /** Removes a member. Rejects with `notEnoughStarted`, `unhealthy` or `memberNotFound`. */
  async remove(id: bigint, context?: RequestContext): Promise<void> {
    const isLearner = this.#member.core.members.get(id)?.isLearner;
    if (this.#deps.isStrict && !isLearner) this.#requireSafeToRemove(id);
    await this.#member.proposeChange(
      { kind: "remove", memberId: id },
      ({ members }) => members.remove(id),
      context,
    );
  }

  /** Replaces a member's peer URLs. Rejects with `memberNotFound` or `peerUrlExists`. */
  async update(id: bigint, peerUrls: readonly string[], context?: RequestContext): Promise<void> {
    await this.#member.proposeChange(
      { kind: "update", memberId: id },
      ({ members }) => members.update(id, peerUrls),
      context,
    );
  }

  /** Promotes a learner via the leader. Rejects with `memberNotFound`, `learnerNotReady` or `notLearner`. */
  async promote(id: bigint, context?: RequestContext): Promise<void> {
    if (this.#member.isLeader) return this.promoteHere(id, context);
    // A membership change has no timeout, so the leader must learn when nobody waits for it any more.
    const request = new AbortController();
    await this.#deps.forwarder
      .forward((leader) => leader.promoteHere(id, request), context)
      .finally(() => request.abort());
    // The response lists the members from the local store, so let it catch up first.
    await this.#member.confirmRead().catch(() => {});
  }

  /** Promotes a learner on this member. Rejects with `notLeader` unless it leads. */
  async promoteHere(id: bigint, context?: RequestContext): Promise<void> {
    if (!this.#member.isLeader) throw new EtcdError("notLeader");
    const { raft, isStrict, counters } = this.#deps;
    const progress = raft.progress();
    const learner = progress.find((peer) => peer.id === id);
    if (learner === undefined) throw new EtcdError("memberNotFound");
    if (learner.match < readyFraction * raft.lastIndex) throw new EtcdError("learnerNotReady");
    const voters = this.#voters();
    // Count the learner as a started voter, since it has caught up with the log.
    if (isStrict && countStarted(voters) + 1 < quorumSize(voters.length + 1)) {
      throw new EtcdError("notEnoughStarted");
    }
    await this.#member.proposeChange(
      { kind: "addVoter", memberId: id },
      ({ members }) => members.promote(id),
      context,
    );
    counters.learnerPromotions += 1;
  }

  /**
   * Returns whether this member has been connected to the leader since `sinceMs`. A leader must
   * have been connected to a quorum.
   */
  isConnected(leader: bigint, sinceMs: number): boolean {
    if (leader !== this.#member.id) return this.#isConnectedSince(leader, sinceMs);
    const members = this.#member.core.members.list();
    return this.#countConnected(members, sinceMs) >= quorumSize(members.length);
  }

  #requireSafeToAdd({ isLearner }: Member): void {
    const voters = this.#voters();
    const newQuorum = quorumSize(voters.length + 1);
    // A single member may always add a second member. Otherwise a restored cluster could never
    // grow.
    const mayLoseQuorum = voters.length > 1 && countStarted(voters) < newQuorum;
    if (!isLearner && mayLoseQuorum) throw new EtcdError("notEnoughStarted");
    if (this.#countHealthy(voters) < Math.min(newQuorum, voters.length)) {
      throw new EtcdError("unhealthy");
    }
  }

  #requireSafeToRemove(id: bigint): void {
    const voters = this.#voters();
    const remainingVoters = voters.filter((voter) => voter.id !== id);
    if (countStarted(remainingVoters) < quorumSize(remainingVoters.length)) {
      throw new EtcdError("notEnoughStarted");
    }
    // Removing a member that is already down cannot cost the quorum.
    if (id !== this.#member.id && this.#member.peers.connectedSince(id) === undefined) return;
    if (this.#countHealthy(voters) - 1 < quorumSize(voters.length - 1)) {
      throw new EtcdError("unhealthy");
    }
  }

  #voters(): readonly Member[] {
    return this.#member.core.members.list().filter(({ isLearner }) => !isLearner);
  }

  #countHealthy(members: readonly Member[]): number {
    return this.#countConnected(members, this.#deps.clock.now() - healthyAfterMs);
  }

  #countConnected(members: readonly Member[], sinceMs: number): number {
    return members.filter(({ id }) => this.#isConnectedSince(id, sinceMs)).length;
  }

  #isConnectedSince(id: bigint, sinceMs: number): boolean {
    if (id === this.#member.id) return true;
    return (this.#member.peers.connectedSince(id) ?? Infinity) < sinceMs;
  }
}

function quorumSize(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** A member's name is empty until it has started and published it. */
function countStarted(members: readonly Member[]): number {
  return members.filter(({ name }) => name !== "").length;
}

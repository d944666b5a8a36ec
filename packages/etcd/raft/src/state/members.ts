import type { MemberId, MembershipChange } from "../protocol/entry.ts";
import { RaftError } from "../protocol/errors.ts";
import type { RaftMembership } from "../protocol/snapshot.ts";
import { ReplicationProgress } from "./progress.ts";

/** The state of an election. */
export type ElectionResult = "won" | "lost" | "open";

/**
 * The current configuration: each member's replication progress, and the quorum rules. Mirrors:
 * tracker.ProgressTracker.
 */
export class Members implements Iterable<ReplicationProgress> {
  readonly #maxInflight: number;
  #byId = new Map<MemberId, ReplicationProgress>();
  /** Sorted by id, which is also the order in which messages are sent. */
  #all: readonly ReplicationProgress[] = [];
  #voters: readonly ReplicationProgress[] = [];

  constructor({ voters, learners }: RaftMembership, lastIndex: number, maxInflight: number) {
    this.#maxInflight = maxInflight;
    for (const id of voters) this.#add(id, false, lastIndex);
    for (const id of learners) this.#add(id, true, lastIndex);
    this.#sort();
  }

  [Symbol.iterator](): Iterator<ReplicationProgress> {
    return this.#all[Symbol.iterator]();
  }

  get(id: MemberId): ReplicationProgress | undefined {
    return this.#byId.get(id);
  }

  isVoter(id: MemberId): boolean {
    return this.#byId.get(id)?.isLearner === false;
  }

  get voters(): readonly MemberId[] {
    return this.#voters.map(({ id }) => id);
  }

  get learners(): readonly MemberId[] {
    return this.#all.filter(({ isLearner }) => isLearner).map(({ id }) => id);
  }

  apply({ kind, memberId }: MembershipChange, lastIndex: number): void {
    const existing = this.#byId.get(memberId);
    const isLastVoter = this.#voters.length === 1 && existing?.isLearner === false;
    if (isLastVoter && (kind === "remove" || kind === "addLearner")) {
      throw new RaftError("removedAllVoters");
    }
    if (kind === "update") return;
    if (kind === "remove") this.#byId.delete(memberId);
    else if (existing === undefined) this.#add(memberId, kind === "addLearner", lastIndex);
    else existing.isLearner = kind === "addLearner";
    this.#sort();
  }

  /** The highest index that a quorum has replicated. */
  get quorumMatch(): number {
    const matches = this.#voters.map(({ match }) => match).sort((a, b) => b - a);
    return matches[matches.length >> 1] ?? 0;
  }

  get hasActiveQuorum(): boolean {
    return this.#isQuorum(this.#voters.filter((voter) => voter.recentlyActive).length);
  }

  /** Whether a quorum is among these members. */
  includesQuorum(ids: ReadonlySet<MemberId>): boolean {
    return this.#isQuorum(this.#voters.filter(({ id }) => ids.has(id)).length);
  }

  result(votes: ReadonlyMap<MemberId, boolean>): ElectionResult {
    const granted = this.#voters.filter(({ id }) => votes.get(id) === true).length;
    const rejected = this.#voters.filter(({ id }) => votes.get(id) === false).length;
    if (this.#isQuorum(granted)) return "won";
    return this.#isQuorum(this.#voters.length - rejected) ? "open" : "lost";
  }

  #isQuorum(count: number): boolean {
    return 2 * count > this.#voters.length;
  }

  #add(id: MemberId, isLearner: boolean, lastIndex: number): void {
    const next = Math.max(lastIndex, 1);
    const progress = new ReplicationProgress(id, {
      isLearner,
      next,
      maxInflight: this.#maxInflight,
    });
    // Otherwise the next quorum check could count the member as lost before it was ever contacted.
    progress.recentlyActive = true;
    this.#byId.set(id, progress);
  }

  #sort(): void {
    this.#all = [...this.#byId.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
    this.#voters = this.#all.filter(({ isLearner }) => !isLearner);
  }
}

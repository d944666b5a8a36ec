import { EtcdError } from "../common/errors.ts";
import type { Member, MembershipState } from "./member.ts";

export interface MembershipOptions {
  /** The member that owns this store. */
  readonly self: Member;
  /**
   * The other members of a cluster. Undefined for a standalone store, whose added members never
   * start.
   */
  readonly peers?: readonly Member[];
  /** Default 1. */
  readonly maxLearners?: number;
  /** Counts a change as a proposal and applies it. */
  readonly propose: (apply: () => void) => void;
}

/**
 * Tracks the members of a cluster. A standalone store can add and remove other members, but those
 * members never start. They therefore cannot be promoted, and the store's own member cannot be
 * removed.
 *
 * Mirrors: RaftCluster in etcd server/etcdserver/api/membership/cluster.go, and the related checks
 * in server.go.
 */
export class Membership {
  readonly #options: MembershipOptions;
  #members: ReadonlyMap<bigint, Member>;
  #removed: ReadonlySet<bigint> = new Set();

  constructor(options: MembershipOptions) {
    this.#options = options;
    const { self, peers = [] } = options;
    this.#members = new Map([self, ...peers].map((member) => [member.id, member]));
  }

  /** All members, the lowest id first. */
  list(): readonly Member[] {
    return [...this.#members.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  get(id: bigint): Member | undefined {
    return this.#members.get(id);
  }

  /** Returns whether a member with this id has been removed. */
  wasRemoved(id: bigint): boolean {
    return this.#removed.has(id);
  }

  /** Throws what `requireAddable` throws. */
  add(member: Member): void {
    this.#options.propose(() => {
      this.requireAddable(member);
      this.#put(member);
    });
  }

  /** Throws `memberNotFound` (for an id that was removed), `memberExists`, `peerUrlExists` and `tooManyLearners`. */
  requireAddable(member: Member): void {
    this.#requireNotRemoved(member.id);
    if (this.#members.has(member.id)) throw new EtcdError("memberExists");
    this.#requireFreeUrls(member);
    const learners = this.list().filter(({ isLearner }) => isLearner).length;
    if (member.isLearner && learners >= (this.#options.maxLearners ?? 1)) {
      throw new EtcdError("tooManyLearners");
    }
  }

  /** Throws `notEnoughStarted` for the last running voter, and `memberNotFound`. */
  remove(id: bigint): void {
    if (this.isAlone && id === this.#options.self.id) throw new EtcdError("notEnoughStarted");
    this.#options.propose(() => {
      const { isLearner } = this.#require(id);
      // Without the strict reconfiguration check, etcd would get this far and panic.
      const voters = this.list().filter((member) => !member.isLearner);
      if (!isLearner && voters.length === 1) throw new EtcdError("notEnoughStarted");
      this.#members = new Map([...this.#members].filter(([other]) => other !== id));
      this.#removed = new Set([...this.#removed, id]);
    });
  }

  /** Any text is accepted as a URL, as in etcd. Throws `memberNotFound` and `peerUrlExists`. */
  update(id: bigint, peerUrls: readonly string[]): void {
    this.#options.propose(() => {
      const member = { ...this.#require(id), peerUrls };
      this.#requireFreeUrls(member);
      this.#put(member);
    });
  }

  /** Throws `memberNotFound`, `notLearner`, and on a standalone store `learnerNotReady`. */
  promote(id: bigint): void {
    const member = this.#members.get(id);
    if (member === undefined) throw new EtcdError("memberNotFound");
    if (member.isLearner && this.isAlone) throw new EtcdError("learnerNotReady");
    this.#options.propose(() => {
      if (!member.isLearner) throw new EtcdError("notLearner");
      this.#put({ ...member, isLearner: false });
    });
  }

  /**
   * Records the name and client URLs that a member publishes when it starts. Ignored if it has been
   * removed.
   */
  publish(name: string, clientUrls: readonly string[], id: bigint = this.#options.self.id): void {
    const member = this.#members.get(id);
    if (member !== undefined) this.#put({ ...member, name, clientUrls });
  }

  export(): MembershipState {
    return { members: this.list(), removedIds: [...this.#removed] };
  }

  /** Replaces the members. A standalone store keeps its own entry. */
  restore({ members, removedIds }: MembershipState): void {
    if (!this.isAlone) {
      this.#members = new Map(members.map((member) => [member.id, member]));
      this.#removed = new Set(removedIds);
      return;
    }
    const self = this.#members.get(this.#options.self.id) ?? this.#options.self;
    const others = members.filter(({ id }) => id !== self.id);
    const restoredSelf = members.find(({ id }) => id === self.id);
    const peerUrls = restoredSelf?.peerUrls ?? self.peerUrls;
    this.#members = new Map(
      [...others, { ...self, peerUrls }].map((member) => [member.id, member]),
    );
    this.#removed = new Set(removedIds);
  }

  /** Whether the store is standalone, as opposed to one replica of a cluster. */
  get isAlone(): boolean {
    return this.#options.peers === undefined;
  }

  #put(member: Member): void {
    this.#members = new Map([...this.#members, [member.id, member]]);
  }

  #require(id: bigint): Member {
    this.#requireNotRemoved(id);
    const member = this.#members.get(id);
    if (member === undefined) throw new EtcdError("memberNotFound");
    return member;
  }

  #requireNotRemoved(id: bigint): void {
    if (this.#removed.has(id)) throw new EtcdError("memberNotFound");
  }

  #requireFreeUrls({ id, peerUrls }: Member): void {
    const others = this.list().filter((other) => other.id !== id);
    const taken = new Set(others.flatMap((other) => other.peerUrls));
    if (peerUrls.some((url) => taken.has(url))) throw new EtcdError("peerUrlExists");
  }
}

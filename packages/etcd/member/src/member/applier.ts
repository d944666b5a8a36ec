import { EtcdError } from "@leaderlab/etcd-core";
import type { Raft, RaftEntry, Snapshot } from "@leaderlab/raft";
import type { MemberProcess } from "../protocol/member-process.ts";
import type { Operation, SnapshotState } from "../protocol/operation.ts";
import { LogCompactor } from "./log-compactor.ts";
import type { MemberOptions } from "./member-options.ts";
import type { Proposals } from "./proposals.ts";

interface ApplierDeps extends Pick<MemberOptions, "core" | "disk" | "onOperation"> {
  readonly raft: Raft<Operation, SnapshotState>;
  readonly proposals: Proposals;
  readonly maxLogBytes: number;
  /** Called when the empty entry that starts the current leader's term is applied. */
  readonly onFirstCommitInTerm: () => void;
}

/** Applies committed entries and snapshots to the store, and settles this member's proposals. */
export class Applier {
  readonly #member: MemberProcess;
  readonly #deps: ApplierDeps;
  #compactor: LogCompactor;

  constructor(member: MemberProcess, deps: ApplierDeps) {
    this.#member = member;
    this.#deps = deps;
    this.#compactor = new LogCompactor(deps.disk, deps.maxLogBytes);
  }

  /** Applies one entry. Throws if its operation fails with anything but an `EtcdError`. */
  apply(entry: RaftEntry<Operation>): void {
    const { raft, disk, onOperation, onFirstCommitInTerm } = this.#deps;
    const { index, term, change } = entry;
    const operation = entry.data ?? (change?.context as Operation | undefined);
    const { appliedIndex, appliedTerm } = disk;
    // Set first, because an operation may read its own index: a login puts it into the token.
    disk.appliedIndex = index;
    disk.appliedTerm = term;
    if (operation === undefined) {
      if (term === raft.term) onFirstCommitInTerm();
    } else {
      let isAccepted: boolean;
      try {
        isAccepted = this.#run(operation);
      } catch (error) {
        // Like etcd, retry the entry after a restart. Skipping it would make this member diverge.
        Object.assign(disk, { appliedIndex, appliedTerm });
        throw error;
      }
      if (change !== undefined) raft.applyChange(isAccepted ? change : undefined);
      onOperation?.(index, operation);
      const isRemoval = isAccepted && change?.kind === "remove";
      if (isRemoval && change.memberId === this.#member.id) this.#member.leaveCluster();
    }
    this.#compactor.onApplied(index);
  }

  /** Replaces the store with a snapshot from the leader. */
  installSnapshot({ index, term, state }: Snapshot<SnapshotState>): void {
    const { core, disk, maxLogBytes } = this.#deps;
    if (state !== undefined) core.catchUpWith(state);
    disk.appliedIndex = index;
    disk.appliedTerm = term;
    this.#compactor = new LogCompactor(disk, maxLogBytes);
  }

  /** Exports the current store for a follower that needs entries which have been compacted. */
  createSnapshot(): Snapshot<SnapshotState> {
    const { disk, core } = this.#deps;
    const { appliedIndex: index, appliedTerm: term } = disk;
    const { voters, learners } = disk.log.membershipAt(index);
    return { index, term, voters, learners, state: core.exportState(), bytes: core.sizeInUseBytes };
  }

  /** Runs an operation and returns whether the store accepted it. */
  #run(operation: Operation): boolean {
    const proposal = this.#deps.proposals.take(operation);
    try {
      const result = operation.work(this.#member.core);
      proposal?.resolve(result);
      return true;
    } catch (error) {
      proposal?.reject(error);
      // Every member rejects the request with the same EtcdError. Any other error is a bug.
      if (error instanceof EtcdError) return false;
      throw error;
    }
  }
}

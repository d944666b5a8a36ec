import type { Etcd } from "@leaderlab/etcd-core";
import type { MemberProcess } from "../protocol/member-process.ts";

/**
 * Proposes NOSPACE alarms and cluster version changes. A standalone store applies these directly.
 * In a cluster they depend on one member's disk usage or clock, so they must go through the raft
 * log to keep all members consistent.
 */
export class Maintenance {
  readonly #member: MemberProcess;
  #alarmProposal: Promise<void> | undefined;
  #versionProposal: Promise<void> | undefined;

  constructor(member: MemberProcess) {
    this.#member = member;
  }

  /** Raises this member's NOSPACE alarm. Resolves even on failure, since the next write retries. */
  raiseNoSpaceAlarm(): Promise<void> {
    const alarm = { action: "activate", memberId: this.#member.id, type: "noSpace" } as const;
    this.#alarmProposal ??= this.#propose((core) => core.alarm(alarm)).then(() => {
      this.#alarmProposal = undefined;
    });
    return this.#alarmProposal;
  }

  /** Proposes a cluster version change that is due, if this member leads. Mirrors: monitorClusterVersions. */
  tick(nowMs: number): void {
    const { isLeader, core } = this.#member;
    if (!isLeader || nowMs < (core.clusterVersion.nextChangeMs ?? Infinity)) return;
    this.#versionProposal ??= this.#propose((store) => store.clusterVersion.change()).then(() => {
      this.#versionProposal = undefined;
    });
  }

  async #propose(work: (core: Etcd) => unknown): Promise<void> {
    // The store reports that it is full while it applies an entry. Let that raft batch finish.
    await Promise.resolve();
    await this.#member.propose(work).catch(() => {});
  }
}

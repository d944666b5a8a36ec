import type { Log } from "../../common/log.ts";

/**
 * Logs leader changes with the same messages as etcd's raft library. Mirrors: node.run and
 * becomeLeader in go.etcd.io/raft.
 */
export class LeaderLog {
  readonly #log: Log;
  readonly #memberId: string;
  #lastLeader: string | undefined;

  constructor(memberId: bigint, log: Log) {
    this.#log = log;
    this.#memberId = memberId.toString(16);
  }

  /** Logs the member's current leader if it has changed. */
  update(leaderId: bigint | undefined, term: number): void {
    const previous = this.#lastLeader;
    const leader = leaderId?.toString(16);
    if (leader === previous) return;
    this.#lastLeader = leader;
    if (leader === this.#memberId)
      this.#log("info", `${this.#memberId} became leader at term ${term}`);
    const change =
      leader === undefined
        ? `lost leader ${previous}`
        : previous === undefined
          ? `elected leader ${leader}`
          : `changed leader from ${previous} to ${leader}`;
    this.#log("info", `raft.node: ${this.#memberId} ${change} at term ${term}`);
  }
}

/** Returns a log that adds the member's name to each line, since all members share one process. */
export function memberLog(name: string, log: Log): Log {
  return (level, message, fields) => log(level, message, { ...fields, member: name });
}

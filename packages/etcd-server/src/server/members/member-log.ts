import type { Log } from "../../common/log.ts";

/**
 * Logs leader changes in raft's own words. Mirrors: node.run and becomeLeader in go.etcd.io/raft.
 */
export class LeaderLog {
  readonly #log: Log;
  readonly #self: string;
  #lastLeader: string | undefined;

  constructor(memberId: bigint, log: Log) {
    this.#log = log;
    this.#self = memberId.toString(16);
  }

  /** Logs that the member now sees this leader, or none. */
  note(leaderId: bigint | undefined, term: number): void {
    const before = this.#lastLeader;
    const leader = leaderId?.toString(16);
    if (leader === before) return;
    this.#lastLeader = leader;
    if (leader === this.#self) this.#log("info", `${this.#self} became leader at term ${term}`);
    const change =
      leader === undefined
        ? `lost leader ${before}`
        : before === undefined
          ? `elected leader ${leader}`
          : `changed leader from ${before} to ${leader}`;
    this.#log("info", `raft.node: ${this.#self} ${change} at term ${term}`);
  }
}

/** Returns a log that adds the member's name to each line, since all members share one process. */
export function memberLog(name: string, log: Log): Log {
  return (level, message, fields) => log(level, message, { ...fields, member: name });
}

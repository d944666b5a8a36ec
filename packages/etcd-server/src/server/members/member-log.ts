import type { Log } from "../../common/log.ts";

/** What raft says about leaders, in its words. Mirrors: go.etcd.io/raft node.run, becomeLeader. */
export class LeaderLog {
  readonly #log: Log;
  readonly #own: string;
  #known: string | undefined;

  /** `memberId`: whose log it is. */
  constructor(memberId: bigint, log: Log) {
    this.#log = log;
    this.#own = memberId.toString(16);
  }

  /** This member knows another leader from now on, or none. */
  note(leaderId: bigint | undefined, term: number): void {
    const before = this.#known;
    const leader = leaderId?.toString(16);
    if (leader === before) return;
    this.#known = leader;
    if (leader === this.#own) this.#log("info", `${this.#own} became leader at term ${term}`);
    const change =
      leader === undefined
        ? `lost leader ${before}`
        : before === undefined
          ? `elected leader ${leader}`
          : `changed leader from ${before} to ${leader}`;
    this.#log("info", `raft.node: ${this.#own} ${change} at term ${term}`);
  }
}

/** The log of one member among several in a process: each line names it. */
export function memberLog(name: string, log: Log): Log {
  return (level, message, fields) => log(level, message, { ...fields, member: name });
}

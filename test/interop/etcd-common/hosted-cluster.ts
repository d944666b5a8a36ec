import type { Socket } from "node:net";
import { type EtcdCluster, type Log, startEtcd } from "@leaderlab/etcd-server";
import type { MemberFlags } from "./member-flags.ts";

/** The grace period for open calls when a member stops, as in `leaderlab etcd`. */
const graceMs = 1000;

/** An in-process cluster. Each member runs for as long as its stub process is alive. */
export class HostedCluster {
  /** The sockets of the running stub processes, by member name. */
  readonly #processes = new Map<string, Socket>();
  readonly #given = new Map<string, MemberFlags>();
  #cluster: Promise<EtcdCluster> | undefined;

  /**
   * Starts a stub process's member. The cluster bootstraps once all initial members have connected.
   */
  async start(flags: MemberFlags, process: Socket): Promise<void> {
    const { name, founders } = flags;
    if (!founders.includes(name)) throw new Error(`${name} is none of ${founders}`);
    this.#processes.set(name, process);
    this.#given.set(name, flags);
    if (this.#cluster !== undefined) await (await this.#memberOf(flags))?.start();
    else if (this.#given.size === founders.length) {
      this.#cluster = this.#found(flags);
      await this.#cluster;
    }
  }

  /** Stops or kills the member whose stub process was stopped or killed. */
  async end(flags: MemberFlags, how: "stop" | "kill"): Promise<void> {
    const member = await this.#memberOf(flags);
    await (how === "stop" ? member?.stop({ graceMs }) : member?.kill());
  }

  async close(): Promise<void> {
    await (await this.#cluster)?.stop();
  }

  async #memberOf({ name, founders }: MemberFlags) {
    return (await this.#cluster)?.member(founders.indexOf(name) + 1);
  }

  /**
   * Bootstraps the cluster. A single-member cluster gets two extra members without stub processes.
   */
  #found(flags: MemberFlags): Promise<EtcdCluster> {
    const { founders, quotaBytes, hasStrictReconfigCheck, authToken } = flags;
    const urls = founders.map((name) => this.#given.get(name)?.clientUrl ?? "");
    const ports = urls.map((url) => Number(new URL(url).port));
    const isWhole = founders.length > 1;
    return startEtcd({
      members: isWhole ? founders.length : 3,
      ports: isWhole ? ports : [...ports, 0, 0],
      ...(isWhole && { advertiseClientUrls: urls }),
      ...(quotaBytes !== undefined && { quotaBytes }),
      ...(authToken !== undefined && { authToken }),
      bcryptCost: 4,
      hasStrictReconfigCheck,
      log: this.#logOf(founders),
    });
  }

  /** Routes each member's log lines to its stub process, which prints them. */
  #logOf(founders: readonly string[]): Log {
    return (level, msg, fields) => {
      const index = Number(String(fields?.["member"]).replace("etcd-", "")) - 1;
      const process = this.#processes.get(founders[index] ?? "");
      if (process?.writable) process.write(`${JSON.stringify({ level, msg, ...fields })}\n`);
    };
  }
}

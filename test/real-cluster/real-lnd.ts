import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { EtcdCluster } from "./etcd-cluster.ts";
import type { EtcdMember } from "./etcd-member.ts";
import { GuardedProcess, watchdogScript } from "./guarded-process.ts";
import { LndClient } from "./lnd-client.ts";
import { programs } from "./programs.ts";
import { waitFor } from "./wait-for.ts";

export interface RealLndOptions {
  readonly name: string;
  /** The folder for all nodes of the cluster, which has their `wallet-password`. */
  readonly folder: string;
  readonly etcd: EtcdCluster;
  /** The member that lnd itself uses. */
  readonly member: EtcdMember;
  readonly flags: readonly string[];
}

/** A real lnd under the watchdog, on loopback. */
export class RealLnd extends LndClient implements AsyncDisposable {
  readonly name: string;
  readonly member: EtcdMember;
  /** Every process that this node has run, oldest first. */
  readonly processes: GuardedProcess[] = [];
  readonly #options: RealLndOptions;

  constructor(options: RealLndOptions) {
    super(options.folder);
    this.name = options.name;
    this.member = options.member;
    this.#options = options;
  }

  /** The current or most recent process. */
  get process(): GuardedProcess {
    const process = this.processes.at(-1);
    if (process === undefined) throw new Error(`${this.name} has not been started.`);
    return process;
  }

  /** Starts the node once, with the lnd.conf and watchdog.env that are beside `script`. */
  async launch(script = watchdogScript): Promise<GuardedProcess> {
    const { name, folder, etcd, member, flags } = this.#options;
    const files = dirname(script);
    const command = [
      programs.lnd,
      ...[`--configfile=${join(files, "lnd.conf")}`, ...(await this.listFlags(name))],
      ...[`--cluster.id=${name}`, `--db.etcd.host=${new URL(member.url).host}`],
      `--wallet-unlock-password-file=${join(folder, "wallet-password")}`,
      ...["--wallet-unlock-allow-create", "--externalip=127.0.0.1", ...flags],
    ];
    const hasHandover = /^WATCHDOG_LEASE_FILE=/m.test(
      readFileSync(join(files, "watchdog.env"), "utf8"),
    );
    const env = {
      ETCDCTL_ENDPOINTS: etcd.members.map(({ url }) => url).join(),
      WATCHDOG_LEASE_FILE: hasHandover ? join(folder, `${name}.lease`) : "",
    };
    this.processes.push(new GuardedProcess(name, command, env, script));
    return this.process;
  }

  /** Starts the node, and restarts it after each exit until the watchdog follows its key. */
  async start(script = watchdogScript): Promise<void> {
    await waitFor(`${this.name}'s key`, async () =>
      (await this.launch(script)).awaitKey().catch((error) => void console.error(error.message)),
    );
  }

  async awaitActive(): Promise<void> {
    await waitFor(`${this.name} to serve`, () => this.isActive()).catch((error) => {
      throw new Error(`${error.message} Its log ends with:\n${this.process.output.slice(-3000)}`);
    });
  }

  /** Kills the script, after which its guard kills lnd. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.processes.at(-1)?.kill("SIGKILL");
  }
}

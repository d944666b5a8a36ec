import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createHostClock, type HostClock } from "@leaderlab/clock";
import { NodeStateError } from "@leaderlab/cluster-core";
import {
  DiskHost,
  type Host,
  HostLinks,
  type NodeProcess,
  nodeFolder,
  type StartNodeOptions,
} from "@leaderlab/cluster-core/runtime";
import type { LinkRegistry } from "@leaderlab/cluster-faults/links";
import { type LndConfig, parseLndConfig } from "@leaderlab/lnd-node";
import { RealRunError } from "@leaderlab/real-lnd/programs";
import { findFreePort } from "@leaderlab/rpc/ports";
import { loopback, type RealDeps } from "./real-deps.ts";
import { RealNode } from "./real-node.ts";
import type { RealPostgres } from "./real-postgres.ts";

export interface RealHostOptions {
  readonly name: string;
  readonly unlockPassword: string;
  readonly registry: LinkRegistry;
  readonly postgres: RealPostgres | undefined;
}

/** The flags that the lab has to understand. Whether the others are valid is for lnd to say. */
const parsedFlags =
  /^--(lnddir|bitcoin\.(regtest|node)|rpclisten|restlisten|db\.etcd\.(host|disabletls)|cluster\.(id|enable-leader-election))(=|$)/;

/** The host of a real lnd process. lnd listens on private ports, behind the host's relays. */
export class RealHost extends DiskHost implements Host {
  readonly folder: string;
  readonly passwordFile: string;
  readonly rpcAddress = `${loopback}:0`;
  readonly restAddress = `${loopback}:0`;
  readonly machine: HostLinks;
  /** Only tracks whether the process is paused. The process itself uses the machine's clock. */
  clock: HostClock;
  readonly #deps: RealDeps;
  readonly #options: RealHostOptions;
  #node: RealNode | undefined;

  constructor(deps: RealDeps, options: RealHostOptions) {
    super();
    const { clock, random, folder } = deps;
    const { name, registry, unlockPassword } = options;
    this.#deps = deps;
    this.#options = options;
    this.clock = createHostClock(clock);
    this.machine = new HostLinks({ name, clock, random, registry });
    this.folder = nodeFolder(folder, name);
    this.passwordFile = join(folder, `wallet-password-of-${name}`);
    writeFileSync(this.passwordFile, `${unlockPassword}\n`, { mode: 0o600 });
    options.postgres?.links.add(name, registry);
  }

  readConfig(flags: readonly string[]): LndConfig {
    const isParsed = (flag: string, index: number) =>
      parsedFlags.test(flag) || flags[index - 1] === "--cluster.id";
    const result = parseLndConfig(flags.filter(isParsed));
    if (result.outcome !== "config") throw new RealRunError(result.stderr.join("\n"));
    this.machine.configure(result.config);
    return result.config;
  }

  async start(options: StartNodeOptions): Promise<NodeProcess> {
    this.clock = createHostClock(this.#deps.clock);
    try {
      this.#node = await this.#createNode(options);
      await this.#node.start();
      return this.#node;
    } catch (error) {
      this.#deps.abort(error as Error);
      // A supervisor ignores this kind of error, and the run reports the original one.
      throw new NodeStateError((error as Error).message);
    }
  }

  async #createNode({ flags, config, onEvent }: StartNodeOptions): Promise<RealNode> {
    const { name, postgres } = this.#options;
    const { machine } = this;
    mkdirSync(this.folder, { recursive: true, mode: 0o700 });
    await machine.startEtcdRelay();
    const rpcAddress = `${loopback}:${await findFreePort()}`;
    const restAddress = `${loopback}:${await findFreePort()}`;
    const etcdAddress = config.db.etcd.host;
    const replacements = new Map([
      ["--rpclisten", rpcAddress],
      ["--restlisten", restAddress],
      ["--db.etcd.host", machine.toRelayAddress(etcdAddress)],
      ["--db.postgres.dsn", await postgres?.connect(name)],
    ]);
    // The --sim flags that have not been refused only configure the prediction.
    const realFlags = flags.filter((flag) => !flag.startsWith("--sim."));
    const args = realFlags.map((flag) => {
      const [flagName = ""] = flag.split("=");
      return replacements.has(flagName) ? `${flagName}=${replacements.get(flagName)}` : flag;
    });
    const ports = { rpcAddresses: [rpcAddress], restAddresses: [restAddress] };
    return new RealNode(this.#deps, {
      name,
      command: [...this.#deps.programs.lnd, "--nolisten", "--nobootstrap", ...args],
      env: postgres?.clientEnv ?? {},
      id: config.cluster.id,
      rpcAddress,
      restAddress,
      etcdAddress,
      expose: () => machine.expose(config, { ...ports, stop: async () => {} }),
      onEvent,
    });
  }

  pause(): void {
    this.clock.pause();
    this.#node?.signal("SIGSTOP");
  }

  resume(): void {
    this.clock.resume();
    this.#node?.signal("SIGCONT");
  }
}

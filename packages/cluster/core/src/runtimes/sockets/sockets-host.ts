import { createHostClock, HeartbeatClock, type HostClock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { reportingCounters } from "@leaderlab/lnd-lightning/usage-files";
import { applyRefusals, type LndConfig, parseLndConfig } from "@leaderlab/lnd-node";
import { cleanAndExpandPath } from "@leaderlab/lnd-node/clean-path";
import { systemEnvironment } from "@leaderlab/lnd-node/environment";
import { protectRealFiles, RealDataGuard } from "@leaderlab/lnd-node/real-files";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { CreateWalletOptions, Host } from "../cluster-runtime.ts";
import { initWallet } from "../create-wallet.ts";
import { FlagsError } from "../flags-error.ts";
import { type NodeProcess, type StartNodeOptions, startSimulatedNode } from "../node-process.ts";
import { DiskHost } from "./disk-host.ts";
import { LinkedMachine, type LinkedMachineOptions } from "./linked-machine.ts";
import { createLocalClient } from "./local-client.ts";

/** The paths and addresses of a host. */
export type HostPaths = Pick<Host, "folder" | "passwordFile" | "rpcAddress" | "restAddress">;

/** A host for a node that runs in this process, on real sockets. */
export class SocketsHost extends DiskHost implements Host {
  readonly name: string;
  readonly folder: string;
  readonly passwordFile: string;
  readonly rpcAddress: string;
  readonly restAddress: string;
  /** The links to other hosts. */
  readonly machine: LinkedMachine;
  readonly #options: LinkedMachineOptions;
  #clock: HostClock;
  #heartbeatClock: HeartbeatClock;
  #guard: RealDataGuard | undefined;

  constructor(options: LinkedMachineOptions, paths: HostPaths) {
    super();
    this.name = options.name;
    this.folder = paths.folder;
    this.passwordFile = paths.passwordFile;
    this.rpcAddress = paths.rpcAddress;
    this.restAddress = paths.restAddress;
    this.#options = options;
    this.machine = new LinkedMachine(options);
    this.#clock = createHostClock(options.clock);
    this.#heartbeatClock = new HeartbeatClock(this.#clock);
  }

  get clock(): HostClock {
    return this.#clock;
  }

  get heartbeatClock(): HeartbeatClock {
    return this.#heartbeatClock;
  }

  async start(options: StartNodeOptions): Promise<NodeProcess> {
    const { config } = options;
    const { isOwnEtcd, stopSignal } = this.#options;
    // Only the first start is checked, so that other programs can join the lab's election.
    if (!this.#guard?.covers(config)) {
      const isOwnPostgres = this.machine.findOwnPostgres(config) !== undefined;
      this.#guard = new RealDataGuard(config, isOwnEtcd(config.db.etcd.host), isOwnPostgres);
    }
    const guard = this.#guard;
    await guard.checkNow(createRealClock(), stopSignal);
    if (stopSignal.aborted) {
      throw new Error(`cannot start ${this.name}: the cluster was stopped`);
    }
    for (const endpoint of options.watchdog?.endpoints ?? [])
      await this.machine.startEtcdRelay(endpoint);
    const { clock, random, machine } = this.#boot();
    const protectedMachine = guard.protect(protectRealFiles(config, machine, clock.unixNow()));
    // Under `leaderlab upgrade`, a test's own nodes report the calls that they get.
    const counters = [...(options.simulation.counters ?? []), ...reportingCounters(config.release)];
    const simulation = { ...options.simulation, counters };
    const spawn = () => ({
      clock: createHostClock(this.#options.clock),
      machine: this.machine.environment,
    });
    return startSimulatedNode(
      { clock, random, machine: protectedMachine, spawn },
      { ...options, simulation },
    );
  }

  #boot() {
    const { clock, random } = this.#options;
    const { driftPartsPerMillion, skewMs = 0 } = this.#clock;
    this.#clock = createHostClock(clock, { driftPartsPerMillion, skewMs });
    this.#heartbeatClock = new HeartbeatClock(this.#clock);
    const machine = { ...this.machine.environment, heartbeatClock: this.#heartbeatClock };
    return { clock: this.#clock, random, machine };
  }

  readConfig(flags: readonly string[]): LndConfig {
    const environment = systemEnvironment();
    const folder = cleanAndExpandPath(this.folder, environment);
    const parsed = parseLndConfig(flags, {
      ...environment,
      // Make this folder the default one, because lnd ignores --tlscertpath and --tlskeypath when
      // --lnddir is not the default.
      appDir: (name) => (name === "lnd" ? folder : environment.appDir(name)),
    });
    const result = applyRefusals(parsed);
    if (result.outcome === "config") {
      this.machine.configure(result.config);
      const isShared = this.#options.openDatabase && result.config.cluster.enableLeaderElection;
      return isShared ? { ...result.config, isDatabaseShared: true } : result.config;
    }
    throw new FlagsError(result.stderr, flags, result.hint);
  }

  connectLocally(): RpcClient {
    return createLocalClient(() => this.machine.server);
  }

  override createWallet({ password }: CreateWalletOptions): Promise<void> {
    return initWallet(this.connectLocally(), password);
  }

  resetConnection(peer: string): void {
    this.machine.resetConnection(peer);
  }

  pause(): void {
    this.machine.freeze();
    this.#clock.pause();
  }

  async resume(): Promise<void> {
    this.#clock.resume();
    await this.machine.unfreeze();
  }
}

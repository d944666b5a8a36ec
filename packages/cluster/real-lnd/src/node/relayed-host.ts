import { mkdirSync } from "node:fs";
import { createHostClock, type HostClock } from "@leaderlab/clock";
import {
  DiskHost,
  type Host,
  HostLinks,
  type HostParts,
  type NodeProcess,
  type StartNodeOptions,
} from "@leaderlab/cluster-core/runtime";
import { reportingCounters } from "@leaderlab/lnd-lightning/usage-files";
import { type LndConfig, parseLndConfig } from "@leaderlab/lnd-node";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { findFreePort } from "@leaderlab/rpc/ports";
import type { Launcher } from "../programs/launcher.ts";
import type { LndPrograms } from "../programs/lnd-programs.ts";
import { RealRunError } from "../programs/real-run-error.ts";
import { openPeerPort, type PeerPort, type PeerPortOptions } from "./peer-port.ts";
import { type NodeObserver, RelayedProcess } from "./relayed-process.ts";

export interface RelayedHostOptions extends Omit<PeerPortOptions, "getPort"> {
  readonly launcher: Launcher;
  readonly programs: LndPrograms;
  /** Flags that come before the node's own, which may override them. */
  readonly defaultFlags: readonly string[];
  readonly observer: NodeObserver;
}

export const nativeSqlFlag = "--db.use-native-sql";
/** The flags that the lab parses itself. lnd validates the rest. */
const parsedFlags =
  /^--(lnddir|bitcoin\.(regtest|node)|(rpc|rest)listen|no-macaroons|invoices\.holdexpirydelta)(=|$)/;
/** The flags of a simulated node that the host replaces. */
const replacedFlags = /^--(bitcoin\.node|(rpc|rest)listen|externalip|sim\..*)=/;

/** The host of a lab's real lnd, which listens on private ports of loopback. */
export class RelayedHost extends DiskHost implements Host {
  readonly name: string;
  readonly folder: string;
  readonly passwordFile: string;
  readonly rpcAddress: string;
  readonly restAddress: string;
  readonly version: string;
  readonly machine: HostLinks;
  /** Only tracks whether the process is paused. The process itself uses the machine's clock. */
  clock: HostClock;
  readonly #parts: HostParts;
  readonly #options: RelayedHostOptions;
  #process: RelayedProcess | undefined;
  #peerPort: PeerPort | undefined;
  /** The first of lnd's three own ports: gRPC, REST and the one for peers. */
  #firstPort: number | undefined;

  constructor(parts: HostParts, options: RelayedHostOptions) {
    super();
    this.name = parts.name;
    this.folder = parts.folder;
    this.passwordFile = parts.passwordFile;
    this.rpcAddress = parts.rpcAddress;
    this.restAddress = parts.restAddress;
    this.version = options.programs.version;
    this.machine = new HostLinks(parts);
    this.clock = createHostClock(parts.clock);
    this.#parts = parts;
    this.#options = options;
  }

  /** The address at which other nodes dial this one. Empty until it has started. */
  get peerAddress(): string {
    return this.#peerPort?.address ?? "";
  }

  readConfig(flags: readonly string[]): LndConfig {
    const versionFlag = `--sim.version=${this.#options.programs.release.version}`;
    const result = parseLndConfig([...flags.filter((flag) => parsedFlags.test(flag)), versionFlag]);
    if (result.outcome !== "config") throw new RealRunError(result.stderr.join("\n"));
    return result.config;
  }

  async start(options: StartNodeOptions): Promise<NodeProcess> {
    const { launcher, programs, defaultFlags, observer } = this.#options;
    const { simulation } = options;
    mkdirSync(this.folder, { recursive: true, mode: 0o700 });
    this.clock = createHostClock(this.#parts.clock);
    const first = await findFreePort({ count: 3, preferred: this.#firstPort });
    this.#firstPort = first;
    const getPort = () => (this.#firstPort ?? 0) + 2;
    this.#peerPort ??= await openPeerPort({ ...this.#options, getPort });
    const [rpcAddress, restAddress] = [`127.0.0.1:${first}`, `127.0.0.1:${first + 1}`];
    const command = [
      programs.lnd,
      ...defaultFlags,
      ...options.flags.filter((flag) => !replacedFlags.test(flag)),
      // lnd has native SQL only on Postgres and SQLite.
      ...([...defaultFlags, ...options.flags].includes(nativeSqlFlag)
        ? ["--db.backend=sqlite"]
        : []),
      ...[`--rpclisten=${rpcAddress}`, `--restlisten=${restAddress}`],
      ...[`--listen=127.0.0.1:${getPort()}`, `--externalip=${this.peerAddress}`],
    ];
    // Under `leaderlab upgrade`, a test's own nodes report the calls that they get.
    const reporting = reportingCounters({ version: programs.version, isReal: true });
    const counters = [...(simulation.counters ?? []), ...reporting];
    this.#process = new RelayedProcess({
      ...options,
      simulation: { ...simulation, counters },
      program: { name: this.name, command, rpcAddress, restAddress },
      launcher,
      observer,
      links: this.machine,
      labSignal: this.#parts.stopSignal,
      isPaused: () => this.clock.isPaused,
    });
    await this.#process.start();
    return this.#process;
  }

  /** Returns the process's shared client, because a TLS handshake costs more than most calls. */
  connectLocally(): RpcClient {
    const client = this.#process?.client;
    return client ? { ...client, close() {} } : createRpcClient("127.0.0.1:1");
  }

  resetConnection(peer: string): void {
    this.machine.resetConnection(peer);
  }

  pause(): void {
    this.machine.freeze();
    this.clock.pause();
    this.#process?.signal("SIGSTOP");
  }

  async resume(): Promise<void> {
    this.#process?.signal("SIGCONT");
    this.clock.resume();
    await this.machine.unfreeze();
  }

  close(): void {
    this.#peerPort?.close();
  }
}

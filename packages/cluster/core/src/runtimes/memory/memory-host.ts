import { type Clock, createHostClock, type HostClock, type Random } from "@leaderlab/clock";
import { DialBackoff } from "@leaderlab/election-client";
import {
  applyRefusals,
  createFakeEnvironment,
  createMemoryFiles,
  type EtcdConnection,
  type Files,
  type HostEnvironment,
  type KeyValueStore,
  type LndConfig,
  loadLndConfig,
  quickKey,
} from "@leaderlab/lnd-node";
import { openPostgresBackend } from "@leaderlab/lnd-node/postgres";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { Tracer } from "../../trace/tracer.ts";
import type { CreateWalletOptions, Host } from "../cluster-runtime.ts";
import { initWallet } from "../create-wallet.ts";
import { FlagsError } from "../flags-error.ts";
import { type NodeProcess, type StartNodeOptions, startSimulatedNode } from "../node-process.ts";
import { connectMemoryEtcd } from "./authenticated-client.ts";
import { forkRandom } from "./fork-random.ts";
import type { ConnectionEnd, NetworkHost } from "./memory-connection.ts";
import type { MemoryNetwork } from "./memory-network.ts";
import { createMemoryPostgresClient } from "./memory-postgres-client.ts";
import { createMemoryRpcClient } from "./memory-rpc-client.ts";
import type { RpcRequest } from "./rpc-messages.ts";
import { ServedConnection } from "./serve-router.ts";

export interface MemoryHostOptions {
  readonly name: string;
  /** The host's zero-based index, which determines its IP address. */
  readonly index: number;
  readonly clock: Clock;
  readonly seed: number;
  readonly network: MemoryNetwork;
  /** The contents of the host's password file. */
  readonly password: string;
  /** The host of external clients. */
  readonly clientHost: NetworkHost;
  /** Called when a request reaches the node through the proxy. */
  readonly onProxied: () => void;
  /** Wraps the node's connection to etcd. */
  readonly wrapConnection: (connection: EtcdConnection) => EtcdConnection;
  /** See `HostEnvironment.abridgesStartup`. */
  readonly abridgesStartup?: boolean | undefined;
  readonly tracer?: Tracer | undefined;
  readonly openDatabase?: (() => KeyValueStore) | undefined;
}

/** Parsed flags by host and command line. Simulations start the same nodes over and over. */
const cachedConfigs = new Map<string, LndConfig>();
const maxCachedConfigs = 64;

/** A simulated machine, with an IP address, an in-memory disk and a clock. */
export class MemoryHost implements Host, NetworkHost {
  readonly name: string;
  readonly folder = "/lnd";
  readonly passwordFile = "/lnd/wallet-password";
  readonly rpcAddress: string;
  readonly restAddress: string;
  readonly #options: MemoryHostOptions;
  #files: Files = createMemoryFiles();
  #clock: HostClock;
  #bootCount = 0;

  constructor(options: MemoryHostOptions) {
    const ip = ipAddress(options.index);
    this.name = options.name;
    this.rpcAddress = `${ip}:10009`;
    this.restAddress = `${ip}:8080`;
    this.#options = options;
    this.#clock = createHostClock(options.clock);
    this.wipe();
  }

  wipe(): void {
    this.#files = createMemoryFiles();
    this.#files.write(this.passwordFile, Buffer.from(`${this.#options.password}\n`), 0o600);
  }

  get clock(): HostClock {
    return this.#clock;
  }

  start(options: StartNodeOptions): Promise<NodeProcess> {
    return startSimulatedNode(this.#boot(), options);
  }

  #boot() {
    const { clock, seed } = this.#options;
    const { driftPartsPerMillion, skewMs = 0 } = this.#clock;
    this.#clock = createHostClock(clock, { driftPartsPerMillion, skewMs });
    const bootIndex = this.#bootCount++;
    return {
      spawn: () => {
        const processClock = createHostClock(clock);
        const jitter = forkRandom(seed, `handover ${bootIndex} of ${this.name}`);
        return { clock: processClock, machine: this.#createEnvironment(processClock, jitter) };
      },
      clock: this.#clock,
      random: forkRandom(seed, `life ${bootIndex} of ${this.name}`),
      machine: this.#createEnvironment(
        this.#clock,
        forkRandom(seed, `jitter ${bootIndex} of ${this.name}`),
      ),
    };
  }

  pause(): void {
    this.#clock.pause();
  }

  resume(): void {
    this.#clock.resume();
  }

  readConfig(flags: readonly string[]): LndConfig {
    const key = JSON.stringify([this.name, flags]);
    const config = cachedConfigs.get(key) ?? this.#parseConfig(flags);
    if (cachedConfigs.size >= maxCachedConfigs) cachedConfigs.clear();
    cachedConfigs.set(key, config);
    return config;
  }

  #parseConfig(flags: readonly string[]): LndConfig {
    const files = { [this.passwordFile]: "" };
    const environment = createFakeEnvironment({ hostName: this.name, files });
    const result = applyRefusals(loadLndConfig(flags, environment));
    if (result.outcome === "config") return result.config;
    throw new FlagsError(result.stderr, flags);
  }

  readFile(path: string): Buffer {
    return this.#files.read(path);
  }

  connect(): RpcClient {
    const { network, clientHost } = this.#options;
    return createMemoryRpcClient({
      host: clientHost,
      dial: (callbacks) => network.dial(clientHost, this.rpcAddress, callbacks),
    });
  }

  async createWallet({ password }: CreateWalletOptions): Promise<void> {
    // Bypass the link, because this client runs on the node's own machine.
    const { network } = this.#options;
    const client = createMemoryRpcClient({
      host: this,
      dial: (callbacks) => network.dialDirect(this, this.rpcAddress, callbacks),
    });
    await initWallet(client, password);
  }

  /** Creates the environment for one process. Its connections are closed when it exits. */
  #createEnvironment(clock: HostClock, jitter: Random): HostEnvironment {
    const { network, wrapConnection, onProxied, tracer, abridgesStartup } = this.#options;
    const process: NetworkHost = { name: this.name, clock };
    const link = { from: this.name, to: "etcd" };
    const etcdLink = {
      getAddedDelayMs: () => network.getAddedDelayMs(link),
      timeRoundTrips: (count: number) => network.timeRoundTrips(link, count),
    };
    return {
      files: this.#files,
      deriveKey: quickKey,
      abridgesStartup,
      etcdLink: abridgesStartup ? etcdLink : undefined,
      onLeaderCheck: tracer?.traceLeaderCheck(this.name, clock),
      connectEtcd: ({ user: name, password }, endpoints, _clock, purpose) =>
        wrapConnection(
          connectMemoryEtcd(
            {
              host: process,
              ...(purpose === "election" && { requestTimeoutMs: Infinity }),
              backoff: new DialBackoff(clock, jitter),
              tracer: purpose && tracer?.traceConnection(this.name, clock),
              dial: (callbacks) => network.dial(process, endpoints[0] ?? "", callbacks),
            },
            name === "" ? undefined : { name, password },
          ),
        ),
      openLocalStore: async (config, deps) => {
        if (this.#options.openDatabase) return this.#options.openDatabase();
        if (config.db.backend !== "postgres") {
          throw new Error(
            `--db.backend=${config.db.backend} is not available in memory. Use etcd or postgres.`,
          );
        }
        return openPostgresBackend(config, deps, createMemoryPostgresClient(network, process));
      },
      openPorts: async (router) => {
        const connections = new Set<ServedConnection>();
        const stop = network.listen(this.rpcAddress, process, (endpoint) => {
          connections.add(
            new ServedConnection(router, endpoint, (closed) => connections.delete(closed)),
          );
          if (endpoint.peer === "proxy") reportRequests(endpoint, onProxied);
        });
        return {
          rpcAddresses: [this.rpcAddress],
          restAddresses: [this.restAddress],
          stop: async () => {
            stop();
            for (const connection of [...connections]) connection.close();
          },
        };
      },
    };
  }
}

/**
 * Reports client requests that arrive through the proxy. State calls are skipped, since the proxy
 * makes those itself.
 */
function reportRequests(endpoint: ConnectionEnd, onProxied: () => void): void {
  const handleMessage = endpoint.onMessage;
  endpoint.onMessage = (message) => {
    const request = message as RpcRequest;
    if ("path" in request && !request.path.startsWith("/lnrpc.State/")) onProxied();
    handleMessage(message);
  };
}

/** Returns the host's IP address: `10.1.0.1`, `10.1.0.2` and so on. */
function ipAddress(index: number): string {
  const number = index + 1;
  return `10.${1 + (number >> 16)}.${(number >> 8) & 255}.${number & 255}`;
}

import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import { FaultError, type RpcFault, type Undo } from "@leaderlab/cluster-faults";
import { isFromForeignSite } from "@leaderlab/cluster-faults/links";
import type { Etcd } from "@leaderlab/etcd-core";
import {
  type ClientUrlMapper,
  type ControllableEtcd,
  checkDump,
  type EtcdServer,
  type Fault,
} from "@leaderlab/etcd-server";
import { type PausableEtcd, startPausableEtcd } from "@leaderlab/etcd-server/pausable";
import { PortReservations } from "@leaderlab/rpc/ports";
import type { ManagedEtcd } from "../cluster-runtime.ts";
import type { EtcdSettings } from "../etcd-flags.ts";
import type { EtcdStore } from "../etcd-store.ts";
import { toConnectAddress } from "../listen-address.ts";
import { drainMs } from "../memory/memory-etcd.ts";
import type { EtcdEndpoint } from "../node-flags.ts";

export interface SocketsEtcdOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** The folder in which etcd's state is saved while it is stopped. */
  readonly folder: string;
  /** The IP address to listen on. Default: 127.0.0.1. */
  readonly host?: string | undefined;
  /** The client port, or 0 for a free one. */
  readonly port: number;
  /** Called when etcd stops and starts, so that the relays refuse connections in between. */
  readonly onStop: () => void;
  readonly onStart: () => Promise<void>;
  /** Wraps the state machine each time etcd starts. */
  readonly wrapCore: (core: Etcd) => Etcd;
  readonly mapClientUrls?: ClientUrlMapper;
  readonly settings?: EtcdSettings;
  /** A custom way to start etcd. Default: start it with the lab's settings. */
  readonly custom?: Pick<ControllableEtcd, "startServer" | "graceMs"> | undefined;
}

const loopback = "127.0.0.1";

/** Large enough for lnd's biggest transaction, as lnd's etcd guide recommends. */
export const etcdLimits = { maxTxnOps: 16_384, maxRequestBytes: 104_857_600 } as const;
/**
 * Rejects cross-site requests. With etcd's defaults, any web page could delete the leader's key.
 */
const etcdAccess = { cors: ["*"], hostWhitelist: ["*"], isRefused: isFromForeignSite };

/** Returns the options that make etcd listen on an IP address and accept the callers it expects there. */
export function etcdListenOptions(host = loopback) {
  const isRefused: typeof isFromForeignSite = (headers) => isFromForeignSite(headers, host);
  return { host, access: { ...etcdAccess, isRefused } };
}

/** One run of the server. A custom one cannot be paused. */
type EtcdProcess = Pick<PausableEtcd, "server"> & Partial<PausableEtcd>;

const stateFileName = "etcd.db";

/** How long clients get to disconnect when the lab stops. */
export const graceMs = 100;

/**
 * The built-in single-member etcd on real sockets. It runs in this process, but can be stopped and
 * restarted like a separate one.
 */
export class SocketsEtcd implements ManagedEtcd {
  readonly endpoint: EtcdEndpoint;
  readonly #options: SocketsEtcdOptions;
  readonly #endpoints: readonly string[];
  readonly #reservations: PortReservations;
  #server: EtcdServer | undefined;
  #process: EtcdProcess;
  /** The server that is shutting down after `terminate`. */
  #draining: EtcdServer | undefined;
  #nextDump: string | undefined;
  /** Faults that must be injected again after a restart. */
  readonly #faults = new Set<{ readonly fault: RpcFault; undo: () => void }>();

  private constructor(
    options: SocketsEtcdOptions,
    process: EtcdProcess,
    reservations: PortReservations,
  ) {
    const { server } = process;
    this.#reservations = reservations;
    this.#process = process;
    this.#options = options;
    this.#server = server;
    this.#endpoints = server.endpoints;
    const { host: address, protocol } = new URL(server.endpoint);
    const isTls = protocol === "https:";
    this.endpoint = { address: toConnectAddress(address), isTls, insecureSkipVerify: isTls };
  }

  /** Starts etcd. Rejects with Node's error (such as EADDRINUSE) if it cannot listen. */
  static async start(options: SocketsEtcdOptions): Promise<SocketsEtcd> {
    const reservations = new PortReservations();
    try {
      // A custom etcd has addresses of its own, and reserves them itself.
      const needsPort = options.port === 0 && options.custom === undefined;
      const port = needsPort ? await reservations.reserve(options.host ?? loopback) : options.port;
      const pinned = { ...options, port };
      return new SocketsEtcd(pinned, await startServer(pinned, []), reservations);
    } catch (error) {
      reservations.release();
      throw error;
    }
  }

  get store(): EtcdStore | undefined {
    return this.#server;
  }

  leaseRemainingMs(lease: bigint): number | undefined {
    return this.#server?.core.leaseRemainingMs(lease);
  }

  async stop(): Promise<void> {
    const server = this.#server ?? this.#draining;
    if (server === undefined) return;
    this.#server = undefined;
    this.#options.onStop();
    const stopped = server.stop();
    this.resume();
    await stopped;
  }

  async terminate(): Promise<void> {
    const server = this.#server;
    if (server === undefined) return;
    this.#server = undefined;
    this.#draining = server;
    this.#options.onStop();
    await server.stop({ graceMs: drainMs }).finally(() => {
      this.#draining = undefined;
    });
  }

  pause(): void {
    if (this.#process.pause === undefined) throw new FaultError("this etcd cannot be paused");
    this.#process.pause();
  }

  resume(): void {
    this.#process.resume?.();
  }

  async wipe(): Promise<void> {
    if (this.#options.custom !== undefined) throw new FaultError("this etcd cannot be wiped");
    rmSync(join(this.#options.folder, stateFileName), { force: true });
  }

  async start(): Promise<void> {
    if (this.#server !== undefined) return;
    this.#process = await startServer(this.#options, this.#endpoints);
    const { server } = this.#process;
    // Load the dump before any client can connect, because a load fails while there are watchers.
    if (this.#nextDump !== undefined) server.load(this.#nextDump);
    this.#nextDump = undefined;
    this.#server = server;
    for (const injected of this.#faults) injected.undo = injectServerFault(server, injected.fault);
    await this.#options.onStart();
  }

  loadOnNextStart(dump: string): void {
    try {
      checkDump(dump);
    } catch (error) {
      throw new FaultError(error instanceof Error ? error.message : String(error));
    }
    this.#nextDump = dump;
  }

  injectFault(fault: RpcFault): Undo {
    if (this.#server === undefined)
      throw new FaultError("etcd is stopped, so the fault would have no effect; start etcd first");
    const injected = { fault, undo: injectServerFault(this.#server, fault) };
    this.#faults.add(injected);
    return () => {
      this.#faults.delete(injected);
      injected.undo();
    };
  }

  async close(): Promise<void> {
    this.#reservations.release();
    this.resume();
    await this.#draining?.stop();
    await this.#server?.stop({ graceMs: this.#options.custom?.graceMs ?? graceMs });
    this.#server = undefined;
  }
}

/**
 * Injects a fault into a server and returns its undo function. Throws a FaultError if the fault is
 * invalid.
 */
export function injectServerFault(
  server: Pick<EtcdServer, "injectFault">,
  { code, addHitCounter, ...rest }: RpcFault,
): () => void {
  const fault = { ...rest, ...(code !== undefined && { code: code as Fault["code"] }) } as Fault;
  try {
    const injected = server.injectFault(fault);
    addHitCounter?.(() => injected.struck);
    return () => injected.undo();
  } catch (error) {
    throw new FaultError(error instanceof Error ? error.message : String(error));
  }
}

/**
 * Starts a server. After a restart, `endpoints` holds the previous addresses, whose ports a
 * custom etcd reuses.
 */
async function startServer(
  options: SocketsEtcdOptions,
  endpoints: readonly string[],
): Promise<EtcdProcess> {
  const { clock, random, folder, port, wrapCore, mapClientUrls, custom } = options;
  const stateFile = join(folder, stateFileName);
  if (custom !== undefined)
    return {
      server: await custom.startServer({ clock, wrapCore, mapClientUrls, stateFile, endpoints }),
    };
  return startPausableEtcd({
    clock,
    random,
    history: false,
    port,
    stateFile,
    wrapCore,
    mapClientUrls,
    ...etcdListenOptions(options.host),
    ...etcdLimits,
    ...options.settings,
  });
}

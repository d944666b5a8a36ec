import { join } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import {
  type ClientUrlMapper,
  type ControllableEtcd,
  checkDump,
  type EtcdServer,
  type Fault,
  startEtcd,
} from "@leaderlab/etcd-server";
import { FaultError, type RpcFault, type Undo } from "../../faults/index.ts";
import { isFromForeignSite } from "../../links/foreign-site.ts";
import type { OwnEtcd } from "../cluster-runtime.ts";
import type { EtcdStore } from "../etcd-store.ts";
import type { EtcdEndpoint } from "../node-flags.ts";

export interface OwnEtcdOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** Stores its state while it is down. */
  readonly folder: string;
  /** 0 for a free one. */
  readonly port: number;
  /** Called when its process ends and begins, so that its port refuses connections meanwhile. */
  readonly onStop: () => void;
  readonly onStart: () => Promise<void>;
  /** Wraps the core of each process. */
  readonly wrapCore: (core: Etcd) => Etcd;
  readonly mapClientUrls?: ClientUrlMapper;
  /** Starts its processes; default: an etcd with the lab's own settings. */
  readonly given?: Pick<ControllableEtcd, "startServer" | "graceMs"> | undefined;
}

/** Enough for lnd's largest transaction, as in its guide. */
export const etcdLimits = { maxTxnOps: 16_384, maxRequestBytes: 104_857_600 } as const;
/** etcd's defaults accept everything; here one request of a web page could delete the leader's key. */
export const etcdAccess = { cors: ["*"], hostWhitelist: ["*"], isRefused: isFromForeignSite };

/** How long clients may take to leave when the lab ends. */
export const graceMs = 100;

/** The lab's own etcd in this process, which can be stopped and started like a separate process. */
export class SocketsEtcd implements OwnEtcd {
  readonly endpoint: EtcdEndpoint;
  readonly #options: OwnEtcdOptions;
  readonly #endpoints: readonly string[];
  #server: EtcdServer | undefined;
  #nextDump: string | undefined;
  /** Faults that must be injected again after a restart. */
  readonly #faults = new Set<{ readonly fault: RpcFault; undo: () => void }>();

  private constructor(options: OwnEtcdOptions, server: EtcdServer) {
    this.#options = options;
    this.#server = server;
    this.#endpoints = server.endpoints;
    const { host: address, protocol } = new URL(server.endpoint);
    const isTls = protocol === "https:";
    this.endpoint = { address, isTls, insecureSkipVerify: isTls };
  }

  /** Rejects with Node's error (EADDRINUSE …) when the port is not available. */
  static async start(options: OwnEtcdOptions): Promise<SocketsEtcd> {
    return new SocketsEtcd(options, await startServer(options, []));
  }

  get store(): EtcdStore | undefined {
    return this.#server;
  }

  leaseRemainingMs(lease: bigint): number | undefined {
    return this.#server?.core.leaseRemainingMs(lease);
  }

  async stop(): Promise<void> {
    const server = this.#server;
    if (server === undefined) return;
    this.#server = undefined;
    this.#options.onStop();
    await server.stop();
  }

  async start(): Promise<void> {
    if (this.#server !== undefined) return;
    const server = await startServer(this.#options, this.#endpoints);
    // Before the first client can watch: a state is not replaced under a watcher.
    if (this.#nextDump !== undefined) server.load(this.#nextDump);
    this.#nextDump = undefined;
    this.#server = server;
    for (const injected of this.#faults) injected.undo = injectInto(server, injected.fault);
    await this.#options.onStart();
  }

  startNextWith(dump: string): void {
    try {
      checkDump(dump);
    } catch (error) {
      throw new FaultError(error instanceof Error ? error.message : String(error));
    }
    this.#nextDump = dump;
  }

  strike(fault: RpcFault): Undo {
    if (this.#server === undefined)
      throw new FaultError("etcd is stopped, so the fault would have no effect; start etcd first");
    const injected = { fault, undo: injectInto(this.#server, fault) };
    this.#faults.add(injected);
    return () => {
      this.#faults.delete(injected);
      injected.undo();
    };
  }

  async close(): Promise<void> {
    await this.#server?.stop({ graceMs: this.#options.given?.graceMs ?? graceMs });
    this.#server = undefined;
  }
}

/** Injects a fault into what etcd answers, and converts a refused one to a FaultError. */
export function injectInto(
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

/** `endpoints`: those of the last process, whose ports this one has, too. */
function startServer(options: OwnEtcdOptions, endpoints: readonly string[]): Promise<EtcdServer> {
  const { clock, random, folder, wrapCore, mapClientUrls, given } = options;
  const stateFile = join(folder, "etcd.db");
  if (given !== undefined)
    return given.startServer({ clock, wrapCore, mapClientUrls, stateFile, endpoints });
  const port = endpoints[0] === undefined ? options.port : Number(new URL(endpoints[0]).port);
  return startEtcd({
    clock,
    random,
    history: false,
    port,
    stateFile,
    wrapCore,
    mapClientUrls,
    access: etcdAccess,
    ...etcdLimits,
  });
}

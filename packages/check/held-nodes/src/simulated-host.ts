import {
  createSeededRandom,
  createVirtualClock,
  type Random,
  type VirtualClock,
} from "@leaderlab/clock";
import {
  createFakeEnvironment,
  createMemoryFiles,
  createMemoryStore,
  createRestHandler,
  type HostEnvironment,
  type LndConfig,
  loadLndConfig,
  quickKey,
  silentLog,
  type WalletState,
} from "@leaderlab/lnd-node";
import { startHostedNode } from "@leaderlab/lnd-sim";
import type { GatewayHandler, Router } from "@leaderlab/rpc";
import type { StartRecipe } from "./start-recipes.ts";

/** The files and database that a machine has before lnd starts. */
export interface HostContent {
  readonly files: ReadonlyMap<string, Uint8Array>;
  readonly database: ReadonlyMap<string, Buffer>;
}

/** An in-memory machine that runs lnd, with everything that its clients need. */
export interface SimulatedHost extends HostContent {
  readonly config: LndConfig;
  readonly files: Map<string, Uint8Array>;
  readonly clock: VirtualClock;
  readonly router: Router;
  readonly handleRest: GatewayHandler;
  readonly certificate: Uint8Array;
  /** Whether lnd is still in its intended state. A client may have unlocked or stopped it. */
  readonly isHeld: boolean;
  readonly lndState: WalletState;
  readonly isListening: boolean;
  stop(): Promise<void>;
}

export interface SimulatedHostOptions {
  /** The deployment's configuration. The `StartRecipe` overrides the parts that decide the state. */
  readonly config: LndConfig;
  readonly seed: number;
  readonly content: HostContent;
}

/** lnd's image runs as root. */
export const homeDir = "/root";
/** The hostname in the node's certificate. */
export const hostName = "lnd-0";
/** A generous limit, since a start takes less than a second of virtual time. */
const startTimeoutMs = 10_000;

/** Starts lnd, and resolves when it has reached its state. */
export async function startSimulatedHost(
  { reaches, flags }: StartRecipe,
  options: SimulatedHostOptions,
): Promise<SimulatedHost> {
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const random = createSeededRandom(options.seed);
  const { db, cluster, wallet, knobs, chainBackend } = readConfig(flags);
  const config = { ...options.config, db, cluster, wallet, knobs, chainBackend };
  const files = new Map(options.content.files);
  const store = createMemoryStore(options.content.database);
  const certificate = files.get(config.tls.certPath) ?? pemFile("CERTIFICATE", random);
  if (!files.has(config.tls.certPath)) {
    files.set(config.tls.certPath, certificate);
    files.set(config.tls.keyPath, pemFile("EC PRIVATE KEY", random));
  }
  let activeRouter: Router | undefined;
  const machine: HostEnvironment = {
    files: createMemoryFiles(files),
    deriveKey: quickKey,
    abridgesStartup: true,
    acceptsDefaultPassword: true,
    openPorts: async (router) => {
      activeRouter = router;
      const stop = async () => {
        activeRouter = undefined;
      };
      return { rpcAddresses: [], restAddresses: [], stop };
    },
    connectEtcd: () => {
      throw new Error("an in-memory node does not use leader election");
    },
    openLocalStore: async () => store,
  };
  const lnd = await startHostedNode(config, { clock, random, log: silentLog, machine });
  await clock.runUntil(() => lnd.state === reaches, startTimeoutMs);
  const router = activeRouter as unknown as Router;
  return {
    config,
    clock,
    files,
    database: store.entries,
    certificate,
    router,
    handleRest: createRestHandler(router, config.rest.corsOrigins),
    get isHeld() {
      return activeRouter !== undefined && lnd.state === reaches;
    },
    get lndState() {
      return lnd.state;
    },
    get isListening() {
      return activeRouter !== undefined;
    },
    stop: async () => void (await lnd.kill()),
  };
}

/** Creates a fake PEM file. In memory there is no TLS, and clients only compare the bytes. */
export function pemFile(type: "CERTIFICATE" | "EC PRIVATE KEY", random: Random): Uint8Array {
  const text = Buffer.from(random.nextBytes(384)).toString("base64").replace(/.{64}/g, "$&\n");
  return Buffer.from(`-----BEGIN ${type}-----\n${text}-----END ${type}-----\n`);
}

/** Parses lnd's flags for an in-memory machine. Throws for flags that lnd would reject. */
export function readConfig(flags: readonly string[]): LndConfig {
  const environment = { ...createFakeEnvironment({ homeDir, hostName }), fileExists: () => true };
  const outcome = loadLndConfig(flags, environment);
  if (outcome.outcome === "config") return outcome.config;
  throw new Error(outcome.stderr.at(-1) ?? "lnd refuses these flags");
}

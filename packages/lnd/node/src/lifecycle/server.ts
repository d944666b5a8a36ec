import type { Clock, Random } from "@leaderlab/clock";
import type { Endpoint, RouterOptions } from "@leaderlab/rpc";
import type { LndConfig } from "../config/lnd-config.ts";
import type { KeyValueStore } from "../db/key-value-store.ts";
import type { Files } from "../host/files.ts";
import type { HostEnvironment } from "../host/host-environment.ts";
import type { Log } from "../log/log.ts";
import type { LogLevels } from "../log/log-levels.ts";
import type { MiddlewareChain } from "../middleware/middleware-chain.ts";
import type { SimulationOverrides } from "../overrides/simulation-overrides.ts";
import type { StateHub } from "../state/state-hub.ts";
import type { ChannelBackups } from "../wallet/wallet-loader.ts";
import type { MacaroonService } from "./macaroon-service.ts";
import type { ShutdownCause } from "./shutdown-cause.ts";

/**
 * The part of a node that runs once its wallet is unlocked, like lnd's `server`. The life cycle
 * depends only on this interface, which `@leaderlab/lnd-lightning` implements.
 */
export interface Server {
  /**
   * Returns every endpoint that the node serves, given the built-in endpoints (State,
   * WalletUnlocker and Versioner). Called at most once, when the router is first used.
   */
  createEndpoints(builtIn: readonly Endpoint[]): readonly Endpoint[];
  /** Returns extra options for the router. Called together with `createEndpoints`. */
  routerOptions?(): Pick<RouterOptions, "interceptors" | "view">;
  /** @internal Ends the open streams as a graceful shutdown would, but keeps serving. */
  endStreams?(): Promise<void>;
  /** Creates the server's services once the password is known. A rejection makes the node exit. */
  open(wallet: UnlockedWallet): Promise<ServerHooks>;
}

/** Creates the server of one node, before the node opens its ports. */
export type CreateServer = (node: NodeContext) => Server;

/** The parts of a node that its server may use from the start. */
export interface NodeContext {
  readonly config: LndConfig;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly logLevels: LogLevels;
  /** Returns the last lines of the node's log, oldest first. */
  readonly readLog?: () => readonly string[];
  readonly files: Files;
  /** @internal */
  readonly isSettingUp?: HostEnvironment["isSettingUp"];
  /** @internal */
  readonly trackReply?: HostEnvironment["trackReply"];
  /** @internal Whether the database is Postgres, or has a fence and so stands in for it. */
  readonly usesPostgres?: boolean;
  /** @internal */
  readonly heartbeatClock?: HostEnvironment["heartbeatClock"];
  /** @internal */
  readonly chainBackend?: HostEnvironment["chainBackend"];
  readonly middleware: MiddlewareChain;
  readonly hub: Pick<StateHub, "state">;
  readonly overrides: SimulationOverrides;
  /** When the process started, in Unix seconds. */
  readonly startedAt: number;
  /** Begins a graceful shutdown. The first cause decides the exit code. */
  requestShutdown(cause: ShutdownCause): void;
}

/** The resources that the server receives when the wallet is unlocked. */
export interface UnlockedWallet {
  readonly store: KeyValueStore;
  /** The seed's 16 bytes of entropy, from which every key is derived. */
  readonly entropy: Uint8Array;
  readonly macaroons: MacaroonService;
  /** The backups that came with InitWallet or UnlockWallet, if any. */
  readonly channelBackups: ChannelBackups | undefined;
  /** Resolves when the server has started, which is after the node accepts its first calls. */
  readonly serverStarted: Promise<void>;
  /** Aborts when the node begins to shut down. */
  readonly signal: AbortSignal;
}

/** The callbacks that the life cycle invokes after `Server.open`. */
export interface ServerHooks {
  /** Awaited before the wallet starts: before UNLOCKED, or in that state before lnd 0.22. A rejection makes the node exit. */
  connect?(): Promise<void> | undefined;
  /** Called just before the node enters SERVER_ACTIVE. If it throws, the node exits. */
  onStarting?(): void;
  /** Called just after the node has entered SERVER_ACTIVE. */
  onServing?(): void;
  /** Called during a graceful shutdown of a started server, while the database is still open. */
  onStopping?(): Promise<void>;
  /** Called next, also if the server never started. The ports close only after it has resolved. */
  onStopped?(): Promise<void>;
}

/** Creates a server that adds nothing to the built-in services. */
export const createEmptyServer: CreateServer = () => ({
  createEndpoints: (builtIn) => builtIn,
  open: async () => ({}),
});

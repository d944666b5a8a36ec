import type { Clock, Random } from "@leaderlab/clock";
import type { EtcdClient } from "@leaderlab/election-core";
import type { Router } from "@leaderlab/rpc";
import type { EtcdBackendConfig, LndConfig } from "../config/lnd-config.ts";
import type { DeriveKey } from "../crypto/derive-key.ts";
import type { DatabaseFence } from "../db/database-fence.ts";
import type { KeyValueStore } from "../db/key-value-store.ts";
import type { LocalStoreDeps } from "../db/open-local-store.ts";
import type { LeaderCheckEvent } from "../leader/health-check.ts";
import type { Log } from "../log/log.ts";
import type { Files } from "./files.ts";
import type { CreateCertificate } from "./tls-files.ts";

/** Returns a source that always gives the same bytes for the same purpose, such as `wallet`. */
export type FixedRandom = (purpose: string) => Pick<Random, "nextBytes">;

/** A chain backend that can be stopped, such as a lab's bitcoind. */
export interface ChainBackendLink {
  /** The address of its JSON-RPC, as `HOST:PORT`. */
  readonly address: string;
  readonly isDown: boolean;
  /** How often it has gone down. */
  readonly outageCount: number;
  /** Resolves once it is in this state. Rejects with the signal's reason. */
  waitUntil(state: "up" | "down", signal: AbortSignal): Promise<void>;
}

/** Calculates the latency of a simulated link to etcd, without sending requests over it. */
export interface SimulatedLink {
  /**
   * Returns the milliseconds that faults currently add to each round trip, or undefined if a fault
   * makes that vary.
   */
  getAddedDelayMs(): number | undefined;
  /** Returns how many milliseconds the next `count` round trips would have taken. */
  timeRoundTrips(count: number): number;
}

/**
 * The machine that a node runs on, with its files, ports and connections. `thisMachine` is the real
 * machine. A simulation supplies an in-memory one that never waits for a socket, a disk or a
 * thread.
 */
export interface HostEnvironment {
  readonly files: Files;
  /** Derives keys from passwords. Slow on a real machine, and instant in a simulation. */
  readonly deriveKey: DeriveKey;
  /**
   * Saves CPU time in searches and long simulations. Once a step of the startup has made one fast
   * read, a delay replaces its other reads, so a fault that begins during that delay is only
   * noticed by the next step. A new wallet stores a single address. Default: false.
   */
  readonly abridgesStartup?: boolean | undefined;
  /**
   * Times the reads from etcd that an abridged startup skips. Default: a millisecond each.
   * @internal
   */
  readonly etcdLink?: SimulatedLink | undefined;
  /**
   * Whether a lab is still being set up. No app sees that start, so it may take shortcuts.
   * @internal
   */
  readonly isSettingUp?: (() => boolean) | undefined;
  /**
   * Whether the database is Postgres or the user's etcd, whose limits the lab's setup must meet.
   * @internal
   */
  readonly hasExternalDatabase?: boolean | undefined;
  /**
   * Whether `hello` unlocks a wallet from `--noseedbackup`, which lnd refuses. It lets such a wallet
   * stand in for one that has a password.
   * @internal
   */
  readonly acceptsDefaultPassword?: boolean | undefined;
  /**
   * Whether nobody times the node's start, so that it can skip the delays and reads that stand for
   * lnd's work, and reuse derived keys.
   * @internal
   */
  readonly startsQuickly?: (() => boolean) | undefined;
  /**
   * Calls `onSent` when the node's next reply to `peer` has passed the lab's links and proxy, and
   * never if they drop it. Default: a reply is sent at once.
   * @internal
   */
  readonly trackReply?: ((peer: string, onSent: () => void) => void) | undefined;
  /**
   * The clock of the process's keep-alives and periodic checks, which a lab suspends while it skips
   * ahead. Default: the process's own clock.
   * @internal
   */
  readonly heartbeatClock?: Clock | undefined;
  /**
   * The fence in front of the database that `openLocalStore` opens. Default: none.
   * @internal
   */
  readonly fence?: DatabaseFence | undefined;
  /**
   * Awaited before the node connects to etcd. It simulates a watchdog that has not started lnd yet.
   * @internal
   */
  readonly beforeElection?: ((signal: AbortSignal) => Promise<void>) | undefined;
  /**
   * Returns the source of the bytes for one of a new node's secrets, so that a lab can give it the
   * same identity and credentials each time. Default: they are random.
   * @internal
   */
  readonly fixedRandom?: FixedRandom | undefined;
  /**
   * Awaited when an unlock has written or deleted the node's macaroon files. `isRevocation` is true if
   * a password change has deleted the earlier ones.
   * @internal
   */
  readonly onMacaroonsChanged?: ((isRevocation: boolean) => Promise<void>) | undefined;
  /**
   * The node's chain backend. Default: it is always up.
   * @internal
   */
  readonly chainBackend?: ChainBackendLink | undefined;
  /** Is told of each step of the node's leader check, for a simulation's trace. */
  readonly onLeaderCheck?: ((event: LeaderCheckEvent) => void) | undefined;
  /**
   * Serves the router on the configured addresses. Rejects with a `ListenError` if one is
   * unavailable.
   */
  openPorts(router: Router, options: OpenPortsOptions): Promise<OpenPorts>;
  /**
   * Creates an etcd client that connects on its first call. Throws an `EtcdSettingsError` for
   * invalid settings. `purpose` is set for the elector's client, and not for those of the database.
   * The elector passes its own deadlines, so its client must have no request timeout.
   */
  connectEtcd(
    config: EtcdBackendConfig,
    endpoints: readonly string[],
    clock: Clock,
    purpose?: "election",
  ): EtcdConnection;
  /**
   * Opens the database for `--db.backend=bolt` or `postgres`. Without it, the node supports only
   * etcd.
   */
  openLocalStore?(config: LndConfig, deps: LocalStoreDeps): Promise<KeyValueStore>;
}

/** Options of `HostEnvironment.openPorts`. */
export interface OpenPortsOptions {
  readonly config: Pick<LndConfig, "rpc" | "rest" | "tls" | "release">;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** Supplies a certificate if the node has none. Default: generates a new one. */
  readonly createCertificate?: CreateCertificate;
}

/** The node's open ports. */
export interface OpenPorts {
  /** The address of each gRPC listener, such as `127.0.0.1:10009`. */
  readonly rpcAddresses: readonly string[];
  readonly restAddresses: readonly string[];
  /** Drops every connection and closes the ports, REST first, as lnd does. */
  stop(): Promise<void>;
}

/** A node's etcd client. */
export interface EtcdConnection extends EtcdClient {
  /** Logs in, so that a wrong password is reported early. Does nothing if no user is configured. */
  authenticate(signal?: AbortSignal): Promise<void>;
  /** Closes the connections. Pending and later calls fail with CANCELLED. */
  close(): void;
}

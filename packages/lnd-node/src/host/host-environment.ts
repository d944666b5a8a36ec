import type { Clock, Random } from "@leaderlab/clock";
import type { EtcdClient } from "@leaderlab/election";
import type { Router } from "@leaderlab/rpc";
import type { EtcdBackendConfig, LndConfig } from "../config/lnd-config.ts";
import type { DeriveKey } from "../crypto/derive-key.ts";
import type { KeyValueStore } from "../db/key-value-store.ts";
import type { LocalStoreParts } from "../db/open-local-store.ts";
import type { Log } from "../log/log.ts";
import type { Files } from "./files.ts";
import type { CreateCertificate } from "./tls-files.ts";

/**
 * The machine that a node runs on, besides clock and randomness: `thisMachine` is the real one; in a simulation nothing
 * waits for a socket, a disk or a thread.
 */
export interface HostEnvironment {
  readonly files: Files;
  /** Takes real time on this machine, and none in a simulation. */
  readonly deriveKey: DeriveKey;
  /** Serves the router on the configured addresses. Rejects with ListenError when one is not available. */
  openPorts(router: Router, options: OpenPortsOptions): Promise<OpenPorts>;
  /** Throws EtcdSettingsError for invalid settings. Connects at the first call. */
  connectEtcd(
    config: EtcdBackendConfig,
    endpoints: readonly string[],
    clock: Clock,
  ): EtcdConnection;
  /** Opens the database of `--db.backend=bolt` or `postgres`. If absent, the node only supports etcd. */
  openLocalStore?(config: LndConfig, parts: LocalStoreParts): Promise<KeyValueStore>;
}

/** What opening ports needs. */
export interface OpenPortsOptions {
  readonly config: Pick<LndConfig, "rpc" | "rest" | "tls">;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** For a node without a certificate; default: a new one. */
  readonly createCertificate?: CreateCertificate;
}

/** The node's open ports. */
export interface OpenPorts {
  /** `127.0.0.1:10009`, one for each listener. */
  readonly rpcAddresses: readonly string[];
  readonly restAddresses: readonly string[];
  /** Cuts every connection and closes the ports, REST first, as lnd does. */
  stop(): Promise<void>;
}

/** A node's client of etcd. */
export interface EtcdConnection extends EtcdClient {
  /** Logs in, so that a wrong password is reported before the first call; has no effect without a user. */
  authenticate(signal?: AbortSignal): Promise<void>;
  /** Ends every call and stream (CANCELLED) and closes the connections. Later calls reject the same way. */
  close(): void;
}

/** @deprecated Use `HostEnvironment`. */
export interface Surroundings extends Omit<HostEnvironment, "deriveKey"> {
  /** @deprecated Use `deriveKey`. */
  readonly stretchSecret: DeriveKey;
}

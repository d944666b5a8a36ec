import { goDirOfPath, goJoinPath, toMs } from "@leaderlab/golang";
import { sessionTtlSeconds } from "@leaderlab/lnd-timing";
import { configTexts } from "../errors/config-texts.ts";
import type { DebugLevels } from "../log/debug-level.ts";
import { hasChange } from "../versions/version-changes.ts";
import { announcedFeatures } from "./announced-features.ts";
import type { ChainBackend } from "./chain-backend.ts";
import {
  type ChannelSettings,
  readChannelSettings,
  readExternalAddresses,
  readPeerPorts,
} from "./channel-settings.ts";
import { cleanAndExpandPath } from "./clean-path.ts";
import { ConfigError } from "./config-error.ts";
import type { FlagValues } from "./flag-values.ts";
import { maxFolderBytes } from "./folder-limits.ts";
import { type LagConfig, readLagConfig } from "./lag-config.ts";
import type { ListenAddress } from "./listen-address.ts";
import type { LndEnvironment } from "./lnd-environment.ts";
import type { LndRelease } from "./lnd-release.ts";
import { type MiddlewareConfig, readMiddlewareConfig } from "./middleware-config.ts";
import { getCoinType, type Network } from "./network.ts";
import { type OverrideSettings, readOverrides } from "./override-settings.ts";
import { type PaymentConfig, readPaymentConfig } from "./payment-config.ts";
import type { ValidatedSettings } from "./validate-config.ts";

/** The defaults that grpc-go substitutes for 0. */
const grpcDefaults = { intervalMs: 7_200_000, timeoutMs: 20_000, minIntervalMs: 300_000 } as const;

/** How often a health check runs, and when it counts as failed. */
export interface HealthCheckConfig {
  readonly intervalMs: number;
  /** How many attempts may fail in a row. 0 disables the check. */
  readonly attempts: number;
  readonly timeoutMs: number;
  readonly backoffMs: number;
}

/** Where the macaroon files are written. No flag sets the path of `invoices`. */
export interface MacaroonPaths {
  readonly admin: string;
  readonly readonly: string;
  readonly invoice: string;
  readonly invoices: string;
  readonly router: string;
  readonly signer: string;
  readonly walletkit: string;
  readonly chainnotifier: string;
}

/** How to connect to etcd. */
export interface EtcdBackendConfig {
  /**
   * `--db.etcd.host`. The database splits the value at commas, but the elector does not.
   */
  readonly host: string;
  /** The user name, or empty to connect without authentication. */
  readonly user: string;
  readonly password: string;
  readonly namespace: string;
  readonly disableTls: boolean;
  /**
   * The client certificate, or empty for none. lnd expands neither `~` nor variables in this path.
   */
  readonly certFile: string;
  readonly keyFile: string;
  readonly insecureSkipVerify: boolean;
}

/** The values of `--db.backend`. */
export type DatabaseBackend = "bolt" | "etcd" | "postgres" | "sqlite";

/**
 * A node's configuration, as `parseLndConfig` returns it. Paths may be relative to the working
 * directory.
 */
export interface LndConfig {
  /** `--sim.strict`: reject everything that a real lnd rejects. */
  readonly strict: boolean;
  /** `--sim.version`: the lnd release to simulate. Default: the newest. */
  readonly release: LndRelease;
  readonly middleware: MiddlewareConfig;
  /**
   * The initial values of the `--sim.*` overrides. They can be changed while the node runs.
   */
  readonly knobs: OverrideSettings;
  /**
   * `--sim.lightning-network`: a folder through which nodes in different processes pay each other,
   * or empty for none.
   */
  readonly lightningNetworkDir: string;
  readonly network: Network;
  /** The BIP 44 coin type in key paths: 0 on mainnet, otherwise 1. */
  readonly coinType: 0 | 1;
  /** `--bitcoin.node`. Default: `nochainbackend`. */
  readonly chainBackend: ChainBackend;
  /** The feature bits that the node announces, which depend on the `--protocol.*` flags. */
  readonly features: readonly number[];
  /** `--accept-keysend` */
  readonly acceptsKeysend: boolean;
  readonly payments: PaymentConfig;
  readonly channelSettings: ChannelSettings;
  /** `--externalip`, as `HOST:PORT`. */
  readonly externalAddresses: readonly string[];
  /** `--sim.lag`. Default: nothing lags. */
  readonly lag: LagConfig | undefined;
  /** `--sim.kdf-time`, in milliseconds. Without it, the node starts as quickly as it can. */
  readonly kdfMs: number | undefined;
  /** The ports of `--listen`. Default: none. */
  readonly peerPorts: readonly number[];
  /** `--invoices.holdexpirydelta` */
  readonly holdExpiryDelta: number;
  readonly alias: string;
  readonly color: string;
  readonly debugLevels: DebugLevels;
  readonly lndDir: string;
  readonly dataDir: string;
  /** `<dataDir>/chain/bitcoin/<network>`, which holds the wallet and the macaroons. */
  readonly networkDir: string;
  /** The folders that lnd creates at startup with mode 0700, in order. */
  readonly folders: readonly string[];
  readonly rpc: {
    readonly listeners: readonly ListenAddress[];
    /** The idle time after which a gRPC client is pinged, and how long it may take to respond. */
    readonly keepalive: { readonly intervalMs: number; readonly timeoutMs: number };
    /** How often gRPC clients may ping, and whether they may do so without an open call. */
    readonly pings: { readonly minIntervalMs: number; readonly permitWithoutStream: boolean };
  };
  readonly rest: {
    /** The REST addresses. Empty with `--norest`. */
    readonly listeners: readonly ListenAddress[];
    readonly isTls: boolean;
    /** The origins that CORS allows, or `*` for any. */
    readonly corsOrigins: readonly string[];
    /** The interval between WebSocket pings. 0 disables them. */
    readonly wsPingIntervalMs: number;
    readonly wsPongWaitMs: number;
    readonly httpHeaderTimeoutMs: number;
  };
  readonly tls: {
    readonly certPath: string;
    readonly keyPath: string;
    readonly extraIps: readonly string[];
    readonly extraDomains: readonly string[];
    /** Whether to regenerate the certificate when the configured names have changed. */
    readonly autoRefresh: boolean;
    /** Whether to leave the host name and interface addresses out of the certificate. */
    readonly disableAutofill: boolean;
    readonly certDurationMs: number;
  };
  readonly macaroons: { readonly isEnabled: boolean; readonly paths: MacaroonPaths };
  readonly wallet: {
    /** Whether to create and unlock a wallet automatically, without showing its seed. */
    readonly noSeedBackup: boolean;
    /** The file with the wallet password, or empty to wait for a WalletUnlocker call. */
    readonly unlockPasswordFile: string;
    readonly unlockAllowCreate: boolean;
  };
  readonly db: {
    readonly backend: DatabaseBackend;
    readonly etcd: EtcdBackendConfig;
    /** Options of the bolt backend. */
    readonly bolt: {
      /** How long to wait for another process to release the database. 0 waits forever. */
      readonly lockTimeoutMs: number;
    };
    readonly postgres: {
      readonly dsn: string;
      /** The statement timeout. 0 disables it. */
      readonly timeoutMs: number;
      readonly maxConnections: number;
      /** `--db.use-native-sql`. Default: false. */
      readonly usesNativeSql: boolean;
      /** `--db.postgres.skipmigrations`. Default: false. */
      readonly skipsMigrations: boolean;
      /** How often the node reads its channels in the background. Default: one minute. */
      readonly channelSampleIntervalMs: number;
    };
  };
  readonly cluster: {
    readonly enableLeaderElection: boolean;
    readonly etcdElectionPrefix: string;
    readonly id: string;
    readonly leaderSessionTtlSeconds: number;
  };
  readonly leaderCheck: HealthCheckConfig;
  /** @internal The health check of the chain backend. */
  readonly chainCheck: HealthCheckConfig;
  /**
   * Set if the host gives its nodes one database in place of their own files.
   * @internal
   */
  readonly isDatabaseShared?: boolean;
  /**
   * The flags that this configuration was parsed from, which GetDebugInfo reports.
   * @internal
   */
  readonly flagValues: FlagValues;
}

function readNetworkDir(values: FlagValues, environment: LndEnvironment): string {
  const flag = "sim.lightning-network";
  const folder = cleanAndExpandPath(values.get(flag), environment);
  if (Buffer.byteLength(folder) <= maxFolderBytes) return folder;
  const reason = `the path must be at most ${maxFolderBytes} bytes, because it holds unix sockets`;
  throw new ConfigError(configTexts.simulation(flag, folder, reason));
}

/**
 * Builds the configuration from validated flag values. Mirrors: the path handling in lnd
 * ValidateConfig.
 */
export function buildLndConfig(
  values: FlagValues,
  validated: ValidatedSettings,
  environment: LndEnvironment,
): LndConfig {
  const { network } = validated;
  const ttlSeconds = values.get("cluster.leader-session-ttl");
  return {
    strict: values.get("sim.strict"),
    middleware: readMiddlewareConfig(values),
    release: values.release,
    knobs: readOverrides(values),
    lightningNetworkDir: readNetworkDir(values, environment),
    network,
    coinType: getCoinType(network),
    chainBackend: values.isSet("bitcoin.node")
      ? (values.get("bitcoin.node") as ChainBackend)
      : "nochainbackend",
    features: announcedFeatures(values),
    payments: readPaymentConfig(values),
    acceptsKeysend: values.get("accept-keysend"),
    channelSettings: readChannelSettings(values),
    externalAddresses: readExternalAddresses(values),
    lag: readLagConfig(values),
    kdfMs: values.isSet("sim.kdf-time") ? toMs(values.get("sim.kdf-time")) : undefined,
    peerPorts: readPeerPorts(values),
    holdExpiryDelta: values.get("invoices.holdexpirydelta"),
    alias: values.get("alias"),
    color: values.get("color"),
    debugLevels: validated.debugLevels,
    ...buildPaths(values, network, environment),
    rpc: buildRpc(values, validated),
    rest: {
      listeners: validated.restListeners,
      isTls: !values.get("no-rest-tls"),
      corsOrigins: values.get("restcors"),
      wsPingIntervalMs: toMs(values.get("ws-ping-interval")),
      wsPongWaitMs: toMs(values.get("ws-pong-wait")),
      httpHeaderTimeoutMs: toMs(values.get("http-header-timeout")),
    },
    wallet: {
      noSeedBackup: values.get("noseedbackup"),
      unlockPasswordFile: cleanAndExpandPath(
        values.get("wallet-unlock-password-file"),
        environment,
      ),
      unlockAllowCreate: values.get("wallet-unlock-allow-create"),
    },
    db: buildDatabase(values),
    cluster: {
      enableLeaderElection: values.get("cluster.enable-leader-election"),
      etcdElectionPrefix: values.get("cluster.etcd-election-prefix"),
      id: values.isSet("cluster.id") ? values.get("cluster.id") : environment.hostName,
      leaderSessionTtlSeconds: sessionTtlSeconds(ttlSeconds),
    },
    leaderCheck: {
      ...readHealthCheck(values, "leader"),
      ...(!hasChange(values.release, "leaderCheck") && { attempts: 0 }),
    },
    chainCheck: readHealthCheck(values, "chainbackend"),
    flagValues: values,
  };
}

function buildDatabase(values: FlagValues): LndConfig["db"] {
  return {
    backend: values.get("db.backend") as DatabaseBackend,
    etcd: {
      host: values.get("db.etcd.host"),
      user: values.get("db.etcd.user"),
      password: values.get("db.etcd.pass"),
      namespace: values.get("db.etcd.namespace"),
      disableTls: values.get("db.etcd.disabletls"),
      certFile: values.get("db.etcd.cert_file"),
      keyFile: values.get("db.etcd.key_file"),
      insecureSkipVerify: values.get("db.etcd.insecure_skip_verify"),
    },
    bolt: { lockTimeoutMs: toMs(values.get("db.bolt.dbtimeout")) },
    postgres: {
      dsn: values.get("db.postgres.dsn"),
      timeoutMs: toMs(values.get("db.postgres.timeout")),
      maxConnections: values.get("db.postgres.maxconnections"),
      usesNativeSql: values.get("db.use-native-sql"),
      skipsMigrations: values.get("db.postgres.skipmigrations"),
      channelSampleIntervalMs: toMs(values.get("chan-status-sample-interval")),
    },
  };
}

type Paths = Pick<LndConfig, "lndDir" | "dataDir" | "networkDir" | "folders" | "tls" | "macaroons">;

function buildPaths(values: FlagValues, network: Network, environment: LndEnvironment): Paths {
  const join = goJoinPath;
  const clean = (path: string) => cleanAndExpandPath(path, environment);
  const lndDir = clean(values.get("lnddir"));
  // A custom lnddir overrides the flags for the files inside it, even if those are set.
  const isCustomDir = lndDir !== environment.appDir("lnd");
  const dataDir = isCustomDir ? join(lndDir, "data") : clean(values.get("datadir"));
  const networkDir = join(dataDir, "chain", "bitcoin", network);
  const certPath = isCustomDir ? join(lndDir, "tls.cert") : clean(values.get("tlscertpath"));
  const keyPath = isCustomDir ? join(lndDir, "tls.key") : clean(values.get("tlskeypath"));
  const orInNetworkDir = (path: string, name: string) =>
    path === "" ? join(networkDir, name) : path;
  const paths: MacaroonPaths = {
    admin: orInNetworkDir(clean(values.get("adminmacaroonpath")), "admin.macaroon"),
    readonly: orInNetworkDir(clean(values.get("readonlymacaroonpath")), "readonly.macaroon"),
    invoice: orInNetworkDir(clean(values.get("invoicemacaroonpath")), "invoice.macaroon"),
    invoices: join(networkDir, "invoices.macaroon"),
    router: orInNetworkDir(values.get("routerrpc.routermacaroonpath"), "router.macaroon"),
    signer: orInNetworkDir(values.get("signrpc.signermacaroonpath"), "signer.macaroon"),
    walletkit: orInNetworkDir(values.get("walletrpc.walletkitmacaroonpath"), "walletkit.macaroon"),
    chainnotifier: orInNetworkDir(
      values.get("chainrpc.notifiermacaroonpath"),
      "chainnotifier.macaroon",
    ),
  };
  const files = [certPath, keyPath, paths.admin, paths.readonly, paths.invoice];
  return {
    lndDir,
    dataDir,
    networkDir,
    folders: [...new Set([lndDir, dataDir, networkDir, ...files.map((file) => goDirOfPath(file))])],
    tls: {
      certPath,
      keyPath,
      extraIps: values.get("tlsextraip"),
      extraDomains: values.get("tlsextradomain"),
      autoRefresh: values.get("tlsautorefresh"),
      disableAutofill: values.get("tlsdisableautofill"),
      certDurationMs: toMs(values.get("tlscertduration")),
    },
    macaroons: { isEnabled: !values.get("no-macaroons"), paths },
  };
}

function buildRpc(values: FlagValues, validated: ValidatedSettings): LndConfig["rpc"] {
  return {
    listeners: validated.rpcListeners,
    keepalive: {
      intervalMs: toMs(values.get("grpc.server-ping-time")) || grpcDefaults.intervalMs,
      timeoutMs: toMs(values.get("grpc.server-ping-timeout")) || grpcDefaults.timeoutMs,
    },
    pings: {
      minIntervalMs: toMs(values.get("grpc.client-ping-min-wait")) || grpcDefaults.minIntervalMs,
      permitWithoutStream: values.get("grpc.client-allow-ping-without-stream"),
    },
  };
}

/** Returns whether a database runs on a server, which the nodes of a cluster can share. */
export function isRemoteBackend(backend: DatabaseBackend): boolean {
  return backend === "etcd" || backend === "postgres";
}

function readHealthCheck(values: FlagValues, name: "leader" | "chainbackend"): HealthCheckConfig {
  return {
    intervalMs: toMs(values.get(`healthcheck.${name}.interval`)),
    attempts: values.get(`healthcheck.${name}.attempts`),
    timeoutMs: toMs(values.get(`healthcheck.${name}.timeout`)),
    backoffMs: toMs(values.get(`healthcheck.${name}.backoff`)),
  };
}

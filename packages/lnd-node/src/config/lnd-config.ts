import { goDirOfPath, goJoinPath, toMs } from "@leaderlab/golang";
import { sessionTtlSeconds } from "@leaderlab/lnd-timing";
import { configTexts } from "../errors/config-texts.ts";
import type { DebugLevels } from "../log/debug-level.ts";
import { announcedFeatures } from "./announced-features.ts";
import type { ChainBackend } from "./chain-backend.ts";
import {
  type ChannelSettings,
  readChannelSettings,
  readExternalAddresses,
} from "./channel-settings.ts";
import { cleanAndExpandPath } from "./clean-path.ts";
import { ConfigError } from "./config-error.ts";
import type { FlagValues } from "./flag-values.ts";
import { maxFolderBytes } from "./folder-limits.ts";
import type { ListenAddress } from "./listen-address.ts";
import type { LndEnvironment } from "./lnd-environment.ts";
import { type FlagName, lndFlagRows } from "./lnd-flags.ts";
import type { LndRelease } from "./lnd-release.ts";
import { type MiddlewareConfig, readMiddlewareConfig } from "./middleware-config.ts";
import { coinTypeOf, type Network } from "./network.ts";
import type { OverrideSettings } from "./override-settings.ts";
import { readOverrides } from "./override-settings.ts";
import { type PaymentConfig, readPaymentConfig } from "./payment-config.ts";
import { readRelease } from "./read-release.ts";
import type { CheckedSettings } from "./validate-config.ts";

/** The value that grpc-go uses for 0. */
const grpcDefaults = { intervalMs: 7_200_000, timeoutMs: 20_000, minIntervalMs: 300_000 } as const;

/** How often a check runs, and when it counts as failed. */
export interface HealthCheckConfig {
  readonly intervalMs: number;
  /** 0: no checks. */
  readonly attempts: number;
  readonly timeoutMs: number;
  readonly backoffMs: number;
}

/** Where the macaroon files are written. The macaroons of the invoices subserver have no flag of their own. */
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

/** How to reach etcd. */
export interface EtcdBackendConfig {
  /** Unchanged: the elector uses it as one address, only the database splits it at commas. */
  readonly host: string;
  /** Empty: without authentication. */
  readonly user: string;
  readonly password: string;
  readonly namespace: string;
  readonly disableTls: boolean;
  /** Empty, or relative to the working directory; lnd expands neither `~` nor variables here. */
  readonly certFile: string;
  readonly keyFile: string;
  readonly insecureSkipVerify: boolean;
}

/** The databases that lnd has. */
export type DatabaseBackend = "bolt" | "etcd" | "postgres" | "sqlite";

/** Everything that a node needs before it starts. Paths may be relative to the working directory. */
export interface LndConfig {
  /** `--sim.strict` */
  readonly strict: boolean;
  /** `--sim.version`; without it, master. */
  readonly release?: LndRelease;
  readonly middleware?: MiddlewareConfig;
  /** The `--sim.…` flags that can be changed while the node runs. */
  readonly knobs: OverrideSettings;
  /** A folder in which other processes' nodes are found for payments; empty: none. */
  readonly lightningNetworkDir: string;
  readonly network: Network;
  /** The coin type in key paths. */
  readonly coinType: 0 | 1;
  /** Without one, and without `--sim.strict`, the backend that needs no chain. */
  readonly chainBackend: ChainBackend;
  /** The feature bits that the node announces. */
  readonly features?: readonly number[];
  /** `--accept-keysend` */
  readonly acceptsKeysend: boolean;
  readonly payments?: PaymentConfig;
  /** `--bitcoin.defaultchanconfs`; 0: as many as lnd wants for a channel's size. */
  readonly channelConfirmations: number;
  readonly channelSettings?: ChannelSettings;
  /** `--externalip`, as `HOST:PORT`. */
  readonly externalAddresses?: readonly string[];
  /** `--invoices.holdexpirydelta` */
  readonly holdExpiryDelta: number;
  readonly alias: string;
  readonly color: string;
  readonly debugLevels: DebugLevels;
  readonly lndDir: string;
  readonly dataDir: string;
  /** `<dataDir>/chain/bitcoin/<network>`, with the wallet and the macaroons. */
  readonly networkDir: string;
  /** Every folder that lnd creates before it starts, with mode 0700, in its order. */
  readonly folders: readonly string[];
  readonly rpc: {
    readonly listeners: readonly ListenAddress[];
    /** When a silent gRPC client is pinged, and how long it may take to respond. */
    readonly keepalive: { readonly intervalMs: number; readonly timeoutMs: number };
    /** How often gRPC clients may ping, and whether also without an open call. */
    readonly pings: { readonly minIntervalMs: number; readonly permitWithoutStream: boolean };
  };
  readonly rest: {
    /** None with `--norest`. */
    readonly listeners: readonly ListenAddress[];
    readonly isTls: boolean;
    /** Origins from which browsers may call; `*` for any. */
    readonly corsOrigins: readonly string[];
    /** 0: no pings. */
    readonly wsPingIntervalMs: number;
    readonly wsPongWaitMs: number;
    readonly httpHeaderTimeoutMs: number;
  };
  readonly tls: {
    readonly certPath: string;
    readonly keyPath: string;
    readonly extraIps: readonly string[];
    readonly extraDomains: readonly string[];
    /** Create a new certificate when the configured names have changed. */
    readonly autoRefresh: boolean;
    /** Omit the host name and the interfaces' addresses. */
    readonly disableAutofill: boolean;
    readonly certDurationMs: number;
  };
  readonly macaroons: { readonly isEnabled: boolean; readonly paths: MacaroonPaths };
  readonly wallet: {
    /** Create and open a wallet without showing its seed. */
    readonly noSeedBackup: boolean;
    /** Empty: wait for the WalletUnlocker. */
    readonly unlockPasswordFile: string;
    readonly unlockAllowCreate: boolean;
  };
  readonly db: {
    readonly backend: DatabaseBackend;
    readonly etcd: EtcdBackendConfig;
    /** Without it, lnd's defaults. */
    readonly bolt?: {
      /** How long to wait while another process has the database open; 0: forever. */
      readonly lockTimeoutMs: number;
    };
    readonly postgres: {
      readonly dsn: string;
      /** 0: no limit. */
      readonly timeoutMs: number;
      readonly maxConnections: number;
    };
  };
  readonly cluster: {
    readonly enableLeaderElection: boolean;
    readonly etcdElectionPrefix: string;
    readonly id: string;
    readonly leaderSessionTtlSeconds: number;
  };
  readonly leaderCheck: HealthCheckConfig;
}

/** An `LndConfig` with its optional Lightning settings filled in, as the parser returns it. */
export type ResolvedLndConfig = LndConfig &
  Required<Pick<LndConfig, "features" | "payments" | "channelSettings" | "externalAddresses">>;

function readNetworkDir(values: FlagValues, environment: LndEnvironment): string {
  const flag = "sim.lightning-network";
  const folder = cleanAndExpandPath(values.get(flag), environment);
  if (Buffer.byteLength(folder) <= maxFolderBytes) return folder;
  const reason = `the path of a socket's folder has at most ${maxFolderBytes} bytes`;
  throw new ConfigError(configTexts.simulation(flag, folder, reason));
}

/** The configuration for validated values. Mirrors: lnd ValidateConfig, where it completes paths. */
export function buildLndConfig(
  values: FlagValues,
  checked: CheckedSettings,
  environment: LndEnvironment,
): ResolvedLndConfig {
  const { network } = checked;
  const ttlSeconds = values.get("cluster.leader-session-ttl");
  const config: ResolvedLndConfig = {
    strict: values.get("sim.strict"),
    middleware: readMiddlewareConfig(values),
    release: readRelease(values, environment),
    knobs: readOverrides(values),
    lightningNetworkDir: readNetworkDir(values, environment),
    network,
    coinType: coinTypeOf(network),
    chainBackend: values.isSet("bitcoin.node")
      ? (values.get("bitcoin.node") as ChainBackend)
      : "nochainbackend",
    features: announcedFeatures(values),
    payments: readPaymentConfig(values),
    acceptsKeysend: values.get("accept-keysend"),
    channelConfirmations: values.get("bitcoin.defaultchanconfs"),
    channelSettings: readChannelSettings(values),
    externalAddresses: readExternalAddresses(values),
    holdExpiryDelta: values.get("invoices.holdexpirydelta"),
    alias: values.get("alias"),
    color: values.get("color"),
    debugLevels: checked.debugLevels,
    ...buildPaths(values, network, environment),
    rpc: buildRpc(values, checked),
    rest: {
      listeners: checked.restListeners,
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
      intervalMs: toMs(values.get("healthcheck.leader.interval")),
      attempts: values.get("healthcheck.leader.attempts"),
      timeoutMs: toMs(values.get("healthcheck.leader.timeout")),
      backoffMs: toMs(values.get("healthcheck.leader.backoff")),
    },
  };
  flagValues.set(config, values);
  return config;
}

/** The flags behind each configuration. */
const flagValues = new WeakMap<LndConfig, FlagValues>();
const secretFlag = /pass|dsn|pw$|macaroonrootkey/i;

/** Every flag with its value as text, without passwords. */
export function describeFlags(config: LndConfig): Readonly<Record<string, string>> {
  const values = flagValues.get(config);
  if (values === undefined) return {};
  return Object.fromEntries(
    lndFlagRows.map(({ name }) => {
      const value = values.get(name as FlagName);
      const text = Array.isArray(value) ? `[${value.join(" ")}]` : String(value ?? "");
      return [name, secretFlag.test(name) && text !== "" ? "[redacted]" : text];
    }),
  );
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
    },
  };
}

type Paths = Pick<LndConfig, "lndDir" | "dataDir" | "networkDir" | "folders" | "tls" | "macaroons">;

function buildPaths(values: FlagValues, network: Network, environment: LndEnvironment): Paths {
  const join = goJoinPath;
  const clean = (path: string) => cleanAndExpandPath(path, environment);
  const lndDir = clean(values.get("lnddir"));
  // A custom folder overrides the flags for the files in it, even when they are given too.
  const isOwn = lndDir !== environment.appDir("lnd");
  const dataDir = isOwn ? join(lndDir, "data") : clean(values.get("datadir"));
  const networkDir = join(dataDir, "chain", "bitcoin", network);
  const certPath = isOwn ? join(lndDir, "tls.cert") : clean(values.get("tlscertpath"));
  const keyPath = isOwn ? join(lndDir, "tls.key") : clean(values.get("tlskeypath"));
  const orIn = (path: string, name: string) => (path === "" ? join(networkDir, name) : path);
  const paths: MacaroonPaths = {
    admin: orIn(clean(values.get("adminmacaroonpath")), "admin.macaroon"),
    readonly: orIn(clean(values.get("readonlymacaroonpath")), "readonly.macaroon"),
    invoice: orIn(clean(values.get("invoicemacaroonpath")), "invoice.macaroon"),
    invoices: join(networkDir, "invoices.macaroon"),
    router: orIn(values.get("routerrpc.routermacaroonpath"), "router.macaroon"),
    signer: orIn(values.get("signrpc.signermacaroonpath"), "signer.macaroon"),
    walletkit: orIn(values.get("walletrpc.walletkitmacaroonpath"), "walletkit.macaroon"),
    chainnotifier: orIn(values.get("chainrpc.notifiermacaroonpath"), "chainnotifier.macaroon"),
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

function buildRpc(values: FlagValues, checked: CheckedSettings): LndConfig["rpc"] {
  return {
    listeners: checked.rpcListeners,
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

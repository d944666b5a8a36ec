import { formatGoDuration } from "@leaderlab/golang";
import { configTexts } from "../errors/config-texts.ts";
import { DebugLevelError, type DebugLevels, parseDebugLevels } from "../log/debug-level.ts";
import type { LogLevel } from "../log/log.ts";
import { hasChange, minCltvDelta } from "../versions/version-changes.ts";
import {
  type ConfigCheck,
  checksAfterHealth,
  checksBeforeDatabase,
  checksBeforeNetwork,
} from "./accepted-checks.ts";
import { checkChainBackend } from "./chain-backend.ts";
import { cleanAndExpandPath } from "./clean-path.ts";
import { ConfigError } from "./config-error.ts";
import type { FlagValues } from "./flag-values.ts";
import {
  AddressError,
  defaultPeerPort,
  formatAddress,
  isPublic,
  type ListenAddress,
  normalizeAddresses,
} from "./listen-address.ts";
import type { LndEnvironment } from "./lnd-environment.ts";
import { type Network, readNetwork } from "./network.ts";
import { findUrlProblem } from "./postgres-settings.ts";

/** Values computed during validation that `buildLndConfig` needs. */
export interface ValidatedSettings {
  readonly network: Network;
  /** Whether regtest was assumed because no network was set. */
  readonly isNetworkAssumed: boolean;
  readonly rpcListeners: readonly ListenAddress[];
  /** Empty with `--norest`. */
  readonly restListeners: readonly ListenAddress[];
  readonly debugLevels: DebugLevels;
}

/** Receives lnd's output while it loads its configuration. Log lines belong to subsystem LTND. */
export interface ConfigOutput {
  /** Prints a plain line to stdout. */
  print(line: string): void;
  log(level: LogLevel, text: string): void;
}

const defaultRpcPort = 10009;
const defaultRestPort = 8080;

/**
 * Validates a configuration in the same order as lnd, and throws a `ConfigError` at the first
 * problem. With `strict`, a network and the chain backend's credentials are required. Tor
 * addresses, pinned gossip peers and the profiler's port are not validated.
 *
 * Mirrors: lnd ValidateConfig.
 */
export function validateConfig(
  values: FlagValues,
  environment: LndEnvironment,
  options: { readonly strict: boolean; readonly output: ConfigOutput },
): ValidatedSettings {
  const { strict, output } = options;
  runChecks(checksBeforeNetwork, values, false);
  if (strict) runChecks([checkActiveChain], values, false);
  const configuredNetwork = readNetwork(values);
  if (configuredNetwork === undefined && strict) throw new ConfigError(configTexts.noNetwork);
  const minDelta = minCltvDelta(values.release);
  if (values.get("bitcoin.timelockdelta") < minDelta) {
    throw new ConfigError(configTexts.timeLockDelta(minDelta));
  }
  if (values.get("bitcoin.maxlocaldelay") < 144) throw new ConfigError(configTexts.maxLocalDelay);
  if (strict) checkChainBackend(values, environment, (line) => output.print(line));
  const debugLevels = readDebugLevels(values);
  const listeners = readListeners(values);
  checkPasswordFile(values, environment);
  if (values.get("norest")) output.log("INF", "REST API is disabled!");
  checkSafety(values, listeners);
  if (values.get("nolisten")) output.log("INF", "Listening on the p2p interface is disabled!");
  else checkPeerListeners(values);
  runChecks(checksBeforeDatabase, values, true);
  runChecks([checkDatabase, checkCluster, ...healthChecks], values, true);
  runChecks(checksAfterHealth, values, true);
  runChecks([checkColor], values, true);
  return {
    network: configuredNetwork ?? "regtest",
    isNetworkAssumed: configuredNetwork === undefined,
    ...listeners,
    debugLevels,
  };
}

function runChecks(checks: readonly ConfigCheck[], values: FlagValues, isLogged: boolean): void {
  for (const check of checks) {
    const text = check(values);
    if (text !== undefined) throw new ConfigError(text, { isLogged });
  }
}

function checkActiveChain(values: FlagValues): string | undefined {
  if (hasChange(values.release, "litecoin") || values.get("bitcoin.active")) return undefined;
  return values.namesSet().has("litecoin.active") ? undefined : configTexts.noActiveChain;
}

function readDebugLevels(values: FlagValues): DebugLevels {
  try {
    return parseDebugLevels(values.get("debuglevel"), values.release);
  } catch (error) {
    if (!(error instanceof DebugLevelError)) throw error;
    throw new ConfigError(error.message, { isLogged: true, showsUsageHint: true });
  }
}

type Listeners = Pick<ValidatedSettings, "rpcListeners" | "restListeners">;

function readListeners(values: FlagValues): Listeners {
  const rpc = orDefault(values.get("rpclisten"), `localhost:${defaultRpcPort}`);
  const rest = orDefault(values.get("restlisten"), `localhost:${defaultRestPort}`);
  const rpcListeners = normalize("RPC listen", rpc, defaultRpcPort);
  const restListeners = normalize("REST listen", rest, defaultRestPort);
  return { rpcListeners, restListeners: values.get("norest") ? [] : restListeners };
}

function orDefault(texts: readonly string[], text: string): readonly string[] {
  return texts.length > 0 ? texts : [text];
}

function normalize(
  kind: "RPC listen" | "REST listen" | "p2p listen",
  texts: readonly string[],
  defaultPort: number,
): readonly ListenAddress[] {
  try {
    return normalizeAddresses(texts, defaultPort);
  } catch (error) {
    if (!(error instanceof AddressError)) throw error;
    throw new ConfigError(configTexts.normalizing(kind, error.message), { isLogged: true });
  }
}

function checkPasswordFile(values: FlagValues, environment: LndEnvironment): void {
  const path = cleanAndExpandPath(values.get("wallet-unlock-password-file"), environment);
  const fail = (text: string) => new ConfigError(text, { isLogged: true });
  if (path === "") {
    if (values.get("wallet-unlock-allow-create")) throw fail(configTexts.allowCreateAlone);
    return;
  }
  if (values.get("noseedbackup")) throw fail(configTexts.seedBackupAndPasswordFile);
  if (!environment.fileExists(path)) throw fail(configTexts.noPasswordFile(path));
}

/**
 * Rejects a public listener without macaroons or TLS. Mirrors: lnd lncfg.EnforceSafeAuthentication.
 */
function checkSafety(values: FlagValues, { rpcListeners, restListeners }: Listeners): void {
  const hasMacaroons = !values.get("no-macaroons");
  const hasTls = !values.get("no-rest-tls");
  const listeners = [
    ...rpcListeners.map((address) => ({ kind: "RPC" as const, address, hasTls: true })),
    ...restListeners.map((address) => ({ kind: "REST" as const, address, hasTls })),
  ];
  for (const listener of listeners) {
    if (!isPublic(listener.address)) continue;
    const label = formatAddress(listener.address);
    if (!hasMacaroons) {
      throw new ConfigError(configTexts.unsafeMacaroons(listener.kind, label), { isLogged: true });
    }
    if (!listener.hasTls) {
      throw new ConfigError(configTexts.unsafeTls(listener.kind, label), { isLogged: true });
    }
  }
}

function checkPeerListeners(values: FlagValues): void {
  const texts = orDefault(values.get("listen"), `:${defaultPeerPort}`);
  const addresses = normalize("p2p listen", texts, defaultPeerPort);
  const socket = addresses.find((address) => "socketPath" in address);
  if (socket === undefined) return;
  throw new ConfigError(configTexts.unixPeerListener(formatAddress(socket)), { isLogged: true });
}

/** Validates the `--db.*` flags. Mirrors: lnd lncfg.DB.Validate. */
function checkDatabase(values: FlagValues): string | undefined {
  const backend = values.get("db.backend");
  if (!["bolt", "etcd", "postgres", "sqlite"].includes(backend)) return configTexts.unknownBackend;
  if (backend === "postgres" && values.get("db.postgres.dsn") === "") return configTexts.noDsn;
  const dsnProblem = backend === "postgres" && findUrlProblem(values.get("db.postgres.dsn"));
  if (dsnProblem) return configTexts.invalidDsn(dsnProblem);
  if (values.get("db.use-native-sql") && (backend === "bolt" || backend === "etcd")) {
    return configTexts.nativeSql(backend);
  }
  const hasEtcd = values.get("db.etcd.host") !== "" || values.get("db.etcd.embedded");
  if (backend === "etcd" && !hasEtcd) return configTexts.noEtcdHost;
  if (values.get("db.no-graph-cache") && backend !== "bolt") {
    return configTexts.noGraphCache(backend);
  }
  return undefined;
}

/**
 * Validates the `--cluster.*` flags. The flag parser has already checked the elector's name.
 * Mirrors: lnd lncfg.Cluster.Validate.
 */
function checkCluster(values: FlagValues): string | undefined {
  const isEnabled = values.get("cluster.enable-leader-election");
  const prefix = values.get("cluster.etcd-election-prefix");
  return isEnabled && prefix === "" ? configTexts.noElectionPrefix : undefined;
}

/**
 * Validators for the health check flags. As in lnd, the leader check is not validated. Mirrors: lnd
 * lncfg.HealthCheckConfig.Validate.
 */
const healthChecks: readonly ConfigCheck[] = [
  (values) => checkHealth(values, "chainbackend", "chain backend"),
  (values) => checkHealth(values, "diskspace", "disk space"),
  (values) => checkHealth(values, "tls", "tls"),
  (values) => {
    const ratio = values.get("healthcheck.diskspace.diskrequired");
    return ratio < 0 || ratio >= 1 ? configTexts.diskRatio : undefined;
  },
  (values) => checkHealth(values, "torconnection", "tor connection"),
];

const second = 1_000_000_000n;
const min = { backoff: second, timeout: second, interval: 60n * second };

function checkHealth(
  values: FlagValues,
  name: "chainbackend" | "diskspace" | "tls" | "torconnection",
  label: string,
): string | undefined {
  if (values.get(`healthcheck.${name}.attempts`) === 0) return undefined;
  for (const setting of ["backoff", "timeout", "interval"] as const) {
    const value = values.get(`healthcheck.${name}.${setting}`);
    if (value >= min[setting]) continue;
    const [text, minimum] = [formatGoDuration(value), formatGoDuration(min[setting])];
    return configTexts.belowMinimum(label, setting, text, minimum);
  }
  return undefined;
}

function checkColor(values: FlagValues): string | undefined {
  return /^#[A-Fa-f0-9]{6}$/.test(values.get("color")) ? undefined : configTexts.nodeColor;
}

import { existsSync, unlinkSync } from "node:fs";
import type { Clock, Random } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import type { MuxTls } from "@leaderlab/rpc";
import type { ListenAddress } from "../api/listeners/listeners.ts";
import type { ClientUrlMapper } from "../api/services/cluster.ts";
import { configTexts } from "../common/config-texts.ts";
import { FlagError } from "../common/flag-error.ts";
import type { Log } from "../common/log.ts";
import { type EtcdServer, startEtcd } from "../server/etcd-server.ts";
import type { ClusterHooks } from "../server/members/etcd-cluster.ts";
import { stateFileIn } from "../storage/backend/state-file.ts";
import { StateFileError } from "../storage/backend/state-file-error.ts";
import { announce, logStarting } from "./announce.ts";
import { checkCluster } from "./config/check-cluster.ts";
import type { EtcdConfig, TlsConfig } from "./config/etcd-config.ts";
import { parseRetention } from "./config/parse-retention.ts";
import type { Settings } from "./config/settings.ts";
import { checkClientUrls, needsTls, planListeners } from "./plan-listeners.ts";
import { serverOptions } from "./server-options.ts";
import { bufferLog, warnAboutQuota, warnAboutRequestLimit } from "./start-warnings.ts";
import { toListenError, withStartupErrors } from "./startup-errors.ts";
import { makeAutoTls } from "./tls/auto-tls.ts";
import { openSslCiphers } from "./tls/cipher-suites.ts";
import { clientTls, describeTls } from "./tls/client-tls.ts";

export interface StartParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** The program and its arguments, as given. */
  readonly commandLine: readonly string[];
  /** For log messages about them. */
  readonly settings: Settings;
  /** Ends a wait for a data directory that another etcd uses. */
  readonly signal: AbortSignal;
  /** With --control, and one member. */
  readonly controlled?: Omit<ControlledProcess, "clock">;
  /** With --control, and several members. */
  readonly hooks?: ClusterHooks;
}

/**
 * Starts the server for a configuration, with etcd's log messages. Rejects with FlagError when something is not
 * available: a certificate, a port. Mirrors: etcd embed StartEtcd.
 */
export async function startEtcdFromConfig(
  config: EtcdConfig,
  parts: StartParts,
): Promise<EtcdServer> {
  const { clock, random, log, controlled } = parts;
  log("info", "configuring peer listeners", { "listen-peer-urls": config.listenPeerUrls });
  withStartupErrors(() => openSslCiphers(config.tls.cipherSuites));
  const urls = config.listenClientUrls.map((url) => url.text);
  log("info", "configuring client listeners", { "listen-client-urls": urls });
  const tlsConfig = await findKeys(config, parts);
  const hasCertificate = tlsConfig.certFile !== "" || tlsConfig.keyFile !== "";
  checkClientUrls({ ...config, tls: tlsConfig }, hasCertificate, log);
  withStartupErrors(() => parseRetention(config.autoCompaction));
  // Before the keys, which etcd reads only when it is about to serve.
  planListeners(config, undefined);
  checkCluster(config, log);
  warnAboutRequestLimit(config.maxRequestBytes, log);
  const tls = hasCertificate && needsTls(config) ? loadKeys(config, tlsConfig, log) : undefined;
  if (hasCertificate) {
    const suites = { "cipher-suites": config.tls.cipherSuites };
    log("info", "starting with client TLS", { "tls-info": describeTls(tlsConfig), ...suites });
  }
  const listen = atLastPorts(planListeners(config, tls), controlled?.endpoints);
  for (const place of listen) removeStaleSocket(place);
  logStarting(config, parts.settings, log);
  const held = bufferLog(log);
  const server = await startEtcd({
    clock,
    random,
    log: held.log,
    ...serverOptions(config),
    listen,
    name: config.name,
    advertiseClientUrls: config.advertiseClientUrls,
    peerUrls: config.peerUrls,
    ...whereStateIs(config, parts),
    ...(controlled && { wrapCore: controlled.wrapCore, mapClientUrls: controlled.mapClientUrls }),
    electionTimeoutMs: config.electionTimeoutMs,
    clientCertAuth: tlsConfig.clientCertAuth,
    commandLine: parts.commandLine,
  }).catch((error) => {
    throw startRefusal(error, held, log);
  });
  if (/^simple(,|$)/.test(config.authToken)) log("warn", configTexts.simpleToken);
  held.release();
  warnAboutQuota(config.quotaBytes, server.core.quotaBytes, log);
  announce(config, server, listen, log);
  return server;
}

function whereStateIs(
  { dataDir, readsDataDir, snapshotOnExit }: EtcdConfig,
  { signal: startSignal, controlled }: StartParts,
) {
  const stateFile = snapshotOnExit ? stateFileIn(dataDir) : controlled?.stateFile;
  return {
    ...(readsDataDir && { dataDir }),
    ...(stateFile !== undefined && { stateFile, startSignal }),
  };
}

/** A port that the system chose for the last process is the next one's, too. */
function atLastPorts(
  places: readonly ListenAddress[],
  endpoints: readonly string[] = [],
): readonly ListenAddress[] {
  return places.map((place, index) => {
    const last = endpoints[index];
    return place.port === 0 && last !== undefined && place.serves !== "metrics"
      ? { ...place, port: Number(new URL(last).port) }
      : place;
  });
}

/** etcd logs its messages only if it continues, or fails for a reason of its own. */
function startRefusal(error: Error, held: ReturnType<typeof bufferLog>, log: Log): Error {
  const refusal =
    error instanceof StateFileError ? new FlagError(error.message, "logged") : toListenError(error);
  if (refusal === error || error instanceof StateFileError) held.release();
  if (error instanceof StateFileError) {
    log("fatal", configTexts.stateLoadFailed, { error: error.message });
  }
  return refusal;
}

/** The given keys, or those that etcd generates. */
async function findKeys(config: EtcdConfig, parts: StartParts): Promise<TlsConfig> {
  const { tls } = config;
  if (!tls.isAuto) return tls;
  if (tls.certFile === "" && tls.keyFile === "") return makeAutoTls(config, parts);
  parts.log("warn", configTexts.autoTlsIgnored);
  return { ...tls, isAuto: false };
}

/** etcd reports bad files only when it is about to serve, with these lines. */
function loadKeys({ hasGateway }: EtcdConfig, tls: TlsConfig, log: Log): MuxTls {
  try {
    return clientTls(tls, log);
  } catch (thrown) {
    if (!(thrown instanceof FlagError)) throw thrown;
    const error = { error: thrown.message };
    log("warn", configTexts.simpleToken);
    if (hasGateway) log("error", "registerGateway failed", error);
    log("error", "setting up serving from embedded etcd failed.", error);
    log("fatal", "listener failed", error);
    throw new FlagError(thrown.message, "logged");
  }
}

/** Left behind by an etcd that was killed. Mirrors: etcd transport newUnixListener. */
function removeStaleSocket({ socketPath }: ListenAddress): void {
  if (socketPath !== undefined && existsSync(socketPath)) unlinkSync(socketPath);
}

/** What whoever controls an etcd decides about one process of it. */
export interface ControlledProcess {
  /** The time of the store and its leases. */
  readonly clock: Clock;
  readonly wrapCore: (core: Etcd) => Etcd;
  readonly mapClientUrls?: ClientUrlMapper | undefined;
  /** Keeps the state until the next process starts, unless --snapshot-on-exit names a file for that. */
  readonly stateFile: string;
  /** Where the last process listened; empty for the first one. Ports that the system chose stay the same. */
  readonly endpoints: readonly string[];
}

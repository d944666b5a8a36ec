import { unlinkSync } from "node:fs";
import type { Clock } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import type { PortReservations } from "@leaderlab/rpc/ports";
import type { ListenAddress } from "../api/listeners/listeners.ts";
import type { ClientUrlMapper } from "../api/services/cluster.ts";
import { configTexts } from "../common/config-texts.ts";
import { type EtcdServer, startStandalone } from "../server/etcd-server.ts";
import { pinPorts } from "../server/pin-ports.ts";
import { announce, logStarting } from "./announce.ts";
import { checkCluster } from "./config/check-cluster.ts";
import type { EtcdConfig } from "./config/etcd-config.ts";
import { parseRetention } from "./config/parse-retention.ts";
import { planListeners } from "./plan-listeners.ts";
import { serverOptions } from "./server-options.ts";
import { bufferLog, warnAboutQuota, warnAboutRequestLimit } from "./start-warnings.ts";
import { loadTls, persistenceOptions, resolveTlsConfig, type StartupDeps } from "./startup.ts";
import { toListenError, toStartupError, withStartupErrors } from "./startup-errors.ts";

/** The settings that the control API supplies each time it starts a standalone etcd. */
export interface ControlledProcess {
  /** The clock of the store and its leases. */
  readonly clock: Clock;
  readonly wrapCore: (core: Etcd) => Etcd;
  readonly mapClientUrls?: ClientUrlMapper | undefined;
  /** The file that preserves the state across restarts. Not used with --snapshot-on-exit. */
  readonly stateFile: string;
  /** The previous process's endpoints, so that its ports are reused. Empty at the first start. */
  readonly endpoints: readonly string[];
}

/**
 * Starts a standalone server, with etcd's log lines. Rejects with FlagError if a certificate, a port
 * or the saved state is unusable. Mirrors: etcd embed StartEtcd.
 */
export async function startEtcdFromConfig(
  config: EtcdConfig,
  deps: StartupDeps,
  controlled?: Omit<ControlledProcess, "clock"> & { readonly reservations: PortReservations },
): Promise<EtcdServer> {
  const { clock, random, log } = deps;
  log("info", "configuring peer listeners", { "listen-peer-urls": config.listenPeerUrls });
  const tlsConfig = await resolveTlsConfig(config, deps);
  withStartupErrors(() => parseRetention(config.autoCompaction));
  // etcd reports invalid addresses before it reads the key files.
  planListeners(config, undefined);
  checkCluster(config, log);
  warnAboutRequestLimit(config.maxRequestBytes, log);
  const tls = loadTls(config, tlsConfig, log);
  const planned = planListeners(config, tls);
  const listen = controlled
    ? await pinPorts(planned, controlled.reservations, controlled.endpoints)
    : planned;
  for (const address of listen) removeStaleSocket(address);
  logStarting(config, deps.settings, log);
  const bufferedLog = bufferLog(log);
  const server = await startStandalone({
    clock,
    random,
    log: bufferedLog.log,
    ...serverOptions(config),
    listen,
    name: config.name,
    advertiseClientUrls: config.advertiseClientUrls,
    peerUrls: config.peerUrls,
    ...persistenceOptions(config, deps.signal, controlled?.stateFile),
    ...(controlled && { wrapCore: controlled.wrapCore, mapClientUrls: controlled.mapClientUrls }),
    clientCertAuth: tlsConfig.clientCertAuth,
    commandLine: deps.commandLine,
  }).catch((error) => {
    // etcd binds its ports first, so it logs nothing more if a port is in use.
    if (toListenError(error) === error) bufferedLog.release();
    throw toStartupError(error, log);
  });
  if (/^simple(,|$)/.test(config.authToken)) log("warn", configTexts.simpleToken);
  bufferedLog.release();
  warnAboutQuota(config.quotaBytes, server.core.quotaBytes, log);
  announce(config, server, listen, log);
  return server;
}

/** Removes a socket file that a killed etcd left behind. Mirrors: etcd transport newUnixListener. */
function removeStaleSocket({ socketPath }: ListenAddress): void {
  if (socketPath === undefined) return;
  try {
    unlinkSync(socketPath);
  } catch {
    // If the path exists and cannot be removed, binding it reports the error.
  }
}

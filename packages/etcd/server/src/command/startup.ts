import type { Clock, Random } from "@leaderlab/clock";
import type { MuxTls } from "@leaderlab/rpc";
import { configTexts } from "../common/config-texts.ts";
import { FlagError } from "../common/flag-error.ts";
import type { Log } from "../common/log.ts";
import type { EtcdOptions } from "../server/etcd-options.ts";
import { stateFileIn } from "../storage/backend/state-file.ts";
import type { EtcdConfig, TlsConfig } from "./config/etcd-config.ts";
import type { Settings } from "./config/settings.ts";
import { checkClientUrls, needsTls } from "./plan-listeners.ts";
import { withStartupErrors } from "./startup-errors.ts";
import { makeAutoTls } from "./tls/auto-tls.ts";
import { openSslCiphers } from "./tls/cipher-suites.ts";
import { clientTls, describeTls } from "./tls/client-tls.ts";

/** The dependencies for starting a standalone server or a cluster from the command line. */
export interface StartupDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** The program name and its arguments. */
  readonly commandLine: readonly string[];
  /** The parsed settings, for the startup log. */
  readonly settings: Settings;
  /** Aborts startup while it waits for the data directory lock or for a leader. */
  readonly signal: AbortSignal;
}

/** Returns the options for loading and saving state. `fallbackFile` applies without --snapshot-on-exit. */
export function persistenceOptions(
  { dataDir, readsDataDir, snapshotOnExit }: EtcdConfig,
  startSignal: AbortSignal,
  fallbackFile?: string,
): EtcdOptions {
  const stateFile = snapshotOnExit ? stateFileIn(dataDir) : fallbackFile;
  return {
    ...(readsDataDir && { dataDir }),
    ...(stateFile !== undefined && { stateFile, startSignal }),
  };
}

/** Validates the TLS flags against the client URLs, and generates a certificate for --auto-tls. */
export async function resolveTlsConfig(config: EtcdConfig, deps: StartupDeps): Promise<TlsConfig> {
  const { log } = deps;
  let { tls } = config;
  withStartupErrors(() => openSslCiphers(tls.cipherSuites));
  const urls = config.listenClientUrls.map((url) => url.text);
  log("info", "configuring client listeners", { "listen-client-urls": urls });
  if (tls.isAuto && hasCertificate(tls)) {
    log("warn", configTexts.autoTlsIgnored);
    tls = { ...tls, isAuto: false };
  } else if (tls.isAuto) {
    tls = await makeAutoTls(config, deps);
  }
  checkClientUrls({ ...config, tls }, hasCertificate(tls), log);
  return tls;
}

/** Loads the certificate files. Returns undefined if no URL uses TLS. */
export function loadTls(config: EtcdConfig, tls: TlsConfig, log: Log): MuxTls | undefined {
  if (!hasCertificate(tls)) return undefined;
  const loaded = needsTls(config) ? loadKeys(config, tls, log) : undefined;
  const fields = { "tls-info": describeTls(tls), "cipher-suites": tls.cipherSuites };
  log("info", "starting with client TLS", fields);
  return loaded;
}

const hasCertificate = (tls: TlsConfig) => tls.certFile !== "" || tls.keyFile !== "";

/** Reads the key files. If a file is unusable, logs the same lines as etcd and throws FlagError. */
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

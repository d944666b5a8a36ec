import { configTexts } from "../common/config-texts.ts";
import { computeContentLimit } from "../common/heap-limit.ts";
import {
  type ClusterHooks,
  type EtcdCluster,
  startEtcdCluster,
} from "../server/members/etcd-cluster.ts";
import { logStarting } from "./announce.ts";
import type { EtcdConfig } from "./config/etcd-config.ts";
import { memberConfigs } from "./config/member-configs.ts";
import { planListeners } from "./plan-listeners.ts";
import { serverOptions } from "./server-options.ts";
import { warnAboutQuota, warnAboutRequestLimit } from "./start-warnings.ts";
import { loadTls, persistenceOptions, resolveTlsConfig, type StartupDeps } from "./startup.ts";
import { toStartupError, withStartupErrors } from "./startup-errors.ts";

/**
 * Starts a cluster for --members, and resolves when every member serves clients. Rejects with
 * FlagError if a certificate, a port or the saved state is unusable.
 */
export async function startClusterFromConfig(
  config: EtcdConfig,
  deps: StartupDeps,
  hooks?: ClusterHooks,
): Promise<EtcdCluster> {
  const { clock, random, log, settings, commandLine, signal } = deps;
  const members = memberConfigs(config, settings);
  const combinedConfig = {
    ...config,
    listenClientUrls: members.flatMap((member) => member.listenClientUrls),
  };
  // All members share one certificate.
  const tlsConfig = await resolveTlsConfig(combinedConfig, deps);
  const tls = loadTls(combinedConfig, tlsConfig, log);
  const listen = members.flatMap((member) => planListeners(member, tls));
  const advertisedUrls = members.flatMap(({ advertiseClientUrls }) => advertiseClientUrls);
  // With port 0, each member advertises the port that it is given.
  const hasFixedPorts = !advertisedUrls.some((url) => url.endsWith(":0"));
  const options = withStartupErrors(() => serverOptions(config));
  warnAboutRequestLimit(config.maxRequestBytes, log);
  for (const member of members) logStarting(member, settings, log);
  const cluster = await startEtcdCluster(
    {
      ...options,
      ...persistenceOptions(config, signal),
      clock,
      random,
      log,
      members: config.members,
      listen,
      ...(hasFixedPorts && { advertiseClientUrls: advertisedUrls }),
      clientCertAuth: tlsConfig.clientCertAuth,
      commandLine,
      startSignal: signal,
    },
    hooks,
  ).catch((error) => {
    throw toStartupError(error, log);
  });
  if (/^simple(,|$)/.test(config.authToken)) log("warn", configTexts.simpleToken);
  warnAboutQuota(config.quotaBytes, computeContentLimit(config.members), log);
  return cluster;
}

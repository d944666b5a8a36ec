import { configTexts } from "../common/config-texts.ts";
import { computeContentLimit } from "../common/heap-limit.ts";
import { type EtcdCluster, startEtcdCluster } from "../server/members/etcd-cluster.ts";
import { logStarting } from "./announce.ts";
import type { EtcdConfig } from "./config/etcd-config.ts";
import { memberConfigs } from "./config/member-configs.ts";
import { planListeners } from "./plan-listeners.ts";
import { serverOptions } from "./server-options.ts";
import type { StartParts } from "./start-from-config.ts";
import { warnAboutQuota, warnAboutRequestLimit } from "./start-warnings.ts";
import { toListenError, withStartupErrors } from "./startup-errors.ts";

/**
 * Starts a cluster for a configuration of several members, and resolves when each answers. Rejects with FlagError when
 * a port is not available.
 */
export async function startClusterFromConfig(
  config: EtcdConfig,
  { clock, random, log, settings, commandLine, signal, hooks }: StartParts,
): Promise<EtcdCluster> {
  const members = memberConfigs(config, settings);
  const places = members.flatMap((member) => planListeners(member, undefined));
  const advertised = members.flatMap(({ advertiseClientUrls }) => advertiseClientUrls);
  // A port that the system chooses is not known yet.
  const isKnown = !advertised.some((url) => url.endsWith(":0"));
  const options = withStartupErrors(() => serverOptions(config));
  warnAboutRequestLimit(config.maxRequestBytes, log);
  for (const member of members) logStarting(member, settings, log);
  const cluster = await startEtcdCluster(
    {
      ...options,
      clock,
      random,
      log,
      members: config.members,
      ...(places[0]?.host !== undefined && { host: places[0].host }),
      ports: places.map(({ port = 0 }) => port),
      ...(isKnown && { advertiseClientUrls: advertised }),
      commandLine,
      startSignal: signal,
    },
    hooks,
  ).catch((error) => {
    throw toListenError(error);
  });
  if (/^simple(,|$)/.test(config.authToken)) log("warn", configTexts.simpleToken);
  warnAboutQuota(config.quotaBytes, computeContentLimit(config.members), log);
  return cluster;
}

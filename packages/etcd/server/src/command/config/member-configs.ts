import { splitGoHostPort } from "@leaderlab/golang";
import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import { listInitialMembers } from "../../common/initial-members.ts";
import type { EtcdConfig } from "./etcd-config.ts";
import { type EtcdUrl, isUnixUrl, parseEtcdUrl } from "./etcd-url.ts";
import type { Settings } from "./settings.ts";

/** The default client ports. The first three are those in etcd's Procfile. */
const defaultPorts = [2379, 22379, 32379, 42379, 52379, 62379, 12379];

/**
 * Returns the configuration that each member would have as a separate process. Throws FlagError
 * unless each URL flag has either a single URL or one URL per member.
 */
export function memberConfigs(config: EtcdConfig, settings: Settings): readonly EtcdConfig[] {
  const { members, cluster } = config;
  const listenUrls =
    memberUrls("listen-client-urls", settings, members) ??
    defaultPorts.slice(0, members).map((port) => parseEtcdUrl(`http://127.0.0.1:${port}`));
  const hasSingleHost = new Set(listenUrls.map((url) => splitGoHostPort(url.host).host)).size === 1;
  if (!hasSingleHost) throw new FlagError(configTexts.memberUrls("listen-client-urls", members));
  const httpUrls = memberUrls("listen-client-http-urls", settings, members) ?? [];
  const metricsUrls = memberUrls("listen-metrics-urls", settings, members) ?? [];
  const advertisedUrls = memberUrls("advertise-client-urls", settings, members) ?? listenUrls;
  const initialMembers = listInitialMembers(members);
  const initial = initialMembers.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
  return initialMembers.map(({ name, peerUrl }, index) => ({
    ...config,
    name,
    peerUrls: [peerUrl],
    listenPeerUrls: [],
    listenClientUrls: listenUrls.slice(index, index + 1),
    listenClientHttpUrls: httpUrls.slice(index, index + 1),
    listenMetricsUrls: metricsUrls.slice(index, index + 1),
    advertiseClientUrls: advertisedUrls.slice(index, index + 1).map(({ text }) => text),
    cluster: { ...cluster, initial },
  }));
}

/**
 * Returns one URL per member, or undefined if the flag is not set. A single URL is expanded to
 * consecutive ports.
 */
function memberUrls(
  flag: string,
  settings: Settings,
  members: number,
): readonly EtcdUrl[] | undefined {
  if (!settings.has(flag) || settings.list(flag).length === 0) return undefined;
  const urls = settings.urls(flag);
  const [first] = urls;
  const hasValidCount = urls.length === 1 || urls.length === members;
  if (first === undefined || !hasValidCount || urls.some(isUnixUrl)) {
    throw new FlagError(configTexts.memberUrls(flag, members));
  }
  // The flag parser sorts URLs as strings, which puts port 22379 before 2379.
  if (urls.length > 1) return urls.toSorted((a, b) => parsePort(a) - parsePort(b));
  const firstPort = parsePort(first);
  return Array.from({ length: members }, (_, index) => {
    const port = firstPort === 0 ? 0 : firstPort + index;
    return parseEtcdUrl(first.text.replace(/:\d+$/, `:${port}`));
  });
}

const parsePort = (url: EtcdUrl): number => Number(splitGoHostPort(url.host).port);

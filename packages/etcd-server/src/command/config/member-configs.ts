import { splitGoHostPort } from "@leaderlab/golang";
import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import { listFounders } from "../../common/founders.ts";
import type { EtcdConfig } from "./etcd-config.ts";
import { type EtcdUrl, parseEtcdUrl } from "./etcd-url.ts";
import type { Settings } from "./settings.ts";

/** Where members listen unless told otherwise; the first three as in etcd's Procfile. */
const defaultPorts = [2379, 22379, 32379, 42379, 52379, 62379, 12379];

/**
 * The configuration of each member of a cluster, as if it were a process of its own. Throws FlagError when the given
 * URLs are not for so many members.
 */
export function memberConfigs(config: EtcdConfig, settings: Settings): readonly EtcdConfig[] {
  const { members, cluster } = config;
  const listen =
    memberUrls("listen-client-urls", settings, members) ??
    defaultPorts.slice(0, members).map((port) => parseEtcdUrl(`http://127.0.0.1:${port}`));
  const isOneHost = new Set(listen.map((url) => splitGoHostPort(url.host).host)).size === 1;
  if (!isOneHost) throw new FlagError(configTexts.memberUrls("listen-client-urls", members));
  const advertised = memberUrls("advertise-client-urls", settings, members) ?? listen;
  const founders = listFounders(members);
  const initial = founders.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
  return founders.map(({ name, peerUrl }, index) => ({
    ...config,
    name,
    dataDir: "",
    peerUrls: [peerUrl],
    listenPeerUrls: [],
    listenClientUrls: listen.slice(index, index + 1),
    advertiseClientUrls: advertised.slice(index, index + 1).map(({ text }) => text),
    cluster: { ...cluster, initial },
  }));
}

/** The URL of each member: as given, or the given one and the ports after it. Undefined when none is given. */
function memberUrls(
  flag: string,
  settings: Settings,
  members: number,
): readonly EtcdUrl[] | undefined {
  if (!settings.has(flag) || settings.list(flag).length === 0) return undefined;
  const urls = settings.urls(flag);
  const [first] = urls;
  const isFitting = urls.length === 1 || urls.length === members;
  if (first === undefined || !isFitting || urls.some(({ scheme }) => scheme !== "http")) {
    throw new FlagError(configTexts.memberUrls(flag, members));
  }
  // They were sorted as texts, in which port 22379 is before 2379.
  if (urls.length > 1) return urls.toSorted((one, other) => portOf(one) - portOf(other));
  const firstPort = portOf(first);
  return Array.from({ length: members }, (_, index) => {
    const port = firstPort === 0 ? 0 : firstPort + index;
    return parseEtcdUrl(first.text.replace(/:\d+$/, `:${port}`));
  });
}

const portOf = (url: EtcdUrl): number => Number(splitGoHostPort(url.host).port);

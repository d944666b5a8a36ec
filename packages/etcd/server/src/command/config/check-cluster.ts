import { GoValueError, goQuote } from "@leaderlab/golang";
import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import type { Log } from "../../common/log.ts";
import type { EtcdConfig } from "./etcd-config.ts";
import { parseEtcdUrl } from "./etcd-url.ts";

/**
 * Throws FlagError unless --initial-cluster lists exactly this member. Mirrors: etcd
 * types.NewURLsMap, config.ServerConfig VerifyBootstrap.
 */
export function checkCluster(config: EtcdConfig, log: Log): void {
  const members = parseCluster(config.cluster.initial);
  const bootstrapError = (error: string) => {
    log("error", "bootstrap failed", { error });
    return new FlagError(error, "start");
  };
  const ownUrls = members.get(config.name);
  if (config.cluster.state === "existing") throw bootstrapError(configTexts.noPeers);
  if (ownUrls === undefined) throw bootstrapError(configTexts.notInCluster(goQuote(config.name)));
  if (members.size > 1) {
    throw bootstrapError(configTexts.severalProcesses(members.size));
  }
  if (config.maxLearners < 0) throw bootstrapError(configTexts.tooManyLearners);
  const cluster = [...ownUrls].sort();
  const advertisedUrls = [...config.peerUrls].sort();
  if (sameUrls(cluster, advertisedUrls)) return;
  const text = advertisedUrls.join(",");
  const missingUrls = cluster.filter((url) => !advertisedUrls.includes(url));
  const missingMembers = missingUrls.map((url) => `${config.name}=${url}`).join(",");
  throw bootstrapError(
    missingUrls.length > 0
      ? configTexts.clusterMismatch(missingMembers, text, cluster.join(","))
      : configTexts.advertisedMismatch(text, config.name, cluster.join(",")),
  );
}

/** Compares two URL lists. etcd resolves host names first; this only resolves `localhost`. */
function sameUrls(left: readonly string[], right: readonly string[]): boolean {
  const normalize = (urls: readonly string[]) =>
    urls
      .map((url) => url.replace("//localhost:", "//127.0.0.1:"))
      .sort()
      .join();
  return normalize(left) === normalize(right);
}

function parseCluster(text: string): ReadonlyMap<string, readonly string[]> {
  const members = new Map<string, string[]>();
  for (const pair of text.split(",").filter((part) => part !== "")) {
    const equals = pair.indexOf("=");
    const [name, url] = equals < 0 ? [pair, ""] : [pair.slice(0, equals), pair.slice(equals + 1)];
    const urls = members.get(name) ?? [];
    urls.push(readUrl(url));
    members.set(name, urls);
  }
  return members;
}

function readUrl(url: string): string {
  try {
    return parseEtcdUrl(url).text;
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    throw new FlagError(configTexts.initialCluster(error.message), "start");
  }
}

import { type Clock, poll } from "@leaderlab/clock";
import type { SourceText } from "../../model/files/source-text.ts";
import type { ProxyEndpoint } from "./proxy-endpoints.ts";
import { ProxyError } from "./proxy-error.ts";
import { type RequestResult, requestGetInfo } from "./requests.ts";

const maxCandidates = 20;
/** How long the proxy has to forward its first request to any node. */
const timeoutMs = 5000;

/** Lists the paths in a configuration that could come before lnd's own, such as `/lnd` in `^/lnd/(.*)`. */
export function listPrefixes(text: string): readonly string[] {
  const paths = text.replace(/#.*/g, "").match(/(?<![\w./:])(?:\/\w[\w.-]*)+/g) ?? [];
  // A path may end with one of lnd's own, or have a version of its own, as in `/api/v1/lnd`.
  const prefixes = paths.flatMap((path) => [
    path.replace(/\/v[12](\/.*)?$/, ""),
    ...(/.\/v[12]\/./.test(path) ? [path.replace(/(\/v[12]\/.*)\/v[12](\/.*)?$/, "$1")] : []),
  ]);
  return [...new Set(prefixes)].filter((path) => path !== "" && !/\.\w+$/.test(path));
}

const hasReachedLnd = ({ node, kind }: RequestResult) => node !== undefined || kind === "follower";

/**
 * Finds the prefix under which a proxy serves lnd's REST API, by trying the endpoint's own and then the
 * paths in the configuration. If no node answers, it keeps the endpoint's, and the scenarios show why.
 * Rejects with a ProxyError if the proxy answers every request with 3xx or 4xx, which is inconclusive.
 */
export async function findRestPrefix(
  endpoint: ProxyEndpoint,
  { file, text }: SourceText,
  clock: Clock,
  signal?: AbortSignal,
): Promise<string> {
  const { prefix: ownPrefix = "" } = endpoint;
  const candidates = [...new Set([ownPrefix, "", ...listPrefixes(text)])].slice(0, maxCandidates);
  const failures: string[] = [];
  const tryAll = async () => {
    failures.length = 0;
    for (const prefix of candidates) {
      const response = await requestGetInfo("rest", { ...endpoint, prefix }, clock, signal);
      signal?.throwIfAborted();
      if (hasReachedLnd(response) || response.kind === "hang") return prefix;
      failures.push(response.detail);
    }
    return undefined;
  };
  const found = await poll(clock, tryAll, { timeoutMs, intervalMs: 250, signal });
  if (found !== undefined) return found;
  if (!failures.every((detail) => /^[34]\d\d\b/.test(detail))) return ownPrefix;
  throw new ProxyError(
    `${file}: the proxy answers GET /v1/getinfo with "${failures[0]?.trim()}", and no path in the file leads to lnd either. If clients need a host name or a login, check a copy without that rule`,
  );
}

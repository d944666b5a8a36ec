import type { Protocol } from "@leaderlab/check-model";
import { type Clock, poll } from "@leaderlab/clock";
import type { ProxyEndpoint } from "./proxy-endpoints.ts";
import { type RequestResult, requestGetInfo } from "./requests.ts";

const maxPrefixes = 20;
const maxServerNames = 10;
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

/** Lists the host names that a configuration may route by. A beginning or an ending is completed. */
export function listServerNames(text: string): readonly string[] {
  const pattern =
    /(?<=Host(?:SNI)?\(`)[\w.-]+|(?<=[\s"'`(*])\.?(?:[a-z\d-]+\.)+(?:[a-z][a-z\d-]*)?(?=[\s"'`);:,]|$)/gi;
  const names = (text.replace(/#.*/g, "").match(pattern) ?? []).map((name) =>
    name.replace(/^\./, "lnd.").replace(/\.$/, ".test"),
  );
  return [...new Set(names)];
}

/** How clients reach lnd over one protocol. */
export interface RouteSearch {
  /** The endpoint at which a node answered, or else the most likely one. */
  readonly endpoint: ProxyEndpoint;
  /** What the clients got instead, the most likely endpoint's first. Empty if a node answered. */
  readonly failures: readonly string[];
}

const hasReachedLnd = ({ node, kind }: RequestResult) => node !== undefined || kind === "follower";

/**
 * Finds how a proxy's clients reach lnd, by trying each of its listeners with the host names and path
 * prefixes in its configuration, with and without TLS. `listeners` are in the order of preference.
 */
export async function findRoute(
  protocol: Protocol,
  listeners: readonly [ProxyEndpoint, ...ProxyEndpoint[]],
  text: string,
  { clock, signal }: { readonly clock: Clock; readonly signal?: AbortSignal | undefined },
): Promise<RouteSearch> {
  const serverNames = [undefined, ...listServerNames(text).slice(0, maxServerNames)];
  const paths = protocol === "rest" ? listPrefixes(text) : [];
  const candidates = serverNames.flatMap((serverName) =>
    listeners.flatMap((listener) =>
      [...new Set([listener.prefix ?? "", "", ...paths])]
        .slice(0, maxPrefixes)
        .map((prefix) => ({ ...listener, prefix, ...(serverName && { serverName }) })),
    ),
  );
  const failures: string[] = [];
  const tryAll = async () => {
    failures.length = 0;
    for (const candidate of candidates) {
      const response = await requestGetInfo(protocol, candidate, clock, signal);
      signal?.throwIfAborted();
      if (hasReachedLnd(response) || response.kind === "hang") return candidate;
      failures.push(response.detail.trim());
    }
    // Traefik answers both TLS and plain text on every port, so only a call shows which leads to lnd.
    for (const candidate of candidates.map((item) => ({ ...item, isTls: !item.isTls }))) {
      const response = await requestGetInfo(protocol, candidate, clock, signal);
      signal?.throwIfAborted();
      if (hasReachedLnd(response)) return candidate;
      if (response.kind === "hang") break;
    }
    return undefined;
  };
  const found = await poll(clock, tryAll, { timeoutMs, intervalMs: 250, signal });
  if (found !== undefined) return { endpoint: found, failures: [] };
  // An error other than 404 shows that a route has matched.
  const matched = candidates[failures.findIndex((detail) => !/\b404\b/.test(detail))];
  return { endpoint: matched ?? listeners[0], failures };
}

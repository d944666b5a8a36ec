/** Only a run passes a proxy, so every other proxy is reported as not judged. */
import type { Facts } from "@leaderlab/check-facts";
import { embeddedFiles } from "@leaderlab/check-formats";
import {
  type CheckReport,
  cleanPath,
  type DeployedProxy,
  getFilePosition,
  lndPools,
  type Notice,
  type Position,
  type ProxiedPool,
  type SourceText,
  startsWithin,
} from "@leaderlab/check-model";
import { proxyEngines, proxyFormats, testYourself } from "@leaderlab/check-proxies";

/** A proxy that the rules were applied to. */
export interface ReadProxy {
  /** The `getProxyId` of its main file or Kubernetes object. */
  readonly id: string;
  /** The ID of an included file with its backends, which may be run without the main file. */
  readonly includedId?: string;
  readonly name: string;
  /** Its format, such as `haproxy`. An Ingress or a route has `object`, and a Secret's file `secret`. */
  readonly kind: string;
  /** Where an ignore comment accepts it. */
  readonly position: Position;
}

/** A draft report. Its `proxies` may include some that the check of another file has run. */
export type ProxyReport = CheckReport & {
  readonly proxies?: readonly ReadProxy[];
  /** The IDs of the proxies that were run. */
  readonly runProxies?: readonly string[];
};

/** Identifies a proxy by where its configuration starts, because two ConfigMaps may have the same key. */
export function getProxyId(start: Pick<Position, "file"> & Partial<Position>): string {
  return `${cleanPath(start.file)}:${start.line ?? 1}:${start.column ?? 1}`;
}

/** Lists the proxies of a file: itself, its Ingresses and labels, and those that it deploys or routes through. */
export function listReadProxies(
  source: SourceText,
  kind: string,
  facts: Facts,
): readonly ReadProxy[] {
  const own = facts.pools.flatMap(({ pool: { object, position } }): readonly ReadProxy[] => {
    if (object?.isPassthrough) return [];
    if (object) return [{ ...object, id: getProxyId(object.position), kind: "object" }];
    const proxy = { id: getProxyId(source), name: source.file, kind, position };
    const labels = { name: `Traefik with the labels of ${source.file}`, kind: "traefik" };
    return [{ ...proxy, ...(kind === "compose" && labels) }];
  });
  const sources = [source, ...(facts.settings.manifests ?? [])];
  const routed = facts.routes
    .flatMap(({ links }) => links)
    .flatMap((link) => {
      if (link.kind !== "entry") return [];
      const onRoute = new Set(link.pools?.map(({ pool }) => pool.position));
      return [...new Set(link.proxies)].flatMap((proxy) =>
        proxy.pools
          .filter(({ position }) => onRoute.has(position))
          .flatMap((pool) => toReadProxy(proxy, pool, sources)),
      );
    });
  // A single node has no route.
  const hosted = (facts.routes.length > 0 ? [] : (facts.deployment.hosts ?? []))
    .flatMap(({ proxies }) => proxies)
    .flatMap((proxy) => lndPools(proxy.pools).flatMap((pool) => toReadProxy(proxy, pool, sources)));
  return [...own, ...routed, ...hosted];
}

/** Names a deployed proxy after the main file that has or includes a pool. */
function toReadProxy(
  { kind, expanded = [] }: DeployedProxy,
  { position }: ProxiedPool,
  sources: readonly SourceText[],
): readonly ReadProxy[] {
  const config =
    expanded.find(({ main, included }) =>
      [main, ...included].some((text) => startsWithin(position, getFilePosition(text))),
    ) ?? expanded[0];
  if (config === undefined) return [];
  const start = getFilePosition(config.main);
  const source = sources.find(({ file }) => file === start.file);
  const embedded = (source && start.line > 1 ? embeddedFiles(source) : []).find(({ text }) =>
    startsWithin(start, getFilePosition(text)),
  );
  const id = getProxyId(embedded ? getFilePosition(embedded.text) : start);
  const included = position.file !== start.file && {
    includedId: getProxyId({ file: position.file }),
  };
  return [{ id, name: embedded?.name ?? start.file, kind, position, ...included }];
}

function explainUnrun({ name, kind }: ReadProxy): string {
  if (kind === "object")
    return `${name} does more than pass TLS through, and check cannot run it: deploy it and check it with --url`;
  if (kind === "secret") return `${name} was not run, because it is in a Secret: ${testYourself}`;
  return kind in proxyFormats
    ? `${name} was not run: pass its file to check too, or ${testYourself}`
    : `${name} was not run, because check cannot start ${kind}: ${testYourself}`;
}

/**
 * Reports each proxy that no check has run, once. A notice with a proxy's ID gives the reason. If the
 * user has chosen to run no proxy, only the objects are unjudged, because no run could pass those.
 */
export function reportUnrunProxies<Report extends ProxyReport>(
  reports: readonly Report[],
  runsNoProxy: boolean,
) {
  const handled = new Set(reports.flatMap(({ runProxies = [] }) => runProxies));
  const reasons = new Map(
    reports.flatMap(({ notices }) => notices).map(({ proxy, message }) => [proxy, message]),
  );
  const toNotice = (proxy: ReadProxy): Notice => {
    const reason = reasons.get(proxy.id) ?? reasons.get(proxy.includedId ?? proxy.id);
    const message = reason ? `${proxy.name} was not run: ${reason}` : explainUnrun(proxy);
    return { message, position: proxy.position, rule: "PROXY011", isUnjudged: true };
  };
  return reports.map(({ proxies = [], runProxies: _run, ...report }) => {
    const unrun = proxies.filter(
      ({ id, includedId = id }) => !handled.has(id) && !handled.has(includedId) && handled.add(id),
    );
    const notices = [
      ...report.notices.filter(({ proxy }) => proxy === undefined),
      ...unrun.filter(({ kind }) => !runsNoProxy || kind === "object").map(toNotice),
    ];
    const unrunProxies = unrun.map(({ name, kind }) => ({
      name,
      needsUrl: !(runsNoProxy && kind in proxyEngines),
    }));
    return { ...report, notices, ...(unrun.length > 0 && { unrunProxies }) };
  });
}

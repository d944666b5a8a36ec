import type { Facts } from "@leaderlab/check-facts";
import { embeddedFiles } from "@leaderlab/check-formats";
import {
  type CheckReport,
  cleanPath,
  getFilePosition,
  type Position,
  type ScenarioVerdict,
  type SourceText,
  startsWithin,
  type UnrunProxy,
} from "@leaderlab/check-model";
import { proxyEngines, proxyFormats } from "@leaderlab/check-proxies";

/** A proxy that the rules were applied to. */
export interface ReadProxy extends Pick<UnrunProxy, "name"> {
  /** Its format, such as `haproxy`. Undefined if it has no configuration of its own, as for an Ingress. */
  readonly kind?: string;
}

/** Lists the proxies of a file: itself, its Ingresses and labels, and those on its routes. */
export function listReadProxies(
  source: SourceText,
  kind: string,
  facts: Facts,
): readonly ReadProxy[] {
  const own = facts.pools.map(({ pool }) =>
    kind in proxyFormats ? { name: source.file, kind } : { name: pool.subject },
  );
  const routed = facts.routes
    .flatMap(({ links }) => links)
    .flatMap((link) => (link.kind === "entry" ? (link.proxies ?? []) : []))
    .flatMap(({ kind, mainFiles = [] }) =>
      mainFiles.map(({ name, position }) => ({ name: findName(position, source) ?? name, kind })),
    );
  return [...own, ...routed];
}

/** Returns the path of a file that is mounted as a whole, or the key of one that `source` embeds. */
function findName(position: Position, source: SourceText): string | undefined {
  if (position.line === 1 && position.column === 1) return position.file;
  return embeddedFiles(source).find(({ text }) => startsWithin(position, getFilePosition(text)))
    ?.name;
}

/** A proxy's name is the subject of its scenarios. */
const wasRun = (name: string, scenarios: readonly ScenarioVerdict[]) =>
  scenarios.some(({ subject }) => cleanPath(subject) === cleanPath(name));

/** Returns the proxies that none of these scenarios has run. */
export function listUnrunProxies(
  proxies: readonly ReadProxy[],
  scenarios: readonly ScenarioVerdict[],
  isLintOnly = false,
): readonly UnrunProxy[] {
  return [...new Map(proxies.map((proxy) => [proxy.name, proxy])).values()]
    .filter(({ name }) => !wasRun(name, scenarios))
    .map(({ name, kind = "" }) => ({ name, needsUrl: !(isLintOnly && kind in proxyEngines) }));
}

/** Takes the proxies off each report's list that were run later, such as a file that Compose mounts. */
export function withoutRunProxies<Report extends CheckReport>(
  reports: readonly Report[],
): readonly Report[] {
  const scenarios = reports.flatMap((report) => report.scenarios);
  return reports.map((report) => {
    const { unrunProxies: all = [], ...rest } = report;
    const unrunProxies = all.filter(({ name }) => !wasRun(name, scenarios));
    return unrunProxies.length === 0 ? (rest as Report) : { ...report, unrunProxies };
  });
}

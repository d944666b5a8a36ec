import { type CheckReport, formatList } from "@leaderlab/check-model";
import { shortText } from "./short-text.ts";

const maxNames = 10;

/** Lists the names of the proxies that were not run. */
export function listUnrunProxies(reports: readonly CheckReport[]): readonly string[] {
  const proxies = reports.flatMap(({ unrunProxies = [] }) => unrunProxies);
  const names = [...new Set(proxies.map(({ name }) => shortText(name, 80)))];
  const more = names.length > maxNames ? [`${names.length - maxNames} more`] : [];
  return [...names.slice(0, maxNames), ...more];
}

/** Says in one line which proxies were only read, and how to run them. Returns no line if there are none. */
export function describeUnrunProxies(reports: readonly CheckReport[]): readonly string[] {
  const proxies = reports.flatMap(({ unrunProxies = [] }) => unrunProxies);
  if (proxies.length === 0) return [];
  const pronoun = proxies.length > 1 ? "them" : "it";
  const steps = [
    ...(proxies.some(({ needsUrl }) => !needsUrl) ? ["omit --lint-only and --no-scenarios"] : []),
    ...(proxies.some(({ needsUrl }) => needsUrl) ? [`start ${pronoun} and pass --url`] : []),
  ];
  return [
    `Only read, not run: ${formatList(listUnrunProxies(reports))}. To test ${pronoun}, ${steps.join(", or ")}.`,
  ];
}

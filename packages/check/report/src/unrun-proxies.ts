import type { CheckReport } from "@leaderlab/check-model";
import { shortText } from "./short-text.ts";

/** Says in one line which proxies were only read, and how to run them. Returns no line if there are none. */
export function describeUnrunProxies(reports: readonly CheckReport[]): readonly string[] {
  const proxies = reports.flatMap(({ unrunProxies = [] }) => unrunProxies);
  const [first, ...others] = new Set(proxies.map(({ name }) => name));
  if (first === undefined) return [];
  const names = `${shortText(first, 80)}${others.length > 0 ? ` and ${others.length} more` : ""}`;
  const pronoun = others.length > 0 ? "them" : "it";
  const steps = [
    ...(proxies.some(({ needsUrl }) => !needsUrl) ? ["omit --lint-only"] : []),
    ...(proxies.some(({ needsUrl }) => needsUrl) ? [`start ${pronoun} and pass --url`] : []),
  ];
  return [`Only read, not run: ${names}. To test ${pronoun}, ${steps.join(", or ")}.`];
}

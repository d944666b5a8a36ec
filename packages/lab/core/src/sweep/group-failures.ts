import type { Finding } from "./finding.ts";

/** Matches a number, a hash or an ID: a word with a digit in it. */
const variablePart = /[\w-]*\d[\w.,-]*/g;

/**
 * Groups the failures whose findings differ only in numbers and IDs, in the order of their first
 * failures. That suggests one cause, but does not prove it.
 */
export function groupFailures<
  T extends { readonly findings: readonly Finding[]; readonly isRepairedByRestart?: boolean },
>(failures: readonly T[]): T[][] {
  const groups = new Map<string, T[]>();
  for (const failure of failures) {
    const key = JSON.stringify([failure.isRepairedByRestart, failure.findings.map(summarize)]);
    groups.set(key, [...(groups.get(key) ?? []), failure]);
  }
  return [...groups.values()];
}

/** Keeps the direction of a failed comparison, because too much and too little are different bugs. */
function summarize({ kind, text, cause, isInLaterRun = false }: Finding): unknown[] {
  const { actual, expected } = Object(cause);
  const direction = typeof actual === "number" ? Math.sign(actual - Number(expected)) : undefined;
  return [kind, isInLaterRun, text.replaceAll(variablePart, "#"), direction];
}

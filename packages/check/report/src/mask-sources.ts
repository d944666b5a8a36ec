import { getVocabulary } from "@leaderlab/check-lint";
import { type CheckReport, Redactor } from "@leaderlab/check-model";
import type { ReportContext } from "./report-format.ts";

/** Wraps `sourceOf` so that the excerpts of every format have their secrets masked. */
export function maskSources(
  sourceOf: ReportContext["sourceOf"],
  reports: readonly CheckReport[],
): ReportContext["sourceOf"] {
  const cache = new Map<string, string | undefined>();
  const findings = reports.flatMap((report) => [...report.findings, ...(report.silenced ?? [])]);
  return (file) => {
    if (!cache.has(file)) {
      const text = sourceOf(file);
      cache.set(file, text && new Redactor().mask({ file, text }, findings, getVocabulary()));
    }
    return cache.get(file);
  };
}

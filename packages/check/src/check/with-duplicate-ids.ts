import { detectFileKind } from "../formats/file-kinds.ts";
import { lndConfKind } from "../formats/manifests/lnd-conf/lnd-conf-kind.ts";
import { readConf } from "../formats/manifests/lnd-conf/read-conf.ts";
import type { CheckReport } from "../model/check-report.ts";
import { tryParse } from "../model/files/source-error.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { isSameFinding } from "../model/finding.ts";
import { duplicateIds } from "./duplicate-ids.ts";

/** Adds a finding to each lnd.conf that repeats another's `cluster.id`. Kept for backward compatibility. */
export function withDuplicateIds(
  reports: readonly CheckReport[],
  sources: readonly SourceText[],
): readonly CheckReport[] {
  const confs = sources.filter(
    (source) =>
      /^\s*cluster\.id\s*=/m.test(source.text) &&
      reports.some(({ target, problems }) => target === source.file && problems.length === 0) &&
      isLndConf(source),
  );
  const known = reports.flatMap(({ findings }) => findings);
  const duplicates = duplicateIds(confs).filter(
    (finding) => !known.some((other) => isSameFinding(finding, other)),
  );
  if (duplicates.length === 0) return reports;
  return reports.map((report) => ({
    ...report,
    findings: [
      ...report.findings,
      ...duplicates.filter(({ position }) => position?.file === report.target),
    ],
  }));
}

/** Returns whether a file is a valid lnd.conf. Detection may fail for a file that was checked with `--kind`. */
function isLndConf(source: SourceText): boolean {
  return (
    tryParse(() => {
      if (detectFileKind(source) !== lndConfKind) return false;
      readConf(source);
      return true;
    }) ?? false
  );
}

import { duplicateIds } from "../findings/settings/duplicate-ids.ts";
import { fileKindOf } from "../formats/file-kinds.ts";
import { lndConfKind } from "../formats/manifests/lnd-conf/lnd-conf-kind.ts";
import { readConf } from "../formats/manifests/lnd-conf/read-conf.ts";
import type { CheckReport } from "../model/check-report.ts";
import { SourceError } from "../model/files/source-error.ts";
import type { SourceText } from "../model/files/source-text.ts";

/**
 * Adds a finding to every lnd.conf whose cluster.id another of the checked files also has. One file alone cannot show
 * that.
 */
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
  const doubled = duplicateIds(confs);
  if (doubled.length === 0) return reports;
  return reports.map((report) => ({
    ...report,
    findings: [
      ...report.findings,
      ...doubled.filter(({ position }) => position?.file === report.target),
    ],
  }));
}

/** Whether a file is read as an lnd.conf; one whose kind was given may match no kind on its own. */
function isLndConf(source: SourceText): boolean {
  try {
    if (fileKindOf(source) !== lndConfKind) return false;
    readConf(source);
    return true;
  } catch (error) {
    if (error instanceof SourceError) return false;
    throw error;
  }
}

import { judgeTogether } from "../findings/judge-deployment.ts";
import { fileKindOf } from "../formats/file-kinds.ts";
import type { CheckReport } from "../model/check-report.ts";
import type { Deployment } from "../model/deployment/deployment.ts";
import { SourceError } from "../model/files/source-error.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { checkFile } from "./check-file.ts";
import { type CheckSettings, contractOf } from "./check-settings.ts";
import { unlessAborted } from "./unless-aborted.ts";

/** Fixes take longer to find than mistakes: further files have none. */
const maxFixed = 10;

const isFixed = ({ findings }: CheckReport) => findings.some(({ edits }) => edits !== undefined);

/**
 * Checks several files, whose objects of Kubernetes belong to one deployment. Each file has its own report. `filesBeside`
 * gives the `readFile` of each file.
 */
export async function checkFiles(
  sources: readonly SourceText[],
  settings: CheckSettings,
  filesBeside?: (file: string) => CheckSettings["readFile"],
): Promise<readonly CheckReport[]> {
  const deployments = sources.flatMap((source) => manifestIn(source, settings) ?? []);
  const { kubernetes } = settings;
  const together =
    deployments.length < 2
      ? undefined
      : await unlessAborted(
          settings.signal,
          judgeTogether(deployments, { contract: contractOf(settings), kubernetes }),
        );
  const reports: CheckReport[] = [];
  for (const source of sources) {
    settings.signal?.throwIfAborted();
    const readFile = filesBeside?.(source.file);
    const own = { ...(together && { together }), ...(readFile && { readFile }) };
    const hasNoFixes = reports.filter(isFixed).length >= maxFixed || settings.hasNoFixes === true;
    reports.push(await checkFile(source, { ...settings, ...own, hasNoFixes }));
  }
  return beside(reports);
}

/** A file with nothing to judge is no problem beside files that were judged: a volume, a script with functions. */
function beside(reports: readonly CheckReport[]): readonly CheckReport[] {
  const isJudged = ({ isEmpty, isUnrelated }: CheckReport) => !(isEmpty || isUnrelated);
  if (!reports.some(isJudged)) return reports;
  return reports.map((report) => {
    // Something was piped in to be checked. If it is not about lnd, the command that produced it has probably failed.
    if (report.target === "-" && report.isUnrelated === true) {
      const problems = [
        "standard input has nothing to do with lnd: check the command that wrote it",
      ];
      return { ...report, isUnrelated: false, isUnjudged: true, problems };
    }
    if (report.isEmpty !== true || report.target === "-") return report;
    const { problems, isUnjudged: _isUnjudged, ...others } = report;
    const notices = [...report.notices, ...problems.map((message) => ({ message }))];
    return { ...others, problems: [], notices };
  });
}

/** The objects of Kubernetes in a file; undefined when it has none. What cannot be read is reported with the file. */
function manifestIn(source: SourceText, { kind: name }: CheckSettings): Deployment | undefined {
  try {
    const kind = fileKindOf(source, name);
    return kind.name === "kubernetes" ? kind.read(source, {}) : undefined;
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
}

import { simulateJointDeployment } from "../findings/lint-deployment.ts";
import { fileKindOf } from "../formats/file-kinds.ts";
import type { CheckReport } from "../model/check-report.ts";
import type { Deployment } from "../model/deployment/deployment.ts";
import { SourceError } from "../model/files/source-error.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { checkFile } from "./check-file.ts";
import { type CheckSettings, getContract } from "./check-settings.ts";
import { unlessAborted } from "./unless-aborted.ts";

/** Computing fixes is much slower than linting, so only this many files get fixes. */
const maxFilesWithFixes = 10;

const hasFixes = ({ findings }: CheckReport) => findings.some(({ edits }) => edits !== undefined);

/**
 * Checks several files and returns one report for each. Their Kubernetes objects are treated as one
 * deployment. `filesBeside` returns the `readFile` setting for a file.
 */
export async function checkFiles(
  sources: readonly SourceText[],
  settings: CheckSettings,
  filesBeside?: (file: string) => CheckSettings["readFile"],
): Promise<readonly CheckReport[]> {
  const deployments = sources.flatMap((source) => readManifest(source, settings) ?? []);
  const { kubernetes } = settings;
  const together =
    deployments.length < 2
      ? undefined
      : await unlessAborted(
          settings.signal,
          simulateJointDeployment(deployments, { contract: getContract(settings), kubernetes }),
        );
  const reports: CheckReport[] = [];
  for (const source of sources) {
    settings.signal?.throwIfAborted();
    const readFile = filesBeside?.(source.file);
    const fileSettings = { ...(together && { together }), ...(readFile && { readFile }) };
    const hasNoFixes =
      reports.filter(hasFixes).length >= maxFilesWithFixes || settings.hasNoFixes === true;
    reports.push(await checkFile(source, { ...settings, ...fileSettings, hasNoFixes }));
  }
  return skipEmptyFiles(reports);
}

/**
 * Downgrades "nothing to judge" to a notice if another file was checked. Projects often contain
 * files without probes, such as volume manifests and script libraries.
 */
function skipEmptyFiles(reports: readonly CheckReport[]): readonly CheckReport[] {
  const wasChecked = ({ isEmpty, isUnrelated }: CheckReport) => !(isEmpty || isUnrelated);
  if (!reports.some(wasChecked)) return reports;
  return reports.map((report) => {
    // Something was piped in to be checked. If it is not about lnd, the command that produced it has probably failed.
    if (report.target === "-" && report.isUnrelated === true) {
      const problems = [
        "standard input has nothing to do with lnd: check the command that wrote it",
      ];
      return { ...report, isUnrelated: false, isUnjudged: true, problems };
    }
    if (report.isEmpty !== true || report.target === "-") return report;
    const { problems, isUnjudged: _isUnjudged, ...rest } = report;
    const notices = [...report.notices, ...problems.map((message) => ({ message }))];
    return { ...rest, problems: [], notices };
  });
}

/**
 * Reads a file's Kubernetes objects. Returns undefined for other files, and for errors, which the
 * file's own report shows.
 */
function readManifest(source: SourceText, { kind: name }: CheckSettings): Deployment | undefined {
  try {
    const kind = fileKindOf(source, name);
    return kind.name === "kubernetes" ? kind.read(source, {}) : undefined;
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
}

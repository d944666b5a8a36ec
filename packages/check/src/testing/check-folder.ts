import { posix } from "node:path";
import { checkFiles } from "../check/check-files.ts";
import { type CheckOptions, readSettings } from "../check/check-settings.ts";
import { overallOutcome } from "../report/conclusion.ts";
import { formatReports } from "../report/index.ts";
/** Lints in-memory files as if they were a folder. `files` maps each path to its text. */
export async function checkFolder(files: Record<string, string>, options: CheckOptions = {}) {
  const sources = Object.entries(files).map(([file, text]) => ({ file, text, isInFolder: true }));
  const settings = readSettings("checkFolder", { isLintOnly: true, hasNoFixes: true, ...options });
  const reports = await checkFiles(
    sources,
    settings,
    (file) => (path) => files[posix.join(file, "..", path)],
  );
  const mistakes = reports
    .flatMap(({ findings }) => findings)
    .filter(({ severity }) => severity !== "note");
  return {
    reports,
    outcome: overallOutcome(reports),
    text: formatReports(reports, "table", { isBrief: true }),
    /** The errors and warnings, such as `error ROUTE003 lnd.conf`. */
    mistakes: mistakes.map(
      ({ severity, rule, position }) => `${severity} ${rule} ${position?.file}`,
    ),
  };
}

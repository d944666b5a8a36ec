import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, posix } from "node:path";
import type { TestContext } from "node:test";
import { type CheckOptions, readSettings } from "@leaderlab/check-lint";
import { formatReports, overallOutcome } from "@leaderlab/check-report";
import { checkSources } from "./check-sources.ts";

/** Writes files into a new folder that lasts as long as the test, and returns its path. */
export async function writeFolder(t: TestContext, files: Record<string, string>): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "leaderlab-check-"));
  t.after(() => rm(folder, { recursive: true }));
  for (const [file, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, file)), { recursive: true });
    await writeFile(join(folder, file), text);
  }
  return folder;
}

/** Lints in-memory files as if they were a folder. `files` maps each path to its text. */
export async function checkFolder(files: Record<string, string>, options: CheckOptions = {}) {
  const sources = Object.entries(files).map(([file, text]) => ({ file, text, isInFolder: true }));
  const settings = readSettings("checkFolder", { isLintOnly: true, hasNoFixes: true, ...options });
  const reports = await checkSources(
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

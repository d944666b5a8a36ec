import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { checkPaths } from "@leaderlab/check-core";
import { outcomeOf } from "@leaderlab/check-model";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { listProjectPaths, root } from "../tidy/source-files.ts";

/** The text of each file, by its path in a folder. */
export type Files = Readonly<Record<string, string>>;

export const readProjectFile = (path: string) => readFileSync(join(root, path), "utf8");

/** Runs the command, and returns its standard output. */
export function run(...args: readonly string[]): string {
  return spawnSync(process.execPath, [leaderlabBin, ...args], { encoding: "utf8" }).stdout;
}

export const twoHosts: Files = Object.fromEntries(
  listProjectPaths("examples/two-hosts/").map((path) => [
    relative("examples/two-hosts", path),
    readProjectFile(path),
  ]),
);

/** Calls `use` with a temporary folder that has these files. */
export async function withFiles<T>(files: Files, use: (folder: string) => T): Promise<Awaited<T>> {
  using folder = temporaryFolder();
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true });
    writeFileSync(join(folder.path, path), text);
  }
  return await use(folder.path);
}

/** Checks files with `--strict`, and returns one line for each finding and each part that is not judged. */
export async function checkStrictly(files: Files) {
  const options = { isStrict: true, isLintOnly: true, hasNoFixes: true };
  const reports = await withFiles(files, (folder) => checkPaths([folder], options));
  const lines = reports.flatMap(({ findings, problems }) => [
    ...findings.map(({ severity, rule, message }) => `${severity} ${rule}: ${message}`),
    ...problems.map((problem) => `not judged: ${problem}`),
  ]);
  return { reports, lines, isBroken: reports.some((report) => outcomeOf(report) === "broken") };
}

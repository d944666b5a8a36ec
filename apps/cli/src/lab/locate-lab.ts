import { statSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { getLabPaths, hasLab, isLabRunning, readLabInfo } from "@leaderlab/lab/folder";
import { visibleText } from "@leaderlab/options";
import type { Terminal } from "../terminal/terminal.ts";
import { tryReadStatus } from "./find-lab.ts";
import { defaultApi, LabApi } from "./lab-api.ts";

/** The folder in which a project keeps its lab. */
const projectLabName = ".lab";

/** Where a lab is: in a folder, whether it runs or not, or at the URL of its API. */
type LabLocation = { readonly dir: string } | { readonly api: string };

/**
 * Resolves the lab that a command targets, in this order:
 *
 * 1. the one that `--dir`, `--api` or LEADERLAB_API names;
 * 2. the one at the default URL, unless that is another project's `.lab`;
 * 3. the project's lab, whether it is running or not.
 */
export async function locateLab(
  flags: { readonly dir?: string | undefined; readonly api?: string | undefined },
  { env, clock, err }: Pick<Terminal, "env" | "clock" | "err">,
): Promise<LabLocation> {
  if (flags.dir !== undefined) return { dir: flags.dir };
  if (flags.api !== undefined) return { api: flags.api };
  const namedApi = env["LEADERLAB_API"];
  const api = namedApi || defaultApi;
  const dir = findProjectLab();
  if (dir === undefined) return { api };

  const client = new LabApi(api);
  // A shell that has loaded the lab's .env still means that lab after it has stopped.
  const isOwnUrl = readLabInfo(getLabPaths(dir))?.apiUrl === client.url;
  if (namedApi && !isOwnUrl) return { api };
  const isRunning = await isLabRunning(dir);
  const other = isRunning && isOwnUrl ? undefined : await tryReadStatus(client, clock);
  // The lab answers, but its lab.json is missing or damaged, so the folder does not lead to it.
  if (isRunning && other?.dir === getLabPaths(dir).dir) return { api };
  if (other?.pid === undefined || basename(other.dir ?? "") === projectLabName) return { dir };
  if (isRunning || other.dir !== null) {
    const location = visibleText(other.dir === null ? `at ${api}` : `in ${other.dir}`);
    err(`leaderlab: using the lab ${location}. Pass --dir ${dir} for this project's.\n`);
  }
  return { api };
}

/**
 * Returns the relative path of the nearest lab folder: `.lab` in the working directory or above it,
 * or the lab that contains the working directory.
 */
export function findProjectLab(): string | undefined {
  let cwd: string;
  try {
    cwd = process.cwd();
  } catch {
    // The working directory was deleted.
    return undefined;
  }
  for (let folder = cwd; ; folder = dirname(folder)) {
    const dir = [join(folder, projectLabName), folder].find(isOwnLab);
    if (dir !== undefined) return relative(cwd, dir) || ".";
    if (dirname(folder) === folder) return undefined;
  }
}

/** Another user's lab is skipped, because its files say where lncli sends a password or macaroon. */
function isOwnLab(dir: string): boolean {
  const uid = process.getuid?.();
  return hasLab(dir) && (uid === undefined || statSync(getLabPaths(dir).state).uid === uid);
}

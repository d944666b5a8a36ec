import { existsSync, statSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import {
  getLabId,
  getLabPaths,
  hasLab,
  isLabRunning,
  readLabInfo,
  splitLabId,
} from "@leaderlab/lab-core/folder";
import { visibleText } from "@leaderlab/text";
import type { Terminal } from "../terminal/terminal.ts";
import { tryReadStatus } from "./find-lab.ts";
import { defaultApi, LabApi } from "./lab-api.ts";

/** The folder in which a project keeps its lab. */
const projectLabName = ".lab";

/** Where a lab is: in a folder, whether it runs or not, or at the URL of its API. */
type LabLocation = { readonly dir: string } | { readonly api: string };

/**
 * Resolves the lab that a command targets: the one that `--dir`, `--api` or LEADERLAB_API names, then
 * the project's running lab, then the one on the default port, unless that is another project's. If
 * none of them is running, it returns the project's stopped lab.
 */
export async function locateLab(
  flags: { readonly dir?: string | undefined; readonly api?: string | undefined },
  { env, clock, err }: Pick<Terminal, "env" | "clock" | "err">,
): Promise<LabLocation> {
  if (flags.dir !== undefined) return { dir: flags.dir };
  if (flags.api !== undefined) return { api: flags.api };
  const namedApi = readNamedApi(env);
  const api = namedApi || defaultApi;
  const envDir = findEnvLab(env);
  if (envDir !== undefined) return (await needsUrl(envDir, api, clock)) ? { api } : { dir: envDir };
  const dir = findProjectLab();
  if (dir === undefined) return { api };

  const client = new LabApi(api);
  const paths = getLabPaths(dir);
  const ownUrl = readLabInfo(paths)?.apiUrl;
  if (namedApi && (ownUrl !== client.url || splitLabId(api).id !== undefined)) return { api };
  const isRunning = await isLabRunning(dir);
  if (isRunning && !namedApi && ownUrl !== undefined) return { dir };

  const answer = await tryReadStatus(client, clock);
  if (answer?.pid === undefined) return { dir };
  // Without its lab.json, the folder does not lead to the running lab.
  if (answer.dir === paths.dir) return ownUrl === undefined ? { api } : { dir };
  const isOtherProject = basename(answer.dir ?? "") === projectLabName;
  // A URL without an ID means whichever lab has the port.
  if (!namedApi && (isOtherProject || isRunning)) return { dir };
  const location = visibleText(answer.dir === null ? `at ${api}` : `in ${answer.dir}`);
  err(
    `leaderlab: using the lab ${location}. Pass --dir ${dir} for this project's ${isRunning ? "own" : "stopped"} lab.\n`,
  );
  return { api };
}

/**
 * Returns LEADERLAB_API, or "" if it is not set. The URL gets the lab's ID from LEADERLAB_LAB_URL,
 * unless the user has since pointed LEADERLAB_API elsewhere.
 */
export function readNamedApi(env: Terminal["env"]): string {
  const { LEADERLAB_API: api = "", LEADERLAB_LAB_URL: withId = "" } = env;
  return splitLabId(withId).url === api ? withId : api;
}

/** Returns the relative path of the lab whose `.env` is loaded, if that can be told. */
export function findEnvLab(env: Terminal["env"]): string | undefined {
  const { id } = splitLabId(readNamedApi(env));
  const dir = id === undefined ? undefined : findProjectLab();
  if (dir === undefined) return undefined;
  const info = readLabInfo(getLabPaths(dir));
  // A folder that was moved or copied has its old ID in .env and lab.json until it starts.
  return id === info?.id || id === getLabId(dir) ? dir : undefined;
}

/**
 * Whether the lab in `dir` answers at `api`, but its `lab.json` would not lead there. That happens in
 * a container that mounts the folder, or if the file is lost.
 */
async function needsUrl(dir: string, api: string, clock: Terminal["clock"]): Promise<boolean> {
  const client = new LabApi(api);
  const answer = await tryReadStatus(client, clock);
  if (answer?.pid === undefined) return false;
  const info = readLabInfo(getLabPaths(dir));
  if (info === undefined) return true;
  return answer.pid === info.pid && (info.apiUrl !== client.url || !existsSync(answer.dir ?? ""));
}

/**
 * Returns the relative path of the lab folder that is nearest to the working directory: a `.lab`
 * there or above it, or the lab that contains it.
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

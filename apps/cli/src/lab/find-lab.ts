import { existsSync, realpathSync } from "node:fs";
import { type Clock, poll, withTimeout } from "@leaderlab/clock";
import type { LabStatus } from "@leaderlab/lab-core";
import {
  getLabPaths,
  isLabRunning,
  LabFolderError,
  type LabInfo,
  readLabInfo,
  readRunningLab,
} from "@leaderlab/lab-core/folder";
import { LabApi } from "./lab-api.ts";

/** How long a lab may take to start or stop. */
export const timeoutMs = 30_000;
/** How long a lab may take to report its status. */
export const requestTimeoutMs = 5000;

/**
 * Returns the API URL of the lab in `dir`, or undefined if it is stopped. It waits for a lab that is
 * starting or stopping. Until then `lab.json` is stale, so the API has to confirm its folder.
 */
export async function findLab(dir: string, clock: Clock): Promise<string | undefined> {
  const paths = getLabPaths(dir);
  let apiUrl: string | undefined;
  const isSettled = await poll(
    clock,
    async () => {
      apiUrl = undefined;
      if (!(await isLabRunning(dir))) return true;
      apiUrl = readLabInfo(paths)?.apiUrl;
      const status =
        apiUrl === undefined ? undefined : await tryReadStatus(new LabApi(apiUrl), clock);
      return isSameFolder(status?.dir, paths.dir);
    },
    { timeoutMs },
  );
  if (isSettled) return apiUrl;
  throw new LabFolderError(
    `the lab in ${paths.dir} is running, but has not answered for ${timeoutMs / 1000} s. It may be suspended; stop it where it was started.`,
  );
}

/**
 * Returns `lab.json` and the status of the lab in `dir` without waiting. Rejects with a LabFolderError
 * if the lab is stopped, or if another lab answers there, as it can while a command changes a stopped lab.
 */
export async function requireRunningLab(
  dir: string,
  clock: Clock,
): Promise<{ readonly info: LabInfo; readonly status: LabStatus | undefined }> {
  const info = await readRunningLab(dir);
  const { apiUrl, pid } = info;
  // If the API does not answer, the caller's own request reports why.
  const status = await tryReadStatus(new LabApi(apiUrl), clock);
  if (status?.pid === undefined || status.pid === pid) return { info, status };
  throw new LabFolderError(
    `the lab in ${getLabPaths(dir).dir} is not ready, and another lab is using ${apiUrl}. Try again once it is running.`,
  );
}

/** Returns a lab's status, or undefined if no lab answers. */
export function tryReadStatus(api: LabApi, clock: Clock): Promise<LabStatus | undefined> {
  const request = (signal: AbortSignal) => api.get<LabStatus>("lab", signal);
  return withTimeout(clock, requestTimeoutMs, request).catch(() => undefined);
}

function isSameFolder(other: unknown, dir: string): boolean {
  return (
    typeof other === "string" && existsSync(other) && realpathSync(other) === realpathSync(dir)
  );
}

import { machinePath } from "../scripts/real-shell/exec-sandbox.ts";
import { runCommand } from "../scripts/real-shell/run-command.ts";
import type { RunSettings } from "./run-settings.ts";

/**
 * A shell that does nothing ends within a few milliseconds; on a machine that is this slow, nothing is said of times.
 */
const slowMs = 60;
const tries = 5;
const limitMs = 5000;

/**
 * Why durations that were measured on this machine say nothing about a probe; undefined when they do. It starts a shell
 * a few times, and takes the median.
 */
export async function slownessOf({
  clock,
}: Pick<RunSettings, "clock">): Promise<string | undefined> {
  const took: number[] = [];
  for (let count = 0; count < tries; count++) {
    const argv = ["sh", "-c", ":"] as const;
    const env = { PATH: machinePath };
    const { durationMs } = await runCommand({ clock, argv, cwd: "/", env, limitMs });
    took.push(durationMs);
  }
  const median = took.toSorted((a, b) => a - b)[Math.floor(tries / 2)] ?? 0;
  if (median < slowMs) return undefined;
  return `this machine is slow or busy (a shell that does nothing takes ${Math.round(median)} ms), so timeouts are not judged`;
}

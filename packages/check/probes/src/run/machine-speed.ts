import type { RunSettings } from "../common/run-settings.ts";
import { machinePath } from "../real-shell/exec-sandbox.ts";
import { runCommand } from "../real-shell/run-command.ts";

/** An empty shell command normally takes a few milliseconds. Above this, timeouts are not judged. */
const slowThresholdMs = 60;
const sampleCount = 5;
const limitMs = 5000;

/** Times a few empty shell commands. Returns a message if the machine is too slow to judge timeouts. */
export async function measureSlowdown({
  clock,
}: Pick<RunSettings, "clock">): Promise<string | undefined> {
  const durations: number[] = [];
  for (let count = 0; count < sampleCount; count++) {
    const argv = ["sh", "-c", ":"] as const;
    const env = { PATH: machinePath };
    const { durationMs } = await runCommand({ clock, argv, cwd: "/", env, limitMs });
    durations.push(durationMs);
  }
  const median = durations.toSorted((a, b) => a - b)[Math.floor(sampleCount / 2)] ?? 0;
  if (median < slowThresholdMs) return undefined;
  return `this machine is slow or busy (a shell that does nothing takes ${Math.round(median)} ms), so timeouts are not judged`;
}

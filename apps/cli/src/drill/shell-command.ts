import { spawn } from "node:child_process";
import type { Deployment } from "@leaderlab/drill";
import { isWindows } from "@leaderlab/files/system";
import type { Terminal } from "../terminal/terminal.ts";

/**
 * Returns a function that runs the operator's command with `$LEADER` set. Its output goes to standard
 * error. It has its own process group, so that Ctrl-C does not reach a restore, and a timeout reaches
 * every part of a pipeline.
 */
export function toShellCommand(
  command: string,
  { env, isStderrTty }: Terminal,
  interruption: AbortSignal,
): Deployment["stop"] {
  return (node, signal) =>
    new Promise((resolve) => {
      // Ctrl-C also ends the reader of a pipe, such as tee, and writing to it would kill the restore.
      const output = interruption.aborted && !isStderrTty ? "ignore" : 2;
      const child = spawn(command, {
        shell: true,
        detached: !isWindows(),
        env: { ...env, LEADER: node },
        stdio: ["ignore", output, output],
      });
      const kill = () => {
        try {
          process.kill(isWindows() ? Number(child.pid) : -Number(child.pid), "SIGKILL");
        } catch {
          // It has just exited, or belongs to another user. Do not wait for it.
          child.unref();
        }
      };
      const finish = (failure: string | undefined) => {
        signal.removeEventListener("abort", kill);
        resolve(failure);
      };
      signal.addEventListener("abort", kill);
      child.once("error", (error) => finish(`could not be started (${error.message})`));
      child.once("exit", (code, exitSignal) => {
        if (code === 0) finish(undefined);
        else finish(code === null ? `was killed by ${exitSignal}` : `exited with code ${code}`);
      });
    });
}

import { type CheckOptions, readSettings, Silencer } from "@leaderlab/check-lint";
import { type CheckReport, redactText } from "@leaderlab/check-model";
import { is } from "@leaderlab/options";
import { checkSource } from "./check-file.ts";

/** The file name used in the positions of findings about a command. */
export const commandFile = "command";

/**
 * Checks a command as if a probe ran it with `sh -c`: applies the rules, runs it against every node
 * state and takes it through the scenarios. It runs on this machine only if `shells` or
 * `runsAnything` is set, and then in the current folder. Rejects with the signal's reason when it aborts.
 *
 * @example
 * const command = "timeout 4 lncli state | grep -q SERVER_ACTIVE";
 * const report = await checkCommand(command, { timeoutMs: 5000 });
 */
export async function checkCommand(
  command: string,
  options: CheckOptions = {},
): Promise<CheckReport> {
  is.string(command, "checkCommand: the command");
  const settings = readSettings("checkCommand", options);
  const { role = "readiness" } = settings;
  const scriptSettings = { cwd: process.cwd(), ...settings, role, kind: "script" };
  const source = { file: commandFile, text: command };
  const report = await checkSource(source, scriptSettings, "command");
  return {
    ...new Silencer([source], settings).applyToOne(report),
    target: redactText(command),
  };
}

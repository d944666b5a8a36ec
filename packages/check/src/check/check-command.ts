import { checkOptions } from "@leaderlab/options";
import type { CheckReport } from "../model/check-report.ts";
import { redactText } from "../model/secrets/redactor.ts";
import { checkSource } from "./check-file.ts";
import { type CheckSettings, checkSettingTable } from "./check-settings.ts";

/** The file name in a command's positions. */
export const commandFile = "command";

/**
 * Checks a command as `sh -c` would run it in a probe: against the rules, in every state, over time. It only runs on
 * this machine when `shells` are given. Rejects with the signal's reason when it aborts.
 */
export async function checkCommand(command: string, settings: CheckSettings): Promise<CheckReport> {
  checkOptions("checkCommand", settings, checkSettingTable);
  const { role = "readiness" } = settings;
  const asScript = { ...settings, role, kind: "script" };
  const report = await checkSource({ file: commandFile, text: command }, asScript, "command");
  return { ...report, target: redactText(command) };
}

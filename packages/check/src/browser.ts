/** Checks a readiness probe in the virtual shell, with no access to this machine. Works in browsers. */

import { checkCommand } from "./check/check-command.ts";
import { checkSource } from "./check/check-file.ts";
import { readSettings } from "./check/check-settings.ts";
import { Silencer } from "./check/silence/silencer.ts";
import type { CheckReport } from "./model/check-report.ts";

export {
  breaks,
  type CheckOutcome,
  type CheckReport,
  outcomeOf,
  type StateVerdict,
} from "./model/check-report.ts";
export type { Finding } from "./model/finding.ts";

/** Checks a shell command, or the probe in the text of a chart's values. */
export async function checkProbe(
  probe: { readonly command: string } | { readonly values: string },
): Promise<CheckReport> {
  if ("command" in probe) return checkCommand(probe.command, { hasNoFixes: true });
  const source = { file: "values.yaml", text: probe.values };
  const settings = readSettings("checkProbe", { kind: "helm-values", hasNoFixes: true });
  return new Silencer([source], settings).applyToOne(
    await checkSource(source, settings, "lnd-file"),
  );
}

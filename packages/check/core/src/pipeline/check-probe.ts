/** Checks a readiness probe in the virtual shell, with no access to this machine. Works in browsers. */

import { readSettings, Silencer } from "@leaderlab/check-lint";
import type { CheckReport } from "@leaderlab/check-model";
import { checkCommand } from "./check-command.ts";
import { checkSource } from "./check-file.ts";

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

import type { ProbedContainer } from "../model/deployment/probe.ts";
import type { Notice } from "../model/finding.ts";
import type { CheckSettings } from "./check-settings.ts";
import type { LintedFile } from "./judge-file.ts";

/** Which probes also run in a real shell on this machine. */
export interface ProbePlan {
  readonly containers: readonly ProbedContainer[];
  /** Why other probes do not. */
  readonly notices: readonly Notice[];
}

/** What is being checked: a `--command`, a file about lnd, or a file that never mentions it. */
export type TargetKind = "command" | "lnd-file" | "other-file";

/**
 * Decides which probes run in a real shell as well as in the virtual one.
 *
 * - With `shells`, every probe does. Script files and init containers can do anything, so they also need `runsAnything`.
 * - With `runsAnything` alone, only probes that call a program which the virtual shell does not have.
 * - A script that never mentions lnd does not run: a folder may hold any number of unrelated ones.
 */
export function planProbes(
  { kind, containers, unsimulated = [] }: LintedFile,
  target: TargetKind,
  {
    shells = [],
    runsAnything = false,
    isOnMachine = false,
  }: Pick<CheckSettings, "shells" | "runsAnything" | "isOnMachine">,
): ProbePlan {
  if (kind === "dockerfile") return { containers: [], notices: [] };
  // A script that only calls the user's own program does not query lnd in the virtual shell, so it is not in `containers`.
  const needRealShell = unsimulated.filter(({ name }) =>
    kind === "script" ? target !== "other-file" : containers.some((one) => one.name === name),
  );
  if (shells.length === 0 && !isOnMachine) {
    return { containers: runsAnything ? needRealShell : [], notices: [] };
  }
  const all = containers.length > 0 ? containers : needRealShell;
  const isScript = ({ probes }: ProbedContainer) =>
    probes.some(
      ({ role, action }) => action.kind === "exec" && (kind === "script" || role === "waiter"),
    );
  const skipped = runsAnything || target === "command" ? [] : all.filter(isScript);
  return {
    containers: all.filter((container) => !skipped.includes(container)),
    notices: skipped.map(({ name, probes: [probe] }) => ({
      message: `${name} in ${shells.join(" and ")}: a script may do anything on this machine; --run-anything runs it`,
      ...(probe?.position !== undefined && { position: probe.position }),
    })),
  };
}

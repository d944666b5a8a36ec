import type { ProbedContainer } from "../model/deployment/probe.ts";
import type { Notice } from "../model/finding.ts";
import type { CheckSettings } from "./check-settings.ts";

/** Which containers' probes also run with the shells of this machine, and for the others why they do not. */
export interface ProbePlan {
  readonly containers: readonly ProbedContainer[];
  readonly notices: readonly Notice[];
}

/**
 * Decides what of a file runs in the shells that were asked for, besides the lab's own, which plays everything: the
 * probes of manifests and compose files. Scripts may do anything, and need `runsAnything`.
 */
export function planProbes(
  kind: string,
  containers: readonly ProbedContainer[],
  {
    shells = [],
    runsAnything = false,
    isOnMachine = false,
  }: Pick<CheckSettings, "shells" | "runsAnything" | "isOnMachine">,
): ProbePlan {
  const isAsked = shells.length > 0 || isOnMachine;
  if (!isAsked || kind === "dockerfile") return { containers: [], notices: [] };
  const isScript = ({ probes }: ProbedContainer) =>
    probes.some(
      ({ role, action }) => action.kind === "exec" && (kind === "script" || role === "waiter"),
    );
  const left = runsAnything ? [] : containers.filter(isScript);
  return {
    containers: containers.filter((container) => !left.includes(container)),
    notices: left.map(({ name, probes: [probe] }) => ({
      message: `${name} in ${shells.join(" and ")}: a script may do anything on this machine; --run-anything runs it`,
      ...(probe?.position !== undefined && { position: probe.position }),
    })),
  };
}

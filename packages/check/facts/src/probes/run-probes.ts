import { findProbedNode } from "@leaderlab/check-launch";
import type {
  DeclaredNode,
  Deployment,
  LintSettings,
  ParsedContainer,
  ParsedProbe,
} from "@leaderlab/check-model";
import { type CalledCommand, isLndQuery } from "./called-command.ts";
import {
  findListeningPorts,
  listSidecarPorts,
  withListeningPorts,
} from "./find-listening-ports.ts";
import { evaluatedStates, ProbeResults } from "./probe-results.ts";

/** A probe with its results in each state. */
export interface EvaluatedProbe {
  readonly declared: ParsedProbe;
  readonly container: ParsedContainer;
  readonly node: DeclaredNode | undefined;
  /** The results of each of its waits for lnd, or of the whole probe. */
  readonly parts: readonly ProbeResults[];
  /** The last part, which decides when a script continues. */
  readonly last: ProbeResults;
}

/** Runs a deployment's probes against simulated nodes. Skips scripts that turn out not to be probes. */
export async function runProbes(
  deployment: Deployment,
  settings: LintSettings,
): Promise<readonly EvaluatedProbe[]> {
  const launched = (deployment.nodes ?? []).filter(({ launch }) => launch !== undefined);
  const evaluated: EvaluatedProbe[] = [];
  for (const container of deployment.containers) {
    const { name, standbys, probes } = container;
    const node = findProbedNode(container, launched);
    const listening = findListeningPorts(name, node, deployment);
    const sidecarPorts = listSidecarPorts(container.owner, deployment.hosts);
    for (const declared of probes) {
      const located = { ...withListeningPorts(declared, listening), sidecarPorts, parent: name };
      const parts = await ProbeResults.collectParts(located, settings, node, standbys === "none");
      const last = parts.at(-1);
      if (last !== undefined && !isOrdinaryScript(last))
        evaluated.push({ declared, container, node, parts, last });
    }
  }
  return evaluated;
}

/**
 * Returns whether a script that was assumed to be a readiness probe is not one, because it never
 * fails, starts lnd, or calls anything other than `state` and `getinfo`.
 */
function isOrdinaryScript(results: ProbeResults): boolean {
  const { parsed, role, commands } = results;
  if (parsed.isRoleGuessed !== true || role === "waiter" || !results.script?.queriedLnd)
    return false;
  const isOtherCall = (call: CalledCommand) =>
    (call.name === "lncli" || isLndQuery(call, "info")) &&
    !isLndQuery(call, "state") &&
    !call.args.some((arg) => arg?.includes("getinfo"));
  const neverFails = evaluatedStates.every((state) => results.verdict(state) === "yes");
  return neverFails || results.startsLnd || commands.some(isOtherCall);
}

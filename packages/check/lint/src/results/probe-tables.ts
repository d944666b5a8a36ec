import {
  buildTruthTable,
  type Facts,
  getStandbyMode,
  type ProbeFacts,
  type ProbeResults,
} from "@leaderlab/check-facts";
import {
  classifyImpact,
  findClusterGuard,
  type ProbedContainer,
  type StateVerdict,
} from "@leaderlab/check-model";
import { isError, type Violation } from "../rules/rule.ts";
import { acceptEither, acceptHarmless } from "./explain-states.ts";
import { explainEarlyEnd, explainUnjudged } from "./unknown-results.ts";

/** Builds the truth table of each probe, and lists the probes that have no verdict. */
export function describeProbes(facts: Facts, violations: readonly Violation[]) {
  const judged = facts.probes.map((probe) => judgeProbe(probe, violations, facts));
  const unrelatedParts = facts.probes.flatMap(({ parts }) =>
    parts.filter(({ isAboutLnd }) => !isAboutLnd),
  );
  return {
    containers: listContainers(facts, ({ isAboutLnd }) => isAboutLnd),
    unsimulated: listContainers(
      facts,
      (last) => last.callsUnknownProgram && last.parsed.scope !== "waits",
    ),
    tables: judged.flatMap(({ table }) => table ?? []),
    unjudged: judged.flatMap(({ unjudged }) => unjudged),
    notices: unrelatedParts.flatMap(explainEarlyEnd),
    judged: facts.probes.filter(({ parts }) => parts.some(({ isAboutLnd }) => isAboutLnd)).length,
  };
}

function judgeProbe(
  probe: ProbeFacts,
  violations: readonly Violation[],
  { settings, subjects }: Facts,
) {
  const listViolations = (part: ProbeResults) =>
    violations.filter(({ input }) => "probe" in input && input.probe === part);
  const unjudged = probe.parts.flatMap((part) => explainUnjudged(part, listViolations(part)) ?? []);
  const parts = probe.parts.filter(
    ({ isAboutLnd, parsed }) => isAboutLnd && parsed.isHook !== true,
  );
  const hasWarning = (part: ProbeResults) =>
    listViolations(part).some(({ impact }) => classifyImpact(impact) === "warning");
  // A script reports one table: its first wait with an error, else with a warning, else its last.
  const shown =
    parts.find((part) => listViolations(part).some(isError)) ??
    (unjudged.length === 0 ? (parts.find(hasWarning) ?? parts.at(-1)) : undefined);
  const table = shown && buildTruthTable(shown);
  if (shown === undefined || table === undefined) return { unjudged };
  const expected = acceptEither(table, (row) => allowsEither(probe, row));
  const context = { subjects, isContractRequired: settings.isContractRequired === true };
  return { unjudged, table: acceptHarmless(expected, listViolations(shown), context) };
}

/** Returns whether the deployment makes either result acceptable in a state, despite the probe's role. */
function allowsEither(
  { standbys, startup }: ProbeFacts,
  { state, expected }: StateVerdict,
): boolean {
  if (startup?.verdict(state) === "no") return true;
  if (state === "nothing-listening") return false;
  // A single node may be in any state on its way up.
  if (standbys === "none") return state !== "SERVER_ACTIVE" && state !== "syncing";
  return standbys === "ready" && expected === "no";
}

function listContainers(
  { deployment, probes, joint }: Facts,
  isListed: (last: ProbeResults) => boolean,
): readonly ProbedContainer[] {
  const listed = probes.filter(({ declared, last }) => declared.isHook !== true && isListed(last));
  return deployment.containers.flatMap((container) => {
    const containerProbes = listed.filter((probe) => probe.container === container);
    if (containerProbes.length === 0) return [];
    const { name, image, env } = container;
    const node = containerProbes[0]?.node;
    const lndFlags = node?.effective?.flags ?? [];
    const guard = node && findClusterGuard([node]);
    const standbys = getStandbyMode(container, joint.routes);
    const workload = deployment.kubernetes?.workloads.find((item) => item.name === container.owner);
    const stopDelayMs = node?.effective?.shutdown.delayMs ?? 0;
    return {
      name,
      ...(image !== undefined && { image }),
      ...(env !== undefined && { env }),
      ...(lndFlags.length > 0 && { lndFlags }),
      ...(guard && { guard }),
      ...(workload && { termination: { graceMs: workload.graceMs, stopDelayMs } }),
      probes: containerProbes.map(({ declared }) => declared.probe),
      ...(standbys !== undefined && { standbys }),
    };
  });
}

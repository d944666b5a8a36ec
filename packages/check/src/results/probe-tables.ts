import type { Facts } from "../facts/establish-facts.ts";
import { buildTruthTable } from "../facts/probes/build-truth-table.ts";
import { listEarlyStates, startingStates } from "../facts/probes/early-states.ts";
import type { ProbeFacts } from "../facts/probes/probe-facts.ts";
import { findStandbys } from "../facts/probes/probe-facts.ts";
import type { ProbeResults } from "../facts/probes/probe-results.ts";
import type { StateVerdict, TruthTable } from "../model/check-report.ts";
import type { ProbedContainer } from "../model/deployment/probe.ts";
import type { Violation } from "../rules/rule.ts";
import { isError } from "../rules/rule.ts";
import { explainEarlyEnd, explainUnjudged } from "./unknown-results.ts";

/** Builds the truth table of each probe, and says which probes have no verdict. */
export function describeProbes(facts: Facts, violations: readonly Violation[]) {
  const judged = facts.probes.map((probe) => judgeProbe(probe, violations));
  const otherParts = facts.probes.flatMap(({ parts }) =>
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
    notices: otherParts.flatMap(explainEarlyEnd),
    judged: facts.probes.filter(({ parts }) => parts.some(({ isAboutLnd }) => isAboutLnd)).length,
  };
}

function judgeProbe(probe: ProbeFacts, violations: readonly Violation[]) {
  const listViolations = (part: ProbeResults) =>
    violations.filter(({ subject }) => "probe" in subject && subject.probe === part);
  const unjudged = probe.parts.flatMap((part) => explainUnjudged(part, listViolations(part)) ?? []);
  const parts = probe.parts.filter(
    ({ isAboutLnd, parsed }) => isAboutLnd && parsed.isHook !== true,
  );
  // A script has one table: that of its first wait with an error, or else of its last.
  const shown =
    parts.find((part) => listViolations(part).some(isError)) ??
    (unjudged.length === 0 ? parts.at(-1) : undefined);
  const table = shown && buildTruthTable(shown);
  return { unjudged, table: table && acceptEither(table, (row) => isOpen(probe, row)) };
}

/** Returns whether the deployment allows either result in a state, whatever the probe's role asks for. */
function isOpen(
  { standbys, startup, unlocksItself, last }: ProbeFacts,
  { state, expected }: StateVerdict,
): boolean {
  if (startup?.verdict(state) === "no") return true;
  if (state === "nothing-listening") return false;
  // A single node may be in any state on its way up.
  if (standbys === "none") return state !== "SERVER_ACTIVE" && state !== "syncing";
  if (standbys === "ready") return expected === "no";
  // No other node could serve the clients of a leader that is about to serve.
  const picksLeaderEarly = last.role === "readiness" && listEarlyStates(last).length > 0;
  return picksLeaderEarly && unlocksItself && startingStates.includes(state);
}

/** Accepts either result in some rows of a table. */
export function acceptEither(
  table: TruthTable,
  isAccepted: (row: StateVerdict) => boolean,
): TruthTable {
  const rows = table.rows.map((row) =>
    isAccepted(row) ? { ...row, expected: "either" as const } : row,
  );
  return { ...table, rows };
}

function listContainers(
  { deployment, probes, joint }: Facts,
  isListed: (last: ProbeResults) => boolean,
): readonly ProbedContainer[] {
  const listed = probes.filter(({ declared, last }) => declared.isHook !== true && isListed(last));
  return deployment.containers.flatMap((container) => {
    const own = listed.filter((probe) => probe.container === container);
    if (own.length === 0) return [];
    const { name, image, env } = container;
    const lndFlags = own[0]?.node?.effective?.flags ?? [];
    const standbys = findStandbys(container, joint.routes);
    return {
      name,
      ...(image !== undefined && { image }),
      ...(env !== undefined && { env }),
      ...(lndFlags.length > 0 && { lndFlags }),
      probes: own.map(({ declared }) => declared.probe),
      ...(standbys !== undefined && { standbys }),
    };
  });
}

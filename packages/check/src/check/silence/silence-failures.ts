import { proxyFormats } from "../../formats/proxies/proxy-formats.ts";
import type { StateVerdict } from "../../model/check-report.ts";
import {
  breaks,
  type CheckReport,
  type ScenarioVerdict,
  type TruthTable,
} from "../../model/check-report.ts";
import type { Finding } from "../../model/finding.ts";
import {
  podRequirementIds,
  type Requirement,
  type RequirementId,
} from "../../model/requirement.ts";
import type { SubjectTree } from "../../model/subject.ts";
import { rulesById } from "../../rules/rules-by-id.ts";

type Results = Pick<CheckReport, "findings" | "silenced" | "tables" | "scenarios">;

/**
 * Marks the wrong states and failed scenarios that silenced findings account for. They keep their
 * results, and no longer decide the outcome. `kind` is the file's format.
 */
export function silenceFailures(
  { findings, silenced = [], tables, scenarios }: Results,
  subjects: SubjectTree,
  kind = "",
): Pick<CheckReport, "tables" | "scenarios"> {
  const isSilenced = (explains: (finding: Finding) => boolean) =>
    weigh(silenced.filter(explains)) > weigh(findings.filter(explains));
  const isExcused = (scenario: ScenarioVerdict) => {
    const unmet = scenario.demands.filter(({ holds }) => !holds);
    // A scenario that only exceeded a limit has no unmet demand. A blank one stands in for it, since
    // `every` would accept an empty list.
    return (unmet.length > 0 ? unmet : [{}]).every(({ id, rule }: Partial<Requirement>) =>
      isSilenced(
        (finding) =>
          finding.rule === rule ||
          (kind in proxyFormats
            ? explainsProxyDemand(finding, id)
            : explainsProbeScenario(finding, scenario, tables, subjects)),
      ),
    );
  };
  return {
    tables: tables.map((table) => ({
      ...table,
      rows: table.rows.map((row) =>
        breaks(row) &&
        isSilenced(
          (finding) =>
            subjects.contains(finding.subject, table.probe) && explainsState(finding, row, table),
        )
          ? { ...row, isSilenced: true }
          : row,
      ),
    })),
    scenarios: scenarios.map((scenario) =>
      !scenario.holds && isExcused(scenario) ? { ...scenario, isSilenced: true } : scenario,
    ),
  };
}

/**
 * Ranks findings by their highest severity. A failure is excused only if the silenced findings that
 * explain it outrank the remaining ones, so a silenced note excuses nothing.
 */
function weigh(findings: readonly Finding[]): number {
  return Math.max(0, ...findings.map(({ severity }) => weights[severity]));
}

const weights = { error: 2, warning: 1, note: 0 } as const;

function explainsState({ rule, severity }: Finding, row: StateVerdict, table: TruthTable): boolean {
  return rulesById[rule].explainsState?.(row, table, severity) === true;
}

function explainsProxyDemand({ rule }: Finding, id: RequirementId | undefined): boolean {
  const { explainsRequirements, family } = rulesById[rule];
  return explainsRequirements?.some((explained) => explained === id) ?? family === "proxy";
}

/** Returns whether a finding is about a probe of the scenario, and can make it fail. */
function explainsProbeScenario(
  finding: Finding,
  { subject, demands }: ScenarioVerdict,
  tables: readonly TruthTable[],
  subjects: SubjectTree,
): boolean {
  // A subject that has probes is one container or workload. Any other lists a cluster's workloads.
  const hasProbes = tables.some(({ probe }) => subjects.contains(subject, probe));
  const owners = hasProbes ? [subject] : subjects.listOwners(subject);
  const isInScenario = (name: string) =>
    name === subject || owners.some((owner) => subjects.contains(owner, name));
  // On Kubernetes, a scenario fails either by a rule's error, or because no pod became ready.
  const isNeverReady = demands.some(
    ({ id, rule }) => rule === undefined && podRequirementIds.some((podId) => podId === id),
  );
  if (rulesById[finding.rule].explainsTiming === true) return isInScenario(finding.subject);
  // If no pod became ready, only a state in which the probe wrongly fails can be the cause.
  const mayBeCause = (row: TruthTable["rows"][number]) =>
    breaks(row) && (!isNeverReady || row.expected === "yes");
  return tables
    .filter((table) => subjects.contains(finding.subject, table.probe) && isInScenario(table.probe))
    .some((table) =>
      table.rows.some((row) => mayBeCause(row) && explainsState(finding, row, table)),
    );
}

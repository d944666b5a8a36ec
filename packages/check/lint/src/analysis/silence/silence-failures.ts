import {
  breaks,
  type CheckReport,
  type Finding,
  podRequirementIds,
  type Requirement,
  type RequirementId,
  type ScenarioVerdict,
  type StateVerdict,
  type SubjectTree,
  type TruthTable,
} from "@leaderlab/check-model";
import { proxyFormats } from "@leaderlab/check-proxies";
import { explainsRequirement } from "../../rules/rule.ts";
import { rulesById } from "../../rules/rules-by-id.ts";

type Results = Pick<CheckReport, "findings" | "silenced" | "tables" | "scenarios">;

/**
 * Sets `isSilenced` on the failed states and scenarios that silenced findings explain, so that they
 * no longer fail the check. `kind` is the file's format.
 */
export function silenceFailures(
  { findings, silenced = [], tables, scenarios }: Results,
  subjects: SubjectTree,
  kind = "",
): Pick<CheckReport, "tables" | "scenarios"> {
  const isSilenced = (explains: (finding: Finding) => boolean) =>
    getHighestRank(silenced.filter(explains)) > getHighestRank(findings.filter(explains));
  const isScenarioSilenced = (scenario: ScenarioVerdict) => {
    const unmet = scenario.demands.filter(({ holds }) => !holds);
    // A scenario that only exceeded a limit has no unmet requirement. Test an empty one in its
    // place, because `every` is true for an empty list.
    return (unmet.length > 0 ? unmet : [{}]).every(({ id, rule }: Partial<Requirement>) =>
      isSilenced(
        (finding) =>
          finding.rule === rule ||
          (kind in proxyFormats
            ? explainsProxyRequirement(finding, id)
            : explainsProbeScenario(finding, scenario, tables, subjects)),
      ),
    );
  };
  const silenceRow = (row: StateVerdict, table: TruthTable) => {
    const explainsRow = (finding: Finding) =>
      subjects.contains(finding.subject, table.probe) && explainsState(finding, row, table);
    return breaks(row) && isSilenced(explainsRow) ? { ...row, isSilenced: true } : row;
  };
  return {
    tables: tables.map((table) => ({
      ...table,
      rows: table.rows.map((row) => silenceRow(row, table)),
    })),
    scenarios: scenarios.map((scenario) =>
      !scenario.holds && isScenarioSilenced(scenario)
        ? { ...scenario, isSilenced: true }
        : scenario,
    ),
  };
}

/**
 * A failure is silenced only if the silenced findings that explain it are more severe than the
 * remaining ones. Silencing a note is therefore never enough.
 */
function getHighestRank(findings: readonly Finding[]): number {
  return Math.max(0, ...findings.map(({ severity }) => severityRanks[severity]));
}

const severityRanks = { error: 2, warning: 1, note: 0 } as const;

function explainsState({ rule, severity }: Finding, row: StateVerdict, table: TruthTable): boolean {
  return rulesById[rule].explainsState?.(row, table, severity) === true;
}

function explainsProxyRequirement({ rule }: Finding, id: RequirementId | undefined): boolean {
  const checkRule = rulesById[rule];
  const isAboutProxies =
    checkRule.family === "proxy" || checkRule.explainsRequirements !== undefined;
  return isAboutProxies && explainsRequirement({ rule: checkRule }, id);
}

/** Returns whether a finding is about a probe of the scenario, and can make it fail. */
function explainsProbeScenario(
  finding: Finding,
  { subject, demands }: ScenarioVerdict,
  tables: readonly TruthTable[],
  subjects: SubjectTree,
): boolean {
  // The subject is either a container or workload with probes, or a cluster of several workloads.
  const hasProbes = tables.some(({ probe }) => subjects.contains(subject, probe));
  const owners = hasProbes ? [subject] : subjects.listOwners(subject);
  const isInScenario = (name: string) =>
    name === subject || owners.some((owner) => subjects.contains(owner, name));
  // On Kubernetes, a requirement without a rule fails only when no pod became ready.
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

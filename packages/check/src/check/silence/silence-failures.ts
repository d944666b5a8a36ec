import { ruleTable } from "../../findings/rules/rule-table.ts";
import { proxyFormats } from "../../formats/proxies/proxy-formats.ts";
import {
  breaks,
  type CheckReport,
  type ScenarioVerdict,
  type TruthTable,
} from "../../model/check-report.ts";
import type { Finding } from "../../model/finding.ts";
import type { RuleId } from "../../model/rule-id.ts";
import { explainsState } from "./explains-state.ts";

type Results = Pick<CheckReport, "findings" | "silenced" | "tables" | "scenarios">;

/**
 * Marks the wrong states and failed scenarios that silenced findings account for. They keep their
 * results, and no longer decide the outcome. `kind` is the file's format.
 */
export function silenceFailures(
  { findings, silenced = [], tables, scenarios }: Results,
  kind = "",
): Pick<CheckReport, "tables" | "scenarios"> {
  const isSilenced = (explains: (finding: Finding) => boolean) =>
    weigh(silenced.filter(explains)) > weigh(findings.filter(explains));
  const isExcused = (scenario: ScenarioVerdict) => {
    const unmet = scenario.demands.filter(({ holds }) => !holds);
    // A scenario can also fail by exceeding a limit.
    return (unmet.length > 0 ? unmet : [{ name: "", detail: "" }]).every(({ name, detail }) =>
      isSilenced(
        (finding) =>
          detail.includes(finding.message) ||
          (kind in proxyFormats
            ? explainsProxyDemand(finding, name)
            : explainsProbeScenario(finding, scenario, tables)),
      ),
    );
  };
  return {
    tables: tables.map((table) => ({
      ...table,
      rows: table.rows.map((row) =>
        breaks(row) &&
        isSilenced((finding) => isAbout(finding, table) && explainsState(finding, row, table))
          ? { ...row, isSilenced: true }
          : row,
      ),
    })),
    scenarios: scenarios.map((scenario) =>
      !scenario.holds && isExcused(scenario) ? { ...scenario, isSilenced: true } : scenario,
    ),
  };
}

/** An error accounts for a failure before a warning does, and a note never does. */
function weigh(findings: readonly Finding[]): number {
  return Math.max(0, ...findings.map(({ severity }) => weights[severity]));
}

const weights = { error: 2, warning: 1, note: 0 } as const;

function isAbout({ rule, subject }: Finding, { probe }: TruthTable): boolean {
  return subject === probe || (rule === "ROUTE002" && isPartOf(probe, subject));
}

/** The requirements that a proxy with a working health check can still miss, by rule. */
const proxyDemands: { readonly [Rule in RuleId]?: RegExp } = {
  PROXY002: /new leader|instead of hanging|old leader/,
  PROXY003: /instead of hanging|old leader/,
  PROXY004: /idle streams/,
};

function explainsProxyDemand({ rule }: Finding, demand: string): boolean {
  return (
    proxyDemands[rule]?.test(demand) ?? (ruleTable[rule].family === "proxy" || rule === "PROBE011")
  );
}

/** Returns whether a finding is about a probe of the scenario, and can make it fail. */
function explainsProbeScenario(
  finding: Finding,
  { subject, demands }: ScenarioVerdict,
  tables: readonly TruthTable[],
): boolean {
  // A cluster's subject lists its workloads, and a probe's starts with one of them.
  const owners = subject.includes(", container ") ? [subject] : subject.split(", ");
  const isInScenario = (name: string) =>
    name === subject || owners.some((owner) => isPartOf(name, owner));
  const isNeverReady = demands.some(({ detail }) => detail.endsWith("became ready"));
  // These are about timing, so they show in no state.
  if (["PROBE007", "PROBE009", "PROBE016"].includes(finding.rule))
    return isInScenario(finding.subject);
  return tables.some(
    (table) =>
      isAbout(finding, table) &&
      isInScenario(table.probe) &&
      // A probe that passes too often cannot keep a cluster's pods from becoming ready.
      table.rows.some(
        (row) =>
          breaks(row) &&
          (!isNeverReady || row.expected === "yes") &&
          explainsState(finding, row, table),
      ),
  );
}

const isPartOf = (part: string, whole: string) => part === whole || part.startsWith(`${whole}, `);

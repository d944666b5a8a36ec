import type { CheckReport, StateVerdict } from "../model/check-report.ts";
import { breaks } from "../model/check-report.ts";
import type { Violation } from "../rules/rule.ts";
import { isError } from "../rules/rule.ts";
import { toFinding } from "../rules/to-finding.ts";
import { acceptEither } from "./probe-tables.ts";

type Runs = Pick<CheckReport, "tables" | "scenarios">;

/**
 * Formats the violations once all runs are known. A warning says that a probe might break the
 * contract. If a run shows that it does, and no error says why, it is reported as an error. Only a
 * waiter may continue in the early states that it is warned about.
 */
export function explainRuns(
  violations: readonly Violation[],
  runs: Runs,
): Pick<CheckReport, "findings" | "tables"> {
  const errors = violations.filter(isError);
  const warnings = violations.filter(
    ({ severity, name }) => severity === "warning" && !errors.some((error) => error.name === name),
  );
  const isEarly = (row: StateVerdict) => row.expected === "no" && breaks(row);
  const tables = runs.tables.map((table) => {
    const isWarnedWaiter =
      table.role === "waiter" && warnings.some(({ name }) => name === table.probe);
    return isWarnedWaiter ? acceptEither(table, isEarly) : table;
  });
  const failsScenario = ({ subject }: Violation) => {
    if (subject.kind !== "probe" || subject.probe.role === "waiter") return false;
    const { name } = subject.container;
    const isExplained = errors.some((error) => getContainerName(error) === name);
    return !isExplained && runs.scenarios.some((item) => !item.holds && item.subject === name);
  };
  const failsState = ({ name }: Violation) =>
    tables.some(({ probe, rows }) => probe === name && rows.some(breaks));
  const confirmed = new Set(warnings.filter((item) => failsState(item) || failsScenario(item)));
  const findings = violations.map((violation) =>
    toFinding(confirmed.has(violation) ? { ...violation, severity: "error" } : violation),
  );
  return { tables, findings };
}

const getContainerName = ({ subject, name }: Violation) =>
  "container" in subject ? subject.container.name : name;

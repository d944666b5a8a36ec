import type { Deployment } from "../../model/deployment/deployment.ts";
import type { Linted } from "../../model/file-kind.ts";
import { evaluateComposeProject } from "./evaluate-compose.ts";
import { evaluateUnit } from "./evaluate-unit.ts";

/**
 * Simulates how compose or systemd starts the nodes, and adds the results to the probe findings.
 */
export async function addStartupResults(deployment: Deployment, linted: Linted): Promise<Linted> {
  const { project, unit } = deployment;
  const { tables = [] } = linted;
  const starts = [
    ...(project === undefined ? [] : [await evaluateComposeProject(project, tables)]),
    ...(unit === undefined ? [] : [await evaluateUnit(unit, tables)]),
  ];

  const elected = project?.services.some(({ election }) => election === "yes") === true;
  const wasSimulated =
    elected || starts.some(({ scenarios }) => scenarios.length > 0) || unit !== undefined;
  return {
    ...linted,
    findings: [...linted.findings, ...starts.flatMap(({ findings }) => findings)],
    scenarios: [...(linted.scenarios ?? []), ...starts.flatMap(({ scenarios }) => scenarios)],
    judged: linted.judged + Number(wasSimulated),
  };
}

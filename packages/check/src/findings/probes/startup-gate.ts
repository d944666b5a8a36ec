import type { TruthTable } from "../../model/check-report.ts";
import type { ParsedContainer } from "../../model/deployment/read-probe.ts";

/**
 * Relaxes a liveness probe's expectations in states where the startup probe fails, because
 * Kubernetes does not run it until the startup probe has passed.
 */
export function applyStartupGate(
  containers: readonly ParsedContainer[],
  tables: readonly TruthTable[],
): readonly TruthTable[] {
  return tables.map((table) => {
    if (table.role !== "liveness") return table;
    const container = containers.find(({ probes }) =>
      probes.some(({ probe }) => probe.name === table.probe),
    );
    const startup = tables.find(
      ({ role, probe }) =>
        role === "startup" &&
        container?.probes.some((parsed) => parsed.probe.name === probe) === true,
    );
    const isGated = (state: string) =>
      startup?.rows.find((row) => row.state === state)?.verdict === "no";
    const rows = table.rows.map((row) =>
      isGated(row.state) ? { ...row, expected: "either" as const } : row,
    );
    return { ...table, rows };
  });
}

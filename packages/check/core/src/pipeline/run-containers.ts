import { type CheckSettings, getContract } from "@leaderlab/check-lint";
import type {
  Notice,
  Probe,
  ProbedContainer,
  ScenarioVerdict,
  TruthTable,
} from "@leaderlab/check-model";
import { probeOverTime } from "@leaderlab/check-probes/over-time";
import { emptyResult, type RunResults } from "./run-results.ts";

/** The containers to run, and the results that linting already produced. */
export interface ContainerRunInput {
  readonly containers: readonly ProbedContainer[];
  readonly tables: readonly TruthTable[];
  readonly realShellContainers: readonly ProbedContainer[];
  /** Probes that call a program the virtual shell lacks. A run in a real shell replaces their guessed results. */
  readonly guessedProbes: readonly string[];
}

/**
 * Runs probes in real shells where requested, then takes each container through the scenarios using
 * its truth tables. Rejects with the signal's reason when it aborts.
 */
export async function runContainers(
  { containers, tables: simulated, realShellContainers, guessedProbes }: ContainerRunInput,
  settings: CheckSettings,
): Promise<RunResults> {
  const probes = containers.flatMap((container) => container.probes);
  if (probes.length === 0) return emptyResult;
  let realResults = emptyResult;
  if (realShellContainers.length > 0) {
    const { runInRealShells } = await import("./run-in-real-shells.ts");
    realResults = await runInRealShells(realShellContainers, simulated, guessedProbes, settings);
  }
  const isReplaced = ({ probe }: TruthTable) =>
    guessedProbes.includes(probe) &&
    realShellContainers.some(({ probes: run }) => run.some(({ name }) => name === probe));
  const kept = simulated.filter((table) => !isReplaced(table));
  const tables = mergeTables(kept, realResults.tables);
  const scenarios = settings.hasNoScenarios ? [] : await runScenarios(containers, tables, settings);
  return {
    ...realResults,
    probes,
    tables,
    notices: [...realResults.notices, ...containers.flatMap(warnIfNoReadinessProbe)],
    scenarios,
  };
}

/** Merges the results of the virtual and real shells. Where they disagree, the verdict is `mixed`. */
function mergeTables(
  simulated: readonly TruthTable[],
  realTables: readonly TruthTable[],
): readonly TruthTable[] {
  const merged = simulated.map((table) => {
    const realTable = realTables.find(({ probe }) => probe === table.probe);
    if (realTable === undefined) return table;
    const rows = table.rows.map((row) => {
      const realRow = realTable.rows.find(({ state }) => state === row.state);
      if (realRow === undefined) return row;
      const verdict = realRow.verdict === row.verdict ? row.verdict : ("mixed" as const);
      return { ...row, verdict, runs: [...row.runs, ...realRow.runs] };
    });
    return { ...table, rows };
  });
  return [
    ...merged,
    ...realTables.filter(({ probe }) => !simulated.some((table) => table.probe === probe)),
  ];
}

async function runScenarios(
  containers: readonly ProbedContainer[],
  tables: readonly TruthTable[],
  settings: CheckSettings,
): Promise<readonly ScenarioVerdict[]> {
  const { signal, seed, etcdLatencyMs } = settings;
  const verdicts: ScenarioVerdict[] = [];
  for (const { standbys, ...item } of containers) {
    if (standbys === "none") continue;
    const nonReadinessProbes = item.probes.filter(({ role }) => role !== "readiness");
    // If standbys are meant to be ready, the scenarios cannot judge the readiness probe.
    const container = standbys === "ready" ? { ...item, probes: nonReadinessProbes } : item;
    if (container.probes.length === 0) continue;
    const hasTable = ({ name }: Probe) => tables.some(({ probe }) => probe === name);
    if (!container.probes.every(hasTable)) continue;
    settings.onProgress?.(`${container.name}, over time`);
    const contract = mayPassWhileLocked(container, tables) ? "leader" : getContract(settings);
    const options = { contract, tables, seed, etcdLatencyMs, signal };
    verdicts.push(...(await probeOverTime(container, options)));
  }
  return verdicts;
}

function mayPassWhileLocked({ probes }: ProbedContainer, tables: readonly TruthTable[]): boolean {
  const readiness = probes.find(({ role }) => role === "readiness");
  const rows = tables.find(({ probe }) => probe === readiness?.name)?.rows ?? [];
  return rows.some(
    ({ state, expected, verdict }) =>
      state === "LOCKED" && expected === "either" && verdict === "yes",
  );
}

/** Without a readiness probe, Kubernetes sends traffic to every running node. */
function warnIfNoReadinessProbe({ name, probes }: ProbedContainer): readonly Notice[] {
  const isKubernetes = probes.some(({ role }) => role === "liveness" || role === "startup");
  if (!isKubernetes || probes.some(({ role }) => role === "readiness")) return [];
  return [{ message: `${name} has no readiness probe: traffic is not checked` }];
}

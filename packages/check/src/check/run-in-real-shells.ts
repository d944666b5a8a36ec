import { startHeldLab } from "../harness/lab/held-lab.ts";
import { slownessOf } from "../harness/run/machine-speed.ts";
import { ProbeProblem } from "../harness/run/run-settings.ts";
import { truthTable } from "../harness/run/truth-table.ts";
import type { TruthTable } from "../model/check-report.ts";
import type { Probe, ProbedContainer } from "../model/deployment/probe.ts";
import type { Notice } from "../model/finding.ts";
import { formatAction } from "../model/format.ts";
import type { Subject } from "../rules/subjects.ts";
import { type CheckSettings, getContract } from "./check-settings.ts";
import { emptyResult, type RunResults } from "./run-results.ts";
import { durationsOf, timeoutFinding } from "./timeout-finding.ts";

/** The maximum number of probes per file that run on this machine. */
const maxProbes = 50;

/**
 * Runs each probe against every state with this machine's programs. A probe that cannot run here
 * becomes a problem in the report.
 */
export async function runInRealShells(
  containers: readonly ProbedContainer[],
  simulated: readonly TruthTable[],
  settings: CheckSettings,
): Promise<RunResults> {
  const wasSimulated = ({ name }: Probe) => simulated.some(({ probe }) => probe === name);
  const probes = containers
    .flatMap((container) => container.probes)
    .filter((probe) => probe.action.kind === "exec" || !wasSimulated(probe));
  const tables: TruthTable[] = [];
  const timings: Subject[] = [];
  const problems: string[] = [];
  const notices: Notice[] = [];
  settings.onRun?.(
    probes.slice(0, maxProbes).map(({ name, action }) => `${name}: ${formatAction(action)}`),
  );
  const { clock, random } = settings;
  await using lab = await startHeldLab({ clock, random });
  for (const probe of probes.slice(0, maxProbes)) {
    const env = containers.find((container) => container.probes.includes(probe))?.env;
    settings.onProgress?.(`${probe.name}, in every state`);
    try {
      const table = await truthTable(probe, lab, {
        ...settings,
        ...(env !== undefined && { env }),
        contract: getContract(settings),
      });
      tables.push(table);
      const durationsMs = durationsOf(table);
      // On an overloaded machine, a slow run says nothing about the probe.
      const isSlow = timeoutFinding(probe, durationsMs) !== undefined;
      const slowness = isSlow ? await slownessOf(settings) : undefined;
      if (slowness !== undefined) notices.push({ message: `${probe.name}: ${slowness}` });
      else timings.push({ kind: "timing", name: probe.name, timed: probe, durationsMs });
    } catch (error) {
      if (!(error instanceof ProbeProblem)) throw error;
      problems.push(`${probe.name}: ${error.message}`);
    }
  }
  if (probes.length > maxProbes) {
    problems.push(
      `there are ${probes.length} probes; at most ${maxProbes} are run at a time: split the file`,
    );
  }
  return { ...emptyResult, tables, timings, notices, problems };
}

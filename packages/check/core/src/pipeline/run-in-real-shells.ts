import { startHeldLab } from "@leaderlab/check-held-nodes";
import { type CheckSettings, getContract, type RuleInput } from "@leaderlab/check-lint";
import {
  formatAction,
  type Notice,
  type Probe,
  type ProbedContainer,
  type TruthTable,
} from "@leaderlab/check-model";
import { measureSlowdown, ProbeError, reachesNode, truthTable } from "@leaderlab/check-probes";
import { shortText } from "@leaderlab/check-report";
import { emptyResult, type RunResults } from "./run-results.ts";
import { listDurations, timeoutFinding } from "./timeout-finding.ts";

const maxProbes = 50;

/**
 * Runs each probe against every state with this machine's programs. A probe that cannot run here
 * becomes a problem in the report, and so does one of `guessedProbes` that never contacts a node.
 */
export async function runInRealShells(
  containers: readonly ProbedContainer[],
  simulated: readonly TruthTable[],
  guessedProbes: readonly string[],
  settings: CheckSettings,
): Promise<RunResults> {
  const wasSimulated = ({ name }: Probe) => simulated.some(({ probe }) => probe === name);
  const probes = containers
    .flatMap((container) => container.probes)
    .filter((probe) => probe.action.kind === "exec" || !wasSimulated(probe));
  const tables: TruthTable[] = [];
  const timings: RuleInput[] = [];
  const problems: string[] = [];
  const unreached: string[] = [];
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
      const options = {
        ...settings,
        ...(env !== undefined && { env }),
        contract: getContract(settings),
      };
      const table = await truthTable(probe, lab, options);
      const isConstant = table.rows.every(({ verdict }) => verdict === table.rows[0]?.verdict);
      const isGuessed = guessedProbes.includes(probe.name);
      if (isConstant && isGuessed && !(await reachesNode(probe, lab, options))) {
        unreached.push(describeUnreached(table, settings));
        continue;
      }
      tables.push(table);
      const durationsMs = listDurations(table);
      // On an overloaded machine, a slow run says nothing about the probe.
      const isSlow = timeoutFinding(probe, durationsMs) !== undefined;
      const slowness = isSlow ? await measureSlowdown(settings) : undefined;
      if (slowness !== undefined) notices.push({ message: `${probe.name}: ${slowness}` });
      else timings.push({ kind: "timing", name: probe.name, timed: probe, durationsMs });
    } catch (error) {
      if (!(error instanceof ProbeError)) throw error;
      problems.push(`${probe.name}: ${error.message}`);
    }
  }
  if (probes.length > maxProbes) {
    problems.push(
      `there are ${probes.length} probes; at most ${maxProbes} are run at a time: split the file`,
    );
  }
  const isUnjudged = problems.length === 0 && unreached.length > 0;
  return {
    ...emptyResult,
    tables,
    timings,
    notices,
    problems: [...problems, ...unreached],
    ...(isUnjudged && { isUnjudged }),
  };
}

function describeUnreached({ probe, rows }: TruthTable, { ports }: CheckSettings): string {
  const { output = "" } = rows.find(({ state }) => state === "SERVER_ACTIVE")?.runs[0] ?? {};
  const printed = output === "" ? "" : ` (it printed: ${shortText(output, 200)})`;
  return `${probe} never connected to a simulated node${printed}. Let it read the node's address from LND_REST_URL or LND_GRPC_HOST, and its files from LND_CERT_PATH and LND_MACAROON_PATH, or pass it an address such as localhost:${ports?.rest ?? 8080} on its command line`;
}

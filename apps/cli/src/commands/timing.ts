import { decideVerdict, type RunVerdict } from "@leaderlab/cluster-core/state";
import type { SearchedTimings } from "@leaderlab/experiments/worst-case";
import {
  computeTimings,
  describeTables,
  noticesInTime,
  splitBrainOutageMs,
  toleratedOutageMs,
} from "@leaderlab/lnd-timing";
import { InputError } from "@leaderlab/options";
import { wrapText } from "@leaderlab/text";
import { defineCommand } from "../command-line/command-line.ts";
import { createStyle } from "../terminal/style.ts";
import { verdictCodes } from "../terminal/verdict-text.ts";
import type { TimedNode } from "../timing/timed-node.ts";
import { renderAnswer, type Suggestions } from "../timing/timing-answer.ts";
import { type TimingOptions, timingCommandLine } from "../timing/timing-options.ts";
import { renderTimings } from "../timing/timing-table.ts";
import {
  explainUnjudgeable,
  explainUnknownRelease,
  judgeTarget,
} from "../timing/timing-verdict.ts";

/** Runs `leaderlab timing`. Exits with 1 if the settings miss a target, and with 2 for bad input or if a pass lacks evidence. */
export const runTiming = defineCommand(timingCommandLine, async (options, terminal) => {
  const nodes = [...options.nodes, ...(await readDeployments(options))];
  const results = await analyzeNodes({ ...options, nodes });
  const { isJson, isVerbose } = options;
  if (isJson) terminal.out(`${JSON.stringify(results.map(toJson))}\n`);
  else {
    const style = createStyle(terminal.hasColor);
    for (const [index, { node, simulated, ...suggestions }] of results.entries()) {
      if (results.length > 1) terminal.out(`${index > 0 ? "\n" : ""}${style.bold(node.name)}\n`);
      const answer = renderAnswer(node, suggestions, style, isVerbose);
      const details = isVerbose
        ? `\n${renderTimings(node, simulated, style)}`
        : `${style.dim("For the formulas and the simulated runs, pass --verbose.")}\n`;
      terminal.out(wrapText(answer + details, terminal.columns));
    }
  }
  if (options.worstRunPath !== undefined) {
    const { saveWorstRun } = await import("../timing/save-worst-run.ts");
    const runs = results.flatMap(({ simulated: { worst } }) =>
      [worst.overlapCut, worst.overlapPaused, worst.outageAfterCrash].flatMap(
        (item) => item?.run ?? [],
      ),
    );
    await saveWorstRun(runs, options.worstRunPath, terminal);
  }
  return { code: verdictCodes[judge(results)] };
});

function judge(results: readonly NodeResult[]): RunVerdict {
  const hasFailed = results.some(({ verdict }) => verdict?.exceeded.length);
  return decideVerdict(
    hasFailed,
    results.flatMap(({ verdict }) => verdict?.missing ?? []),
  );
}

interface NodeResult extends Suggestions {
  readonly node: TimedNode;
  readonly simulated: SearchedTimings;
}

async function analyzeNodes(options: TimingOptions): Promise<readonly NodeResult[]> {
  const { searchTimings } = await import("@leaderlab/experiments/worst-case");
  const { nodes, seeds } = options;
  const results: NodeResult[] = [];
  for (const node of nodes) {
    results.push({
      node,
      simulated: await searchTimings(node.settings, { seeds }),
      ...(await findSuggestions(node, options)),
    });
  }
  return results;
}

async function findSuggestions(
  node: TimedNode,
  { target, isJson, isVerbose }: TimingOptions,
): Promise<Suggestions> {
  const hasTarget = Object.keys(target).length > 0;
  const { settings } = node;
  const obstacle =
    explainUnknownRelease(node) ?? (hasTarget ? explainUnjudgeable(node) : undefined);
  if (obstacle !== undefined) return { verdict: { exceeded: [], missing: [obstacle] } };
  if (!hasTarget && noticesInTime(settings)) return {};
  const { simulateSuggestion } = await import("@leaderlab/experiments/worst-case");
  const isConcise = !isJson && !isVerbose;
  const suggestion = await simulateSuggestion(settings, target, { isConcise });
  return hasTarget ? { verdict: judgeTarget(node, target), suggestion } : { suggestion };
}

/** Builds one node's JSON report. JSON.stringify turns unbounded times (Infinity) into null. */
function toJson(result: NodeResult) {
  const { node, simulated, suggestion, verdict } = result;
  const { exceeded = [], missing = [] } = verdict ?? {};
  const { name, settings } = node;
  return {
    version: 1,
    status: judge([result]),
    name,
    settings,
    timings: computeTimings(settings),
    takeover: describeTables(node.tables),
    splitBrainOutageMs: splitBrainOutageMs(settings),
    toleratedOutageMs: toleratedOutageMs(settings),
    simulated: { seeds: simulated.seeds, distributions: simulated.distributions },
    ...(suggestion !== undefined && { suggestion }),
    ...(exceeded.length > 0 && { exceeded }),
    ...(missing.length > 0 && { missing }),
    ...(node.lacksElection && { lacksElection: true }),
  };
}

async function readDeployments({
  deployments,
  lndVersion,
  toTimedNode,
}: TimingOptions): Promise<TimingOptions["nodes"]> {
  if (deployments.length === 0) return [];
  const { readConfiguredNodes } = await import("@leaderlab/check-core/read-configured-nodes");
  const read = (path: string) => readConfiguredNodes(path, lndVersion);
  const nodes = await Promise.all(deployments.map(read)).catch((error: unknown) => {
    if ((error as Error).name !== "SourceError") throw error;
    throw new InputError(
      `${(error as Error).message}; pass the settings as flags instead, such as --ttl 30s`,
    );
  });
  return nodes.flat().map(toTimedNode);
}

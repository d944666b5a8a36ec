import { formatSeconds } from "@leaderlab/clock";
import { FlagsError } from "@leaderlab/cluster-core/flags-error";
import { ScenarioError } from "@leaderlab/cluster-core/formats";
import { type Harm, harmKinds, harmWords, worstHarm } from "@leaderlab/cluster-core/state";
import { type SearchRun, WorstCaseSearch } from "@leaderlab/experiments/worst-case";
import { InputError } from "@leaderlab/options";
import { pluralize } from "@leaderlab/text";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { createStyle } from "../terminal/style.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import { formatMissing, verdictCodes } from "../terminal/verdict-text.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";
import { saveWorstRun } from "../timing/save-worst-run.ts";
import { formatEvidence, formatNotSimulated } from "./format-evidence.ts";
import type { ScenarioOptions } from "./scenario-options.ts";

type RunOptions = Extract<ScenarioOptions, { verb: "run" }>;
type PhaseResult = Omit<SearchRun, "events">;

/**
 * Searches for a scenario's worst case in `count` runs. Each run (a phase) meets the first fault
 * under other conditions, and uses the next seed. Prints a row per run and a final row with the worst figures.
 */
export async function runPhases(
  options: RunOptions,
  count: number,
  terminal: Terminal,
): Promise<ExitStatus> {
  const { scenario, isJson, etcdLatencyMs = 0, worstRunPath } = options;
  const style = createStyle(terminal.hasColor);
  const print = (json: object, ...lines: string[]) =>
    terminal.out(
      `${isJson ? JSON.stringify(json) : wrapColumns(lines.join("\n"), terminal.columns)}\n`,
    );
  const heading = [style.bold(escapeStrings(scenario.title)), formatColumnNames()];
  const results: PhaseResult[] = [];
  try {
    const search = new WorstCaseSearch({ scenario, etcdLatencyMs });
    for (let index = 0; index < count; index++) {
      // A run's events take too much memory to keep.
      const { events, ...result } = await search.play(index, options.seed + index);
      const { shiftMs, harm, seed, leader, hasClients } = result;
      const conditions = [String(seed), leader, hasClients ? "calling" : "none"];
      results.push(result);
      print(
        toJsonRow(result),
        ...(index === 0 ? heading : []),
        formatRow(`+${seconds(shiftMs)}`, ...formatCells(harm, scenario), ...conditions),
      );
    }
  } catch (error) {
    if (!(error instanceof ScenarioError || error instanceof FlagsError)) throw error;
    throw new InputError(`${scenario.scenario}: ${escapeStrings(error.message)}`);
  }
  const worst = worstHarm(results);
  const verdict = findWorstVerdict(results);
  const missing = [...new Set(results.flatMap((result) => result.missing))];
  const notSimulated = [...new Set(results.flatMap((result) => result.notSimulated ?? []))];
  const conclusion = {
    pass: [
      formatEvidence(results.map(({ evidence }) => evidence)),
      style.good("Every expectation held in every phase."),
    ],
    fail: [
      ...escapeStrings(describeFailures(results)),
      style.bad("Not every expectation held in every phase."),
    ],
    inconclusive: formatMissing(escapeStrings(missing)),
  }[verdict];
  const splitBrainRuns = results.filter(({ harm }) => harm.twoLeadersMs > 0).length;
  print(
    {
      version: 1,
      status: verdict,
      worst,
      splitBrainRuns,
      holds: verdict === "pass",
      verdict,
      missing,
      ...(notSimulated.length > 0 && { notSimulated }),
    },
    style.bold(formatRow("worst", ...formatCells(worst, scenario))),
    "",
    `Split brain in ${splitBrainRuns} of ${pluralize(count, "run")}.`,
    ...(results.every(({ leader }) => leader === "first") ? [firstLeaderNote] : []),
    ...formatNotSimulated(escapeStrings(notSimulated)),
    ...conclusion,
  );
  if (worstRunPath !== undefined) await saveWorstRun(results, worstRunPath, terminal);
  return { code: verdictCodes[verdict] };
}

/** Leaves out the fields that only `saveWorstRun` needs. */
function toJsonRow(result: PhaseResult): object {
  const { scenario, settledMs, ...row } = result;
  return row;
}

function formatColumnNames(): string {
  const harms = harmKinds.map((kind) => harmWords[kind].toLowerCase());
  return formatRow("phase", ...harms, "seed", "leader", "clients");
}

function findWorstVerdict(results: readonly PhaseResult[]): PhaseResult["verdict"] {
  const occurs = (verdict: string) => results.some((result) => result.verdict === verdict);
  return (["fail", "inconclusive"] as const).find(occurs) ?? "pass";
}

function formatCells(harm: Harm, { probes, proxy }: RunOptions["scenario"]): readonly string[] {
  const misrouted = probes || proxy ? duration(harm.wrongTrafficMs) : "no probes";
  return [duration(harm.noInvoiceMs), duration(harm.twoLeadersMs), misrouted];
}

const firstLeaderNote =
  "Only the first leader was tried, and a later one may do worse. A handover needs two nodes that start and unlock by themselves, no peers, no action before the fault, and a fault that hits lnd-1 or etcd.";

/** Lists each failed expectation once, with the first phase in which it failed. */
function describeFailures(results: readonly PhaseResult[]): readonly string[] {
  const failures = results.flatMap(({ shiftMs, seed, verdicts }) =>
    verdicts
      .filter(({ problem }) => problem !== undefined)
      .map((verdict) => ({ shiftMs, seed, ...verdict })),
  );
  return failures.flatMap((candidate) => {
    const occurrences = failures.filter(({ expectation }) => expectation === candidate.expectation);
    if (occurrences[0] !== candidate) return [];
    return `  failed in ${occurrences.length} of ${results.length}: ${candidate.expectation}; at +${seconds(candidate.shiftMs)} (seed ${candidate.seed}) ${candidate.problem}`;
  });
}

/** The widths of the columns after the first. */
const columnWidths = [11, 13, 19, 6, 11, 9];
const formatRow = (first: string, ...cells: string[]) =>
  first.padStart(9) +
  cells.map((cell, index) => `  ${cell}`.padStart(columnWidths[index] ?? 0)).join("");
const seconds = (ms: number) => formatSeconds(ms, 1);

function duration(ms: number): string {
  if (ms === 0) return "never";
  return Number.isFinite(ms) ? seconds(ms) : "forever";
}

import { formatSeconds } from "@leaderlab/clock";
import { type PlayedPhase, playPhase } from "@leaderlab/cluster/memory";
import { ScenarioError } from "@leaderlab/cluster/scenarios";
import { type Harm, harmKinds, harmWords, worstHarm } from "@leaderlab/cluster/state";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { createStyle } from "../terminal/style.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import { formatMissing, verdictCodes } from "../terminal/verdict-text.ts";
import { formatEvidence } from "./format-evidence.ts";
import type { ScenarioOptions } from "./scenario-options.ts";

type RunOptions = Extract<ScenarioOptions, { verb: "run" }>;
type PhaseResult = Omit<Required<PlayedPhase>, "events"> & { readonly seed: number };

/**
 * Runs a scenario `count` times. Each run (a phase) starts the first fault slightly later and uses
 * the next seed. Prints a row per run and a final row with the worst figures.
 */
export async function runPhases(
  options: RunOptions,
  count: number,
  terminal: Terminal,
): Promise<ExitStatus> {
  const { scenario, isJson } = options;
  const style = createStyle(terminal.hasColor);
  const print = (json: object, ...lines: string[]) =>
    terminal.out(`${isJson ? JSON.stringify(json) : lines.join("\n")}\n`);
  const formatCells = ({ noInvoiceMs, twoLeadersMs, wrongTrafficMs }: Harm) => [
    duration(noInvoiceMs),
    duration(twoLeadersMs),
    scenario.probes || scenario.proxy ? duration(wrongTrafficMs) : "no probes",
  ];
  const heading = [
    style.bold(escapeStrings(scenario.title)),
    formatRow("phase", ...harmKinds.map((kind) => harmWords[kind].toLowerCase()), "seed"),
  ];
  const results: PhaseResult[] = [];
  try {
    for (let index = 0; index < count; index++) {
      const seed = options.seed + index;
      const { events: _, ...played } = await playPhase({ scenario, seed }, index, count);
      const result = { ...played, seed };
      const { shiftMs, harm } = result;
      results.push(result);
      print(
        result,
        ...(index === 0 ? heading : []),
        formatRow(`+${seconds(shiftMs)}`, ...formatCells(harm), String(seed)),
      );
    }
  } catch (error) {
    const { message } = error as Error;
    if (!(error instanceof ScenarioError) && !message.startsWith("failed to load config"))
      throw error;
    terminal.err(`leaderlab scenario: ${scenario.scenario}: ${escapeStrings(message)}\n`);
    return { code: 2 };
  }
  const worst = worstHarm(results);
  const verdict =
    (["fail", "inconclusive"] as const).find((candidate) =>
      results.some((result) => result.verdict === candidate),
    ) ?? "pass";
  const missing = [...new Set(results.flatMap((result) => result.missing))];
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
    { worst, splitBrainRuns, holds: verdict === "pass", verdict, missing },
    style.bold(formatRow("worst", ...formatCells(worst))),
    "",
    `Split brain in ${splitBrainRuns} of ${count} ${count === 1 ? "run" : "runs"}.`,
    ...conclusion,
  );
  return { code: verdictCodes[verdict] };
}

/** Lists each failed expectation once, with the first phase in which it failed. */
function describeFailures(results: readonly PhaseResult[]): readonly string[] {
  const failures = results.flatMap(({ shiftMs, verdicts }) =>
    verdicts
      .filter(({ problem }) => problem !== undefined)
      .map((verdict) => ({ shiftMs, ...verdict })),
  );
  return failures.flatMap((candidate) => {
    const occurrences = failures.filter(({ expectation }) => expectation === candidate.expectation);
    if (occurrences[0] !== candidate) return [];
    return `  failed in ${occurrences.length} of ${results.length}: ${candidate.expectation}; at +${seconds(candidate.shiftMs)} ${candidate.problem}`;
  });
}

/** The widths of the columns after the first. */
const columnWidths = [16, 16, 20, 8];
const formatRow = (first: string, ...cells: string[]) =>
  first.padStart(9) +
  cells.map((cell, index) => `  ${cell}`.padStart(columnWidths[index] ?? 0)).join("");
const seconds = (ms: number) => formatSeconds(ms, 1);

function duration(ms: number): string {
  if (ms === 0) return "never";
  return Number.isFinite(ms) ? seconds(ms) : "forever";
}

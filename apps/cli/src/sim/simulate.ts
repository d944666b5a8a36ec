import { formatSeconds } from "@leaderlab/clock";
import { describeScheduledFault, type SimulationResult } from "@leaderlab/experiments";
import { grantedTtlMs } from "@leaderlab/lnd-timing";
import { formatCommand, pluralize } from "@leaderlab/text";
import { formatJsonReport } from "../terminal/json-report.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import {
  formatFaultEvidence,
  formatInvariantEvidence,
  formatMissing,
  verdictCodes,
} from "../terminal/verdict-text.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";
import type { SimOptions } from "./sim-options.ts";
import { hours, runSimulations, type SimOutcome } from "./sim-run.ts";

/** Runs the simulations and prints the verdict. */
export async function simulate(options: SimOptions, terminal: Terminal): Promise<ExitStatus> {
  const outcome = await runSimulations(options, terminal, (line) => terminal.err(`${line}\n`));
  terminal.out(
    options.isJson
      ? formatJsonReport(outcome, outcome.verdict)
      : wrapColumns(render(outcome, options), terminal.columns),
  );
  const { verdict, writeError } = outcome;
  if (writeError === undefined) return { code: verdictCodes[verdict] };
  terminal.err(`leaderlab sim: the timeline could not be written: ${writeError}\n`);
  return { code: verdict === "fail" ? 1 : 2 };
}

function render(outcome: SimOutcome, options: SimOptions): string {
  const { result, runs, seed, tookMs, failure } = outcome;
  const seeds = runs === 1 ? `seed ${seed}` : `${runs} seeds from ${options.firstSeed} to ${seed}`;
  const lines = [
    `${seeds}: ${options.nodes} nodes, TTL ${grantedTtlMs(options) / 1000} s, faults: ${options.profile}; ${formatSeconds(tookMs, 1)}`,
    ...(runs === 1 ? formatRunSummary(result) : []),
    ...(result.isCutShort ? ["The time limit was reached: the last run was cut short."] : []),
  ];
  if (failure === undefined)
    return `${[...lines, ...formatConclusion(outcome, options)].join("\n")}\n`;
  const { run, path } = failure;
  const { violation, schedule } = run;
  return `${[
    ...lines,
    `Broken: ${violation.invariant}: ${violation.message}`,
    `The shortest schedule that still breaks it, seed ${run.options.seed}, ${run.options.nodes} nodes:`,
    ...(schedule.length === 0
      ? ["  no fault at all"]
      : schedule.map((span) => `  ${describeScheduledFault(span)}`)),
    ...(path === null ? [] : ["Run it again:", `  ${formatCommand(["replay", path])}`]),
  ].join("\n")}\n`;
}

function formatConclusion(
  { verdict, evidence, missing }: SimOutcome,
  { runs }: SimOptions,
): readonly string[] {
  if (verdict === "inconclusive") return formatMissing(missing);
  const parts = [
    ...(runs > 1 ? [`${evidence.passedSeeds} of ${runs} seeds`] : []),
    formatFaultEvidence(evidence.scheduledFaults, evidence.effectiveFaults),
    pluralize(evidence.elections, "election"),
    pluralize(evidence.failovers, "failover"),
    formatInvariantEvidence(evidence.invariantChecks),
  ];
  return [`Exercised: ${parts.join("; ")}.`, "No invariant was broken."];
}

function formatRunSummary({
  events,
  hash,
  ranMs,
  failoversMs,
  windows,
}: SimulationResult): string[] {
  const sorted = failoversMs.toSorted((a, b) => a - b);
  const formatQuantile = (quantile: number) =>
    (
      (sorted[Math.min(sorted.length - 1, Math.floor(quantile * sorted.length))] ?? 0) / 1000
    ).toFixed(2);
  const windowLines = Object.entries(windows).map(
    ([name, { count, longestMs, totalMs }]) =>
      `  ${name}: ${count}, longest ${formatSeconds(longestMs, 1)}, total ${formatSeconds(totalMs, 1)}`,
  );
  return [
    `  ${hours(ranMs)} virtual hours, ${events} events, timeline ${hash.slice(0, 16)}`,
    sorted.length === 0
      ? "  no failover"
      : `  ${pluralize(sorted.length, "failover")}: ${formatQuantile(0)} s at best, ${formatQuantile(0.5)} s median, ${formatQuantile(0.99)} s p99, ${formatQuantile(1)} s at worst`,
    ...windowLines,
  ];
}

import { formatSeconds, parseDuration } from "@leaderlab/clock";
import {
  type ComparisonReport,
  compareRuns,
  describeFirstDifference,
  type FinishedRun,
  formatComparison,
  type LogLine,
  maxLogLines,
  observeRun,
  type ReportedRun,
  writeReport,
} from "@leaderlab/experiments/comparison";
import {
  predict,
  predictionRuns,
  simulateRun,
  toFinishedRun,
} from "@leaderlab/experiments/predict";
import { checkRealScenario, type RealRun, RealRunError } from "@leaderlab/experiments/real";
import type { Scenario } from "@leaderlab/experiments/scenarios";
import { writeOutput } from "@leaderlab/files";
import { latestRelease, parseLndRelease, versionChoices } from "@leaderlab/lnd-node/release";
import { InputError } from "@leaderlab/options";
import { formatCommand, wrapText } from "@leaderlab/text";
import { createProgress } from "../check/progress.ts";
import { SaveError } from "../command-line/usage-error.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { formatJsonReport } from "../terminal/json-report.ts";
import { createStyle } from "../terminal/style.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import { verdictCodes } from "../terminal/verdict-text.ts";
import type { CompareOptions } from "./compare-options.ts";
import { explainUnmet } from "./explain-unmet.ts";
import { type PlayRealOptions, playReal } from "./play-real.ts";
import { checkReportPath, defaultReportPath } from "./report-path.ts";

/** Implements `scenario run --real --compare`. */
export async function compareReal(
  options: PlayRealOptions & { readonly isJson: boolean },
  { source, reportPath = defaultReportPath(source) }: CompareOptions,
  terminal: Terminal,
): Promise<ExitStatus> {
  const { scenario, isJson } = options;
  checkReportPath(reportPath, scenario.scenario);
  await checkPredictable(options);
  const { run, log } = await playWithLog(options, terminal);
  // The programs have stopped, so nothing is left to clean up.
  terminal.onSignal((signal) => terminal.end({ signal }));
  const { unmet, ...comparison } = await compare(scenario, source, run, terminal);
  const report = { ...comparison, log };
  const writeError = await saveReport(reportPath, report, terminal);
  const savedPath = writeError === undefined ? reportPath : null;
  terminal.out(
    isJson ? formatJson(report, run, savedPath) : formatText(report, unmet, savedPath, terminal),
  );
  if (writeError !== undefined) throw new SaveError(`the report was not saved: ${writeError}`);
  return { code: verdictCodes[report.verdict] };
}

/** Fails before the real run, which takes long, if there would be nothing to compare it with. */
async function checkPredictable({ scenario, real }: PlayRealOptions): Promise<void> {
  try {
    checkRealScenario(scenario, real?.programs);
    await simulateRun(scenario, 1);
  } catch (error) {
    const { message } = error as Error;
    if (error instanceof RealRunError) throw new InputError(message);
    throw new InputError(
      `${scenario.scenario} cannot be simulated: ${message}. Correct that, or run it without --compare.`,
    );
  }
}

/** Runs the scenario on the real programs, and keeps the most recent lines of lnd's logs. */
async function playWithLog(options: PlayRealOptions, terminal: Terminal) {
  const lines: LogLine[] = [];
  const run = await playReal(options, terminal, {
    onLog(node, text) {
      if (!node.startsWith("lnd-")) return;
      lines.push({ node, atMs: terminal.clock.unixNow(), text });
      // More than a report holds stay, so that it can tell that it lacks some.
      if (lines.length > 2 * maxLogLines) lines.splice(0, maxLogLines);
    },
  });
  const [first] = run.events;
  const startUnixMs = first === undefined ? 0 : first.unixMs - first.atMs;
  const log = lines.map((line) => ({
    ...line,
    atMs: Math.max(0, Math.round(line.atMs - startUnixMs)),
  }));
  return { run, log };
}

/**
 * Simulates the scenario, and compares the result with the real run. The simulations start after
 * that run, so that they do not compete with it for the CPU. They take only lnd's version from it.
 */
async function compare(
  scenario: Scenario,
  source: string,
  run: RealRun,
  terminal: Terminal,
): Promise<Omit<ComparisonReport, "log"> & { readonly unmet: readonly string[] }> {
  const { lnd, etcd, postgres } = run.versions;
  const progress = createProgress(terminal);
  if (terminal.isStderrTty !== true) terminal.err(`Simulating ${predictionRuns} runs.\n`);
  // The prediction is for the release that really ran.
  const release = parseLndRelease(lnd);
  const prediction = await predict(
    { ...scenario, lndVersion: (release ?? latestRelease).version },
    {
      onRun: (seed) => progress.show(`Simulating run ${seed} of ${predictionRuns}`),
    },
  ).finally(progress.clear);
  const real = toFinishedRun(scenario, run);
  const comparison = compareRuns(prediction, real, listDoubts(run));
  return {
    ...comparison,
    unmet: explainUnmet(run.outcome.verdicts, prediction.unmetCounts, comparison),
    scenario: {
      name: scenario.scenario,
      source,
      nodes: scenario.nodes,
      ttlMs: parseDuration(scenario.ttl) ?? 0,
    },
    programs: `lnd ${lnd}, etcd ${etcd}${postgres === undefined ? "" : `, Postgres ${postgres}`}`,
    predicted: toReportedRun(prediction.typical),
    real: toReportedRun(real),
  };
}

/** Returns the reasons why the real run can neither confirm nor contradict a prediction. */
function listDoubts({ cpu, versions }: RealRun): readonly string[] {
  const busy = `the machine was too busy to judge times: a program waited ${formatSeconds(cpu.waitMs, 1)} for a CPU within 10 s; run it again on a quieter machine`;
  const unknown = `leaderlab does not know lnd ${versions.lnd}, and simulated ${latestRelease.version} instead; pass ${versionChoices} with --lnd`;
  return [...(cpu.isStarved ? [busy] : []), ...(parseLndRelease(versions.lnd) ? [] : [unknown])];
}

function toReportedRun(run: FinishedRun): ReportedRun {
  return { originMs: observeRun(run).originMs, endMs: run.endMs, events: run.events };
}

/** Returns an error message if the report could not be saved. */
async function saveReport(
  path: string,
  report: ComparisonReport,
  { clock }: Terminal,
): Promise<string | undefined> {
  try {
    // The file may have appeared during the run.
    checkReportPath(path, report.scenario.name);
    await writeOutput(path, writeReport(report), clock);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

function formatJson(report: ComparisonReport, run: RealRun, path: string | null): string {
  const { verdict, missing, runs, alignedAt, facts, moments } = report;
  const firstDifference = describeFirstDifference(report) ?? null;
  const { versions, cpu, outcome } = run;
  const result = { verdict, missing, firstDifference, runs, alignedAt, facts, moments };
  return formatJsonReport(
    { ...result, versions, cpu, expectations: outcome.verdicts, report: path },
    verdict,
  );
}

function formatText(
  report: ComparisonReport,
  unmet: readonly string[],
  path: string | null,
  { hasColor, columns }: Terminal,
): string {
  const style = createStyle(hasColor);
  const lines = [
    ...formatComparison(escapeStrings(report), columns),
    ...escapeStrings(unmet).map((line) => wrapText(line, columns)),
    ...(path === null ? [] : [escapeStrings(`Player: ${formatCommand(["replay", path])}`)]),
  ];
  const highlight = (line: string) => (line.endsWith("  DIFFERS") ? style.bad(line) : line);
  return `${lines.map(highlight).join("\n")}\n`;
}

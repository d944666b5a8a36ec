import { checkOptions } from "@leaderlab/options";
import { proxyFormats } from "../formats/proxies/proxy-formats.ts";
import type { CheckReport } from "../model/check-report.ts";
import { isBlank } from "../model/files/is-blank.ts";
import { mentionsLnd } from "../model/files/mentions-lnd.ts";
import { SourceError } from "../model/files/source-error.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { formatPosition } from "../model/format.ts";
import { Redactor } from "../model/secrets/redactor.ts";
import { type CheckSettings, checkSettingTable, validateSettings } from "./check-settings.ts";
import { judgeFile, type LintedFile } from "./judge-file.ts";
import { planProbes, type TargetKind } from "./plan-probes.ts";
import { redactReport } from "./redact-report.ts";
import { emptyResult, type RunResults } from "./run-results.ts";
import { unlessAborted } from "./unless-aborted.ts";
import { withEvidence } from "./with-evidence.ts";
import { withFixes } from "./with-fixes.ts";

/**
 * Checks a file: parses it, runs its probes against simulated nodes, and applies the rules. Commands run on this machine
 * only if `shells` or `runsAnything` is set. A file that cannot be parsed becomes a problem in the report; the promise
 * rejects only with the signal's reason. Passwords and the data of Secrets are redacted.
 *
 * @example
 * const report = await checkFile({ file: "lnd.yaml", text }, { clock, random });
 * if (outcomeOf(report) !== "holds") console.log(formatReports([report], "table"));
 */
export function checkFile(source: SourceText, settings: CheckSettings): Promise<CheckReport> {
  checkOptions("checkFile", settings, checkSettingTable);
  const isExplicitProbe = settings.role !== undefined && settings.kind === "script";
  const target = isExplicitProbe || mentionsLnd(source.text) ? "lnd-file" : "other-file";
  return checkSource(source, settings, target);
}

/** Checks a file, or a command or URL that has been wrapped as a file. */
export async function checkSource(
  source: SourceText,
  settings: CheckSettings,
  target: TargetKind,
): Promise<CheckReport> {
  validateSettings(settings);
  const redactor = new Redactor();
  const { readFile, onRun } = settings;
  const readAndCollectSecrets = (path: string) => {
    const text = readFile?.(path);
    if (text !== undefined) redactor.learn({ file: path, text });
    return text;
  };
  const redactAndReportRun = (commands: readonly string[]) => {
    redactor.learn(source);
    onRun?.(commands.map((command) => redactor.redact(command)));
  };
  const redactingSettings = {
    ...settings,
    readFile: readAndCollectSecrets,
    onRun: redactAndReportRun,
  };
  return redactReport(await createReport(source, redactingSettings, target), source, redactor);
}

async function createReport(
  source: SourceText,
  settings: CheckSettings,
  target: TargetKind,
): Promise<CheckReport> {
  const { contract = "serving", kind, role, timeoutMs, readFile, kubernetes, signal } = settings;
  const emptyReport: CheckReport = { target: source.file, contract, ...emptyResult };
  const shell = settings.shells?.[0];
  const lintSettings = { contract, kind, role, timeoutMs, readFile, kubernetes, shell };
  const isAboutLnd = target !== "other-file";
  if (isBlank(source.text)) {
    // Like any other file with nothing to check, a blank file is skipped if another file has
    // something to check.
    const problems = [`${source.file} is empty or has only comments, so there is nothing to check`];
    return { ...emptyReport, problems, isUnjudged: true, isEmpty: true };
  }
  let linted: LintedFile;
  try {
    const { together } = settings;
    linted = await unlessAborted(signal, judgeFile(source, { ...lintSettings, together }));
  } catch (error) {
    const problems = [describeSourceError(error)];
    // A folder usually has other files too, in formats that are not supported.
    return kind === undefined && !isAboutLnd
      ? { ...emptyReport, isUnrelated: true }
      : { ...emptyReport, problems };
  }
  const { containers, notices, tables = [], scenarios = [], survivals = [] } = linted;
  const findings = settings.hasNoFixes
    ? linted.findings.map(({ edits: _unverified, ...finding }) => finding)
    : await unlessAborted(signal, withFixes(source, linted.findings, lintSettings));
  const report: CheckReport = {
    ...emptyReport,
    probes: containers.flatMap(({ probes }) => probes),
    findings,
    notices,
    tables,
    scenarios,
    ...(survivals.length > 0 && { survivals }),
  };
  if (settings.isLintOnly) return withEvidence(report, linted, isAboutLnd);
  const run = await runFile(source, linted, settings, target);
  const merged = {
    ...report,
    ...run,
    probes: report.probes.length > 0 ? report.probes : run.probes,
    findings: [...findings, ...run.findings],
    scenarios: [...scenarios, ...run.scenarios],
    notices: [...notices, ...run.notices],
  };
  return withEvidence(merged, linted, isAboutLnd);
}

/** Does what `isLintOnly` skips: starts the proxy, or runs the probes in real shells and through the scenarios. */
async function runFile(
  source: SourceText,
  linted: LintedFile,
  settings: CheckSettings,
  target: TargetKind,
): Promise<RunResults> {
  if (linted.kind in proxyFormats) {
    const { runProxyFile } = await import("./run-proxy.ts");
    return runProxyFile(source, linted, settings);
  }
  const { runContainers } = await import("./run-containers.ts");
  const { timeoutMs, isOnMachine } = settings;
  const plan = planProbes(linted, target, settings);
  const guessedProbes = (linted.unsimulated ?? []).flatMap(({ probes }) => probes);
  const run = await runContainers(
    {
      containers: linted.containers.length > 0 ? linted.containers : plan.containers,
      tables: isOnMachine === true ? [] : (linted.tables ?? []),
      realShellContainers: plan.containers,
      guessedProbes: guessedProbes.map(({ name }) => name),
    },
    { ...settings, ...(timeoutMs !== undefined && { waiterLimitMs: timeoutMs }) },
  );
  return { ...run, notices: [...plan.notices, ...run.notices] };
}

/** Returns a SourceError's message with its position. Rethrows any other error. */
function describeSourceError(error: unknown): string {
  if (!(error instanceof SourceError)) throw error;
  const { position, message } = error;
  return position === undefined ? message : `${formatPosition(position)}: ${message}`;
}

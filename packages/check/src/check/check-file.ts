import { checkOptions } from "@leaderlab/options";
import { proxyFormats } from "../formats/proxies/proxy-formats.ts";
import type { CheckReport } from "../model/check-report.ts";
import { mentionsLnd } from "../model/files/mentions-lnd.ts";
import { SourceError } from "../model/files/source-error.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { placeWord } from "../model/verdict-words.ts";
import { type CheckSettings, checkSettingTable } from "./check-settings.ts";
import { judgeFile, type LintedFile } from "./judge-file.ts";
import { planProbes } from "./plan-probes.ts";
import { nothing } from "./run-part.ts";
import { withFixes } from "./with-fixes.ts";
import { withUnjudged } from "./with-unjudged.ts";

/**
 * Checks a file: reads it, plays the probes in it, and applies the rules. Commands only run on this machine when
 * `shells` are given. A file that cannot be read becomes a problem in the report; the promise rejects only when the
 * signal aborts, with the signal's reason.
 */
export function checkFile(source: SourceText, settings: CheckSettings): Promise<CheckReport> {
  checkOptions("checkFile", settings, checkSettingTable);
  return checkSource(source, settings, mentionsLnd(source.text));
}

/** As `checkFile`, also for what only has the form of a file. */
export async function checkSource(
  source: SourceText,
  settings: CheckSettings,
  isAboutLnd: boolean,
): Promise<CheckReport> {
  const { contract = "serving", kind, role, timeoutMs, readFile, kubernetes, together } = settings;
  const empty: CheckReport = { target: source.file, contract, ...nothing };
  const rules = {
    ...{ contract, kind, role, timeoutMs, readFile, kubernetes },
    shell: settings.shells?.[0],
  };
  let linted: LintedFile;
  try {
    linted = await judgeFile(source, { ...rules, together });
  } catch (error) {
    const problems = [problemOf(error)];
    // What is in a folder beside the cluster's own files is often of no kind that can be read.
    return kind === undefined && !isAboutLnd
      ? { ...empty, isUnrelated: true }
      : { ...empty, problems };
  }
  const { containers, notices, tables = [], scenarios = [], survivals = [] } = linted;
  const findings = settings.hasNoFixes
    ? linted.findings.map(({ edits: _untried, ...finding }) => finding)
    : await withFixes(source, linted.findings, rules);
  const read = {
    ...empty,
    probes: containers.flatMap(({ probes }) => probes),
    findings,
    notices,
    tables,
    scenarios,
    ...(survivals.length > 0 && { survivals }),
  };
  if (settings.isLintOnly) return withUnjudged(read, linted, isAboutLnd);
  const plan = planProbes(linted.kind, containers, settings);
  const run =
    linted.kind in proxyFormats
      ? await (await import("./run-proxy.ts")).runProxyFile(source, linted, settings)
      : await (await import("./run-containers.ts")).runContainers(
          {
            containers,
            tables: settings.isOnMachine === true ? [] : tables,
            onMachine: plan.containers,
          },
          { ...settings, ...(timeoutMs !== undefined && { waiterLimitMs: timeoutMs }) },
        );
  const report = {
    ...read,
    ...run,
    probes: read.probes,
    findings: [...findings, ...run.findings],
    scenarios: [...scenarios, ...run.scenarios],
    notices: [...notices, ...plan.notices, ...run.notices],
  };
  return withUnjudged(report, linted, isAboutLnd);
}

/** The message of a SourceError, with its position. Rethrows any other error. */
function problemOf(error: unknown): string {
  if (!(error instanceof SourceError)) throw error;
  const { position, message } = error;
  return position === undefined ? message : `${placeWord(position)}: ${message}`;
}

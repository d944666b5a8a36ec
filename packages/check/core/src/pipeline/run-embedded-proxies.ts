import {
  detectFileKind,
  type EmbeddedFile,
  embeddedFiles,
  readsYaml,
} from "@leaderlab/check-formats";
import {
  type CheckSettings,
  type DraftReport,
  findIncludedSources,
  getProxyId,
  toOuterFile,
} from "@leaderlab/check-lint";
import {
  baseName,
  type CheckReport,
  type Finding,
  getFilePosition,
  isSkipped,
  type SourceText,
  startsWithin,
  tryParse,
} from "@leaderlab/check-model";
import { proxyEngines } from "@leaderlab/check-proxies";
import { errorReason, hasCertainError } from "./certain-error.ts";
import { checkSource } from "./check-file.ts";
import { isSameMistake } from "./confirmed-findings.ts";
import { tracePositions } from "./project/trace-positions.ts";
import { skipProxy } from "./run-results.ts";

/**
 * Runs the proxies whose configurations are part of a YAML file, as in a ConfigMap or a Compose config,
 * and adds the results to that file's report. `known` are the findings in all of the checked files.
 */
export async function runEmbeddedProxies(
  source: SourceText,
  report: DraftReport,
  known: readonly Finding[],
  settings: CheckSettings,
): Promise<DraftReport> {
  if (settings.isLintOnly === true || settings.hasNoScenarios === true) return report;
  if (isSkipped(report) && !report.proxies?.length) return report;
  const kind = tryParse(() => detectFileKind(source, settings.kind));
  if (kind === undefined || !readsYaml(kind) || report.evidence === undefined) return report;
  // A run quotes the proxy, and no report may quote a Secret.
  const files = embeddedFiles(source).filter(({ isSecret }) => !isSecret);
  const sources = new Map(files.map((file) => [toSource(file, kind.name === "compose"), file]));
  const { kind: _kind, role: _role, together: _together, ...shared } = settings;
  const innerSettings: CheckSettings = {
    ...shared,
    hasNoFixes: true,
    // Includes are looked up by name among the other embedded files.
    readFile: (path) => [...sources.keys()].find(({ file }) => file === baseName(path))?.text,
    listFiles: () => [],
  };
  const included = findIncludedSources([...sources.keys()], () => innerSettings);
  let result = report;
  for (const [inner, file] of sources) {
    const isEngine = `${tryParse(() => detectFileKind(inner).name)}` in proxyEngines;
    if (!isEngine || included.has(inner)) continue;
    const range = getFilePosition(file.text);
    const own = known.filter(({ position }) => position && startsWithin(position, range));
    if (hasCertainError(own, source, settings)) {
      result = {
        ...result,
        notices: [...result.notices, ...skipProxy(range, errorReason).notices],
      };
      continue;
    }
    const run = await checkSource(inner, innerSettings, "mounted-proxy");
    const id = getProxyId(range);
    const notices = run.notices
      .filter(({ position }) => position === undefined)
      .map((notice) => ({ ...notice, ...(notice.proxy && { proxy: id }) }));
    const { findings } = toOuterFile(file, inner, {
      findings: run.findings,
      notices: [],
      judged: 0,
    });
    const located = { ...run, target: report.target, findings, notices };
    result = merge(result, source.renderedFrom ? tracePositions(located, source) : located);
    if (run.runProxies?.length)
      result = { ...result, runProxies: [...(result.runProxies ?? []), id] };
  }
  return result;
}

/** Compose reads `$$` in a config as `$`. */
const toSource = ({ name, text: { text } }: EmbeddedFile, isCompose: boolean): SourceText => ({
  file: name,
  text: isCompose ? text.replaceAll("$$", "$") : text,
  isEmbedded: true,
});

function merge(report: CheckReport, run: CheckReport): CheckReport {
  const { evidence } = report;
  const scenarios = [...report.scenarios, ...run.scenarios];
  const isRepeated = (item: Finding) => run.findings.some((other) => isSameMistake(item, other));
  // The file's own report already says what could not be read.
  const hasLabFailed = run.evidence !== undefined && run.isUnjudged !== true;
  return {
    ...report,
    scenarios,
    findings: [...report.findings.filter((item) => !isRepeated(item)), ...run.findings],
    notices: [...report.notices, ...run.notices],
    problems: [...report.problems, ...(hasLabFailed ? run.problems : [])],
    ...(evidence && { evidence: { ...evidence, scenarios: scenarios.length } }),
  };
}

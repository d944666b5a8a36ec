import {
  composeKind,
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
  lndPools,
  type SourceText,
  startsWithin,
  tryParse,
} from "@leaderlab/check-model";
import { proxyEngines, testYourself } from "@leaderlab/check-proxies";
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
    const { findings } = toOuterFile(file, inner, { ...run, notices: [], judged: 0 });
    result = addRun(result, { ...run, findings }, getProxyId(range), source);
  }
  const hasLabels =
    kind.name === "compose" && report.proxies?.some(({ id }) => id === getProxyId(source));
  return hasLabels ? runLabels(source, result, { ...shared, hasNoFixes: true }) : result;
}

/** Runs Traefik with the dynamic configuration that the labels of a Compose file amount to. */
async function runLabels(source: SourceText, report: DraftReport, settings: CheckSettings) {
  const pools = lndPools(composeKind.read(source, settings).pools ?? []);
  const text = pools[0]?.labelConfig;
  if (text === undefined) return report;
  const skip = (reason: string) => merge(report, { ...report, ...skipProxy(source, reason) });
  if (hasCertainError(report.findings, source, settings)) return skip(errorReason);
  if (pools.some(({ servers }) => servers.some(({ port }) => port === undefined)))
    return skip("the files do not show lnd's port; add the label loadbalancer.server.port");
  if (pools.some(({ servers, check }) => servers.length > 1 && check.kind === "unknown"))
    return skip(`it follows Docker's health checks; ${testYourself}`);
  // Traefik's own files may be mounted without being among the checked ones.
  const mounted = [...source.text.matchAll(/\.\/[\w./-]+\.(?:ya?ml|toml)\b/g)].flatMap(([file]) => {
    const content = settings.readFile?.(file);
    return content === undefined ? [] : [{ file, text: content }];
  });
  const manifests = [source, ...mounted, ...(settings.manifests ?? [])];
  const inner = { file: `the labels of ${baseName(source.file)}`, text, isEmbedded: true };
  const run = await checkSource(
    inner,
    { ...settings, kind: "traefik", manifests },
    "mounted-proxy",
  );
  const findings = run.findings.map((finding) => {
    const pool = pools.find(({ subject }) => finding.subject.startsWith(`${subject}--`));
    const { position } = pool ?? pools[0] ?? finding;
    return { ...finding, subject: pool?.subject ?? finding.subject, ...(position && { position }) };
  });
  return addRun(report, { ...run, findings }, getProxyId(source), source);
}

/** Adds the run of the proxy with this ID, whose findings have positions in `source`. */
function addRun(
  report: DraftReport,
  run: DraftReport,
  id: string,
  source: SourceText,
): DraftReport {
  const notices = run.notices
    .filter(({ position }) => position === undefined)
    .map((notice) => ({ ...notice, ...(notice.proxy && { proxy: id }) }));
  const located = { ...run, target: report.target, notices };
  const result = merge(report, source.renderedFrom ? tracePositions(located, source) : located);
  if (!run.runProxies?.length) return result;
  return { ...result, runProxies: [...(report.runProxies ?? []), id] };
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

import { deploysLnd, detectFileKind, mayConcernLnd } from "@leaderlab/check-formats";
import {
  type AnalyzedFile,
  analyzeFile,
  type CheckSettings,
  checkSettingTable,
  type DraftReport,
  explainRuns,
  getContract,
  getProxyId,
  listSkippedProbes,
  type NamedMatch,
  readIgnoreComments,
  runRules,
  silenceFindings,
  toFinding,
  validateSettings,
  withEvidence,
  withIncludedText,
} from "@leaderlab/check-lint";
import {
  type CheckReport,
  formatPosition,
  isBlank,
  isSkipped,
  mentionsLnd,
  Redactor,
  SourceError,
  type SourceText,
  yamlRoots,
} from "@leaderlab/check-model";
import { proxyFormats } from "@leaderlab/check-proxies";
import { abortable } from "@leaderlab/clock";
import { checkOptions } from "@leaderlab/options";
import { errorReason, hasCertainError } from "./certain-error.ts";
import { planProbes, type TargetKind } from "./plan-probes.ts";
import { tracePositions } from "./project/trace-positions.ts";
import { redactReport } from "./redact-report.ts";
import { mayForwardTo } from "./rest-api.ts";
import { isDefaultRole, roleNotice } from "./role-notice.ts";
import { emptyResult, type RunResults, skipProxy } from "./run-results.ts";
import { withFixes } from "./with-fixes.ts";

/** Checks the text of a file. This is `checkFile` without the file system. */
export function checkText(source: SourceText, settings: CheckSettings): Promise<DraftReport> {
  checkOptions("checkFile", settings, checkSettingTable);
  const withIncludes = withIncludedText(source, settings);
  if (
    source.isInFolder === true &&
    settings.kind === undefined &&
    !mayConcernLnd(withIncludes) &&
    !mayForwardTo(withIncludes, settings.lndAddresses)
  ) {
    return Promise.resolve({
      target: source.file,
      contract: getContract(settings),
      ...emptyResult,
      isUnrelated: true,
    });
  }
  const isExplicitProbe = settings.role !== undefined && source.isInFolder !== true;
  const target = isExplicitProbe || mentionsLnd(withIncludes.text) ? "lnd-file" : "other-file";
  return checkSource(source, settings, target);
}

/** Checks a file, or a command or URL that has been wrapped as a file. */
export async function checkSource(
  source: SourceText,
  settings: CheckSettings,
  target: TargetKind,
): Promise<DraftReport> {
  validateSettings(settings);
  const redactor = new Redactor();
  const withIncludes = withIncludedText(source, settings);
  if (withIncludes !== source) redactor.learn(withIncludes);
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
  const report = await createReport(source, redactingSettings, target);
  // A pod may use a Secret that is defined in another file, so redact those values too.
  const manifests =
    isSkipped(report) || report.evidence?.kind !== "kubernetes" ? [] : (settings.manifests ?? []);
  for (const other of manifests) if (other.text.includes("Secret")) redactor.learn(other);
  const redactedReport = redactReport(report, source, redactor);
  if (source.renderedFrom === undefined) return redactedReport;
  // Ignore comments are copied into rendered output. Apply them before positions are mapped to the templates.
  const { comments } = readIgnoreComments([source]);
  return tracePositions(silenceFindings(redactedReport, comments), source);
}

async function createReport(
  source: SourceText,
  settings: CheckSettings,
  target: TargetKind,
): Promise<DraftReport> {
  const { kind, role, asCluster, signal, together, restApi, lndAddresses } = settings;
  const joint = { together, restApi, lndAddresses };
  const lintSettings = toLintSettings(settings, target);
  const { contract } = lintSettings;
  const emptyReport: CheckReport = { target: source.file, contract, ...emptyResult };
  const isAboutLnd = target !== "other-file";
  if (isBlank(source.text)) {
    // `checkPaths` turns this problem into a notice if another file has something to check.
    return { ...emptyReport, problems: [explainBlank(source)], isUnjudged: true, isEmpty: true };
  }
  let analyzed: AnalyzedFile;
  try {
    analyzed = await abortable(analyzeFile(source, { ...lintSettings, ...joint }), signal);
  } catch (error) {
    const problems = [describeSourceError(error)];
    // Folders usually contain files in unsupported formats. Only report those that concern lnd.
    const isRelevant = source.isInFolder === true ? mayDeployLnd(source, settings) : isAboutLnd;
    if (kind !== undefined || isRelevant) return { ...emptyReport, problems };
    const skipped = /\.(?:ya?ml|json)$/.test(source.file) ? listSkippedProbes(source) : [];
    return skipped.length > 0
      ? { ...emptyReport, notices: skipped, isEmpty: true }
      : { ...emptyReport, isUnrelated: true };
  }
  const notices =
    analyzed.hasRole || isDefaultRole(role) ? analyzed.notices : [...analyzed.notices, roleNotice];
  const { containers, tables = [], scenarios = [], survivals = [], routes = [] } = analyzed;
  const probes = containers.flatMap((container) => container.probes);
  const { timings = [], ...run }: RunResults = settings.isLintOnly
    ? { ...emptyResult, tables }
    : await runFile(source, analyzed, settings, target);
  const reportedProbes = probes.length > 0 ? probes : run.probes;
  const runs = { tables: run.tables, scenarios: [...scenarios, ...run.scenarios] };
  const ruleMatches = [...analyzed.violations, ...runRules(analyzed.facts, [timings])];
  const explained = explainRuns(ruleMatches, { ...runs, probes: reportedProbes }, analyzed.facts);
  // The deployment reports a mounted proxy's findings. Repeat only those that explain a failed scenario.
  const isReported = (match: NamedMatch) =>
    target !== "mounted-proxy" ||
    !ruleMatches.some((other) => other === match) ||
    explained.scenarios.some(({ demands }) => demands.some(({ rule }) => rule === match.rule.id));
  const findings = [...explained.matches.filter(isReported).map(toFinding), ...analyzed.embedded];
  // Fixes cannot be applied to a hypothetical cluster (`asCluster`) or to rendered output.
  const hasNoFixes =
    settings.hasNoFixes || asCluster !== undefined || source.renderedFrom !== undefined;
  const fixSettings = { ...lintSettings, ignore: settings.ignore };
  const report: CheckReport = {
    ...emptyReport,
    ...run,
    probes: reportedProbes,
    findings: hasNoFixes
      ? findings.map(({ edits: _unverified, ...finding }) => finding)
      : await abortable(withFixes(source, findings, fixSettings), signal),
    notices: [...notices, ...run.notices],
    tables: explained.tables,
    scenarios: explained.scenarios,
    ...(survivals.length > 0 && { survivals }),
    ...(routes.length > 0 && { routes }),
  };
  const isProxyRun = analyzed.kind in proxyFormats && hasRun(run);
  return {
    ...withEvidence(report, analyzed, isAboutLnd),
    subjects: analyzed.facts.subjects,
    proxies: analyzed.proxies,
    runProxies: isProxyRun ? [getProxyId(source)] : [],
  };
}

/** A run without a verdict has a problem that says why, such as a failure of the lab. */
const hasRun = ({ scenarios, problems }: RunResults) => scenarios.length + problems.length > 0;

const explainBlank = ({ file }: SourceText) =>
  `${file} is empty or has only comments, so there is nothing to check; pass the file that deploys or probes lnd`;

function toLintSettings(settings: CheckSettings, target: TargetKind) {
  const { contract = "serving", kind, role, timeoutMs, readFile, kubernetes } = settings;
  const { listFiles, manifests, asCluster, isSingleNode, etcdLatencyMs, lndVersion } = settings;
  return {
    contract,
    isContractRequired: contract !== "serving" || target === "command" || target === "url",
    kind,
    role,
    timeoutMs,
    readFile,
    kubernetes,
    shell: settings.shells?.[0],
    fence: settings.fence,
    listFiles,
    manifests,
    asCluster,
    isSingleNode,
    etcdLatencyMs,
    lndVersion,
  };
}

/** Starts the proxy, or runs the probes in real shells and through the scenarios. */
async function runFile(
  source: SourceText,
  analyzed: AnalyzedFile,
  settings: CheckSettings,
  target: TargetKind,
): Promise<RunResults> {
  if (analyzed.kind in proxyFormats) {
    if (analyzed.judged === 0) return emptyResult;
    // For a mounted file, `checkTogether` has already looked for errors among its deployment's findings.
    const findings = target === "mounted-proxy" ? [] : analyzed.violations.map(toFinding);
    if (hasCertainError(findings, source, settings)) return skipProxy(source, errorReason);
    // The lab has none of the deployment's other programs, such as a sidecar that answers health checks.
    if (source.isEmbedded === true && analyzed.unjudged?.length)
      return skipProxy(source, "it depends on other files or programs; check it with --url");
    const { runProxyFile } = await import("./run-proxy.ts");
    return runProxyFile(source, analyzed, settings);
  }
  const { runContainers } = await import("./run-containers.ts");
  const { timeoutMs, isOnMachine } = settings;
  const plan = planProbes(analyzed, target, settings);
  const guessedProbes = (analyzed.unsimulated ?? []).flatMap(({ probes }) => probes);
  const run = await runContainers(
    {
      containers: analyzed.containers.length > 0 ? analyzed.containers : plan.containers,
      tables: isOnMachine === true ? [] : (analyzed.tables ?? []),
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

/** Returns whether a file that failed to parse seems to deploy lnd, so that the error is worth reporting. */
function mayDeployLnd(source: SourceText, settings: CheckSettings): boolean {
  try {
    const { name } = detectFileKind(source);
    if (name in proxyFormats || name === "lnd.conf")
      return (
        mentionsLnd(`${source.file} ${withIncludedText(source, settings).text}`) &&
        !source.text.includes("{{")
      );
    return deploysLnd(source.text) || (name === "compose" && isProjectForLnd(source));
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    const isUnreadableYaml = /\.ya?ml$/.test(source.file) && yamlRoots(source).length === 0;
    return isUnreadableYaml && (deploysLnd(source.text) || isProjectForLnd(source));
  }
}

/** Returns whether a file is a Kubernetes object or a Compose file that mentions lnd, and is not a template. */
function isProjectForLnd({ text }: SourceText): boolean {
  const isObject = /^apiVersion:/m.test(text) && !text.includes("${");
  return (isObject || /^services:/m.test(text)) && mentionsLnd(text) && !/\{[{%]/.test(text);
}

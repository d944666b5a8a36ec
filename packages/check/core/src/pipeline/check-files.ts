import { simulateJointDeployment } from "@leaderlab/check-facts";
import { detectFileKind, mayConcernLnd, mentionsElection } from "@leaderlab/check-formats";
import { type CheckSettings, findIncludedSources, getContract } from "@leaderlab/check-lint";
import {
  baseName,
  type CheckReport,
  type Deployment,
  type Finding,
  isSameFinding,
  outcomeOf,
  readFence,
  type SourceText,
  tryParse,
} from "@leaderlab/check-model";
import { abortable } from "@leaderlab/clock";
import { errorReason, hasCertainError } from "./certain-error.ts";
import { checkText } from "./check-file.ts";
import { withoutConfirmedFindings } from "./confirmed-findings.ts";
import {
  joinsEtcdMembers,
  readHostFile,
  readHostProxy,
  readProxyUnit,
} from "./hosts/host-files.ts";
import { joinHosts } from "./hosts/join-hosts.ts";
import { findMountedSources, runMountedSource, withUnrunMount } from "./mounted-sources.ts";
import { readNodeApis } from "./rest-api.ts";
import { runEmbeddedProxies } from "./run-embedded-proxies.ts";
import { skipProxy } from "./run-results.ts";

/** Computing fixes is much slower than linting, so only this many files get them. */
const maxFilesWithFixes = 10;

const isReport = (result: object): result is CheckReport => "target" in result;
const hasFixes = ({ findings }: CheckReport) => findings.some(({ edits }) => edits !== undefined);

/**
 * Checks several files and returns one report for each. Their Kubernetes objects are treated as one
 * deployment, and a file that a Compose project mounts is part of that project's report.
 * `filesBeside` and `foldersBeside` return the `readFile` and `listFiles` settings for a file.
 * The caller applies ignore comments and the `ignore` setting.
 */
export async function checkTogether(
  sources: readonly SourceText[],
  settings: CheckSettings,
  filesBeside?: (file: string) => CheckSettings["readFile"],
  foldersBeside?: (file: string) => CheckSettings["listFiles"],
): Promise<readonly CheckReport[]> {
  const projectSettings = {
    ...settings,
    isSingleNode: settings.isSingleNode ?? isSingleNodeFolder(sources),
    fence: readFence(sources),
  };
  // The output of helm, kustomize or Compose is a complete deployment, so it is not merged with other files.
  const joint = await simulateTogether(
    sources.filter(({ renderedFrom }) => renderedFrom === undefined),
    projectSettings,
  );
  const getSettings = (source: SourceText): CheckSettings => {
    const readFile = filesBeside?.(source.file);
    const listFiles = foldersBeside?.(source.file);
    const isRendered = source.renderedFrom !== undefined;
    return {
      ...projectSettings,
      ...(!isRendered && joint),
      ...(readFile && { readFile: isRendered ? hideComposeFiles(readFile) : readFile }),
      ...(listFiles && { listFiles }),
    };
  };
  const mounted = await findMountedSources(sources, getSettings);
  const unmounted = sources.filter((source) => !mounted.has(source));
  const included = findIncludedSources(unmounted, getSettings);
  const hosts = await joinPlainHosts({ sources, unmounted, included }, getSettings);
  const nodeApis = await readNodeApis(sources, (source) => ({
    ...getSettings(source),
    contract: getContract(settings),
  }));
  const checked: SourceText[] = [];
  const reports: CheckReport[] = [];
  const findings: Finding[] = [];
  let filesWithFixes = 0;
  // Check mounted files last: a proxy is not started if its deployment has reported an error in it.
  for (const source of [...unmounted, ...mounted.keys()]) {
    settings.signal?.throwIfAborted();
    const mount = mounted.get(source);
    const { skipReason, expanded, jointFacts, isIncluded = included.has(source) } = mount ?? {};
    if (isIncluded) continue;
    const earlierFindings = findings.filter(({ position }) => position?.file === source.file);
    const hasError = mount && hasCertainError(earlierFindings, source, getSettings(source));
    const reason = hasError ? errorReason : skipReason;
    const hasNoFixes = filesWithFixes >= maxFilesWithFixes || settings.hasNoFixes === true;
    const check = mount ? runMountedSource : checkText;
    const together = hosts.get(source) ?? jointFacts;
    const report = reason
      ? skipProxy(source, reason)
      : await check(
          { ...source, ...(expanded && { expanded }) },
          { ...getSettings(source), ...(together && { together }), ...nodeApis, hasNoFixes },
        );
    if (!isReport(report)) {
      const index = checked.indexOf(mount?.project ?? source);
      if (reports[index]) reports[index] = withUnrunMount(reports[index], report);
      continue;
    }
    checked.push(source);
    if (hasFixes(report)) filesWithFixes++;
    reports.push(withoutRepeatedFindings(report, findings));
    findings.push(...report.findings);
  }
  await addEmbeddedRuns(reports, checked, getSettings);
  return skipEmptyFiles(withoutConfirmedFindings(reports), checked, settings.role !== undefined);
}

/** Joins the files that no project mounts into the hosts of a cluster. */
function joinPlainHosts(
  files: Record<"sources" | "unmounted", readonly SourceText[]> & {
    readonly included: ReadonlySet<SourceText>;
  },
  getSettings: (source: SourceText) => CheckSettings,
) {
  const { sources, unmounted, included } = files;
  return joinHosts(
    unmounted.flatMap((source) => readHostFile(source, getSettings(source)) ?? []),
    unmounted
      .filter((source) => !included.has(source))
      .flatMap((source) => readHostProxy(source, getSettings(source)) ?? []),
    sources.some(({ text }) => joinsEtcdMembers(text)),
    unmounted.flatMap((source) => readProxyUnit(source) ?? []),
  );
}

/**
 * Adds the runs of the proxies that each source embeds to its report. They come last, because another
 * file's report may have an error in them.
 */
async function addEmbeddedRuns(
  reports: CheckReport[],
  sources: readonly SourceText[],
  getSettings: (source: SourceText) => CheckSettings,
): Promise<void> {
  const findings = reports.flatMap((report) => report.findings);
  for (const [index, report] of reports.entries()) {
    const source = sources[index];
    if (source)
      reports[index] = await runEmbeddedProxies(source, report, findings, getSettings(source));
  }
}

/** Hides `.env` and Compose files from `readFile`, because Compose's output already includes them. */
const hideComposeFiles = (readFile: (path: string) => string | undefined) => (path: string) =>
  /^\.env$|compose[^/]*\.ya?ml$/.test(path) ? undefined : readFile(path);

/** Returns whether all files were found in folders, and none mentions leader election or handles standbys. */
function isSingleNodeFolder(sources: readonly SourceText[]): boolean {
  const isCluster = (source: SourceText) =>
    mentionsElection(source.text) ||
    (source.text.includes("WAITING_TO_START") && /leader|standby/i.test(source.text));
  return (
    sources.length > 0 && sources.every(({ isInFolder }) => isInFolder) && !sources.some(isCluster)
  );
}

/** Matches manifests that a cluster may depend on, even if they never mention lnd. */
const infrastructurePattern =
  /\b(?:Service|PodDisruptionBudget|\w*Secret|Certificate|Namespace)["\s,]|NetworkPolicy|rbac\.authorization|etcd|postgres/;

/** Matches the files with objects or Traefik settings on which other files depend. */
const referencedPattern =
  /\bkind"?:\s*"?(?:ConfigMap|Secret|IngressClass|Gateway|Middleware|ServersTransport|(?!Network)\w+Policy\b)|^ +(?:middlewares|routers):|^\s*\[+(?:http|tcp)\.|traefik\.(?:http|tcp)\.|entry[pP]oints|servers[tT]ransport|TRAEFIK_/m;

async function simulateTogether(
  sources: readonly SourceText[],
  settings: CheckSettings,
): Promise<Pick<CheckSettings, "together" | "manifests">> {
  const isCandidate = (source: SourceText) =>
    source.isInFolder !== true ||
    mayConcernLnd(source) ||
    infrastructurePattern.test(source.text) ||
    // In a cluster, any object with a spec may be an ingress route or a proxy in front of lnd.
    (settings.isSingleNode !== true && source.text.includes("spec"));
  const manifests = sources.filter(({ text }) => referencedPattern.test(text));
  const deployments = sources
    .filter(isCandidate)
    .flatMap((source) => readManifest(source, { ...settings, manifests }) ?? []);
  if (deployments.length < 2) return { manifests };
  const { kubernetes, asCluster, isSingleNode, etcdLatencyMs, lndVersion, signal } = settings;
  const lintSettings = {
    contract: getContract(settings),
    kubernetes,
    asCluster,
    isSingleNode,
    etcdLatencyMs,
    lndVersion,
  };
  const together = await abortable(simulateJointDeployment(deployments, lintSettings), signal);
  return { manifests, ...(together && { together }) };
}

/** Drops warnings and notes that were already reported. Errors are kept, because they decide the outcome. */
function withoutRepeatedFindings(report: CheckReport, earlier: readonly Finding[]): CheckReport {
  const isRepeated = (finding: Finding) =>
    finding.severity !== "error" && earlier.some((other) => isSameFinding(finding, other));
  return { ...report, findings: report.findings.filter((finding) => !isRepeated(finding)) };
}

/**
 * Turns "nothing to judge" into a notice for files that were found in a folder, or passed along
 * with a file that was checked. Projects often have such files, for example volume manifests. The
 * same applies to the unjudged parts of a script in a folder, unless `role` is set.
 */
function skipEmptyFiles(
  reports: readonly CheckReport[],
  sources: readonly SourceText[],
  hasRole: boolean,
): readonly CheckReport[] {
  const wasChecked = ({ isEmpty, isUnrelated }: CheckReport) => !(isEmpty || isUnrelated);
  const hasChecked = reports.some(wasChecked);
  return reports.map((report, index) => {
    const source = sources[index];
    const isInFolder = source?.isInFolder === true;
    const isScript = report.evidence?.kind === "script";
    if (isScript && isInFolder && !hasRole && outcomeOf(report) === "broken")
      return looksLikeReadinessProbe(source) ? report : askForRole(report);
    // A file passed by name needs a verdict if no other file has one, or if it is a script with a role.
    const needsVerdict = !hasChecked || (isScript && hasRole);
    if (!isInFolder && needsVerdict) return report;
    // If standard input is not about lnd, the command that wrote it has probably failed.
    if (report.target === "-" && report.isUnrelated === true) {
      const problems = [
        "standard input has nothing to do with lnd: check the command that wrote it",
      ];
      return { ...report, isUnrelated: false, isUnjudged: true, problems };
    }
    const isOptional = isScript && isInFolder && !hasRole && hasUnjudgedParts(report);
    if (!(report.isEmpty || isOptional) || report.target === "-") return report;
    const { problems, isUnjudged: _isUnjudged, ...rest } = report;
    const notices = [
      ...report.notices.map(({ message, position, rule }) => ({
        message,
        ...(position && { position }),
        // A probe or a proxy that was skipped still keeps the check from passing.
        ...((rule === "PROBE020" || rule === "PROXY011") && !isScript && { rule }),
      })),
      ...problems.map((message) => ({ message })),
    ];
    return { ...rest, problems: [], notices, isEmpty: true };
  });
}

/** Returns whether a script is named for readiness, or tests for an ACTIVE state but not for a standby's. */
const looksLikeReadinessProbe = ({ file, text }: SourceText) =>
  /read[yi]/i.test(baseName(file)) ||
  (/\blncli\b.*\bstate\b|\/v1\/state\b/.test(text) &&
    text.includes("ACTIVE") &&
    !text.includes("WAITING"));

/** Leaves a script unjudged if it fails only under the guess that it is a readiness probe. */
function askForRole(report: CheckReport): CheckReport {
  const probe = report.probes.find(({ role }) => role === "readiness");
  if (probe === undefined) return report;
  const message = `this script fails if it is a readiness probe: check it by itself, with --role if it is something else`;
  const { position } = report.findings.find(({ severity }) => severity === "error") ?? probe;
  const notice = { message, ...(position && { position }), rule: "PROBE020" } as const;
  return { ...report, findings: [], tables: [], scenarios: [], notices: [notice] };
}

const hasUnjudgedParts = (report: CheckReport) =>
  outcomeOf(report) === "holds"
    ? report.notices.some(({ isUnjudged }) => isUnjudged)
    : report.isUnjudged === true;

/** Parses a Kubernetes manifest. Returns undefined for other files, and for parse errors (reported later). */
function readManifest(
  source: SourceText,
  { kind: name, manifests }: CheckSettings,
): Deployment | undefined {
  return tryParse(() => {
    if (!source.text.includes("apiVersion")) return undefined;
    const kind = detectFileKind(source, name);
    return kind.name === "kubernetes" ? kind.read(source, { manifests }) : undefined;
  });
}

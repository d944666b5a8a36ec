import type { ApiUsage, ApiUse, MethodUsage } from "@leaderlab/lnd-lightning";
import { findClosestRelease, isSince, parseLndRelease } from "@leaderlab/lnd-node/release";
import { pluralize } from "@leaderlab/text";
import { listRefusals, renderRefusal, type UpgradeRefusal } from "./refusals.ts";
import type { OtherChange } from "./table-changes.ts";
import { decideVerdict, type RunSummary, type Verdict } from "./upgrade-verdict.ts";

/** One run of the program. */
export interface VersionRun {
  readonly version: string;
  /** Such as `real lnd 0.22.0 (PATH)`. Default: the simulation of `version`. */
  readonly program?: string;
  readonly isReal?: boolean;
  /** How the program failed, such as `exit code 1`. Undefined if it passed. */
  readonly failure: string | undefined;
  readonly nodes: readonly ApiUsage[];
  /** The error from reading the usage reports of nodes that the program started itself. */
  readonly usageError?: string;
  /** Why lnd did not start, in which case the program did not run. */
  readonly startError?: string;
}

/** The report's sections, in order. A finding is listed under the first one that applies. */
const headings = { removed: "Removed", changed: "Changed", deprecated: "Deprecated", added: "New" };
type Change = keyof typeof headings;
const changes = Object.keys(headings) as Change[];

/** A part of the API that the program used and that the upgrade affects. */
export interface UpgradeFinding extends Omit<ApiUse, "count"> {
  readonly change: Change;
  /** How often it was used in each run. */
  readonly counts: { readonly from: number; readonly to: number };
}

/** The result of `leaderlab upgrade`, which `--json` prints. */
export interface UpgradeReport extends Verdict {
  /** The version of this report's format. */
  readonly version: 1;
  readonly from: RunSummary;
  readonly to: RunSummary;
  readonly findings: readonly UpgradeFinding[];
  /** What the second run's lnd said it lacks. Empty if that run was simulated. */
  readonly refusals: readonly UpgradeRefusal[];
  /** The changes between the two versions that no call reveals. */
  readonly otherChanges?: readonly OtherChange[];
}

/** Compares the run on the old version with the run on the new version. */
export function compareRuns(oldRun: VersionRun, newRun: VersionRun): UpgradeReport {
  const applies = (change: Change, since: string | undefined) => {
    if (since === undefined || !includes(newRun, since)) return false;
    return change === "removed" || change === "deprecated" || !includes(oldRun, since);
  };
  const uses = new Map([oldRun, newRun].flatMap(listUses).map((use) => [useKey(use), use]));
  const findings = [...uses.values()].flatMap(({ count: _, isSimulated, ...use }) => {
    const change = changes.find((kind) => applies(kind, use.versions[kind]));
    const counts = { from: countUses(oldRun, use), to: countUses(newRun, use) };
    // A real lnd has every change of its release.
    const isUntested = isSimulated === false && !newRun.isReal;
    return change === undefined
      ? []
      : [{ change, ...use, ...(isUntested && { isSimulated }), counts }];
  });
  findings.sort(
    (a, b) =>
      changes.indexOf(a.change) - changes.indexOf(b.change) ||
      Number(a.name > b.name) - Number(a.name < b.name),
  );
  const runs = { from: summarize(oldRun), to: summarize(newRun) };
  const usesRemovedApi = findings.some(
    ({ change, counts }) => change === "removed" && counts.to > 0,
  );
  const refusals = listRefusals(
    { ...runs.from, nodes: listOwnNodes(oldRun) },
    listOwnNodes(newRun),
  );
  const report = { version: 1, ...runs, findings, refusals } as const;
  if (newRun.startError !== undefined) {
    const summary = `lnd ${newRun.version} does not start with these flags: ${newRun.startError}`;
    return { ...report, verdict: "breaks", summary };
  }
  const verdict = decideVerdict({ ...runs, refusals }, usesRemovedApi);
  const summary = [verdict.summary, ...listCaveats({ ...report, ...verdict })].join(" ");
  return { ...report, ...verdict, summary };
}

/** Says what the runs could not show. */
function listCaveats({ from, to, findings, verdict }: UpgradeReport): readonly string[] {
  const caveats: string[] = [];
  if (verdict === "works" && findings.some((finding) => finding.isSimulated === false))
    caveats.push("The runs did not test the changes marked as not simulated.");
  if (from.isReal !== to.isReal && from.passed !== to.passed)
    caveats.push(
      "Only one run was simulated, so the difference may not come from the release. To rule that out, give both --from and --to a folder.",
    );
  const unknown = new Set([from, to].flatMap((run) => (run.hasApiHistory ? [] : run.version)));
  if (unknown.size > 0)
    caveats.push(
      `leaderlab has no API history for lnd ${[...unknown].join(" or ")}. Of the changes there, it sees only refused calls and the program's exit code. Read the release notes for the rest, such as a field that gRPC now ignores.`,
    );
  return caveats;
}

/** Returns whether a run's version has a change that came with the version `since`. */
function includes({ version }: VersionRun, since: string): boolean {
  const release = parseLndRelease(version) ?? findClosestRelease(version);
  return release !== undefined && isSince(release, [since]);
}

/** Identifies a use. One method can be affected by several changes. */
function useKey({ name, note }: Pick<ApiUse, "name" | "note">): string {
  return `${name} ${note}`;
}

function listUses({ nodes }: VersionRun): readonly ApiUse[] {
  return nodes.flatMap(({ uses }) => uses);
}

function countUses(run: VersionRun, use: Pick<ApiUse, "name" | "note">): number {
  return sum(listUses(run).map((other) => (useKey(other) === useKey(use) ? other.count : 0)));
}

/** Leaves out the nodes that the program pinned to another version, or simulated in a real run. */
function listOwnNodes({ version, isReal = false, nodes }: VersionRun): readonly ApiUsage[] {
  return nodes.filter(
    (node) => (node.version ?? version) === version && (node.isReal ?? false) === isReal,
  );
}

function summarize(run: VersionRun): RunSummary {
  const { version, isReal = false, failure, nodes, usageError } = run;
  const matchingNodes = listOwnNodes(run);
  const methods = mergeMethods(matchingNodes.flatMap((node) => node.methods ?? []));
  const calls = sum(matchingNodes.map((node) => node.calls));
  return {
    version,
    program: run.program ?? `simulated lnd ${version}`,
    isReal,
    hasApiHistory: parseLndRelease(version) !== undefined,
    passed: failure === undefined,
    failure,
    calls,
    succeeded: sum(methods.map((method) => method.succeeded)),
    methods,
    otherVersionCalls: sum(nodes.map((node) => node.calls)) - calls,
    ...(usageError !== undefined && { usageError }),
  };
}

/** Adds up the counts of several nodes, sorted by method name. */
function mergeMethods(methods: readonly MethodUsage[]): readonly MethodUsage[] {
  return [...new Set(methods.map(({ name }) => name))].sort().map((name) => {
    const total = (field: Exclude<keyof MethodUsage, "name" | "replacement">) =>
      sum(methods.map((method) => (method.name === name ? method[field] : 0)));
    const replacement = methods.find((method) => method.name === name)?.replacement;
    return {
      name,
      calls: total("calls"),
      succeeded: total("succeeded"),
      failed: total("failed"),
      notSimulated: total("notSimulated"),
      ...(replacement !== undefined && { replacement }),
    };
  });
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** Renders the report as text. */
export function renderUpgrade({
  from,
  to,
  findings,
  refusals,
  otherChanges = [],
  summary,
}: UpgradeReport): string {
  const runs = [from, to].map(({ program, failure, calls }) => {
    const outcome = failure === undefined ? "passed" : `failed (${failure})`;
    return `${program}: ${outcome}, ${pluralize(calls, "call")}`;
  });
  const describe = (finding: UpgradeFinding) => [
    `  ${finding.name}  (${finding.counts.from}× on ${from.version}, ${finding.counts.to}× on ${to.version})`,
    `    ${formatAdvice(finding)}`,
  ];
  const sections = changes.flatMap((change) => {
    const lines = findings.filter((finding) => finding.change === change).flatMap(describe);
    return lines.length === 0 ? [] : [[headings[change], ...lines]];
  });
  const versions = { from: from.version, to: to.version };
  const refused = refusals.flatMap((refusal) => renderRefusal(refusal, versions));
  if (refused.length > 0) sections.unshift(["Refused by the real lnd", ...refused]);
  const others = otherChanges.map(
    ({ since, note, isSimulated }) =>
      `  ${formatChange(since, { note, isSimulated: isSimulated || to.isReal })}`,
  );
  if (others.length > 0) sections.push(["Changes that calls do not reveal", ...others]);
  return [runs, ...sections, [summary]].map((lines) => `\n${lines.join("\n")}\n`).join("");
}

function formatChange(
  since: string | undefined,
  { note, isSimulated }: Pick<ApiUse, "note" | "isSimulated">,
): string {
  return `since ${since}${isSimulated === false ? " (not simulated)" : ""}: ${note}`;
}

function formatAdvice(finding: UpgradeFinding): string {
  const { change, versions, replacement } = finding;
  if (change === "added") return `requires ${versions.added} or later`;
  if (change === "changed") return formatChange(versions.changed, finding);
  const advice = replacement === undefined ? "leave it out" : `use ${replacement}`;
  return versions.removed === undefined ? advice : `removed in ${versions.removed}; ${advice}`;
}

import type { ApiUsage, ApiUse } from "@leaderlab/lnd-sim";
import { isOlder } from "@leaderlab/lnd-sim/versions";

/** One run of the program. */
export interface VersionRun {
  readonly version: string;
  /** Such as `exit code 1`; undefined when it passed. */
  readonly failure: string | undefined;
  readonly nodes: readonly ApiUsage[];
}

/** In the order of the report; a use is listed under the first that applies. */
const headings = { removed: "Removed", changed: "Changed", deprecated: "Deprecated", added: "New" };
type Change = keyof typeof headings;
const changes = Object.keys(headings) as Change[];

/** Something that the program used and the upgrade affects. */
export interface UpgradeFinding extends Omit<ApiUse, "count"> {
  readonly change: Change;
  /** How often it was used in each run. */
  readonly counts: { readonly from: number; readonly to: number };
}

interface RunSummary extends Omit<VersionRun, "nodes"> {
  readonly passed: boolean;
  readonly calls: number;
}

/** The result of `leaderlab upgrade`, and its JSON. */
export interface UpgradeReport {
  readonly from: RunSummary;
  readonly to: RunSummary;
  readonly findings: readonly UpgradeFinding[];
  readonly verdict: "works" | "breaks" | "inconclusive";
  readonly summary: string;
}

/** Compares the run on the old version with that on the new one. */
export function compareRuns(before: VersionRun, after: VersionRun): UpgradeReport {
  const applies = (change: Change, since: string | undefined) => {
    if (since === undefined || isOlder(after.version, since)) return false;
    return change === "removed" || change === "deprecated" || isOlder(before.version, since);
  };
  const uses = new Map([before, after].flatMap(usesOf).map((use) => [use.name, use]));
  const findings = [...uses.values()].flatMap(({ count: _, ...use }) => {
    const change = changes.find((one) => applies(one, use.versions[one]));
    const counts = { from: countIn(before, use.name), to: countIn(after, use.name) };
    return change === undefined ? [] : [{ change, ...use, counts }];
  });
  findings.sort(
    (a, b) => changes.indexOf(a.change) - changes.indexOf(b.change) || (a.name < b.name ? -1 : 1),
  );
  const runs = { from: summarize(before), to: summarize(after), findings };
  const [verdict, summary] = judge(runs);
  return { ...runs, verdict, summary };
}

function usesOf({ nodes }: VersionRun): readonly ApiUse[] {
  return nodes.flatMap(({ uses }) => uses);
}

function countIn(run: VersionRun, name: string): number {
  return usesOf(run).reduce((sum, use) => sum + (use.name === name ? use.count : 0), 0);
}

function summarize({ version, failure, nodes }: VersionRun): RunSummary {
  const calls = nodes.reduce((sum, node) => sum + node.calls, 0);
  return { version, passed: failure === undefined, failure, calls };
}

function judge({
  from,
  to,
  findings,
}: Pick<UpgradeReport, "from" | "to" | "findings">): [UpgradeReport["verdict"], string] {
  if (from.calls + to.calls === 0) {
    return [
      "inconclusive",
      "The program never called a node. Point it at LND_ADDRESS, or name its own variables with --env.",
    ];
  }
  if (from.passed && !to.passed)
    return ["breaks", `The upgrade to lnd ${to.version} breaks the program.`];
  if (findings.some(({ change, counts }) => change === "removed" && counts.to > 0)) {
    return ["breaks", `The program uses something that lnd ${to.version} no longer has.`];
  }
  if (!to.passed) {
    return [
      "inconclusive",
      `The program fails on both versions. Make it pass on ${from.version} first.`,
    ];
  }
  return ["works", `The program works on lnd ${to.version}, as far as this run exercised it.`];
}

/** The report for people. */
export function renderUpgrade({ from, to, findings, summary }: UpgradeReport): string {
  const runs = [from, to].map(({ version, failure, calls }) => {
    const outcome = failure === undefined ? "passed" : `failed (${failure})`;
    return `lnd ${version}: ${outcome}, ${calls} ${calls === 1 ? "call" : "calls"}`;
  });
  const describe = (finding: UpgradeFinding) => [
    `  ${finding.name}  (${finding.counts.from}× on ${from.version}, ${finding.counts.to}× on ${to.version})`,
    `    ${adviceOf(finding)}`,
  ];
  const sections = changes.flatMap((change) => {
    const lines = findings.filter((finding) => finding.change === change).flatMap(describe);
    return lines.length === 0 ? [] : [[headings[change], ...lines]];
  });
  return [runs, ...sections, [summary]].map((lines) => `\n${lines.join("\n")}\n`).join("");
}

function adviceOf({ change, versions, replacement, note }: UpgradeFinding): string {
  if (change === "added") return `requires ${versions.added} or later`;
  if (change === "changed") return `since ${versions.changed}: ${note}`;
  const advice = replacement === undefined ? "leave it out" : `use ${replacement}`;
  return versions.removed === undefined ? advice : `removed in ${versions.removed}; ${advice}`;
}

import { lndStates, type TrafficContract } from "@leaderlab/lnd-timing";
import type { Probe, ProbeRole } from "./deployment/probe.ts";
import type { Finding, Notice } from "./finding.ts";

export { lndStates, type TrafficContract } from "@leaderlab/lnd-timing";

/**
 * What a check demands of a probe: one of the contracts about lnd's states, or `synced`, by which a node also has to
 * have caught up with its chain.
 */
export type CheckContract = TrafficContract | "synced";

/** lnd's states, and what else a probe may meet. */
export const heldStates = [
  ...lndStates,
  "migrating",
  "nothing-listening",
  "hanging",
  "stopped-leader",
  "tls-changed",
  "garbage",
  "slow",
  /** SERVER_ACTIVE, but behind its chain: only the contract `synced` says something about it. */
  "syncing",
] as const;

/** A state in which the lab holds a node. */
export type HeldState = (typeof heldStates)[number];

/** One run of a probe against one state. */
export interface ProbeRun {
  /** What differs between runs against one state: the shell, lncli's spacing. Empty when nothing does. */
  readonly variant: string;
  readonly outcome: "success" | "failure" | "timeout";
  /** The command's exit code; null when no command ran or it was killed at its limit. */
  readonly exitCode: number | null;
  readonly durationMs: number;
  /** What it wrote, or why it failed; at most 1000 characters. */
  readonly output: string;
}

/** The result of a probe in one state. */
export interface StateVerdict {
  readonly state: HeldState;
  /** `mixed`: its runs disagree. */
  readonly verdict: "yes" | "no" | "mixed";
  /** What the contract asks for; `either` is no matter of the contract. */
  readonly expected: "yes" | "no" | "either";
  readonly runs: readonly ProbeRun[];
}

/**
 * The results of a probe in every state. The probe's role decides what "yes" means: ready, live, started, or done
 * waiting.
 */
export interface TruthTable {
  readonly probe: string;
  readonly role: ProbeRole;
  readonly rows: readonly StateVerdict[];
}

/** How a lane is at a time. The tone is what reports colour it by. */
export interface LaneSegment {
  readonly fromMs: number;
  readonly toMs: number;
  readonly label: string;
  readonly tone: "good" | "bad" | "waiting" | "down" | "neutral";
}

/** A row of a swimlane chart: the states of a node, or what a probe or proxy reported about it. */
export interface Lane {
  readonly name: string;
  readonly segments: readonly LaneSegment[];
}

/** A value measured in a scenario, with its limit. */
export interface Measure {
  /** For example `time to first ready on the new leader`. */
  readonly name: string;
  readonly value: number;
  readonly unit: "ms" | "count";
  /** The most that the contract allows; undefined for what is only reported. */
  readonly limit?: number;
}

/** For example `failover by kill`. */
export interface ScenarioVerdict {
  /** `failover by kill`. */
  readonly scenario: string;
  /** Which probe or proxy. */
  readonly subject: string;
  readonly holds: boolean;
  /** The requirements that were checked. */
  readonly demands: readonly {
    readonly name: string;
    readonly holds: boolean;
    readonly detail: string;
  }[];
  readonly measures: readonly Measure[];
  readonly lanes: readonly Lane[];
}

/** Whether a cluster stays usable in one situation. */
export interface SurvivalAnswer {
  readonly question: "failover" | "rollout" | "drain";
  readonly holds: boolean;
  /** What happened, as one sentence. */
  readonly detail: string;
}

/** What a cluster on Kubernetes survives: the first thing that its owner wants to know. */
export interface Survival {
  /** Its workloads: `StatefulSet lnd`. */
  readonly subject: string;
  readonly answers: readonly SurvivalAnswer[];
}

/** What a check exercised. A pass is only as strong as this. */
export interface CheckEvidence {
  /** The kind of file that the target was read as, such as `kubernetes`. */
  readonly kind: string;
  /** Number of probes, proxy backends and node configurations that the rules were applied to. */
  readonly linted: number;
  /** Number of times that a probe was run against a node state, counting each pair once. */
  readonly states: number;
  /** Number of scenarios that were run. */
  readonly scenarios: number;
}

/** Counts what a check ran. `linted` is the number of parts that the rules were applied to. */
export function collectEvidence(
  { tables = [], scenarios = [] }: Partial<Pick<CheckReport, "tables" | "scenarios">>,
  linted: number,
  kind: string,
): CheckEvidence {
  const states = tables.reduce((sum, { rows }) => sum + rows.length, 0);
  return { kind, linted, states, scenarios: scenarios.length };
}

/** Everything that a check found. Plain values, so JSON can hold all of it. */
export interface CheckReport {
  /** What was checked: a path, a command, a URL. */
  readonly target: string;
  readonly contract: CheckContract;
  readonly probes: readonly Probe[];
  readonly findings: readonly Finding[];
  readonly notices: readonly Notice[];
  readonly tables: readonly TruthTable[];
  readonly scenarios: readonly ScenarioVerdict[];
  /** For clusters on Kubernetes. */
  readonly survivals?: readonly Survival[];
  /** What could not be done, and what to do about it; with any of these the check could not run. */
  readonly problems: readonly string[];
  /** What was exercised. Absent when the target could not be read. */
  readonly evidence?: CheckEvidence;
  /** Whether its problems are parts that were read and could not be judged; then nothing else went wrong. */
  readonly isUnjudged?: boolean;
  /** Whether it is about lnd, but has no probe, proxy or election that could be judged. */
  readonly isEmpty?: boolean;
  /** Whether nothing in it is about lnd: such a file is only counted. */
  readonly isUnrelated?: boolean;
}

/** `holds` → exit code 0, `broken` → 1, `could-not-run` → 2. */
export type CheckOutcome = "holds" | "broken" | "could-not-run";

/** The outcome of a report. What is broken counts, whether or not everything else could be judged. */
export function outcomeOf(report: CheckReport): CheckOutcome {
  const isBroken =
    report.findings.some(({ severity }) => severity === "error") ||
    report.tables.some(({ rows }) => rows.some(breaks)) ||
    report.scenarios.some(({ holds }) => !holds);
  if (isBroken) return "broken";
  const hasNothing = report.isEmpty === true || report.isUnrelated === true;
  return hasNothing || report.problems.length > 0 ? "could-not-run" : "holds";
}

/** Tells whether a report is about a file with nothing to check, which does not count towards the overall outcome. */
export function isSkipped(report: CheckReport): boolean {
  const hasNothing = report.isEmpty === true || report.isUnrelated === true;
  return hasNothing && report.problems.length === 0 && outcomeOf(report) !== "broken";
}

/** Whether a verdict is not what the contract asks for. */
export function breaks({ verdict, expected }: StateVerdict): boolean {
  return expected !== "either" && verdict !== expected;
}

import type { TrafficContract } from "@leaderlab/lnd-timing";
import type { Probe, ProbeRole } from "../deployment/probe.ts";
import type { Finding, Notice, Position, SilencedFinding } from "../findings/finding.ts";
import type { HeldState } from "../findings/held-state.ts";
import type { Requirement } from "../findings/requirement.ts";
import type { Route } from "../route/route.ts";

export { type HeldState, heldStates } from "../findings/held-state.ts";

/**
 * Which nodes should get traffic: one of the contracts based on lnd's state, or `synced`, which
 * also requires the node to have caught up with the chain.
 */
export type CheckContract = TrafficContract | "synced";

/** One run of a probe against one state. */
export interface ProbeRun {
  /** What sets this run apart from others in the same state, such as the shell. May be empty. */
  readonly variant: string;
  readonly outcome: "success" | "failure" | "timeout";
  /** The command's exit code. Null if no command ran or it was killed at its timeout. */
  readonly exitCode: number | null;
  readonly durationMs: number;
  /** How long the kubelet waits after the timeout, because a child process keeps the probe's output open. */
  readonly overrunMs?: number;
  /** The command's output, or the reason for the failure. At most 1000 characters. */
  readonly output: string;
}

/** The result of a probe in one state. */
export interface StateVerdict {
  readonly state: HeldState;
  /** Whether the probe passed. `mixed` means that its runs disagree. */
  readonly verdict: "yes" | "no" | "mixed";
  /** What the contract requires. `either` means that it allows both results. */
  readonly expected: "yes" | "no" | "either";
  readonly runs: readonly ProbeRun[];
  /** Whether the result is wrong because of a silenced finding, and so does not fail the check. */
  readonly isSilenced?: boolean;
}

/**
 * The results of a probe in every state. Depending on the probe's role, "yes" means ready, live,
 * started or done waiting.
 */
export interface TruthTable {
  readonly probe: string;
  readonly role: ProbeRole;
  readonly rows: readonly StateVerdict[];
}

/** An interval of a lane. Reports colour it by its `tone`. */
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
  /** For example `first ready on the new leader`. */
  readonly name: string;
  readonly value: number;
  readonly unit: "ms" | "count";
  /** The highest value that the contract allows. Undefined if the value is only informational. */
  readonly limit?: number;
}

/** The name of the scenario in which the leader is frozen. */
export const freezeScenario = "SIGSTOP";

/** The `Measure.name` for the time during which several nodes were ready. */
export const severalReadyMeasure = "more than one ready";

/** The `Measure.name` for the time during which a cluster on Kubernetes had no ready leader. */
export const outageMeasure = "no node for clients";

/** The `Measure.name` for the duration of split brain, whatever the probe reported. */
export const splitBrainMeasure = "lnd's own: two to send to";

/** The result of one scenario. */
export interface ScenarioVerdict {
  /** The scenario's name, such as `failover by kill`. */
  readonly scenario: string;
  /** The probe or proxy under test. */
  readonly subject: string;
  readonly holds: boolean;
  /** Whether it fails because of a silenced finding, and so does not fail the check. */
  readonly isSilenced?: boolean;
  /** Whether a probe's nodes were simulated under the watchdog. */
  readonly hasWatchdog?: boolean;
  /** The requirements that were checked, each with whether it was met. */
  readonly demands: readonly Requirement[];
  /**
   * The requirements that a proxy missed without failing the scenario, such as a kind of traffic that
   * an app may not use. They are not among `demands`. Absent if there are none.
   */
  readonly tolerated?: readonly Requirement[];
  readonly measures: readonly Measure[];
  readonly lanes: readonly Lane[];
}

/** Returns how reports mark a scenario. Only one that met every requirement gets a check mark. */
export function rateScenario({ holds, tolerated }: ScenarioVerdict): "kept" | "warned" | "broken" {
  if (!holds) return "broken";
  return tolerated === undefined ? "kept" : "warned";
}

/** Whether a cluster stays available through one kind of disruption. */
export interface SurvivalAnswer {
  readonly question: "failover" | "rollout" | "drain";
  readonly holds: boolean;
  /** Whether `holds` is false only because a link of the cluster's route is unknown. */
  readonly isUnknown?: boolean;
  /**
   * Whether `holds` is false although the check passes: because of a warning whose condition may not
   * apply, a silenced finding, or a cluster of one node.
   */
  readonly isTolerated?: boolean;
  /** What happened, as one sentence. */
  readonly detail: string;
}

/** Whether a cluster on Kubernetes survives a failover, a rollout and a drain. */
export interface Survival {
  /** The cluster's workloads, such as `StatefulSet lnd`. */
  readonly subject: string;
  readonly answers: readonly SurvivalAnswer[];
}

/** What a check exercised. */
export interface CheckEvidence {
  /** The kind of file that the target was read as, such as `kubernetes`. */
  readonly kind: string;
  /** Number of probes, proxy backends and node configurations that the rules were applied to. */
  readonly linted: number;
  /** Number of pairs of a probe and a node state that were run. */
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

/** A proxy whose configuration was read, but that got no traffic. */
export interface UnrunProxy {
  /** Its configuration's path or key, or the object that defines it, such as an Ingress. */
  readonly name: string;
  /** Whether `check` cannot start it, so that you have to start it and check it by its URL. */
  readonly needsUrl: boolean;
}

/** Everything that a check found. It holds only plain values, so it can be serialized as JSON. */
export interface CheckReport {
  /** The path, command or URL that was checked. */
  readonly target: string;
  readonly contract: CheckContract;
  readonly probes: readonly Probe[];
  readonly findings: readonly Finding[];
  /** The findings that were silenced. They are not among `findings`. */
  readonly silenced?: readonly SilencedFinding[];
  /** The `leaderlab-ignore` comments that silence nothing. */
  readonly unusedIgnores?: readonly { readonly message: string; readonly position: Position }[];
  readonly notices: readonly Notice[];
  readonly tables: readonly TruthTable[];
  readonly scenarios: readonly ScenarioVerdict[];
  /** Only present for clusters on Kubernetes, and for those with a broken route. */
  readonly survivals?: readonly Survival[];
  /** The route from clients to the leader, for each cluster that the file deploys. */
  readonly routes?: readonly Route[];
  /** The proxies that were only read. Absent if there are none. */
  readonly unrunProxies?: readonly UnrunProxy[];
  /** What could not be done, and what to do about it. Any entry makes the check inconclusive. */
  readonly problems: readonly string[];
  /** What was exercised. Absent when the target could not be read. */
  readonly evidence?: CheckEvidence;
  /** Whether every problem is about a part that was parsed but could not be evaluated. */
  readonly isUnjudged?: boolean;
  /** Whether the file is blank, or mentions lnd but has no probe, proxy or election to check. */
  readonly isEmpty?: boolean;
  /** Whether advice on traffic that the user may not have fails the check, as with `--strict`. */
  readonly isStrict?: boolean;
  /** Whether the file has nothing to do with lnd. Such a file is only counted. */
  readonly isUnrelated?: boolean;
}

/** Pass (`holds`, exit code 0), fail (`broken`, 1) or inconclusive (`could-not-run`, 2). */
export type CheckOutcome = "holds" | "broken" | "could-not-run";

/**
 * Returns a report's outcome. A failure takes precedence over parts that could not be evaluated,
 * and a file with nothing to check never passes.
 */
export function outcomeOf(report: CheckReport): CheckOutcome {
  const isBroken =
    report.findings.some((finding) => isFailure(finding, report)) ||
    report.tables.some(({ rows }) => rows.some(failsCheck)) ||
    report.scenarios.some(failsCheck);
  if (isBroken) return "broken";
  const hasNothingToCheck = report.isEmpty === true || report.isUnrelated === true;
  return hasNothingToCheck || report.problems.length > 0 ? "could-not-run" : "holds";
}

/** Returns whether a file had nothing to check, and so does not affect the overall outcome. */
export function isSkipped(report: CheckReport): boolean {
  const hasNothingToCheck = report.isEmpty === true || report.isUnrelated === true;
  return hasNothingToCheck && report.problems.length === 0 && outcomeOf(report) !== "broken";
}

/** Returns whether a probe's result in a state violates the contract. */
export function breaks({ verdict, expected }: StateVerdict): boolean {
  return expected !== "either" && verdict !== expected;
}

/** Returns whether a state or scenario breaks the contract, and no silenced finding accounts for it. */
export function failsCheck(result: StateVerdict | ScenarioVerdict): boolean {
  return result.isSilenced !== true && ("holds" in result ? !result.holds : breaks(result));
}

/** Returns whether a finding fails the check. `isStrict` adds the advice on traffic, and nothing else. */
export function isFailure(
  { severity, condition }: Finding,
  { isStrict }: { readonly isStrict?: boolean | undefined },
): boolean {
  const isTrafficAdvice = severity === "warning" && condition === undefined;
  return severity === "error" || (isTrafficAdvice && isStrict === true);
}

import { type Cluster, countChecks, maxInvoices } from "@leaderlab/cluster-core/memory";
import {
  decideVerdict,
  type InvariantChecks,
  type RunVerdict,
  type TimelineEvent,
} from "@leaderlab/cluster-core/state";
import { type ActiveFault, describeFault } from "@leaderlab/cluster-faults";
import {
  type ExpectationResult,
  isUpperBound,
  judgeInvariants,
  matches,
} from "./judge-expectation.ts";
import { findPendingTakeover } from "./pending-takeover.ts";
import type { Expectation, Scenario } from "./scenario.ts";

/** The result of a scenario. */
export interface ScenarioOutcome {
  /** One result per expectation, plus one per failed step and one for the invariants. */
  readonly verdicts: readonly ExpectationResult[];
  /** True only if the verdict is `pass`. */
  readonly holds: boolean;
  readonly verdict: RunVerdict;
  readonly evidence: ScenarioEvidence;
  /** For an inconclusive verdict, the evidence that is missing and how to obtain it. */
  readonly missing: readonly string[];
  /**
   * What the real lnd would have done differently, if anything. The run then cannot pass unless it
   * expects the `notSimulated` event.
   */
  readonly notSimulated?: readonly string[];
}

/** What a scenario exercised. */
export interface ScenarioEvidence {
  /** The number of steps that completed. */
  readonly steps: number;
  /** The number of injected faults, kills, stops, restarts, pauses and leadership transfers. */
  readonly faults: number;
  /** The number of faults that had an observable effect. */
  readonly effectiveFaults: number;
  readonly elections: number;
  readonly failovers: number;
  /** The number of responses that the scenario's etcd clients received. */
  readonly etcdResponses: number;
  /** How often each invariant was exercised. */
  readonly invariantChecks: InvariantChecks;
}

/** What the steps did, recorded while they run. */
export class StepLog {
  completed = 0;
  /** When each step finished waiting and began its action, on the cluster's clock. */
  readonly actionTimesMs: number[] = [];
  /** The disruptive steps, by step number. */
  readonly disruptions: { readonly step: number; readonly fault?: ActiveFault }[] = [];
  /** The steps that had nothing to do, such as killing a member that was already down. */
  readonly skipped: { readonly step: number; readonly reason: string }[] = [];
  /** How long the steps continued after the last disruption, or in total if there was none. */
  observedMs = 0;
}

/** A finished run. */
export interface FinishedScenario {
  readonly scenario: Pick<Scenario, "expect" | "lnd" | "wrongPassword" | "peers" | "channels">;
  readonly cluster: Pick<Cluster, "nodes" | "invariants" | "clock">;
  readonly events: readonly TimelineEvent[];
  readonly log: StepLog;
  /** The errors of the steps that failed. */
  readonly problems: readonly string[];
  /** The results of `scenario.expect`. */
  readonly results: readonly ExpectationResult[];
}

/** The minimum time that a run must continue after its last disruption for the effects to show. */
const minObservedMs = 100;

/** Decides whether a run passed, failed or proved nothing. */
export function judgeScenario(run: FinishedScenario): ScenarioOutcome {
  const evidence = collectEvidence(run);
  const invariants = judgeInvariants(run.events);
  const wereInvariantsChecked =
    invariants.problem !== undefined || Object.keys(evidence.invariantChecks).length > 0;
  const verdicts = [
    ...run.problems.map((problem) => ({ expectation: "every step succeeds", problem })),
    ...run.results,
    ...(wereInvariantsChecked ? [invariants] : []),
  ];
  const missing = [
    ...run.results.flatMap(({ expectation, missing }) =>
      missing ? `${expectation}: ${missing}` : [],
    ),
    ...findUnusedSettings(run),
    ...findIneffectiveSteps(run.log),
    ...findMissingObservations(run),
    ...findPendingTakeover(run.scenario.expect, run.events, run.cluster.clock.unixNow()),
    ...findUnsimulatedNodes(run),
    ...findExceededLimits(run.events),
  ];
  const verdict = decideVerdict(
    verdicts.some(({ problem }) => problem !== undefined),
    missing,
  );
  const outcome = { verdicts, holds: verdict === "pass", verdict, evidence, missing };
  const notSimulated = listNotSimulated(run.events);
  return notSimulated.length === 0 ? outcome : { ...outcome, notSimulated };
}

function findExceededLimits(events: readonly TimelineEvent[]): readonly string[] {
  const dropped = (events[0]?.seq ?? 1) - 1;
  const invoices = events.filter(({ kind }) => kind === "invoiceAdded" || kind === "invoiceFailed");
  return [
    dropped > 0 &&
      `the cluster had dropped its first ${dropped} events when the scenario began; use a new cluster, or fewer nodes`,
    invoices.length >= maxInvoices &&
      `the client stopped after ${maxInvoices} invoices; shorten the scenario, or raise \`invoices\``,
  ].filter((reason) => reason !== false);
}

function listNotSimulated(events: readonly TimelineEvent[]): readonly string[] {
  const messages = events.flatMap((event) => (event.kind === "notSimulated" ? event.message : []));
  return [...new Set(messages)];
}

/** A pass says nothing about the real lnd if a node behaved differently, unless the scenario is about that. */
function findUnsimulatedNodes({ scenario, events }: FinishedScenario): readonly string[] {
  const expectedPatterns = scenario.expect.flatMap((expectation) => {
    if ("event" in expectation) return expectation.event;
    return "order" in expectation ? expectation.order : [];
  });
  const nodes = events
    .filter((event) => event.kind === "notSimulated")
    .filter((event) => !expectedPatterns.some((pattern) => matches(event, pattern)))
    .map(({ node }) => node);
  return [...new Set(nodes)].map(
    (node) =>
      `the real lnd would not behave as ${node} did; run one version on every node, or accept the difference by expecting \`event: { kind: notSimulated }\``,
  );
}

function collectEvidence({ cluster, events, log }: FinishedScenario): ScenarioEvidence {
  const count = (kind: TimelineEvent["kind"]) =>
    events.filter((event) => event.kind === kind).length;
  return {
    steps: log.completed,
    faults: log.disruptions.length,
    effectiveFaults: log.disruptions.filter(({ fault }) => fault?.hits !== 0).length,
    elections: count("elected"),
    failovers: count("failover"),
    etcdResponses: count("etcdAnswered"),
    invariantChecks: countChecks(cluster.invariants()),
  };
}

/** Finds settings that were silently ignored, so that the run was not the one intended. */
function findUnusedSettings({ scenario, cluster }: FinishedScenario): readonly string[] {
  const { lnd = {}, wrongPassword = [], peers = [], channels = [] } = scenario;
  const names = new Set(cluster.nodes.map(({ name }) => name));
  const findUnknown = (setting: string, nodes: readonly string[]) =>
    nodes
      .filter((name) => !names.has(name))
      .map((name) => `\`${setting}\` names ${name}, which is not a node; check the name`);
  return [
    ...findUnknown(
      "lnd",
      Object.keys(lnd).filter((name) => name !== "*"),
    ),
    ...findUnknown("wrongPassword", wrongPassword),
    ...(channels.length > 0 && peers.length === 0 ? ["no channel was opened; set `peers`"] : []),
  ];
}

function findIneffectiveSteps({ disruptions, skipped }: StepLog): readonly string[] {
  return [
    ...skipped.map(({ step, reason }) => `step ${step} did nothing, because ${reason}; remove it`),
    ...disruptions.flatMap(({ step, fault }) =>
      fault?.hits === 0
        ? `the fault of step ${step} (${describeFault(fault.spec)}) had no effect; keep it active for longer, or aim it at something that is in use`
        : [],
    ),
  ];
}

function findMissingObservations({ scenario, log, problems }: FinishedScenario): readonly string[] {
  if (scenario.expect.length === 0)
    return ["the scenario has no expectations; add one under `expect`"];
  if (problems.length > 0 || log.observedMs >= minObservedMs) return [];
  const lastDisruption = log.disruptions.at(-1);
  const expectsNoChange = (expectation: Expectation) =>
    "state" in expectation &&
    (lastDisruption === undefined || !Object.values(expectation.state).includes("down"));
  // The remaining kinds of expectation assert that something happened, so they need no final wait.
  if (!scenario.expect.some(assertsAbsence) && !scenario.expect.every(expectsNoChange)) return [];
  const when =
    lastDisruption === undefined
      ? "as soon as it started"
      : `right after step ${lastDisruption.step}`;
  return [
    `the run ended ${when}, before anything could go wrong; end with a wait, such as \`- after: 1m\``,
  ];
}

/** Returns true if the expectation holds as long as nothing happens. */
function assertsAbsence(expectation: Expectation): boolean {
  if ("window" in expectation) return isUpperBound(expectation.lasts);
  return "never" in expectation;
}

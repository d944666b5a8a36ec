import { ScenarioError } from "@leaderlab/cluster-core/formats";
import { type Harm, HarmMeter, type TimelineEvent } from "@leaderlab/cluster-core/state";
import {
  defaultProbe,
  defaultTakeover,
  grantedTtlMs,
  keepAliveMs,
  noticeMs,
  planTakeover,
  simulatedShutdownMs,
  type TimingSettings,
  takeoverRange,
} from "@leaderlab/lnd-timing";
import type { ExpectationResult } from "../scenarios/judge-expectation.ts";
import type { ScenarioEvidence, ScenarioOutcome } from "../scenarios/judge-scenario.ts";
import { stepsLimitMs, stepsTooLongMessage } from "../scenarios/run-scenario.ts";
import type { Scenario, ScenarioStep } from "../scenarios/scenario.ts";
import { ScenarioRun, type ScenarioRunOptions, type TimedStep } from "../scenarios/scenario-run.ts";
import { findCycleOrigins } from "./cycle-origins.ts";
import { readElectionSettings, timeFault } from "./fault-timing.ts";
import {
  findIncident,
  firstLeader,
  handoverSteps,
  type Incident,
  insertStep,
  isWait,
  latencySteps,
  renumberSteps,
  skipFirstFaultId,
  toSpan,
  withoutHandover,
} from "./incident-steps.ts";
import { longestWindowMs } from "./longest-window.ts";
import { planRun, type RunPlan } from "./run-plans.ts";

/** The result of one phase: a run of a scenario with its first fault shifted in time. */
export interface PlayedPhase
  extends Pick<ScenarioOutcome, "verdict" | "evidence" | "missing" | "notSimulated"> {
  /** How much later the first fault began than it could have, in milliseconds. */
  readonly shiftMs: number;
  readonly harm: Harm;
  readonly verdicts: readonly ExpectationResult[];
  readonly events: readonly TimelineEvent[];
}

/** One run of the search. */
export interface SearchRun extends PlayedPhase, Pick<RunPlan, "leader" | "hasClients"> {
  readonly seed: number;
  /** When the fault began, in timeline milliseconds. */
  readonly faultMs: number;
  /** When the cluster last changed. */
  readonly settledMs: number;
  /** The scenario as it was played, with a last step that waits for the recovery. */
  readonly scenario: Scenario;
}

/** Options for `WorstCaseSearch`. */
export interface SearchOptions extends Pick<ScenarioRunOptions, "scenario" | "probes"> {
  /** The round trip between the nodes and etcd, in milliseconds. Default: 0, for a nearby etcd. */
  readonly etcdLatencyMs?: number;
  /** How long a takeover lasts, if the scenario's flags change that. It limits the waits. */
  readonly takeover?: TimingSettings["takeover"];
  /**
   * Whether a client tries an invoice every 2 s, which measures the downtime and is most of the cost
   * of a run. Without it, the downtime is the time in which no node serves. Default: true.
   */
  readonly triesInvoices?: boolean;
  /**
   * Whether to abridge the nodes' startup where that leaves its duration unchanged. Only set it if
   * no fault begins while a node reads its database at startup. Default: false.
   */
  readonly abridgesStartup?: boolean;
}

/** How long a successor is a standby at least. */
const minStandbyMs = 1000;
/** How long a leader serves before the fault at least, so that clients have reached it. */
const minWarmUpMs = 15_000;
/** How long a scenario's step waits for an event by default. */
const awaitMs = 120_000;
const stepMs = 5000;

/**
 * Searches for the worst run of a scenario. What its first fault costs depends on which node leads
 * and since when, on the moment within the keep-alive and health check cycles, and on whether
 * clients are calling. Each run has its own combination; see `planRun` for their order.
 *
 * A successor needs a handover before the fault. If the scenario leaves no room for one, because it
 * has one node, starts its nodes itself or acts before the fault, every run has the first leader.
 */
export class WorstCaseSearch {
  readonly #options: SearchOptions;
  readonly #settings: TimingSettings;
  readonly #incident: Incident;

  /** Throws a ScenarioError if no step causes a fault, or if lnd would reject the settings. */
  constructor(options: SearchOptions) {
    const { scenario, takeover = defaultTakeover, etcdLatencyMs = 0 } = options;
    this.#options = options;
    this.#settings = {
      ...readElectionSettings(scenario),
      probe: defaultProbe,
      takeover,
      etcdLatencyMs,
      database: scenario.database ?? "etcd",
    };
    this.#incident = findIncident(scenario);
  }

  /**
   * Plays run number `index` (zero-based). After the last step, the run continues until the cluster
   * has recovered. The same index and seed give the same run.
   */
  async play(index: number, seed: number): Promise<SearchRun> {
    const { triesInvoices = true } = this.#options;
    const plan = await this.#fitPlan(planRun(this.#incident.effect, index), seed);
    const run = await this.#playPlan(plan, seed);
    // Some faults hit only what clients cause, so a run without clients would prove nothing.
    const isMissed = run.evidence.effectiveFaults < run.evidence.faults;
    return isMissed && triesInvoices && !plan.hasClients
      ? this.#playPlan({ ...plan, hasClients: true }, seed)
      : run;
  }

  async #playPlan(plan: RunPlan, seed: number): Promise<SearchRun> {
    const { scenario: original, probes, triesInvoices = true } = this.#options;
    const { leader, hasClients } = plan;
    const { before, rest, shiftMs, call } = await this.#buildSteps(plan, seed);
    const scenario = {
      ...(hasClients && triesInvoices && { invoices: "2s" }),
      ...this.#withSteps(leader, [...before, ...rest]),
    };
    const isDryRun = original.invoices === undefined;
    const run = await ScenarioRun.start({
      scenario,
      seed,
      isDryRun,
      abridgesStartup: this.#canAbridge(leader),
      extraSteps: call ? [call] : [],
      ...(probes && { probes }),
    });
    await run.runToEnd(stepsLimitMs);
    if (!run.isDone) throw new ScenarioError(stepsTooLongMessage);
    const faultMs = run.actionTimesMs[before.length] ?? run.nowMs;
    const results = run.judge(
      scenario.expect,
      this.#hideOwnEvents(run.events, leader, faultMs, call),
    );
    const harm = await this.#runUntilRecovered(run, leader === "first" ? 0 : faultMs, scenario);
    const { holds: _, ...outcome } = renumberSteps(run.outcome(results), (step) =>
      step > before.length
        ? Math.max(this.#incident.index + 1, step + original.steps.length - scenario.steps.length)
        : Math.max(1, step - before.length + this.#incident.before.length),
    );
    const settledMs = run.events.findLast(isChange)?.atMs ?? 0;
    const lastStepMs = run.actionTimesMs.at(-1) ?? 0;
    const endMs = Math.max(settledMs, lastStepMs) + 2 * stepMs;
    const steps = [...scenario.steps, { after: toSpan(endMs - lastStepMs) }];
    const timesMs = [...run.actionTimesMs, endMs];
    return {
      shiftMs,
      seed,
      leader,
      hasClients,
      faultMs,
      settledMs,
      harm,
      ...outcome,
      evidence: this.#withoutOwnEvidence(outcome.evidence, leader, scenario),
      events: run.events,
      scenario: { ...scenario, steps: call ? [...insertStep(steps, timesMs, call)] : steps },
    };
  }

  #canAbridge(leader: RunPlan["leader"]): boolean {
    const { abridgesStartup = false, etcdLatencyMs = 0, scenario } = this.#options;
    // A call to Postgres, or one that needs a quorum of members, takes more than one round trip.
    const isPlainEtcd = this.#settings.database === "etcd" && (scenario.etcdMembers ?? 1) === 1;
    // The latency is a fault too, and it begins while the first leader is starting.
    return abridgesStartup && isPlainEtcd && (leader !== "first" || etcdLatencyMs === 0);
  }

  /** Removes the handover, the latency and the call, which the expectations know nothing about. */
  #hideOwnEvents(
    events: readonly TimelineEvent[],
    leader: RunPlan["leader"],
    faultMs: number,
    call: TimedStep | undefined,
  ): readonly TimelineEvent[] {
    const { scenario, etcdLatencyMs = 0 } = this.#options;
    const latency = etcdLatencyMs > 0 && events.find(({ kind }) => kind === "faultInjected");
    const sent = events.find(
      ({ kind, atMs }) =>
        kind === "callSent" && call !== undefined && Math.abs(atMs - call.atMs) < 1,
    );
    const isOwnCall = (event: TimelineEvent) =>
      (event.kind === "callSent" || event.kind === "callEnded") &&
      sent?.kind === "callSent" &&
      event.call === sent.call;
    const rest = events.filter((event) => event !== latency && !isOwnCall(event));
    return leader === "first" ? rest : withoutHandover(rest, scenario.nodes, faultMs);
  }

  /** Counts only what the user's own steps exercised. */
  #withoutOwnEvidence(evidence: ScenarioEvidence, leader: RunPlan["leader"], played: Scenario) {
    const { scenario, etcdLatencyMs = 0 } = this.#options;
    const handovers = leader === "first" ? 0 : 1;
    const ownFaults = handovers + (etcdLatencyMs > 0 ? 1 : 0);
    const subtract = (count: number, own: number) => Math.max(0, count - own);
    return {
      ...evidence,
      steps: subtract(evidence.steps, played.steps.length - scenario.steps.length),
      faults: subtract(evidence.faults, ownFaults),
      effectiveFaults: subtract(evidence.effectiveFaults, ownFaults),
      elections: subtract(evidence.elections, handovers),
      failovers: subtract(evidence.failovers, handovers),
    };
  }

  /** Replaces the conditions of a plan that this scenario cannot be played under. */
  async #fitPlan(plan: RunPlan, seed: number): Promise<RunPlan> {
    const { nodes, startsNodes, peers = [], invoices, steps, expect } = this.#options.scenario;
    const { before, node } = this.#incident;
    const { wrongPassword = [], noPasswordFile = [] } = this.#options.scenario;
    const hasRoom =
      wrongPassword.length + noPasswordFile.length === 0 &&
      nodes > 1 &&
      startsNodes &&
      peers.length === 0 &&
      before.every(isWait) &&
      node === firstLeader;
    const canHandOver =
      plan.leader !== "first" &&
      hasRoom &&
      (await this.#findOrigins("successor", seed))?.leader === firstLeader;
    const needsClients = invoices !== undefined || /invoice/i.test(JSON.stringify([steps, expect]));
    return {
      ...plan,
      leader: canHandOver ? plan.leader : "first",
      hasClients: plan.hasClients || needsClients,
    };
  }

  /** Returns the steps before the fault, those from the fault on, and a client's call beside them. */
  async #buildSteps(plan: RunPlan, seed: number) {
    const { fault, effect } = this.#incident;
    const { scenario, etcdLatencyMs = 0 } = this.#options;
    const after = this.#incident.after.map((step) =>
      etcdLatencyMs > 0 ? skipFirstFaultId(step, scenario.steps) : step,
    );
    const warmUpMs = this.#warmUpMs(plan.leader);
    const origins = await this.#findOrigins(plan.leader, seed);
    if (origins === undefined || plan.leader === "starting") {
      // Halfway through a key derivation, no call to etcd is under way whose timeout would end the start.
      const waitMs =
        plan.leader === "starting" ? planTakeover(this.#settings, "minMs").kdfMs / 4 : warmUpMs;
      const rest = [{ after: toSpan(waitMs), ...fault }, ...after];
      return { before: this.#stepsBefore(plan.leader, 0), rest, shiftMs: 0, call: undefined };
    }
    const timing = timeFault(this.#settings, plan, origins, warmUpMs);
    const { delayMs, shiftMs, extraStandbyMs, lastCallMs } = timing;
    const isCalling = plan.hasClients && effect === "keepsRunning" && lastCallMs < stepsLimitMs / 2;
    const call: TimedStep = {
      atMs: origins.readyMs + delayMs + lastCallMs,
      step: { call: { node: origins.leader, method: "GetInfo" } },
    };
    return {
      before: this.#stepsBefore(plan.leader, extraStandbyMs),
      rest: [{ after: toSpan(delayMs), ...fault }, ...after],
      shiftMs,
      call: isCalling ? call : undefined,
    };
  }

  #stepsBefore(leader: RunPlan["leader"], extraStandbyMs: number): readonly ScenarioStep[] {
    const { scenario, etcdLatencyMs = 0 } = this.#options;
    if (leader === "first") return [...latencySteps(etcdLatencyMs), ...this.#incident.before];
    const lastEvent =
      leader === "starting"
        ? { kind: "state", node: firstLeader, state: "LOCKED" }
        : { kind: "failover", to: firstLeader };
    // The handover keeps its moment, because a slow one depends on the predecessor's own lease.
    const startMs = keepAliveMs(this.#settings) - extraStandbyMs;
    const waits = { startMs, standbyMs: minStandbyMs + extraStandbyMs };
    return [...handoverSteps(scenario.nodes, waits, etcdLatencyMs), { await: lastEvent }];
  }

  /** Returns the scenario with other steps, whose waits allow for a takeover over a slow link. */
  #withSteps(leader: RunPlan["leader"], steps: readonly ScenarioStep[]): Scenario {
    const { scenario } = this.#options;
    const extraMs = takeoverRange(this.#settings).maxMs - defaultTakeover.maxMs;
    // The first start, which creates the wallet, lasts up to three takeovers.
    const within = toSpan(awaitMs + 3 * extraMs);
    return {
      ...scenario,
      // Version 2 has the real startup time, and the same default release as version 1.
      version: scenario.version === 1 ? 2 : (scenario.version ?? 3),
      startsNodes: leader === "first" && scenario.startsNodes,
      steps: steps.map((step) =>
        extraMs > 0 && step.await !== undefined ? { ...step, within: step.within ?? within } : step,
      ),
    };
  }

  /** Returns how long probes need to find the leader, and to drop its predecessor. */
  #warmUpMs(leader: RunPlan["leader"]): number {
    const { scenario, probes } = this.#options;
    if (!scenario.probes) return minWarmUpMs;
    const probe = { ...defaultProbe, ...probes?.settings };
    const count = Math.max(probe.successThreshold, leader === "first" ? 0 : probe.failureThreshold);
    return Math.max(minWarmUpMs, count * probe.periodMs + probe.timeoutMs + stepMs);
  }

  #findOrigins(leader: RunPlan["leader"], seed: number) {
    const layout = leader === "first" ? leader : "successor";
    return findCycleOrigins({
      scenario: this.#withSteps(layout, [...this.#stepsBefore(layout, 0), {}]),
      // Only the election among etcd's members makes the start depend on the seed.
      seed: (this.#options.scenario.etcdMembers ?? 1) > 1 ? seed : 1,
      node: this.#incident.node,
      ttlSeconds: this.#settings.ttlSeconds,
      timeoutMs: minWarmUpMs + 4 * takeoverRange(this.#settings).maxMs,
      abridgesStartup: this.#canAbridge(leader),
    });
  }

  /**
   * Runs until the cluster has been healthy and quiet for a while, because one that looks healthy
   * may still be about to lose a lease. Returns the harm that lasted beyond `sinceMs`.
   */
  async #runUntilRecovered(
    run: ScenarioRun,
    sinceMs: number,
    { invoices }: Scenario,
  ): Promise<Harm> {
    const settings = this.#settings;
    const ttlMs = grantedTtlMs(settings);
    const checkMs = settings.leaderCheck.attempts > 0 ? noticeMs(settings) : 0;
    const failoverMs = ttlMs + checkMs + simulatedShutdownMs + takeoverRange(settings).maxMs;
    const recoveryMs = Math.min(stepsLimitMs, 2 * failoverMs);
    const quietMs = Math.max(ttlMs, simulatedShutdownMs) + stepMs;
    const meter = new HarmMeter();
    const limitMs = run.nowMs + 2 * recoveryMs;
    let lastChangeMs = 0;
    let processedEvents = 0;
    do {
      await run.runTo(run.nowMs + stepMs);
      for (const event of run.events.slice(processedEvents)) {
        meter.add(event);
        if (isChange(event) || event.kind === "invoiceFailed") lastChangeMs = event.atMs;
      }
      processedEvents = run.events.length;
    } while (run.nowMs < limitMs && !(meter.isHealthy && run.nowMs - lastChangeMs >= quietMs));
    const harm = meter.harm(run.nowMs, recoveryMs, sinceMs);
    if (invoices !== undefined) return harm;
    return { ...harm, noInvoiceMs: longestWindowMs(run.events, "noLeader", sinceMs) };
  }
}

/** Returns false for what clients do, which goes on regardless of the cluster's state. */
const isChange = ({ kind }: TimelineEvent) => !/^(invoice|call)/.test(kind);

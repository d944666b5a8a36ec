import { playPhase } from "@leaderlab/cluster/memory";
import { scenarioSchema } from "@leaderlab/cluster/scenarios";
import { harmKinds, measureService, worstHarm } from "@leaderlab/cluster/state";
import { Lanes } from "../view/lanes.ts";
import type { AnalysisProgress, Suggestion, Tradeoff, Trial } from "./analysis-progress.ts";
import { failureModes, type IncidentInput } from "./incident-input.ts";
import {
  candidateChanges,
  FieldError,
  type IncidentSetup,
  type LineChange,
  listDeviations,
  toFlags,
  validateIncident,
} from "./incident-setup.ts";

/**
 * A change that helps in one incident can hurt in another, so every suggested change is also tested
 * against these incidents.
 */
const otherIncidents = [
  { broke: "cut", seconds: 180 },
  { broke: "etcd", seconds: 20 },
] as const;
/** Smaller differences are noise from the timing of trials and invoices. */
const noiseMs = 4000;
/** The cost assigned to an outage that never ends. */
const endlessOutageCostMs = 86_400_000;

type Analysis<Result = void> = AsyncGenerator<AnalysisProgress, Result>;

/**
 * Simulates an incident, then finds the changes that help, best first. Yields after each run, so
 * that the caller can abandon it.
 */
export async function* analyzeIncident(formValues: IncidentInput): Analysis {
  try {
    const setup = await validateIncident(formValues);
    yield {
      kind: "begun",
      incident: describeIncident(setup),
      count: setup.tries,
      notes: listDeviations(formValues.conf),
    };
    yield* new IncidentAnalysis(setup).run();
  } catch (error) {
    if (!(error instanceof FieldError)) throw error;
    yield { kind: "refused", field: error.field, message: error.message, line: error.line };
  }
}

class IncidentAnalysis {
  readonly #setup: IncidentSetup;
  readonly #count: number;
  /**
   * Finished trials, keyed by setup and then by phase. A phase is one of the incident's start
   * times.
   */
  readonly #trials = new Map<string, Map<number, Trial>>();

  constructor(setup: IncidentSetup) {
    this.#setup = setup;
    this.#count = setup.tries;
  }

  /**
   * Runs a best-first search. More trials can only raise a change's cost, so the cheapest change so
   * far gets the next trial, and the first change to finish all trials is the best. The most
   * harmful phases are tried first, which rules out most changes after one trial.
   */
  async *run(): Analysis {
    const costs: { readonly phase: number; readonly cost: number }[] = [];
    for (let phase = 0; phase < this.#count; phase++) {
      const trial = await this.#runTrial(this.#setup, phase);
      costs.push({ phase, cost: totalCost([trial]) });
      yield { kind: "try", trial };
    }
    costs.sort((a, b) => b.cost - a.cost);
    const costSoFar = (setup: IncidentSetup) => totalCost([...this.#getTrials(setup).values()]);
    const changes = [...candidateChanges(this.#setup)];
    while (changes.length > 0) {
      const [best] = changes.sort((a, b) => costSoFar(a.setup) - costSoFar(b.setup));
      if (best === undefined || costSoFar(best.setup) > costSoFar(this.#setup) - noiseMs) return;
      const { size } = this.#getTrials(best.setup);
      const next = costs[size];
      if (next === undefined) {
        changes.shift();
        yield { kind: "suggestion", suggestion: yield* this.#findTradeoffs(best) };
      } else {
        yield { kind: "working", caption: `Trying ${best.newLine}: ${size + 1} of ${this.#count}` };
        await this.#runTrial(best.setup, next.phase);
      }
    }
  }

  async *#findTradeoffs({ oldLine, newLine, setup }: LineChange): Analysis<Suggestion> {
    const { broke, seconds } = setup;
    const others = otherIncidents.filter(
      (other) => other.broke !== broke || (broke === "cut" && seconds < other.seconds),
    );
    const tradeoffs: Tradeoff[] = [];
    for (const incident of [{ broke, seconds }, ...others]) {
      const before = worstHarm(
        yield* this.#runAllTrials({ ...this.#setup, ...incident }, "without"),
      );
      const after = worstHarm(yield* this.#runAllTrials({ ...setup, ...incident }, "with"));
      for (const kind of harmKinds.filter((metric) => after[metric] > before[metric] + noiseMs)) {
        tradeoffs.push({
          incident: describeIncident(incident),
          kind,
          beforeMs: before[kind],
          afterMs: after[kind],
        });
      }
    }
    const tries = yield* this.#runAllTrials(setup, "with");
    return { oldLine, newLine, tries, checkedIncidents: others.map(describeIncident), tradeoffs };
  }

  async *#runAllTrials(
    setup: IncidentSetup,
    variant: "with" | "without",
  ): Analysis<readonly Trial[]> {
    const tries: Trial[] = [];
    // Simulate other incidents in only every second phase, because the user is waiting.
    const stride = describeIncident(setup) === describeIncident(this.#setup) ? 1 : 2;
    const total = Math.ceil(this.#count / stride);
    for (let phase = 0; phase < this.#count; phase += stride) {
      const cached = this.#getTrials(setup).get(phase);
      const progress = `${tries.length + 1} of ${total} ${variant} it`;
      const caption = `A line helps. Checking its price if ${describeIncident(setup)}: ${progress}`;
      if (cached === undefined) yield { kind: "working", caption };
      tries.push(cached ?? (await this.#runTrial(setup, phase)));
    }
    return tries;
  }

  async #runTrial(setup: IncidentSetup, phase: number): Promise<Trial> {
    const trial = await runTrial(setup, phase);
    this.#trials.set(JSON.stringify(setup), this.#getTrials(setup).set(phase, trial));
    return trial;
  }

  #getTrials(setup: IncidentSetup): Map<number, Trial> {
    return this.#trials.get(JSON.stringify(setup)) ?? new Map();
  }
}

/** Returns the sum of the worst value of each metric. */
function totalCost(tries: readonly Trial[]): number {
  const worst = worstHarm(tries);
  return harmKinds.reduce((sum, kind) => sum + Math.min(endlessOutageCostMs, worst[kind]), 0);
}

function describeIncident({ broke, seconds }: Pick<IncidentSetup, "broke" | "seconds">): string {
  return `${failureModes[broke].caption} for ${seconds} s`;
}

/**
 * Builds a Kubernetes-like scenario: nodes restart when they exit, and clients use the ready nodes.
 */
function buildScenario(setup: IncidentSetup) {
  const { begin, end } = failureModes[setup.broke];
  return scenarioSchema.parse({
    scenario: "night",
    title: describeIncident(setup),
    nodes: setup.nodes,
    etcdMembers: setup.members,
    ttl: `${setup.settings.ttl}s`,
    lnd: { "*": toFlags(setup) },
    supervised: true,
    probes: true,
    steps: [
      { await: { kind: "state", state: "SERVER_ACTIVE" } },
      { after: "5s", ...begin },
      { after: `${setup.seconds}s`, ...end },
    ],
    expect: [],
  });
}

const incidentKinds = ["faultInjected", "killed", "paused", "stopping", "memberStopped"];

async function runTrial(setup: IncidentSetup, phase: number): Promise<Trial> {
  const { shiftMs, harm, events, verdicts } = await playPhase(
    {
      scenario: buildScenario(setup),
      seed: 1,
      probes: { readiness: (state) => setup.readyIn.includes(state) },
    },
    phase,
    setup.tries,
  );
  const failedVerdict = verdicts.find(({ problem }) => problem !== undefined);
  if (failedVerdict !== undefined)
    throw new Error(`This night cannot be played: ${failedVerdict.problem}`);
  const lanes = new Lanes();
  for (const event of events) lanes.add(event);
  return {
    shiftMs,
    harm,
    beginMs: events.find(({ kind }) => incidentKinds.includes(kind))?.atMs ?? 0,
    settledMs: events.findLast(({ kind }) => kind !== "invoiceAdded")?.atMs ?? 0,
    endMs: events.at(-1)?.atMs ?? 0,
    lanes: lanes.all.filter(({ kind }) => kind === "invoices" || kind === "node"),
    outages: measureService(events).outages,
  };
}

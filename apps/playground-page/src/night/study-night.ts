import { playPhase } from "@leaderlab/cluster/memory";
import { scenarioSchema } from "@leaderlab/cluster/scenarios";
import { harmKinds, measureService, worstHarm } from "@leaderlab/cluster/state";
import { Lanes } from "../view/lanes.ts";
import { breakdowns, type Night } from "./night.ts";
import type { NightProgress, NightTry, Price, Remedy } from "./night-report.ts";
import {
  changesFor,
  flagsOf,
  type LineChange,
  NightError,
  type NightSetup,
  notesOn,
  readNight,
} from "./night-setup.ts";

/** A line that helps against one incident can harm in another, so each is played against these too. */
const otherIncidents = [
  { broke: "cut", seconds: 180 },
  { broke: "etcd", seconds: 20 },
] as const;
/** A smaller difference comes from where the tries and the invoices happen to fall. */
const noiseMs = 4000;
/** What harm that never ends counts for. */
const endlessMs = 86_400_000;

type Study<Result = void> = AsyncGenerator<NightProgress, Result>;

/** Plays a night, then finds the lines that help, the best first. Yields after each run, so that it can be dropped. */
export async function* studyNight(night: Night): Study {
  try {
    const setup = await readNight(night);
    yield {
      kind: "begun",
      incident: describeIncident(setup),
      count: setup.tries,
      notes: notesOn(night.conf),
    };
    yield* new NightStudy(setup).run();
  } catch (error) {
    if (!(error instanceof NightError)) throw error;
    yield { kind: "refused", field: error.field, message: error.message, line: error.line };
  }
}

class NightStudy {
  readonly #setup: NightSetup;
  readonly #count: number;
  /** The tries so far, by their setup and their phase. */
  readonly #played = new Map<string, Map<number, NightTry>>();

  constructor(setup: NightSetup) {
    this.#setup = setup;
    this.#count = setup.tries;
  }

  /**
   * A line's cost only grows with more tries. So the cheapest line so far gets the next try, and the first one to have
   * had them all is the best. The phases that were worst before come first, which rules most lines out at once.
   */
  async *run(): Study {
    const costs: { readonly phase: number; readonly cost: number }[] = [];
    for (let phase = 0; phase < this.#count; phase++) {
      const played = await this.#play(this.#setup, phase);
      costs.push({ phase, cost: costOf([played]) });
      yield { kind: "try", played };
    }
    costs.sort((one, other) => other.cost - one.cost);
    const costSoFar = (setup: NightSetup) => costOf([...this.#triesOf(setup).values()]);
    const changes = [...changesFor(this.#setup)];
    while (changes.length > 0) {
      const [best] = changes.sort((one, other) => costSoFar(one.setup) - costSoFar(other.setup));
      if (best === undefined || costSoFar(best.setup) > costSoFar(this.#setup) - noiseMs) return;
      const { size } = this.#triesOf(best.setup);
      const next = costs[size];
      if (next === undefined) {
        changes.shift();
        yield { kind: "remedy", remedy: yield* this.#price(best) };
      } else {
        yield { kind: "working", words: `Trying ${best.newLine}: ${size + 1} of ${this.#count}` };
        await this.#play(best.setup, next.phase);
      }
    }
  }

  async *#price({ oldLine, newLine, setup }: LineChange): Study<Remedy> {
    const { broke, seconds } = setup;
    const others = otherIncidents.filter(
      (other) => other.broke !== broke || (broke === "cut" && seconds < other.seconds),
    );
    const prices: Price[] = [];
    for (const incident of [{ broke, seconds }, ...others]) {
      const before = worstHarm(yield* this.#playAll({ ...this.#setup, ...incident }, "without"));
      const after = worstHarm(yield* this.#playAll({ ...setup, ...incident }, "with"));
      for (const kind of harmKinds.filter((one) => after[one] > before[one] + noiseMs)) {
        prices.push({
          incident: describeIncident(incident),
          kind,
          beforeMs: before[kind],
          afterMs: after[kind],
        });
      }
    }
    const tries = yield* this.#playAll(setup, "with");
    return { oldLine, newLine, tries, checked: others.map(describeIncident), prices };
  }

  async *#playAll(setup: NightSetup, side: "with" | "without"): Study<readonly NightTry[]> {
    const tries: NightTry[] = [];
    // Other incidents are played in every second phase only: the reader is waiting.
    const stride = describeIncident(setup) === describeIncident(this.#setup) ? 1 : 2;
    const total = Math.ceil(this.#count / stride);
    for (let phase = 0; phase < this.#count; phase += stride) {
      const known = this.#triesOf(setup).get(phase);
      const progress = `${tries.length + 1} of ${total} ${side} it`;
      const words = `A line helps. Checking its price if ${describeIncident(setup)}: ${progress}`;
      if (known === undefined) yield { kind: "working", words };
      tries.push(known ?? (await this.#play(setup, phase)));
    }
    return tries;
  }

  async #play(setup: NightSetup, phase: number): Promise<NightTry> {
    const played = await playTry(setup, phase);
    this.#played.set(JSON.stringify(setup), this.#triesOf(setup).set(phase, played));
    return played;
  }

  #triesOf(setup: NightSetup): Map<number, NightTry> {
    return this.#played.get(JSON.stringify(setup)) ?? new Map();
  }
}

/** The three worst figures, added up. */
function costOf(tries: readonly NightTry[]): number {
  const worst = worstHarm(tries);
  return harmKinds.reduce((sum, kind) => sum + Math.min(endlessMs, worst[kind]), 0);
}

function describeIncident({ broke, seconds }: Pick<NightSetup, "broke" | "seconds">): string {
  return `${breakdowns[broke].words} for ${seconds} s`;
}

/** As on Kubernetes: nodes that exit are restarted, and clients go to the nodes that are ready. */
function scenarioOf(setup: NightSetup) {
  const { begin, end } = breakdowns[setup.broke];
  return scenarioSchema.parse({
    scenario: "night",
    title: describeIncident(setup),
    nodes: setup.nodes,
    etcdMembers: setup.members,
    ttl: `${setup.settings.ttl}s`,
    lnd: { "*": flagsOf(setup) },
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

async function playTry(setup: NightSetup, phase: number): Promise<NightTry> {
  const { shiftMs, harm, events, verdicts } = await playPhase(
    {
      scenario: scenarioOf(setup),
      seed: 1,
      probes: { readiness: (state) => setup.readyIn.includes(state) },
    },
    phase,
    setup.tries,
  );
  const failed = verdicts.find(({ problem }) => problem !== undefined);
  if (failed !== undefined) throw new Error(`This night cannot be played: ${failed.problem}`);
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

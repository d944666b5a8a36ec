import type { TimelineEvent } from "../timeline-event.ts";
import { type ClusterState, initialState, nextState, placeOf } from "./cluster-state.ts";
import { ServiceMeter } from "./service-meter.ts";

/**
 * Display labels for the three kinds of harm (client-visible impact) that an incident can cause.
 */
export const harmWords = {
  noInvoiceMs: "Downtime",
  twoLeadersMs: "Split brain",
  wrongTrafficMs: "Misrouted traffic",
} as const;

/** A kind of impact. */
export type HarmKind = keyof typeof harmWords;

/** The kinds of impact, in display order. */
export const harmKinds = Object.keys(harmWords) as readonly HarmKind[];

/**
 * The longest period of each kind of impact, in milliseconds. Infinity means that it never ended.
 */
export type Harm = Readonly<Record<HarmKind, number>>;

function buildHarm(measure: (kind: HarmKind) => number): Harm {
  return Object.fromEntries(harmKinds.map((kind) => [kind, measure(kind)])) as Harm;
}

/** Returns the maximum of each kind of impact over several runs. */
export function worstHarm(runs: readonly { readonly harm: Harm }[]): Harm {
  return buildHarm((kind) => Math.max(0, ...runs.map(({ harm }) => harm[kind])));
}

/** Returns the first run with the longest split brain or, among equals, the longest downtime. */
export function findWorstRun<Run extends { readonly harm: Harm }>(
  runs: readonly Run[],
): Run | undefined {
  // Differences below a tenth of a second are noise.
  const compare = (a: Run, b: Run, kind: HarmKind) =>
    Math.round(b.harm[kind] / 100) - Math.round(a.harm[kind] / 100);
  return runs.toSorted((a, b) => compare(a, b, "twoLeadersMs") || compare(a, b, "noInvoiceMs"))[0];
}

interface Period {
  readonly fromMs: number;
  toMs: number | undefined;
}

/** Measures an incident's impact from timeline events. */
export class HarmMeter {
  readonly #service = new ServiceMeter();
  readonly #twoLeaders: Period[] = [];
  readonly #misrouting: Period[] = [];
  #state = initialState();

  add(event: TimelineEvent): void {
    this.#service.add(event);
    this.#state = nextState(this.#state, event);
    const hasTwoLeaders = this.#state.windows.some(({ window }) => window === "overlap");
    track(this.#twoLeaders, hasTwoLeaders, event.atMs);
    track(this.#misrouting, isMisrouting(this.#state), event.atMs);
  }

  /** Whether exactly one node leads, holds its key, and receives all traffic. */
  get isHealthy(): boolean {
    return this.#state.windows.length === 0 && !isMisrouting(this.#state);
  }

  /**
   * Returns the impact up to `endMs`. A period that is still open after `neverEndsAfterMs` is reported as
   * Infinity. Periods that ended before `sinceMs` are ignored.
   */
  harm(endMs: number, neverEndsAfterMs: number, sinceMs = 0): Harm {
    const periods = {
      noInvoiceMs: this.#service.outages,
      twoLeadersMs: this.#twoLeaders,
      wrongTrafficMs: this.#misrouting,
    };
    const durationMs = ({ fromMs, toMs }: Period) => {
      if (toMs !== undefined && toMs < sinceMs) return 0;
      const neverEnds = toMs === undefined && endMs - fromMs >= neverEndsAfterMs;
      return neverEnds ? Number.POSITIVE_INFINITY : Math.round((toMs ?? endMs) - fromMs);
    };
    return buildHarm((kind) => Math.max(0, ...periods[kind].map(durationMs)));
  }
}

function track(periods: Period[], isActive: boolean, atMs: number): void {
  const last = periods.at(-1);
  const wasActive = last !== undefined && last.toMs === undefined;
  if (isActive && !wasActive) periods.push({ fromMs: atMs, toMs: undefined });
  else if (wasActive && !isActive) last.toMs = atMs;
}

/**
 * Returns true if the proxy (or, without one, the readiness probes) routes clients to a node that
 * is down, paused, on standby or deposed.
 */
function isMisrouting(state: ClusterState): boolean {
  const targets = state.proxyTarget === undefined ? (state.ready ?? []) : [state.proxyTarget];
  const isServingLeader = (node: ClusterState["nodes"][number]) =>
    node.state === "SERVER_ACTIVE" && !node.isPaused && placeOf(node, state) === 1;
  return state.nodes.some((node) => targets.includes(node.name) && !isServingLeader(node));
}

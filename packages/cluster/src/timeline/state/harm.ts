import type { TimelineEvent } from "../timeline-event.ts";
import { type ClusterState, initialState, nextState, placeOf } from "./cluster-state.ts";
import { ServiceMeter } from "./service-meter.ts";

/** Labels for the three kinds of impact that an incident can have. */
export const harmWords = {
  noInvoiceMs: "No invoice gets through",
  twoLeadersMs: "Two nodes lead",
  wrongTrafficMs: "Customers are sent to a wrong node",
} as const;

/** A kind of impact. */
export type HarmKind = keyof typeof harmWords;

/** The kinds of impact, in display order. */
export const harmKinds = Object.keys(harmWords) as readonly HarmKind[];

/**
 * The longest period of each kind of impact, in milliseconds. Infinity means that it never ended.
 */
export type Harm = Readonly<Record<HarmKind, number>>;

function harmBy(measure: (kind: HarmKind) => number): Harm {
  return Object.fromEntries(harmKinds.map((kind) => [kind, measure(kind)])) as Harm;
}

/** Returns the maximum of each kind of impact over several runs. */
export function worstHarm(runs: readonly { readonly harm: Harm }[]): Harm {
  return harmBy((kind) => Math.max(0, ...runs.map(({ harm }) => harm[kind])));
}

interface Period {
  readonly fromMs: number;
  toMs: number | undefined;
}

/** Measures an incident's impact from timeline events. */
export class HarmMeter {
  readonly #service = new ServiceMeter();
  readonly #twoLeaders: Period[] = [];
  readonly #wrongTraffic: Period[] = [];
  #state = initialState();

  add(event: TimelineEvent): void {
    this.#service.add(event);
    this.#state = nextState(this.#state, event);
    const hasTwoLeaders = this.#state.windows.some(({ window }) => window === "overlap");
    track(this.#twoLeaders, hasTwoLeaders, event.atMs);
    track(this.#wrongTraffic, hasWrongTraffic(this.#state), event.atMs);
  }

  /** Whether exactly one node leads, holds its key, and receives all traffic. */
  get isHealthy(): boolean {
    return this.#state.windows.length === 0 && !hasWrongTraffic(this.#state);
  }

  /**
   * Returns the impact up to `endMs`. A period that is still open after `endlessMs` is reported as
   * Infinity.
   */
  harm(endMs: number, endlessMs: number): Harm {
    const periods = {
      noInvoiceMs: this.#service.outages,
      twoLeadersMs: this.#twoLeaders,
      wrongTrafficMs: this.#wrongTraffic,
    };
    const durationMs = ({ fromMs, toMs }: Period) => {
      const isEndless = toMs === undefined && endMs - fromMs >= endlessMs;
      return isEndless ? Number.POSITIVE_INFINITY : Math.round((toMs ?? endMs) - fromMs);
    };
    return harmBy((kind) => Math.max(0, ...periods[kind].map(durationMs)));
  }
}

function track(periods: Period[], isOn: boolean, atMs: number): void {
  const last = periods.at(-1);
  const wasOn = last !== undefined && last.toMs === undefined;
  if (isOn && !wasOn) periods.push({ fromMs: atMs, toMs: undefined });
  else if (wasOn && !isOn) last.toMs = atMs;
}

/**
 * Returns true if the proxy (or, without one, the readiness probes) routes clients to a node that
 * is down, paused, on standby or deposed.
 */
function hasWrongTraffic(state: ClusterState): boolean {
  const targets = state.proxyTarget === undefined ? (state.ready ?? []) : [state.proxyTarget];
  return state.nodes.some(
    (node) =>
      targets.includes(node.name) &&
      (node.state !== "SERVER_ACTIVE" || node.isPaused || placeOf(node, state) !== 1),
  );
}

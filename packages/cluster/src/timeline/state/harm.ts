import type { TimelineEvent } from "../timeline-event.ts";
import { type ClusterState, initialState, nextState, placeOf } from "./cluster-state.ts";
import { ServiceMeter } from "./service-meter.ts";

/** The three ways in which an incident harms, in words. */
export const harmWords = {
  noInvoiceMs: "No invoice gets through",
  twoLeadersMs: "Two nodes lead",
  wrongTrafficMs: "Customers are sent to a wrong node",
} as const;

/** One of them. */
export type HarmKind = keyof typeof harmWords;

/** In the order in which they are shown. */
export const harmKinds = Object.keys(harmWords) as readonly HarmKind[];

/** The longest stretch of each kind; Infinity for one that did not end. */
export type Harm = Readonly<Record<HarmKind, number>>;

function harmBy(measure: (kind: HarmKind) => number): Harm {
  return Object.fromEntries(harmKinds.map((kind) => [kind, measure(kind)])) as Harm;
}

/** The worst of several runs, each kind on its own. */
export function worstHarm(runs: readonly { readonly harm: Harm }[]): Harm {
  return harmBy((kind) => Math.max(0, ...runs.map(({ harm }) => harm[kind])));
}

interface Period {
  readonly fromMs: number;
  toMs: number | undefined;
}

/** Measures the harm in a timeline, event by event. */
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

  /** Whether one node leads with its key, and gets all traffic. */
  get isHealthy(): boolean {
    return this.#state.windows.length === 0 && !hasWrongTraffic(this.#state);
  }

  /** The harm up to `endMs`. What has lasted for `endlessMs` by then, and still does, is taken to never end. */
  harm(endMs: number, endlessMs: number): Harm {
    const stretches = {
      noInvoiceMs: this.#service.outages,
      twoLeadersMs: this.#twoLeaders,
      wrongTrafficMs: this.#wrongTraffic,
    };
    const lengthOf = ({ fromMs, toMs }: Period) => {
      const isEndless = toMs === undefined && endMs - fromMs >= endlessMs;
      return isEndless ? Number.POSITIVE_INFINITY : Math.round((toMs ?? endMs) - fromMs);
    };
    return harmBy((kind) => Math.max(0, ...stretches[kind].map(lengthOf)));
  }
}

function track(stretches: Period[], isOn: boolean, atMs: number): void {
  const last = stretches.at(-1);
  const wasOn = last !== undefined && last.toMs === undefined;
  if (isOn && !wasOn) stretches.push({ fromMs: atMs, toMs: undefined });
  else if (wasOn && !isOn) last.toMs = atMs;
}

/** Whether the proxy, or else the probes, send clients to a node that is down, frozen, waiting or deposed. */
function hasWrongTraffic(state: ClusterState): boolean {
  const targets = state.proxyTarget === undefined ? (state.ready ?? []) : [state.proxyTarget];
  return state.nodes.some(
    (node) =>
      targets.includes(node.name) &&
      (node.state !== "SERVER_ACTIVE" || node.isPaused || placeOf(node, state) !== 1),
  );
}

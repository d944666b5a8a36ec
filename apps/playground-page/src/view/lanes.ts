import {
  type ClusterState,
  countFirst,
  initialState,
  nextState,
  type Outage,
  placeOf,
  type TimelineEvent,
  type WindowState,
} from "@leaderlab/cluster/state";
import { etcdStatus } from "./etcd-status.ts";
import { notePayment, type PaymentView } from "./money-view.ts";
import { lookOf, type NodeLook } from "./node-view.ts";
import { requestSpan } from "./request-span.ts";

/** A span of a lane in which nothing changes. */
export interface LaneSpan {
  readonly fromMs: number;
  /** Undefined while it lasts. */
  toMs: number | undefined;
  readonly look:
    | NodeLook
    | "first"
    | "none"
    | "proxy"
    | "ready"
    | "several"
    | "majority"
    | "minority";
  readonly words: string;
}

/** A moment of a lane: an invoice, or the end of a process. */
export interface LaneMark {
  readonly atMs: number;
  readonly isGood: boolean;
}

/** A lane of the timeline. */
export interface TimelineLane {
  readonly name: string;
  readonly kind:
    | "node"
    | "etcd"
    | "members"
    | "client"
    | "proxy"
    | "probes"
    | "payments"
    | "invoices";
  readonly spans: LaneSpan[];
  readonly marks: LaneMark[];
}

/** A time in which two nodes served, or none. */
export interface Incident {
  readonly window: "overlap" | "noLeader";
  readonly fromMs: number;
  toMs: number | undefined;
}

const laneLooks: { readonly [L in NodeLook]: string } = {
  leads: "serves",
  failing: "leads, invoices fail",
  keyless: "leads without a key",
  starting: "",
  waits: "waits",
  stranded: "has no key, cannot take over",
  frozen: "frozen",
  dead: "",
  runs: "",
};

/** The lanes of a run, built event by event. */
export class Lanes {
  readonly incidents: Incident[] = [];
  /** What the lane of payments shows, oldest first. */
  readonly payments: PaymentView[] = [];
  /** By their kind; those of nodes and clients by their name, too. */
  readonly #lanes = new Map<string, TimelineLane>();
  #state: ClusterState = initialState();

  /** `start` is the cluster at `fromMs`, before the first event. */
  constructor(start?: ClusterState, fromMs = 0) {
    if (start === undefined) return;
    this.#follow(start, fromMs);
    for (const { window, sinceMs } of start.windows) this.#openIncident(window, sinceMs);
  }

  /** In the order of the page: invoices, payments, nodes, the first key in etcd, etcd's members, its clients, proxy, probes. */
  get all(): readonly TimelineLane[] {
    const order = ["invoices", "payments", "node", "etcd", "members", "client", "proxy", "probes"];
    return [...this.#lanes.values()].sort(
      (one, other) => order.indexOf(one.kind) - order.indexOf(other.kind),
    );
  }

  /** Adds the next event. */
  add(event: TimelineEvent): void {
    this.#follow(nextState(this.#state, event), event.atMs);
    if (event.kind === "invoiceAdded" || event.kind === "invoiceFailed") {
      const { marks } = this.#lane("invoices", "invoices");
      if (event.kind === "invoiceAdded") marks.push({ atMs: event.atMs, isGood: true });
    }
    if (event.kind === "paymentSent" || event.kind === "channelOpened")
      this.#lane("payments", "payments");
    notePayment(this.payments, event);
    const request = requestSpan(event);
    if (request !== undefined) {
      this.#setLook(request.client, "client", event.atMs, request.look, request.words);
    }
    if (event.kind === "exited" || event.kind === "killed") {
      this.#lane(event.node, "node").marks.push({ atMs: event.atMs, isGood: false });
    }
    this.#addIncident(event);
  }

  /** Shows what differs from the state before. */
  #follow(state: ClusterState, atMs: number): void {
    const before = this.#state;
    this.#state = state;
    if (state.nodes !== before.nodes || state.queue !== before.queue) {
      this.#addNodes(atMs, before);
    }
    if (state.queue !== before.queue || state.isEtcdRunning !== before.isEtcdRunning) {
      const first = state.queue[0]?.node;
      const words = state.isEtcdRunning ? (first ?? "no key") : "etcd is down";
      this.#setLook(
        "first key",
        "etcd",
        atMs,
        first === undefined || !state.isEtcdRunning ? "none" : "first",
        words,
      );
    }
    if (state.members.length > 0 && isChanged(state, before, "members", "faults")) {
      const { isBad, words } = etcdStatus(state);
      this.#setLook("etcd", "members", atMs, isBad ? "minority" : "majority", words);
    }
    if (state.proxyTarget !== before.proxyTarget) {
      const { proxyTarget } = state;
      const words = proxyTarget === null ? "to nobody" : `to ${proxyTarget}`;
      this.#setLook("proxy", "proxy", atMs, proxyTarget === null ? "none" : "proxy", words);
    }
    if (state.ready !== before.ready) {
      const ready = state.ready ?? [];
      const words = ready.length === 0 ? "ready: none" : `ready: ${ready.toSorted().join(", ")}`;
      const look = ready.length > 1 ? "several" : ready.length === 1 ? "ready" : "none";
      this.#setLook("probes", "probes", atMs, look, words);
    }
  }

  #addIncident(event: TimelineEvent): void {
    if (event.kind !== "windowOpened" && event.kind !== "windowClosed") return;
    const { window } = event;
    if (event.kind === "windowOpened") {
      this.#openIncident(window, event.atMs);
      return;
    }
    const open = this.incidents.findLast((incident) => incident.window === window);
    if (open !== undefined) open.toMs = event.atMs;
  }

  #openIncident(window: WindowState["window"], fromMs: number): void {
    if (window !== "leaderWithoutKey") this.incidents.push({ window, fromMs, toMs: undefined });
  }

  #addNodes(atMs: number, before: ClusterState): void {
    const isQueueSame = this.#state.queue === before.queue;
    for (const [index, node] of this.#state.nodes.entries()) {
      if (isQueueSame && node === before.nodes[index]) continue;
      const look = lookOf(node, placeOf(node, this.#state));
      this.#setLook(node.name, "node", atMs, look, laneLooks[look]);
    }
  }

  #setLook(
    name: string,
    kind: TimelineLane["kind"],
    atMs: number,
    look: LaneSpan["look"],
    words: string,
  ): void {
    const { spans } = this.#lane(name, kind);
    const last = spans.at(-1);
    if (last?.look === look && last.words === words) return;
    if (last !== undefined) last.toMs = atMs;
    spans.push({ fromMs: atMs, toMs: undefined, look, words });
  }

  #lane(name: string, kind: TimelineLane["kind"]): TimelineLane {
    const key = kind === "node" || kind === "client" ? `${kind} ${name}` : kind;
    const known = this.#lanes.get(key);
    if (known !== undefined) return known;
    const lane = { name, kind, spans: [], marks: [] };
    this.#lanes.set(key, lane);
    return lane;
  }
}

function isChanged(
  state: ClusterState,
  before: ClusterState,
  ...parts: readonly (keyof ClusterState)[]
): boolean {
  return parts.some((part) => state[part] !== before[part]);
}

/** A node's spans, in which "serves" is left only where invoices got through. */
export function withOutages(
  spans: readonly LaneSpan[],
  outages: readonly Outage[],
): readonly LaneSpan[] {
  return spans.flatMap((span) => {
    if (span.look !== "leads") return span;
    const endMs = span.toMs ?? Number.POSITIVE_INFINITY;
    const parts: LaneSpan[] = [];
    let { fromMs } = span;
    for (const { failedMs, toMs = endMs } of outages) {
      if (toMs <= fromMs || failedMs >= endMs) continue;
      if (failedMs > fromMs) parts.push({ ...span, fromMs, toMs: failedMs });
      const failing = { look: "failing", words: laneLooks.failing } as const;
      parts.push({
        ...failing,
        fromMs: Math.max(fromMs, failedMs),
        toMs: toMs < endMs ? toMs : span.toMs,
      });
      fromMs = toMs;
    }
    return fromMs < endMs ? [...parts, { ...span, fromMs }] : parts;
  });
}

/** A stretch of time, and how much of it a pixel is. */
export interface Resolution {
  readonly fromMs: number;
  readonly toMs: number;
  readonly msPerPixel: number;
}

/** What begins nearer than this many pixels to the one before it cannot be told from it. */
const leastPixels = 4;

/** The spans that can be seen; of many thin ones in one place, the first, and each leader without a key. */
export function visibleSpans(
  spans: readonly LaneSpan[],
  { fromMs, toMs, msPerPixel }: Resolution,
): readonly LaneSpan[] {
  const leastMs = leastPixels * msPerPixel;
  const shown: LaneSpan[] = [];
  let lastMs = Number.NEGATIVE_INFINITY;
  let lastKeylessMs = Number.NEGATIVE_INFINITY;
  // The one before the first that begins in sight may reach into it.
  const before = countFirst(spans, (span) => span.fromMs < fromMs);
  for (let index = Math.max(0, before - 1); index < spans.length; index++) {
    const span = spans[index] as LaneSpan;
    if (span.fromMs > toMs) break;
    const endMs = span.toMs ?? Number.POSITIVE_INFINITY;
    if (endMs < fromMs) continue;
    const isThin = endMs - span.fromMs < leastMs && span.fromMs - lastMs < leastMs;
    const isKeyless = span.look === "keyless" && span.fromMs - lastKeylessMs >= leastMs;
    if (isThin && !isKeyless) continue;
    shown.push(span);
    lastMs = span.fromMs;
    if (span.look === "keyless") lastKeylessMs = lastMs;
  }
  return shown;
}

/** Of moments in their order, those that can be told apart. */
export function visibleMoments<Moment>(
  moments: readonly Moment[],
  timeOf: (moment: Moment) => number,
  { fromMs, toMs, msPerPixel }: Resolution,
): readonly Moment[] {
  const shown: Moment[] = [];
  let lastMs = Number.NEGATIVE_INFINITY;
  const before = countFirst(moments, (moment) => timeOf(moment) < fromMs);
  for (let index = before; index < moments.length; index++) {
    const moment = moments[index] as Moment;
    const atMs = timeOf(moment);
    if (atMs > toMs) break;
    if (atMs - lastMs < leastPixels * msPerPixel) continue;
    shown.push(moment);
    lastMs = atMs;
  }
  return shown;
}

import {
  type ClusterState,
  countFirst,
  getNodeAppearance,
  getRole,
  initialState,
  type NodeAppearance,
  nextState,
  type Outage,
  placeOf,
  roleNames,
  type TimelineEvent,
  type WindowState,
} from "@leaderlab/cluster-core/state";
import { etcdStatus } from "./etcd-status.ts";
import { applyPaymentEvent, type PaymentView } from "./money-view.ts";
import { requestSpan } from "./request-span.ts";

/** A period in which a lane's state does not change. */
export interface LaneSpan {
  readonly fromMs: number;
  /** Undefined while the span is ongoing. */
  toMs: number | undefined;
  readonly appearance:
    | NodeAppearance
    | "first"
    | "none"
    | "proxy"
    | "ready"
    | "danger"
    | "majority"
    | "minority"
    | "stopping"
    | "unpredicted";
  readonly caption: string;
}

/** A point event on a lane: an invoice, or a process exit. */
export interface LaneMark {
  readonly atMs: number;
  readonly isSuccess: boolean;
}

/** A lane of the timeline. */
export interface TimelineLane {
  readonly name: string;
  readonly kind:
    | "node"
    | "etcd"
    | "members"
    | "client"
    | "countdown"
    | "proxy"
    | "probes"
    | "payments"
    | "calls"
    | "invoices";
  readonly spans: LaneSpan[];
  readonly marks: LaneMark[];
  /** Set on a node's lane: when it failed an invoice request. */
  failuresMs?: number[];
}

/** A period with two leaders or with none. */
export interface Incident {
  readonly window: "overlap" | "noLeader";
  readonly fromMs: number;
  toMs: number | undefined;
}

/** Returns the caption of a node's span. */
export function laneCaption(role: keyof typeof roleNames): string {
  return roleNames[role].toLowerCase();
}

/** Shorter forms of the nodes' captions, for spans that are too narrow. */
export const shortCaptions: Readonly<Record<string, readonly string[]>> = {
  [laneCaption("failing")]: ["failing"],
  [laneCaption("servesFailing")]: ["failing"],
  [laneCaption("noEtcd")]: ["no etcd"],
  [laneCaption("noQuorum")]: ["no quorum"],
  [laneCaption("keyless")]: ["leader, no key", "no key"],
  [laneCaption("stranded")]: ["no key"],
  [laneCaption("stoppingKeyless")]: ["shutting down", "no key"],
  [laneCaption("stopping")]: ["exiting"],
};

const notMeasured = "not measured";

/** A node that stays in `LOCKED` for longer than an ordinary takeover lasts is waiting for its password. */
export const minLockedMs = 5000;

/** Builds the lanes of a run from its events. */
export class Lanes {
  readonly incidents: Incident[] = [];
  /** The payments on the payments lane, oldest first. */
  readonly payments: PaymentView[] = [];
  /** Lanes keyed by kind, and also by name for nodes and clients. */
  readonly #lanes = new Map<string, TimelineLane>();
  #state: ClusterState = initialState();

  /** `start` is the cluster's state at `fromMs`, before the first event. */
  constructor(start?: ClusterState, fromMs = 0) {
    if (start === undefined) return;
    this.#applyState(start, fromMs);
    for (const { window, sinceMs } of start.windows) this.#openIncident(window, sinceMs);
  }

  /** All lanes, in display order. */
  get all(): readonly TimelineLane[] {
    const order = [
      "calls",
      "invoices",
      "payments",
      "node",
      "etcd",
      "members",
      "client",
      "proxy",
      "probes",
    ];
    return [...this.#lanes.values()].sort((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
  }

  /** Adds the next event. */
  add(event: TimelineEvent): void {
    this.#applyState(nextState(this.#state, event), event.atMs);
    if (event.kind === "invoiceAdded" || event.kind === "invoiceFailed") this.#addInvoice(event);
    if (event.kind === "invoicesPaused")
      this.#setSpan("invoices", "invoices", event.atMs, "none", notMeasured);
    if (event.kind === "paymentSent" || event.kind === "channelOpened")
      this.#lane("payments", "payments");
    applyPaymentEvent(this.payments, event);
    const request = requestSpan(event);
    if (request !== undefined) {
      this.#setSpan(request.client, "client", event.atMs, request.appearance, request.caption);
    }
    if (event.kind === "exited" || event.kind === "killed") {
      this.#lane(event.node, "node").marks.push({ atMs: event.atMs, isSuccess: false });
    }
    this.#addCall(event);
    this.#addIncident(event);
  }

  /** Whether the run is a trace, which has the calls of an app. */
  get hasCalls(): boolean {
    return this.#lanes.has("calls");
  }

  /** Marks each answer that the app got. A scenario's calls have no content, and no lane. */
  #addCall(event: TimelineEvent): void {
    if (event.kind === "callSent" && (event.content || event.isStream))
      this.#lane("your app", "calls");
    if (event.kind !== "callMessage" && event.kind !== "callEnded") return;
    const isSuccess = event.kind === "callMessage" || event.code === "OK";
    this.#lanes.get("calls")?.marks.push({ atMs: event.atMs, isSuccess });
  }

  /** The spans of the invoices lane are the periods in which nobody sent invoice requests. */
  #addInvoice(event: Extract<TimelineEvent, { kind: "invoiceAdded" | "invoiceFailed" }>): void {
    const { kind, atMs, target, isDryRun, hungMs = 0 } = event;
    // Dry runs only begin when a page is opened.
    if (isDryRun && !this.#lanes.has("invoices"))
      this.#setSpan("invoices", "invoices", 0, "none", notMeasured);
    const { marks, spans } = this.#lane("invoices", "invoices");
    const gap = spans.at(-1);
    if (gap !== undefined) gap.toMs ??= Math.max(gap.fromMs, atMs - hungMs);
    if (kind === "invoiceAdded") marks.push({ atMs, isSuccess: true });
    // A request that hung may have been sent before the proxy turned to its current target.
    const node = target === "proxy" && hungMs === 0 ? this.#state.proxyTarget : target;
    const lane = this.#lanes.get(`node ${node}`);
    if (kind === "invoiceAdded" || lane === undefined) return;
    lane.failuresMs ??= [];
    lane.failuresMs.push(atMs);
  }

  /** Updates the lanes for whatever differs from the previous state. */
  #applyState(state: ClusterState, atMs: number): void {
    const before = this.#state;
    this.#state = state;
    if (state.nodes !== before.nodes || state.queue !== before.queue) {
      this.#addNodes(atMs, before);
    }
    if (state.queue !== before.queue || state.isEtcdRunning !== before.isEtcdRunning) {
      const first = state.queue[0]?.node;
      const caption = state.isEtcdRunning ? (first ?? "no key") : "etcd is down";
      this.#setSpan(
        "Oldest key",
        "etcd",
        atMs,
        first === undefined || !state.isEtcdRunning ? "none" : "first",
        caption,
      );
    }
    if (state.members.length > 0 && hasChanged(state, before, "members", "faults")) {
      const { isProblem, caption } = etcdStatus(state);
      this.#setSpan("etcd", "members", atMs, isProblem ? "minority" : "majority", caption);
    }
    if (state.proxyTarget !== before.proxyTarget) {
      const { proxyTarget } = state;
      const caption = proxyTarget === null ? "no backend" : `to ${proxyTarget}`;
      this.#setSpan("proxy", "proxy", atMs, proxyTarget === null ? "none" : "proxy", caption);
    }
    if (state.ready !== before.ready) {
      const ready = state.ready ?? [];
      const caption = ready.length === 0 ? "ready: none" : `ready: ${ready.toSorted().join(", ")}`;
      const appearance = ready.length > 1 ? "danger" : ready.length === 1 ? "ready" : "none";
      this.#setSpan("probes", "probes", atMs, appearance, caption);
    }
  }

  #addIncident(event: TimelineEvent): void {
    if (event.kind !== "windowOpened" && event.kind !== "windowClosed") return;
    const { window } = event;
    if (event.kind === "windowOpened") {
      this.#openIncident(window, event.atMs);
      return;
    }
    const openIncident = this.incidents.findLast((incident) => incident.window === window);
    if (openIncident !== undefined) openIncident.toMs = event.atMs;
  }

  #openIncident(window: WindowState["window"], fromMs: number): void {
    if (window !== "leaderWithoutKey") this.incidents.push({ window, fromMs, toMs: undefined });
  }

  #addNodes(atMs: number, before: ClusterState): void {
    const isQueueSame = this.#state.queue === before.queue;
    for (const [index, node] of this.#state.nodes.entries()) {
      if (isQueueSame && node === before.nodes[index]) continue;
      const appearance = getNodeAppearance(node, placeOf(node, this.#state));
      const caption = appearance === "dead" ? "" : laneCaption(getRole(node, appearance));
      if (node.state === "UNLOCKED") this.#dropBriefLock(node.name, atMs);
      this.#setSpan(node.name, "node", atMs, appearance, caption);
    }
  }

  /** Merges a brief `LOCKED` span into the previous one, because every start passes through it. */
  #dropBriefLock(name: string, atMs: number): void {
    const { spans } = this.#lane(name, "node");
    const [previous, last] = spans.slice(-2);
    if (last?.caption !== laneCaption("locked") || previous?.appearance !== last.appearance) return;
    if (atMs - last.fromMs >= minLockedMs) return;
    spans.pop();
    previous.toMs = undefined;
  }

  #setSpan(
    name: string,
    kind: TimelineLane["kind"],
    atMs: number,
    appearance: LaneSpan["appearance"],
    caption: string,
  ): void {
    const { spans } = this.#lane(name, kind);
    const last = spans.at(-1);
    if (last !== undefined && last.toMs === undefined) {
      if (last.appearance === appearance && last.caption === caption) return;
      last.toMs = atMs;
    }
    spans.push({ fromMs: atMs, toMs: undefined, appearance, caption });
  }

  #lane(name: string, kind: TimelineLane["kind"]): TimelineLane {
    const key = kind === "node" || kind === "client" ? `${kind} ${name}` : kind;
    const existing = this.#lanes.get(key);
    if (existing !== undefined) return existing;
    const lane = { name, kind, spans: [], marks: [] };
    this.#lanes.set(key, lane);
    return lane;
  }
}

function hasChanged(
  state: ClusterState,
  before: ClusterState,
  ...parts: readonly (keyof ClusterState)[]
): boolean {
  return parts.some((part) => state[part] !== before[part]);
}

/**
 * Returns the outages from a node's point of view: each begins with the first request that this node
 * failed. A leader is not to blame for requests that went to other nodes, or to none.
 */
export function listOwnOutages(
  { name, spans, failuresMs = [] }: TimelineLane,
  outages: readonly Outage[],
): readonly Outage[] {
  return outages.flatMap((outage) => {
    const { target } = outage.first;
    const span = spans[countFirst(spans, ({ fromMs }) => fromMs <= outage.failedMs) - 1];
    if (target === name || (target === "proxy" && span?.appearance === "leads")) return outage;
    const failedMs = failuresMs[countFirst(failuresMs, (atMs) => atMs < outage.failedMs)];
    const isDuring = failedMs !== undefined && failedMs < (outage.toMs ?? Number.POSITIVE_INFINITY);
    return isDuring ? { ...outage, failedMs } : [];
  });
}

/** Splits a node's leader spans, marking the parts during outages as failing. */
export function withOutages(
  spans: readonly LaneSpan[],
  outages: readonly Outage[],
): readonly LaneSpan[] {
  const periods = outages.map(({ failedMs, toMs = Number.POSITIVE_INFINITY }) => ({
    startMs: failedMs,
    endMs: toMs,
  }));
  return splitSpans(spans, periods, ({ appearance, caption }) => {
    const role = caption === laneCaption("serves") ? "servesFailing" : "failing";
    return appearance === "leads" ? { appearance: "failing", caption: laneCaption(role) } : {};
  });
}

/** Splits spans where they meet the periods, and changes the pieces inside that get a new caption. */
export function splitSpans(
  spans: readonly LaneSpan[],
  periods: readonly { readonly startMs: number; readonly endMs: number }[],
  getChanges: (span: LaneSpan) => Partial<LaneSpan>,
): LaneSpan[] {
  return spans.flatMap((span) => {
    const changes = getChanges(span);
    if (changes.caption === undefined) return span;
    const spanEndMs = span.toMs ?? Number.POSITIVE_INFINITY;
    const pieces: LaneSpan[] = [];
    let { fromMs } = span;
    for (const { startMs, endMs } of periods) {
      if (endMs <= fromMs || startMs >= spanEndMs) continue;
      if (startMs > fromMs) pieces.push({ ...span, fromMs, toMs: startMs });
      const toMs = endMs < spanEndMs ? endMs : span.toMs;
      pieces.push({ ...span, ...changes, fromMs: Math.max(fromMs, startMs), toMs });
      fromMs = endMs;
    }
    return fromMs < spanEndMs ? [...pieces, { ...span, fromMs }] : pieces;
  });
}

/** A visible time range and its scale. */
export interface Resolution {
  readonly fromMs: number;
  readonly toMs: number;
  readonly msPerPixel: number;
}

/** Items that start closer together than this many pixels are indistinguishable. */
const minPixels = 4;

/**
 * Returns the spans to draw. Where several spans are too thin to tell apart, it keeps only the
 * first, plus any span that shows a leader without a key.
 */
export function visibleSpans(
  spans: readonly LaneSpan[],
  { fromMs, toMs, msPerPixel }: Resolution,
): readonly LaneSpan[] {
  const minMs = minPixels * msPerPixel;
  const visible: LaneSpan[] = [];
  let lastMs = Number.NEGATIVE_INFINITY;
  let lastKeylessMs = Number.NEGATIVE_INFINITY;
  // The last span that starts before the visible range may extend into it.
  const before = countFirst(spans, (span) => span.fromMs < fromMs);
  for (let index = Math.max(0, before - 1); index < spans.length; index++) {
    const span = spans[index] as LaneSpan;
    if (span.fromMs > toMs) break;
    const endMs = span.toMs ?? Number.POSITIVE_INFINITY;
    if (endMs < fromMs) continue;
    const isThin = endMs - span.fromMs < minMs && span.fromMs - lastMs < minMs;
    const isKeyless = span.appearance === "keyless" && span.fromMs - lastKeylessMs >= minMs;
    if (isThin && !isKeyless) continue;
    visible.push(span);
    lastMs = span.fromMs;
    if (span.appearance === "keyless") lastKeylessMs = lastMs;
  }
  return visible;
}

/** Returns the visible items of a sorted list, omitting those too close to tell apart. */
export function visibleItems<Item>(
  items: readonly Item[],
  getTime: (item: Item) => number,
  { fromMs, toMs, msPerPixel }: Resolution,
): readonly Item[] {
  const visible: Item[] = [];
  let lastMs = Number.NEGATIVE_INFINITY;
  const before = countFirst(items, (item) => getTime(item) < fromMs);
  for (let index = before; index < items.length; index++) {
    const item = items[index] as Item;
    const atMs = getTime(item);
    if (atMs > toMs) break;
    if (atMs - lastMs < minPixels * msPerPixel) continue;
    visible.push(item);
    lastMs = atMs;
  }
  return visible;
}

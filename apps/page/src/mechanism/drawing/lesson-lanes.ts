import {
  type ClusterState,
  initialState,
  lacksQuorum,
  nextState,
  reachesEtcd,
  type TimelineEvent,
} from "@leaderlab/cluster-core/state";
import { laneCaption, splitSpans, type TimelineLane } from "../../view/lanes.ts";
import type { Mechanism, ParticipantSeries, Period, Ramp } from "../mechanism-view.ts";

/** A lane of a lesson's timeline. */
export interface LessonLane extends TimelineLane {
  /** The graph of a session or a lease, with the keep-alives that should renew it. */
  readonly countdown?: Pick<ParticipantSeries, "maxLeftMs" | "keepAlives"> & {
    readonly ramps: readonly Ramp[];
    /** Explains a reset that is not due to a restart of etcd. */
    readonly resetLabel?: string;
  };
  /** The results of a node's leader checks. */
  readonly leaderChecks?: ParticipantSeries["leaderChecks"];
}

/** What a lesson's lanes are made from. */
export interface LanesInput {
  /** The lanes that the events produce. */
  readonly lanes: readonly TimelineLane[];
  /** The run's events up to `untilMs`. */
  readonly events: readonly TimelineEvent[];
  /** Undefined for a recording, and while the reader is guessing. */
  readonly mechanism: Mechanism | undefined;
  readonly untilMs: number;
  /** The parts that any moment of the lesson names. */
  readonly parts: readonly string[];
  /** Hides payments and the probes' results, which would give away the answer. Default: false. */
  readonly isGuessing?: boolean;
  /** How many session and lease lanes there is room for. */
  readonly maxCountdowns: number;
}

/** A node has a lane if the lesson names its box, or a part that the timeline plots. */
const laneParts = ["", ".session", ".lease", ".leaderCheck"];

/** Returns the lanes of whatever a lesson names. A node's session and lease follow its own lane. */
export function listLessonLanes(input: LanesInput): readonly LessonLane[] {
  const { lanes, events, parts, untilMs } = input;
  const owners = [...new Set(parts.map((part) => part.replace(/\..*/, "")))];
  const countdowns = owners
    .flatMap((owner) => [`${owner}.session`, `${owner}.lease`])
    .filter((part) => parts.includes(part))
    .slice(0, input.maxCountdowns);
  const ofKind = (kind: TimelineLane["kind"], isNamed = true) =>
    lanes.filter((lane) => isNamed && lane.kind === kind);
  const namesEtcd = owners.some((owner) => /^etcd(-|$)/.test(owner));
  const requests = new Set(parts.filter((part) => part.endsWith(".request")));
  const showsInvoices = owners.includes("proxy") || requests.size > 0;
  const [members] = ofKind("members");
  return [
    ...ofKind("invoices", showsInvoices).map((lane) =>
      requests.size > 1 ? buildRequestLane(events) : lane,
    ),
    ...ofKind("payments", !input.isGuessing),
    ...(namesEtcd ? [members ? countMembers(members) : buildEtcdLane(events, untilMs)] : []),
    ...ofKind("node")
      .filter(({ name }) => laneParts.some((suffix) => parts.includes(name + suffix)))
      .flatMap((lane) => listNodeLanes(lane, countdowns, input)),
    ...ofKind("probes", parts.some((part) => part.endsWith(".probe")) && !input.isGuessing),
  ];
}

/** Marks each request, because downtime bars would hide those that succeed on one of the nodes. */
function buildRequestLane(events: readonly TimelineEvent[]): TimelineLane {
  const marks = events
    .filter(({ kind }) => kind === "invoiceAdded" || kind === "invoiceFailed")
    .map(({ kind, atMs }) => ({ atMs, isSuccess: kind === "invoiceAdded" }));
  return { name: "requests", kind: "proxy", spans: [], marks };
}

/** Leaves etcd's own leader and term out of the captions, because the lesson is about lnd's leader. */
function countMembers(lane: TimelineLane): TimelineLane {
  const spans = lane.spans.map((span) => ({ ...span, caption: span.caption.replace(/.*, /, "") }));
  return { ...lane, spans };
}

function buildEtcdLane(events: readonly TimelineEvent[], untilMs: number): TimelineLane {
  const fromMs = events.find(({ kind }) => kind === "etcdStarted")?.atMs ?? untilMs;
  const up = { fromMs, toMs: undefined, appearance: "runs", caption: "up" } as const;
  const outages = findPeriods(events, (state) => !state.isEtcdRunning);
  const spans = splitSpans([up], outages, () => ({ appearance: "none", caption: "down" }));
  return { name: "etcd", kind: "etcd", spans, marks: [] };
}

function listNodeLanes(
  lane: TimelineLane,
  countdowns: readonly string[],
  input: LanesInput,
): readonly LessonLane[] {
  const { name } = lane;
  const series = input.mechanism?.series(name, input.untilMs);
  const cutOff = findPeriods(input.events, (state) => !reachesEtcd(state, name));
  // A node that is backing off stays without etcd for a while after etcd has returned.
  const untilReconnected = cutOff.map(({ startMs, endMs }) => {
    const backoff = series?.backoffs.find((wait) => wait.startMs <= endMs && wait.endMs > endMs);
    return { startMs, endMs: backoff?.endMs ?? endMs };
  });
  const inMinority = findPeriods(input.events, (state) => lacksQuorum(state, name));
  const withoutQuorum = splitSpans(lane.spans, inMinority, ({ appearance }) =>
    appearance === "leads" ? { appearance: "failing", caption: laneCaption("noQuorum") } : {},
  );
  const withoutEtcd = splitSpans(withoutQuorum, untilReconnected, ({ appearance }) =>
    appearance === "leads" ? { appearance: "failing", caption: laneCaption("noEtcd") } : {},
  );
  const spans = splitSpans(withoutEtcd, series?.shutdowns ?? [], ({ appearance }) => {
    if (appearance === "keyless") return { caption: laneCaption("stoppingKeyless") };
    return appearance === "dead"
      ? {}
      : { appearance: "stopping", caption: laneCaption("stopping") };
  });
  if (series === undefined) return [{ ...lane, spans }];
  const kinds = (["session", "lease"] as const).filter((kind) =>
    countdowns.includes(`${name}.${kind}`),
  );
  const leaderChecks = input.parts.includes(`${name}.leaderCheck`) ? series.leaderChecks : [];
  return [
    { ...lane, spans, leaderChecks },
    ...kinds.map((kind, index) => ({
      name: kind,
      kind: "countdown" as const,
      spans: [],
      marks: [],
      countdown: {
        maxLeftMs: series.maxLeftMs,
        ramps: series[kind],
        keepAlives: index === 0 ? series.keepAlives : [],
      },
    })),
  ];
}

/** Returns the periods in which a condition about etcd, its members or the faults holds. */
function findPeriods(
  events: readonly TimelineEvent[],
  holds: (state: ClusterState) => boolean,
): readonly Period[] {
  const periods: Period[] = [];
  let state = initialState();
  let startMs: number | undefined;
  for (const event of events) {
    if (!/^(etcdSt|member|fault|nodeStarted)/.test(event.kind)) continue;
    state = nextState(state, event);
    if (holds(state)) startMs ??= event.atMs;
    else if (startMs !== undefined) {
      periods.push({ startMs, endMs: event.atMs });
      startMs = undefined;
    }
  }
  return startMs === undefined
    ? periods
    : [...periods, { startMs, endMs: Number.POSITIVE_INFINITY }];
}

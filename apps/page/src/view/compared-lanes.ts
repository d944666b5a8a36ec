import { measureService, type Outage, type TimelineEvent } from "@leaderlab/cluster-core/state";
import {
  type ComparisonReport,
  findPhases,
  formatMomentRange,
  isDifferent,
  type ReportedRun,
} from "@leaderlab/experiments/comparison";
import { formatDuration } from "./format-time.ts";
import { type Incident, type LaneSpan, Lanes, type TimelineLane } from "./lanes.ts";

/** The lanes of one run of a comparison, on the time axis that both runs share. */
export interface ComparedRun {
  readonly title: string;
  readonly subtitle: string;
  readonly events: readonly TimelineEvent[];
  readonly endMs: number;
  readonly lanes: readonly TimelineLane[];
  readonly outages: readonly Outage[];
  /** The periods of split brain. */
  readonly overlaps: readonly Incident[];
  /** The last exit of each node that stayed down. */
  readonly exits: readonly {
    readonly node: string;
    readonly atMs: number;
    readonly caption: string;
  }[];
}

/** Both runs of a report, shifted so that their first faults coincide. */
export interface AlignedRuns {
  /** The time of the first fault on the shared axis. */
  readonly originMs: number;
  readonly predicted: ComparedRun;
  readonly real: ComparedRun;
}

/** Puts a report's two runs on one time axis. */
export function alignRuns(report: ComparisonReport): AlignedRuns {
  const originMs = Math.max(report.predicted.originMs, report.real.originMs);
  const describeRange = (node: string) => {
    const exits = report.moments.filter(({ name }) => name.startsWith(`${node} exited`));
    return exits.length === 1 && exits[0] ? `, at ${formatMomentRange(exits[0])}` : "";
  };
  const real = viewRun(report.real, originMs, () => "");
  return {
    originMs,
    predicted: {
      title: "Predicted",
      subtitle: `the median of ${report.runs} simulated runs`,
      ...viewRun(report.predicted, originMs, describeRange),
    },
    real: {
      title: "Real",
      subtitle: "the real programs, 1 run",
      ...real,
      lanes: real.lanes.map((lane) => markLateExit(lane, report, originMs)),
    },
  };
}

function viewRun(
  run: ReportedRun,
  originMs: number,
  describeRange: (node: string) => string,
): Omit<ComparedRun, "title" | "subtitle"> {
  const shiftMs = originMs - run.originMs;
  const events = run.events.map((event) => ({ ...event, atMs: event.atMs + shiftMs }));
  const builder = new Lanes();
  for (const event of events) builder.add(event);
  const lanes = builder.all
    .filter(({ kind }) => ["invoices", "node", "client"].includes(kind))
    .map((lane) => (lane.kind === "node" ? markPhases(lane, events) : lane));
  const exits = lanes.flatMap(({ name: node }) => {
    const last = events.findLast(
      (event) => (event.kind === "exited" || event.kind === "nodeStarted") && event.node === node,
    );
    if (last?.kind !== "exited") return [];
    return { node, atMs: last.atMs, caption: `exit ${last.code}${describeRange(node)}` };
  });
  return {
    events,
    endMs: run.endMs + shiftMs,
    lanes,
    outages: measureService(events).outages,
    overlaps: builder.incidents.filter(({ window }) => window === "overlap"),
    exits,
  };
}

const phaseStyles = {
  takeover: ["takeover", "starting"],
  shutdown: ["shutting down", "minority"],
} as const;

/** Replaces the spans during each of a node's takeovers and shutdowns with one that states its duration. */
function markPhases(lane: TimelineLane, events: readonly TimelineEvent[]): TimelineLane {
  let { spans } = lane;
  for (const { kind, node, start, end } of findPhases(events)) {
    if (node !== lane.name || end === undefined) continue;
    const [label, appearance] = phaseStyles[kind];
    const caption = `${label}: ${formatDuration(end.atMs - start.atMs)}`;
    spans = replaceSpans(spans, {
      fromMs: start.atMs,
      toMs: end.atMs,
      appearance,
      caption,
    });
  }
  return { ...lane, spans };
}

/** Marks the time for which a real node kept running after the simulated one had exited. */
function markLateExit(
  lane: TimelineLane,
  { moments }: ComparisonReport,
  originMs: number,
): TimelineLane {
  const exit = moments.find(
    (moment) => moment.name === `${lane.name} exited` && isDifferent(moment),
  );
  const { typical, real } = exit ?? {};
  if (typeof typical !== "number" || typeof real !== "number" || real < typical) return lane;
  const span = {
    fromMs: originMs + typical,
    toMs: originMs + real,
    caption: "still running: not predicted",
  };
  return { ...lane, spans: replaceSpans(lane.spans, { ...span, appearance: "unpredicted" }) };
}

/** Inserts a span in place of whatever a lane shows during it. Another span must start at its end. */
function replaceSpans(
  spans: readonly LaneSpan[],
  span: LaneSpan & { readonly toMs: number },
): LaneSpan[] {
  // Reported times are rounded to milliseconds.
  const slackMs = 1;
  return [
    ...spans
      .filter(({ fromMs }) => fromMs < span.fromMs)
      .map((before) => ({ ...before, toMs: Math.min(before.toMs ?? span.fromMs, span.fromMs) })),
    span,
    ...spans.filter(({ fromMs }) => fromMs >= Math.max(span.fromMs, span.toMs - slackMs)),
  ];
}

/** The names of the lanes that small screens keep. Neither set is empty. */
export interface KeyLanes {
  /** The lanes in which something happened after the first fault. */
  readonly changed: ReadonlySet<string>;
  /** The lanes that a difference names or, if none does, the changed ones. */
  readonly differing: ReadonlySet<string>;
}

/** Finds the lanes that matter most. */
export function findKeyLanes(report: ComparisonReport, runs: AlignedRuns): KeyLanes {
  const lanes = [...runs.predicted.lanes, ...runs.real.lanes];
  const differences = [...report.facts, ...report.moments].filter(isDifferent);
  const subjects = new Set(
    differences.map(({ name }) => (name === "downtime" ? "invoices" : name.split(/'s | /)[0])),
  );
  const differing = lanes.filter(({ name }) => subjects.has(name));
  const changed = lanes.filter(
    ({ kind, spans }) => kind === "invoices" || spans.some(({ fromMs }) => fromMs >= runs.originMs),
  );
  const firstNonEmpty = (...choices: (readonly TimelineLane[])[]) =>
    new Set((choices.find(({ length }) => length > 0) ?? lanes).map(({ name }) => name));
  return {
    changed: firstNonEmpty([...changed, ...differing]),
    differing: firstNonEmpty(differing, changed),
  };
}

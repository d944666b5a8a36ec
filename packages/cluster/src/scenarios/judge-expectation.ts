import { parseSpan } from "../time/parse-span.ts";
import { initialState, nextState } from "../timeline/state/cluster-state.ts";
import { measureService } from "../timeline/state/service-meter.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import type { ClosedWindow } from "../timeline/window-table.ts";
import { describeUnknownKind } from "./event-kinds.ts";
import type { EventPattern, Expectation } from "./scenario.ts";

/** What is known at the end of a scenario. */
export interface ScenarioRecord {
  readonly events: readonly TimelineEvent[];
  /** Each node's wallet state; `down` when its process is not running. */
  readonly states: Readonly<Record<string, string>>;
  /** The end of the record, on the timeline; default: the last event. Windows that are open then end there. */
  readonly endMs?: number;
  /** How much later than expected events may be, in milliseconds: with real sockets a machine may be slow. */
  readonly slackMs: number;
}

type RecordedEvents = Pick<ScenarioRecord, "events" | "endMs">;

/** Whether an event has all fields of a pattern. */
export function matches(event: TimelineEvent, pattern: EventPattern): boolean {
  const fields = event as unknown as Readonly<Record<string, unknown>>;
  return Object.entries(pattern).every(
    ([field, value]) => JSON.stringify(fields[field]) === JSON.stringify(value),
  );
}

/** An expectation as one line. */
export function describeExpectation(expectation: Expectation): string {
  if ("event" in expectation) {
    const { event, since, within, times } = expectation;
    const after = since === undefined ? "" : ` after ${describePattern(since)}`;
    const when = within === undefined ? "" : `, from ${within[0]} to ${within[1]}${after}`;
    return `${describePattern(event)}${times === undefined ? "" : ` ${times} times`}${when}`;
  }
  if ("never" in expectation) return `never ${describePattern(expectation.never)}`;
  if ("order" in expectation) return expectation.order.map(describePattern).join(", then ");
  if ("window" in expectation) {
    const { window, nodes = [], lasts } = expectation;
    return `${[window, ...nodes].join(" ")} lasts from ${lasts[0]} to ${lasts[1]}`;
  }
  const states = Object.entries(expectation.state).map(([node, state]) => `${node} is ${state}`);
  return `at the end ${states.join(", ")}`;
}

/** A pattern as words: `exited lnd-1 0`. */
export function describePattern({ kind, ...fields }: EventPattern): string {
  return [kind, ...Object.values(fields).map((value) => JSON.stringify(value))]
    .join(" ")
    .replaceAll('"', "");
}

/** The wallet state of each node; `down` without a process. */
export function walletStates(
  nodes: readonly { readonly name: string; readonly state: string | null | undefined }[],
): ScenarioRecord["states"] {
  return Object.fromEntries(nodes.map(({ name, state }) => [name, state ?? "down"]));
}

/** The result of one expectation. */
export interface ExpectationResult {
  readonly expectation: string;
  /** What happened instead; undefined when it holds. */
  readonly problem?: string;
}

/** Checks each expectation. */
export function judgeExpectations(
  expectations: readonly Expectation[],
  record: ScenarioRecord,
): readonly ExpectationResult[] {
  return expectations.map((expectation) => {
    const problem = judgeExpectation(expectation, record);
    return {
      expectation: describeExpectation(expectation),
      ...(problem !== undefined && { problem }),
    };
  });
}

/** What is expected of every run. */
export function judgeInvariants(events: readonly TimelineEvent[]): ExpectationResult {
  const broken = events.flatMap((event) => (event.kind === "violation" ? [event.message] : []));
  return {
    expectation: "every invariant holds",
    ...(broken.length > 0 && { problem: broken.join("; ") }),
  };
}

/** Undefined when it holds; otherwise what happened instead. */
export function judgeExpectation(
  expectation: Expectation,
  record: ScenarioRecord,
): string | undefined {
  const { events, states } = record;
  if ("event" in expectation) return judgeEvent(expectation, record);
  if ("never" in expectation) {
    const found = events.find((event) => matches(event, expectation.never));
    if (found === undefined) return describeUnknownKind(expectation.never.kind);
    return `it happened, as event ${found.seq}`;
  }
  if ("order" in expectation) return judgeOrder(expectation.order, events);
  if ("window" in expectation) return judgeWindow(expectation, record);
  const wrong = Object.entries(expectation.state).filter(([node, state]) => states[node] !== state);
  if (wrong.length === 0) return undefined;
  return wrong.map(([node]) => `${node} is ${states[node] ?? "not a node"}`).join(", ");
}

function judgeEvent(
  { event, since, within, times }: Extract<Expectation, { event: unknown }>,
  { events, slackMs }: ScenarioRecord,
): string | undefined {
  const found = events.filter((candidate) => matches(candidate, event));
  const sinceSeq = since && events.find((candidate) => matches(candidate, since))?.seq;
  const first = found.find(({ seq }) => seq > (sinceSeq ?? 0)) ?? found[0];
  if (first === undefined) return "it did not happen";
  if (times !== undefined && found.length !== times) return `it happened ${found.length} times`;
  if (within === undefined && since === undefined) return undefined;
  const after =
    since &&
    events.findLast(
      ({ seq, ...rest }) => seq < first.seq && matches({ seq, ...rest } as TimelineEvent, since),
    );
  if (since !== undefined && after === undefined) {
    return `there was no ${describePattern(since)} before it`;
  }
  return outside(first.atMs - (after?.atMs ?? 0), within, slackMs);
}

function judgeOrder(
  order: readonly EventPattern[],
  events: readonly TimelineEvent[],
): string | undefined {
  let index = -1;
  for (const pattern of order) {
    const next = events.findIndex((event, at) => at > index && matches(event, pattern));
    if (next < 0) return `${describePattern(pattern)} did not follow`;
    index = next;
  }
  return undefined;
}

function judgeWindow(
  { window, nodes, lasts }: Extract<Expectation, { window: unknown }>,
  record: ScenarioRecord,
): string | undefined {
  const { slackMs } = record;
  if (window === "noInvoice") {
    const service = measureService(record.events);
    if (!service.hasServed) return "no invoice ever got through";
    return outside(service.longestMs(endOf(record)), lasts, slackMs);
  }
  const wanted = nodes?.toSorted().join();
  const fitting = windowsOf(record).filter(
    (found) =>
      found.window === window && (wanted === undefined || found.nodes.toSorted().join() === wanted),
  );
  if (fitting.length === 0) return parseSpan(lasts[0]) === 0 ? undefined : "there was none";
  const problems = fitting.map(({ durationMs }) => outside(durationMs, lasts, slackMs));
  return problems.includes(undefined) ? undefined : problems[0];
}

function endOf({ events, endMs }: RecordedEvents): number {
  return endMs ?? events.at(-1)?.atMs ?? 0;
}

/** All windows; one that is still open has lasted until the end of the record. */
function windowsOf(record: RecordedEvents): readonly ClosedWindow[] {
  const { events } = record;
  const lastMs = endOf(record);
  const closed = events.flatMap((event) => (event.kind === "windowClosed" ? [event] : []));
  const { windows } = events.reduce(nextState, initialState());
  const open = windows.map(({ sinceMs, ...window }) => ({
    ...window,
    durationMs: Math.round(lastMs - sinceMs),
  }));
  return [...closed, ...open];
}

function outside(
  ms: number,
  within: readonly [string, string] | undefined,
  slackMs: number,
): string | undefined {
  if (within === undefined) return undefined;
  const [least = 0, most = 0] = within.map((text) => parseSpan(text) ?? 0);
  return ms >= least && ms <= most + slackMs ? undefined : `it took ${(ms / 1000).toFixed(2)} s`;
}

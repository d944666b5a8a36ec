import { formatSeconds, parseDuration } from "@leaderlab/clock";
import {
  type ClosedWindow,
  initialState,
  measureService,
  nextState,
  type TimelineEvent,
} from "@leaderlab/cluster-core/state";
import { resolveFaultAlias } from "@leaderlab/cluster-faults";
import { describeUnknownKind } from "./event-kinds.ts";
import type { EventPattern, Expectation } from "./scenario.ts";
import { explainUnmatchable } from "./vacuous-expectation.ts";

/** The recorded run that expectations are evaluated against. */
export interface ScenarioRecord {
  readonly events: readonly TimelineEvent[];
  /** Each node's wallet state; `down` when its process is not running. */
  readonly states: Readonly<Record<string, string>>;
  /**
   * When the run ended, in timeline milliseconds. Open windows are closed at this time. Defaults to
   * the time of the last event.
   */
  readonly endMs?: number;
  /**
   * Tolerance for slow machines on real sockets, in milliseconds. It is added to upper time bounds,
   * and subtracted from the minimum of an overlap, which a late takeover shortens.
   */
  readonly slackMs: number;
  /** Whether the nodes had readiness probes. Default: true. */
  readonly hasProbes?: boolean;
  /** Whether the database was fenced. Default: true. */
  readonly hasFence?: boolean;
  /** Whether the nodes had a watchdog. Default: true. */
  readonly hasWatchdog?: boolean;
}

type RecordedEvents = Pick<ScenarioRecord, "events" | "endMs">;

/** Returns true if `event` has every field of `pattern`, with equal values. `nodes` is unordered. */
export function matches(event: TimelineEvent, pattern: EventPattern): boolean {
  const fields = event as unknown as Readonly<Record<string, unknown>>;
  return Object.entries(pattern).every(
    ([field, value]) => toComparable(field, fields[field]) === toComparable(field, value),
  );
}

function toComparable(field: string, value: unknown): string {
  if (field === "spec") return JSON.stringify(value && resolveFaultAlias(value));
  return JSON.stringify(field === "nodes" && Array.isArray(value) ? value.toSorted() : value);
}

/** Formats an expectation as one line. */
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

/** Formats a pattern, such as `exited lnd-1 0`. */
export function describePattern({ kind, ...fields }: EventPattern): string {
  return [kind, ...Object.values(fields).map((value) => JSON.stringify(value))]
    .join(" ")
    .replaceAll('"', "");
}

/** Returns each node's wallet state, or `down` if its process is not running. */
export function walletStates(
  nodes: readonly { readonly name: string; readonly state: string | null | undefined }[],
): ScenarioRecord["states"] {
  return Object.fromEntries(nodes.map(({ name, state }) => [name, state ?? "down"]));
}

/** The result of one expectation. */
export interface ExpectationResult {
  readonly expectation: string;
  /** What happened instead, if the expectation failed. */
  readonly problem?: string;
  /**
   * If the expectation held only vacuously, explains why the run did not test it and how to fix the
   * scenario.
   */
  readonly missing?: string;
}

/**
 * Evaluates each expectation. An expectation holds only if its result has neither `problem` nor
 * `missing`.
 */
export function judgeExpectations(
  expectations: readonly Expectation[],
  record: ScenarioRecord,
): readonly ExpectationResult[] {
  return expectations.map((expectation) => {
    const problem = judgeExpectation(expectation, record);
    const missing = problem === undefined ? explainVacuous(expectation, record) : undefined;
    return {
      expectation: describeExpectation(expectation),
      ...(problem !== undefined && { problem }),
      ...(missing !== undefined && { missing }),
    };
  });
}

/** Evaluates the implicit expectation of every scenario: that no invariant is violated. */
export function judgeInvariants(events: readonly TimelineEvent[]): ExpectationResult {
  const violations = events.flatMap((event) => (event.kind === "violation" ? [event.message] : []));
  return {
    expectation: "every invariant holds",
    ...(violations.length > 0 && { problem: violations.join("; ") }),
  };
}

/** Explains why an expectation that did not fail was not really tested. */
function explainVacuous(expectation: Expectation, record: ScenarioRecord): string | undefined {
  const { events } = record;
  if ("never" in expectation) {
    if (expectation.never.kind === "readinessChanged" && record.hasProbes === false) {
      return "there were no readiness probes; set `probes: true`";
    }
    if (expectation.never.kind === "fenced" && record.hasFence === false) {
      return "there was no fence; set `fence: true`";
    }
    const { kind, killedBy, reason } = expectation.never;
    if (kind === "killed" && (killedBy ?? reason) !== undefined && record.hasWatchdog === false) {
      return "there was no watchdog; set `watchdog: true`";
    }
    return explainUnmatchable(expectation.never, events);
  }
  if ("state" in expectation) {
    return Object.keys(expectation.state).length === 0 ? "it names no node; add one" : undefined;
  }
  if (!("window" in expectation)) return undefined;
  const { window, nodes, lasts } = expectation;
  const stillOpenHint = "it was still open when the run ended; add a step that waits for its end";
  if (window === "noInvoice") {
    const { outages } = measureService(events);
    return outages.some(({ toMs }) => toMs === undefined) ? stillOpenHint : undefined;
  }
  const matchingWindows = findWindows(expectation, record);
  if (matchingWindows.length === 0)
    return explainUnmatchable({ kind: "windowOpened", window, ...(nodes && { nodes }) }, events);
  const isClosedWithinRange = ({ isOngoing, durationMs }: (typeof matchingWindows)[number]) =>
    !isOngoing && checkWindow(durationMs, expectation, record) === undefined;
  const hasEnded = isUpperBound(lasts)
    ? matchingWindows.every(isClosedWithinRange)
    : matchingWindows.some(isClosedWithinRange);
  return hasEnded ? undefined : stillOpenHint;
}

/** Returns what happened instead if the expectation failed, or undefined if it did not. */
export function judgeExpectation(
  expectation: Expectation,
  record: ScenarioRecord,
): string | undefined {
  const { events, states } = record;
  if ("event" in expectation) return judgeEvent(expectation, record);
  if ("never" in expectation) {
    const found = events.find((event) => matches(event, expectation.never));
    if (found === undefined) return describeUnknownKind(expectation.never.kind);
    return `it happened at ${formatSeconds(Math.floor(found.atMs))}`;
  }
  if ("order" in expectation) return judgeOrder(expectation.order, events);
  if ("window" in expectation) return judgeWindow(expectation, record);
  const mismatches = Object.entries(expectation.state).filter(
    ([node, state]) => states[node] !== state,
  );
  if (mismatches.length === 0) return undefined;
  return mismatches.map(([node]) => `${node} is ${states[node] ?? "not a node"}`).join(", ");
}

function judgeEvent(
  { event, since, within, times }: Extract<Expectation, { event: unknown }>,
  { events, slackMs }: ScenarioRecord,
): string | undefined {
  const found = events.filter((candidate) => matches(candidate, event));
  const sinceSeq = since && events.find((candidate) => matches(candidate, since))?.seq;
  const firstMatch = found.find(({ seq }) => seq > (sinceSeq ?? 0)) ?? found[0];
  if (firstMatch === undefined) return "it did not happen";
  if (times !== undefined && found.length !== times) return `it happened ${found.length} times`;
  if (within === undefined && since === undefined) return undefined;
  const after =
    since &&
    events.findLast(
      ({ seq, ...rest }) =>
        seq < firstMatch.seq && matches({ seq, ...rest } as TimelineEvent, since),
    );
  if (since !== undefined && after === undefined) {
    return `there was no ${describePattern(since)} before it`;
  }
  return checkDuration(firstMatch.atMs - (after?.atMs ?? 0), within, slackMs);
}

function judgeOrder(
  order: readonly EventPattern[],
  events: readonly TimelineEvent[],
): string | undefined {
  let index = -1;
  for (const pattern of order) {
    const next = events.findIndex((event, position) => position > index && matches(event, pattern));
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
    return checkDuration(service.longestMs(getEndMs(record)), lasts, slackMs);
  }
  const matchingWindows = findWindows({ window, ...(nodes && { nodes }) }, record);
  if (isUpperBound(lasts)) {
    const longestMs = matchingWindows.reduce((max, { durationMs }) => Math.max(max, durationMs), 0);
    return checkDuration(longestMs, lasts, slackMs);
  }
  if (matchingWindows.length === 0) return "there was none";
  const problems = matchingWindows.map(({ durationMs }) =>
    checkWindow(durationMs, { window, lasts }, record),
  );
  return problems.includes(undefined) ? undefined : problems[0];
}

/**
 * Returns true if the range starts at zero. Such a range is an upper bound that every window must
 * satisfy.
 */
export function isUpperBound([min]: readonly [string, string]): boolean {
  return parseDuration(min) === 0;
}

function getEndMs({ events, endMs }: RecordedEvents): number {
  return endMs ?? events.at(-1)?.atMs ?? 0;
}

/** Returns the matching windows. Those still open are measured up to the end of the run. */
function findWindows(
  { window: kind, nodes }: { readonly window: string; readonly nodes?: readonly string[] },
  record: RecordedEvents,
): readonly (ClosedWindow & { readonly isOngoing?: true })[] {
  const { events } = record;
  const lastMs = getEndMs(record);
  const closed = events.flatMap((event) => (event.kind === "windowClosed" ? [event] : []));
  const { windows } = events.reduce(nextState, initialState());
  const open = windows.map(({ sinceMs, ...window }) => ({
    ...window,
    durationMs: Math.round(lastMs - sinceMs),
    isOngoing: true as const,
  }));
  const expectedNodes = nodes?.toSorted().join();
  return [...closed, ...open].filter(
    (found) =>
      found.window === kind &&
      (expectedNodes === undefined || found.nodes.toSorted().join() === expectedNodes),
  );
}

function checkWindow(
  ms: number,
  { window, lasts }: Pick<Extract<Expectation, { window: unknown }>, "window" | "lasts">,
  { slackMs }: ScenarioRecord,
): string | undefined {
  return checkDuration(ms, lasts, slackMs, window === "overlap" ? slackMs : 0);
}

function checkDuration(
  ms: number,
  within: readonly [string, string] | undefined,
  slackMs: number,
  earlySlackMs = 0,
): string | undefined {
  if (within === undefined) return undefined;
  const [minMs = 0, maxMs = 0] = within.map((text) => parseDuration(text) ?? 0);
  return ms >= minMs - earlySlackMs && ms <= maxMs + slackMs
    ? undefined
    : `it took ${formatSeconds(ms, 2)}`;
}

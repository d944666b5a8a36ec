import {
  type Protocol,
  protocolNames,
  type Requirement,
  trafficKinds,
} from "@leaderlab/check-model";
import { pluralize } from "@leaderlab/text";
import type { TrafficResult } from "./app-traffic.ts";
import type { SeenCalls } from "./call-hooks.ts";
import { requirement, requireStreamsStarted } from "./requirement.ts";
import type { OpenStream } from "./streams.ts";
import type { TrafficRecorder } from "./traffic-recorder.ts";

type Traffic = Pick<TrafficRecorder, "protocols" | "streams" | "appCalls" | "lostWriteExecutions">;

interface TrafficEvaluation {
  readonly demands: readonly Requirement[];
  /** The missed requirements that do not fail the scenario. */
  readonly tolerated: readonly Requirement[];
  /** Whether one of those was missed because nothing arrived in time. */
  readonly hasTimeout: boolean;
}

interface TrafficContext {
  /** Whether the clients only held streams open. */
  readonly isIdle: boolean;
  /** Whether the leader answered every request. If not, a failed call says nothing about its kind. */
  readonly isRouted: boolean;
  /** Whether there is no cluster, so that apps need SubscribeState no more than other streams. Default: false. */
  readonly isSingleNode?: boolean;
}

/** Judges the calls and streams of a scenario in which the leader does not change. */
export function evaluateTraffic(
  traffic: Traffic,
  seen: SeenCalls,
  { isIdle, isRouted, isSingleNode = false }: TrafficContext,
): TrafficEvaluation {
  const { protocols, streams, appCalls } = traffic;
  const results = isIdle ? [] : [...appCalls, ...streams.flatMap(toResult)];
  const macaroons = protocols.flatMap((protocol) => requireMacaroon(protocol, appCalls, seen));
  const lacksMacaroon = ({ protocol }: Pick<TrafficResult, "protocol">) =>
    macaroons.some((item) => item.protocol === protocol && !item.holds);
  // The idle scenario adds no invoices, so its subscriptions have nothing to deliver.
  const heldBack = isIdle || !isRouted ? [] : streams.filter((stream) => isHeldBack(stream, seen));
  const stateStreams = requireStateStreams(streams, heldBack);
  const required = [...stateStreams, ...macaroons, ...requireSingleWrites(traffic)];
  if (!isRouted) return { demands: required, tolerated: [], hasTimeout: false };
  // A proxy that holds SubscribeState back does the same to other streams, so report that once.
  const isExplained = (result: TrafficResult) =>
    lacksMacaroon(result) || (result.isTimeout && !required.every(({ holds }) => holds));
  const judged = results.filter((result) => !isExplained(result));
  const opened = streams.filter(
    ({ id, name, kind, messageCount, isUpgradeRefused }) =>
      kind !== undefined &&
      !isUpgradeRefused &&
      (messageCount > 0 || seen.subscriptions.has(id) || seen.arrivals.has(name)),
  );
  const optional = [
    ...requireTrafficKinds(judged),
    ...protocols.flatMap((protocol) => requireOtherStreams(protocol, opened)),
    ...(isIdle || macaroons.some(({ holds }) => !holds) ? [] : requireOwnMacaroon(seen)),
  ];
  // With a single node, a refused or closed stream is tolerated, because the app sees the error. A buffered one fails silently.
  const excused = stateStreams.filter(
    ({ id, holds }) => isSingleNode && !holds && (id !== "streams-start" || heldBack.length === 0),
  );
  return {
    demands: [
      ...required.filter((item) => !excused.includes(item)),
      ...optional.filter(({ holds }) => holds),
    ],
    tolerated: [...excused, ...optional.filter(({ holds }) => !holds)],
    hasTimeout: judged.some(({ isTimeout }) => isTimeout),
  };
}

const describeStream = ({ name, closeReason }: OpenStream) =>
  closeReason === "" ? name : `${name} (${closeReason.slice(0, 120)})`;

/** Returns whether a subscription is open and should have delivered a message, but has not. */
const isHeldBack = ({ id, kind, messageCount, endedMs }: OpenStream, seen: SeenCalls) =>
  messageCount === 0 &&
  endedMs === undefined &&
  (kind === undefined || (kind === "subscriptions" && seen.subscriptions.has(id)));

function requireStateStreams(
  streams: readonly OpenStream[],
  heldBack: readonly OpenStream[],
): readonly Requirement[] {
  const state = streams.filter(({ kind }) => kind === undefined);
  const silent = [...new Set([...state, ...heldBack])].filter(
    ({ messageCount }) => messageCount === 0,
  );
  const closed = state.filter(
    ({ messageCount, endedMs }) => messageCount > 0 && endedMs !== undefined,
  );
  const summary = pluralize(state.length, "stream");
  const replaced = state.flatMap(({ name, replaces }) =>
    replaces === undefined ? [] : `${name} in place of ${replaces}, which the proxy refuses`,
  );
  const isRefused = ({ replaces, endedMs }: OpenStream) =>
    replaces !== undefined && endedMs !== undefined;
  const refusals = silent.map((stream) => `${stream.replaces} and ${describeStream(stream)} fail`);
  return [
    silent.length > 0 && silent.every(isRefused)
      ? requirement("streams-allowed", "streams get through", refusals, "")
      : requireStreamsStarted(
          silent.map((stream) => `nothing arrived on ${describeStream(stream)}`),
          [summary, ...replaced].join(", "),
        ),
    requirement("idle-streams", "idle streams stay open", closed.map(describeStream), summary),
  ];
}

/** Describes whether a stream has delivered a message. SubscribeState has requirements of its own. */
function toResult(stream: OpenStream): readonly TrafficResult[] {
  const { kind, protocol, name, messageCount, endedMs, closeReason } = stream;
  if (kind === undefined) return [];
  const isTimeout = messageCount === 0 && endedMs === undefined;
  const failure = isTimeout ? "no message arrived" : closeReason;
  return [{ kind, protocol, name, isTimeout, problem: messageCount > 0 ? undefined : failure }];
}

/** Returns nothing if no call that needs a macaroon has reached a node over this protocol. */
function requireMacaroon(
  protocol: Protocol,
  calls: readonly TrafficResult[],
  { macaroonRefusals }: SeenCalls,
): readonly Requirement[] {
  const own = calls.filter((call) => call.protocol === protocol);
  const passed = own.filter(({ problem }) => problem === undefined);
  const refusal = own.length === 0 ? undefined : macaroonRefusals.get(protocol);
  if (refusal === undefined && passed.length === 0) return [];
  const violations = refusal === undefined ? [] : [refusal];
  const name = `the macaroon reaches lnd over ${protocolNames[protocol]}`;
  const detail = pluralize(passed.length, "call");
  return [{ ...requirement("passes-macaroon", name, violations, detail), protocol }];
}

/** The nodes answer a GetInfo without a macaroon, because a test has none to give to its proxy. */
function requireOwnMacaroon(seen: SeenCalls) {
  if (!seen.hasUnauthenticatedGetInfo) return [];
  const violation = "a GetInfo reached lnd without a macaroon, and real lnd refuses that";
  return [requirement("own-macaroon", "the proxy's own calls have a macaroon", [violation], "")];
}

function requireSingleWrites({ lostWriteExecutions }: Traffic): readonly Requirement[] {
  return [...lostWriteExecutions].flatMap(([protocol, executions]) => {
    if (executions === 0) return [];
    const name = `a write over ${protocolNames[protocol]} is not sent again`;
    const violation = `one AddInvoice, whose response was lost, made ${executions} invoices`;
    const violations = executions > 1 ? [violation] : [];
    return { ...requirement("writes-once", name, violations, "its response was lost"), protocol };
  });
}

function requireTrafficKinds(results: readonly TrafficResult[]): readonly Requirement[] {
  const groups = Map.groupBy(results, ({ kind, protocol }) => `${kind} ${protocol}`);
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const { kind, protocol } = first;
    const failed = group.filter(({ problem }) => problem !== undefined).slice(0, 1);
    const violations = failed.map(({ name, problem }) => `${name}: ${problem}`);
    const name = `${trafficKinds[kind]} get through over ${protocolNames[protocol]}`;
    const detail = group.map((result) => result.name).join(", ");
    return { ...requirement(kind, name, violations, detail), protocol };
  });
}

function requireOtherStreams(
  protocol: Protocol,
  all: readonly OpenStream[],
): readonly Requirement[] {
  const streams = all.filter((stream) => stream.protocol === protocol);
  if (streams.length === 0) return [];
  const closed = streams.filter(({ endedMs }) => endedMs !== undefined).map(describeStream);
  const name = `other idle streams stay open over ${protocolNames[protocol]}`;
  const detail = pluralize(streams.length, "stream");
  return [{ ...requirement("other-idle-streams", name, closed, detail), protocol }];
}

import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { describeImpossibleField } from "./event-kinds.ts";
import type { EventPattern } from "./scenario.ts";

/** A condition that a run must meet before the absence of an event counts as evidence. */
interface Precondition {
  /** Matches the event kinds that this precondition applies to. */
  readonly kinds: RegExp;
  isMet(event: TimelineEvent): boolean;
  readonly advice: string;
}

const preconditions: readonly Precondition[] = [
  {
    kinds:
      /^(campaigning|queued|elected|state|exited|walletCreated|readinessChanged|leaseExpired|killed|stopping|paused|resumed)$/,
    isMet: ({ kind }) => kind === "nodeStarted",
    advice: "no node was started; start one",
  },
  {
    kinds: /^(failover|leadershipLost|fenced|resigned|deposedWrite|window.*)$/,
    isMet: (event) => event.kind === "state" && event.state === "SERVER_ACTIVE",
    advice: "no node ever served; await SERVER_ACTIVE in the first step",
  },
  {
    kinds: /^deposedWrite$/,
    isMet: (event) =>
      event.kind === "paymentSent" || (event.kind === "invoiceAdded" && !event.isDryRun),
    advice: "nothing wrote to a node; set `invoices`, or add a `pay` step",
  },
  {
    kinds: /^violation$/,
    isMet: ({ kind }) => kind === "elected",
    advice: "no node was ever elected; start one",
  },
  {
    kinds: /^invoice/,
    isMet: ({ kind }) => kind === "invoiceAdded" || kind === "invoiceFailed",
    advice: "no invoice was attempted; set `invoices` and let a node serve",
  },
  {
    kinds: /^proxy/,
    isMet: ({ kind }) => kind === "proxyStarted",
    advice: "there was no proxy; set `proxy: true`",
  },
  {
    kinds: /^member/,
    isMet: ({ kind }) => kind === "memberStarted",
    advice: "etcd had a single member; set `etcdMembers`",
  },
  {
    kinds: /^postgres/,
    isMet: ({ kind }) => kind === "postgresStarted",
    advice: "there was no Postgres; set `database: postgres`",
  },
  {
    kinds: /^channel/,
    isMet: ({ kind }) => kind === "channelOpened",
    advice: "no channel was opened; set `peers` and `channels`",
  },
  {
    kinds: /^payment/,
    isMet: ({ kind }) => kind === "paymentSent",
    advice: "no payment was made; add a `pay` step",
  },
];

/** The client requests that each client event depends on. */
const clientRequests: Readonly<Record<string, RegExp>> = {
  etcdAnswered: /./,
  changeSeen: /watch/,
};

/**
 * Explains why `pattern` could not have matched in this run, whatever the cluster did. Returns
 * undefined if it could have, in which case its absence is real evidence.
 */
export function explainUnmatchable(
  pattern: EventPattern,
  events: readonly TimelineEvent[],
): string | undefined {
  // Expecting that a node never starts is valid, even though its name then appears in no event.
  if (pattern.kind === "nodeStarted" && /^lnd-\d+$/.test(String(pattern["node"]))) {
    return describeImpossibleField(pattern);
  }
  const unmetPrecondition = preconditions.find(
    ({ kinds, isMet }) => kinds.test(pattern.kind) && !events.some(isMet),
  );
  return (
    describeImpossibleField(pattern) ??
    unmetPrecondition?.advice ??
    explainUnknownName(pattern, events) ??
    explainWrongRole(pattern, events) ??
    explainImpossibleWindow(pattern, events) ??
    explainUncheckedInvariant(pattern, events) ??
    explainMissingLock(pattern, events) ??
    explainMissingCall(pattern, events) ??
    explainMissingRequest(pattern, events)
  );
}

/** Finds a node, member or client in the pattern that did not take part in the run. */
function explainUnknownName(
  pattern: EventPattern,
  events: readonly TimelineEvent[],
): string | undefined {
  const knownNames = new Set(["etcd", "proxy", "lnd"]);
  for (const event of events) {
    if (event.kind === "nodeStarted") knownNames.add(event.node);
    if (event.kind === "memberStarted") knownNames.add(event.member);
    if ("client" in event) knownNames.add(event.client);
    if (event.kind === "channelOpened" || event.kind === "paymentSent")
      knownNames.add(event.from).add(event.to);
  }
  const unknownName = [
    "node",
    "nodes",
    "member",
    "leader",
    "client",
    "from",
    "to",
    "by",
    "target",
    "owner",
  ]
    .flatMap((field) => pattern[field])
    .find((name) => typeof name === "string" && !knownNames.has(name));
  return unknownName === undefined
    ? undefined
    : `${unknownName} never ran; check the name, or start it`;
}

/** Finds a name that is used in the wrong field, such as an etcd member's name under `node`. */
function explainWrongRole(
  pattern: EventPattern,
  events: readonly TimelineEvent[],
): string | undefined {
  const endpointsAreNodes = pattern.kind === "failover" || pattern.kind === "proxyTurned";
  const roles = [
    ["node", "a node", ["node", "nodes", ...(endpointsAreNodes ? ["from", "to"] : [])]],
    ["member", "an etcd member", ["member", "leader"]],
    ["client", "an etcd client", ["client"]],
  ] as const;
  for (const [role, description, fields] of roles) {
    const names = new Set(events.map((event) => Reflect.get(event, role)));
    const misplacedName = fields
      .flatMap((field) => pattern[field])
      .find((name) => typeof name === "string" && !names.has(name));
    if (misplacedName !== undefined)
      return `${misplacedName} is not ${description}; check the name and the kind`;
  }
  return undefined;
}

function explainUncheckedInvariant(
  { invariant }: EventPattern,
  events: readonly TimelineEvent[],
): string | undefined {
  if (invariant === "clusterRecovers" || invariant === "proxyFindsLeader") {
    return `${invariant} is only checked by \`leaderlab sim\`; expect a \`state\` instead`;
  }
  if (invariant !== "proxyReachesLeader") return undefined;
  const hasEvent = (kind: TimelineEvent["kind"]) => events.some((event) => event.kind === kind);
  return hasEvent("proxyStarted") && hasEvent("invoiceAdded")
    ? undefined
    : "no request went through the proxy; set `proxy: true` and `invoices`";
}

function explainMissingLock(
  pattern: EventPattern,
  events: readonly TimelineEvent[],
): string | undefined {
  if (pattern.kind !== "lockLost") return undefined;
  const wasAcquired = events.some(
    (event) =>
      event.kind === "etcdAnswered" &&
      event.request === "lock" &&
      event.code === "OK" &&
      (["client", "key"] as const).every(
        (field) => (pattern[field] ?? event[field]) === event[field],
      ),
  );
  return wasAcquired ? undefined : "the lock was never acquired; check the names, and await it";
}

function explainImpossibleWindow(
  { window, nodes }: EventPattern,
  events: readonly TimelineEvent[],
): string | undefined {
  const startedNodes = new Set(
    events.flatMap((event) => (event.kind === "nodeStarted" ? event.node : [])),
  );
  if (window === "overlap" && startedNodes.size < 2)
    return "an overlap takes two nodes; start another one";
  if (!Array.isArray(nodes)) return undefined;
  if (window === "noLeader" && nodes.length > 0) return "noLeader has no nodes; remove `nodes`";
  if (window === "overlap" && new Set(nodes).size < 2)
    return "`nodes` must list every node of the overlap";
  if (window === "leaderWithoutKey" && nodes.length !== 1)
    return "`nodes` must list exactly one node";
  return undefined;
}

/** Checks that a call was made and, if the pattern is about its result, that it had one. */
function explainMissingCall(
  pattern: EventPattern,
  events: readonly TimelineEvent[],
): string | undefined {
  if (pattern.kind !== "callEnded") return undefined;
  const hasEvent = (kind: "callSent" | "callEnded") =>
    events.some(
      (event) =>
        event.kind === kind &&
        (["node", "method", "call"] as const).every(
          (field) => (pattern[field] ?? event[field]) === event[field],
        ),
    );
  if (!hasEvent("callSent"))
    return "no matching call was made; check the names, or add a `call` step";
  const isAboutResult = "code" in pattern || "message" in pattern;
  return isAboutResult && !hasEvent("callEnded")
    ? "the run ended before the call did; await its callEnded event"
    : undefined;
}

/** Checks that a client sent a request that could have led to the event. */
function explainMissingRequest(
  pattern: EventPattern,
  events: readonly TimelineEvent[],
): string | undefined {
  const request = Object.hasOwn(clientRequests, pattern.kind)
    ? clientRequests[pattern.kind]
    : undefined;
  if (request === undefined) return undefined;
  const wasSent = events.some(
    (event) =>
      event.kind === "etcdAsked" &&
      request.test(event.request) &&
      (["client", "key", "request", "member"] as const).every(
        (field) => (pattern[field] ?? event[field]) === event[field],
      ),
  );
  return wasSent
    ? undefined
    : "no client sent a matching request; check the names, or add an `etcd` step";
}

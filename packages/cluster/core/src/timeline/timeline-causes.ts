/** The event fields that the rules use. Fields that an event's kind lacks are undefined. */
interface EventFields {
  readonly kind: string;
  readonly seq: number;
  readonly node?: string;
  readonly lease?: string;
  readonly state?: string;
  readonly from?: string | null;
  readonly to?: string | null;
  readonly fault?: string;
  readonly spec?: FaultTarget;
  readonly call?: number;
  readonly owner?: string;
  readonly process?: string;
  readonly removedBy?: string;
  readonly killedBy?: string;
}

/** The target of a fault: a node or a link. */
interface FaultTarget {
  readonly kind: string;
  readonly node?: string;
  readonly link?: string;
}

/** The latest relevant events of one node process. */
interface NodeHistory {
  started?: EventFields;
  /** The latest start, election or state change. */
  lastProgress?: EventFields;
  campaigning?: EventFields;
  /** The latest kill, stop, pause or link fault, any of which can prevent lease renewal. */
  problem?: EventFields;
  /** The deletion of the node's election key. */
  keyDeleted?: EventFields;
  shutdown?: EventFields;
  paused?: EventFields;
}

/**
 * Limits the number of tracked nodes, since external clients can write election keys with arbitrary
 * names.
 */
const maxNodes = 20_000;

type Rule = (event: EventFields, history: History) => EventFields | undefined;

/**
 * The history that the rules consult. Its size is bounded by the number of nodes and active faults.
 */
interface History {
  readonly nodes: Map<string, NodeHistory>;
  /**
   * The process that owns each lease, for as long as its key exists. A restarted node counts as a
   * new process.
   */
  readonly leases: Map<string, NodeHistory>;
  readonly faults: Map<string, EventFields>;
  /** The latest key deletion of any node. */
  keyDeleted?: EventFields | undefined;
  /** The latest problem of the most recent leader. */
  leaderProblem?: EventFields | undefined;
  leader?: string | undefined;
  etcdStopped?: EventFields | undefined;
  /** The latest problem of an etcd member or peer link. */
  memberProblem?: EventFields | undefined;
  /** Client requests to etcd that are still awaiting a response. */
  readonly calls: Map<number, EventFields>;
  /** The latest step that removed election keys. */
  keyRemoval?: EventFields | undefined;
  /** Calls to nodes that are still awaiting their first result. */
  readonly nodeCalls: Map<number, EventFields>;
  /** The latest fault injected or undone on one of the proxy's links. */
  proxyProblem?: EventFields | undefined;
  /**
   * The fault injected by the previous event, if any. Its effect is recorded immediately
   * afterwards.
   */
  injected?: EventFields | undefined;
  last?: EventFields | undefined;
}

const lastProgress: Rule = ({ node }, history) => getNode(history, node).lastProgress;

const lostLeadership: Rule = ({ node }, history) => {
  const { keyDeleted, problem } = getNode(history, node);
  return keyDeleted ?? latest(problem, history.etcdStopped, history.memberProblem);
};

/** The rule that finds the cause of each kind of event. Kinds that have no cause are omitted. */
const rules: { readonly [kind: string]: Rule } = {
  campaigning: ({ node }, history) => getNode(history, node).started,
  queued: ({ node }, history) => getNode(history, node).campaigning,
  state: lastProgress,
  walletCreated: lastProgress,
  elected: ({ node }, history) => {
    const { campaigning } = getNode(history, node);
    const { keyDeleted, leaderProblem } = history;
    // A key that was deleted before this node queued is not the cause.
    return (
      latest(ifAfter(keyDeleted, campaigning), ifAfter(leaderProblem, campaigning)) ?? campaigning
    );
  },
  paused: ({ node }, { injected }) => (injected?.spec?.node === node ? injected : undefined),
  resumed: ({ node }, history) => getNode(history, node).paused,
  killed: (event, history) => {
    if (event.killedBy !== undefined) return lostLeadership(event, history);
    return history.injected?.spec?.node === event.node ? history.injected : undefined;
  },
  etcdStopped: (_event, { injected }) =>
    injected?.spec?.kind === "etcdDown" ? injected : undefined,
  etcdStarted: (_event, { etcdStopped }) => etcdStopped,
  faultUndone: ({ fault = "" }, { faults }) => faults.get(fault),
  leaseExpired: (event, history) => {
    const { problem, campaigning } = getLeaseOwner(event, history);
    if (event.removedBy === undefined)
      return latest(problem, history.etcdStopped, history.memberProblem);
    if (event.removedBy === "watchdog") return problem;
    // An outside client leaves no event, so the latest step may have removed another key.
    const step = ifAfter(history.keyRemoval, campaigning);
    return (step?.owner ?? event.node) === event.node ? step : undefined;
  },
  callEnded: ({ call = 0 }, { nodeCalls }) => nodeCalls.get(call),
  memberStopped: (_event, { injected }) => injected,
  memberPaused: (_event, { injected }) => injected,
  memberFollows: (_event, { memberProblem }) => memberProblem,
  etcdAnswered: ({ call = 0 }, { calls }) => calls.get(call),
  leadershipLost: lostLeadership,
  fenced: ({ node }, history) => getNode(history, node).keyDeleted,
  deposedWrite: ({ node }, history) => getNode(history, node).keyDeleted,
  resigned: ({ node }, history) =>
    getNode(history, node).shutdown ?? getNode(history, node).lastProgress,
  exited: ({ node }, history) =>
    getNode(history, node).shutdown ?? getNode(history, node).lastProgress,
  failover: ({ to }, history) => getNode(history, to ?? "").lastProgress,
  proxyTurned: ({ from, to }, history) => {
    if (typeof to === "string")
      return latest(getNode(history, to).lastProgress, history.proxyProblem);
    const { lastProgress: last, problem, keyDeleted, shutdown } = getNode(history, from ?? "");
    return latest(problem, keyDeleted, shutdown, history.keyDeleted, history.proxyProblem) ?? last;
  },
  windowOpened: (_event, { last }) => last,
  windowClosed: (_event, { last }) => last,
  violation: (_event, { last }) => last,
};

/**
 * Finds the cause of each event, by rules alone, so that every reader of a timeline gets the same result:
 *
 *     killed ──► leaseExpired ──► elected ──► state LOCKED … SERVER_ACTIVE ──► failover
 *     paused ──► leaseExpired ──► leadershipLost ──► exited
 *     stopping ──► resigned ──► elected
 */
export class CauseTracker {
  readonly #history: History = {
    nodes: new Map(),
    leases: new Map(),
    faults: new Map(),
    calls: new Map(),
    nodeCalls: new Map(),
  };

  /**
   * Returns the sequence number of the event's cause, or undefined if it has none. Must be called
   * once per event, in order.
   */
  next(next: { readonly kind: string; readonly seq: number }): number | undefined {
    const event: EventFields = next;
    const cause = Object.hasOwn(rules, event.kind)
      ? rules[event.kind]?.(event, this.#history)
      : undefined;
    updateHistory(event, this.#history);
    return cause?.seq;
  }
}

/** An event with its cause. */
interface CausedEvent {
  readonly seq: number;
  readonly cause?: number;
}

/**
 * Returns the chain of causes of `event`, starting with the event itself. The chain ends at a cause
 * that is no longer in `events`.
 */
export function causesOf<Event extends CausedEvent>(
  events: readonly Event[],
  event: Event,
): Event[] {
  const chain = [event];
  const firstSeq = events[0]?.seq ?? 1;
  for (let { cause } = event; cause !== undefined;) {
    const found = events[cause - firstSeq];
    if (found === undefined) break;
    chain.push(found);
    cause = found.cause;
  }
  return chain;
}

function updateHistory(event: EventFields, history: History): void {
  if (event.kind === "faultInjected") recordFault(event, history);
  else if (event.kind === "faultUndone") recordFaultUndone(event, history);
  else if (event.kind === "etcdStopped") history.etcdStopped = event;
  else if (event.kind === "etcdAsked") history.calls.set(event.call ?? 0, event);
  else if (event.kind === "etcdAnswered") history.calls.delete(event.call ?? 0);
  else if (event.kind === "callSent") history.nodeCalls.set(event.call ?? 0, event);
  else if (event.kind === "callEnded") history.nodeCalls.delete(event.call ?? 0);
  else if (event.owner !== undefined || event.process === "etcd") history.keyRemoval = event;
  else if (["memberStopped", "memberPaused", "etcdPaused"].includes(event.kind)) {
    history.memberProblem = event;
  } else if (event.node !== undefined) recordNodeEvent(event, event.node, history);
  if (event.kind !== "faultInjected") history.injected = undefined;
  if (!["windowOpened", "windowClosed", "violation"].includes(event.kind)) history.last = event;
}

function recordFault(event: EventFields, history: History): void {
  history.faults.set(event.fault ?? "", event);
  history.injected = event;
  const { node, link } = event.spec ?? {};
  const from = node ?? link?.split(":")[0];
  if (link !== undefined && isProxyLink(link)) history.proxyProblem = event;
  if (link?.includes(":etcd-")) history.memberProblem = event;
  if (from === "proxy") return;
  const affectedNodes = from === "*" ? [...history.nodes.keys()] : from === undefined ? [] : [from];
  for (const name of affectedNodes) recordProblem(event, name, history);
}

function recordFaultUndone(event: EventFields, history: History): void {
  const { link } = history.faults.get(event.fault ?? "")?.spec ?? {};
  if (link !== undefined && isProxyLink(link)) history.proxyProblem = event;
  history.faults.delete(event.fault ?? "");
}

function isProxyLink(link: string): boolean {
  return link.startsWith("proxy:") || link.startsWith("*:");
}

function recordProblem(event: EventFields, name: string, history: History): void {
  getNode(history, name).problem = event;
  if (history.leader === name) history.leaderProblem = event;
}

function recordNodeEvent(event: EventFields, name: string, history: History): void {
  const node = getNode(history, name);
  switch (event.kind) {
    case "nodeStarted":
      history.nodes.set(name, { started: event, lastProgress: event });
      return;
    case "campaigning":
      node.campaigning = event;
      history.leases.set(event.lease ?? "", node);
      return;
    case "elected":
      node.lastProgress = event;
      history.leader = name;
      history.leaderProblem = undefined;
      return;
    case "state":
      node.lastProgress = event;
      return;
    case "leaseExpired":
    case "resigned": {
      const owner = getLeaseOwner(event, history);
      history.keyDeleted = event;
      owner.keyDeleted = event;
      history.leases.delete(event.lease ?? owner.campaigning?.lease ?? "");
      return;
    }
    case "stopping":
    case "leadershipLost":
    case "fenced":
      node.shutdown = event;
      recordProblem(event, name, history);
      return;
    case "paused":
    case "killed":
    case "exited":
      if (event.kind === "paused") node.paused = event;
      recordProblem(event, name, history);
      return;
    default:
  }
}

function getNode({ nodes }: History, name = ""): NodeHistory {
  const existing = nodes.get(name);
  if (existing !== undefined) return existing;
  const nodeHistory: NodeHistory = {};
  if (nodes.size < maxNodes) nodes.set(name, nodeHistory);
  return nodeHistory;
}

function getLeaseOwner({ node, lease = "" }: EventFields, history: History): NodeHistory {
  return history.leases.get(lease) ?? getNode(history, node);
}

function ifAfter(
  event: EventFields | undefined,
  other: EventFields | undefined,
): EventFields | undefined {
  return event !== undefined && event.seq > (other?.seq ?? 0) ? event : undefined;
}

function latest(...events: readonly (EventFields | undefined)[]): EventFields | undefined {
  return events.reduce(
    (found, event) => ((event?.seq ?? 0) > (found?.seq ?? 0) ? event : found),
    undefined,
  );
}

/** An event as the rules see it: fields that a kind does not have are undefined. */
interface ReceivedChanges {
  readonly kind: string;
  readonly seq: number;
  readonly node?: string;
  readonly lease?: string;
  readonly state?: string;
  readonly from?: string | null;
  readonly to?: string | null;
  readonly fault?: string;
  readonly spec?: FaultFacts;
  readonly call?: number;
}

/** What a fault affects: a node, or a link from one. */
interface FaultFacts {
  readonly kind: string;
  readonly node?: string;
  readonly link?: string;
}

/** What the rules remember of one process of a node. Each is the latest event of its kind. */
interface NodeMemory {
  started?: ReceivedChanges;
  /** Its progress: start, election, states. */
  lastProgress?: ReceivedChanges;
  campaigning?: ReceivedChanges;
  /** What ends it or prevents it from renewing its lease: a kill, a stop, a pause, a fault on its link. */
  problem?: ReceivedChanges;
  /** Its key was deleted. */
  keyGone?: ReceivedChanges;
  ending?: ReceivedChanges;
  paused?: ReceivedChanges;
}

type Rule = (event: ReceivedChanges, memory: Memory) => ReceivedChanges | undefined;

/** What the rules remember. Everything is bounded by the number of nodes and active faults. */
interface Memory {
  readonly nodes: Map<string, NodeMemory>;
  /** The process that each lease belongs to, while its key exists: a restarted node has a new one. */
  readonly leases: Map<string, NodeMemory>;
  readonly faults: Map<string, ReceivedChanges>;
  /** The last deleted key, of any node. */
  keyGone?: ReceivedChanges | undefined;
  /** What happened to the last leader. */
  leaderProblem?: ReceivedChanges | undefined;
  leader?: string | undefined;
  etcdStopped?: ReceivedChanges | undefined;
  /** What happened last to a member of etcd, or to a link between two. */
  memberProblem?: ReceivedChanges | undefined;
  /** What clients have asked of etcd, until it is answered. */
  readonly calls: Map<number, ReceivedChanges>;
  /** The last fault, or its end, on a link of the proxy. */
  proxyProblem?: ReceivedChanges | undefined;
  /** A fault that was just injected: its effect is reported right after it. */
  injected?: ReceivedChanges | undefined;
  last?: ReceivedChanges | undefined;
}

const lastProgress: Rule = ({ node }, memory) => memoryOf(memory, node).lastProgress;

/** The cause of each kind of event. Kinds without a cause, such as a requested kill, are missing. */
const rules: { readonly [kind: string]: Rule } = {
  campaigning: ({ node }, memory) => memoryOf(memory, node).started,
  queued: ({ node }, memory) => memoryOf(memory, node).campaigning,
  state: lastProgress,
  walletCreated: lastProgress,
  elected: ({ node }, memory) => {
    const { campaigning } = memoryOf(memory, node);
    const { keyGone, leaderProblem } = memory;
    // A key that was deleted before this node queued is not the cause.
    return latest(after(keyGone, campaigning), after(leaderProblem, campaigning)) ?? campaigning;
  },
  paused: ({ node }, { injected }) => (injected?.spec?.node === node ? injected : undefined),
  resumed: ({ node }, memory) => memoryOf(memory, node).paused,
  killed: ({ node }, { injected }) => (injected?.spec?.node === node ? injected : undefined),
  etcdStopped: (_event, { injected }) =>
    injected?.spec?.kind === "etcdDown" ? injected : undefined,
  etcdStarted: (_event, { etcdStopped }) => etcdStopped,
  faultUndone: ({ fault = "" }, { faults }) => faults.get(fault),
  leaseExpired: (event, memory) =>
    latest(lifeOf(event, memory).problem, memory.etcdStopped, memory.memberProblem),
  memberStopped: (_event, { injected }) => injected,
  memberPaused: (_event, { injected }) => injected,
  memberFollows: (_event, { memberProblem }) => memberProblem,
  etcdAnswered: ({ call = 0 }, { calls }) => calls.get(call),
  leadershipLost: ({ node }, memory) => {
    const { keyGone, problem } = memoryOf(memory, node);
    return keyGone ?? latest(problem, memory.etcdStopped, memory.memberProblem);
  },
  deposedWrite: ({ node }, memory) => memoryOf(memory, node).keyGone,
  resigned: ({ node }, memory) =>
    memoryOf(memory, node).ending ?? memoryOf(memory, node).lastProgress,
  exited: ({ node }, memory) =>
    memoryOf(memory, node).ending ?? memoryOf(memory, node).lastProgress,
  failover: ({ to }, memory) => memoryOf(memory, to ?? "").lastProgress,
  proxyTurned: ({ from, to }, memory) => {
    if (typeof to === "string")
      return latest(memoryOf(memory, to).lastProgress, memory.proxyProblem);
    const { lastProgress: last, problem: why, keyGone, ending } = memoryOf(memory, from ?? "");
    return latest(why, keyGone, ending, memory.keyGone, memory.proxyProblem) ?? last;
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
export class Causes {
  readonly #memory: Memory = {
    nodes: new Map(),
    leases: new Map(),
    faults: new Map(),
    calls: new Map(),
  };

  /**
   * The sequence number of the event's cause; undefined without a cause. Must be called once for each event, in
   * order.
   */
  next(happening: { readonly kind: string; readonly seq: number }): number | undefined {
    const event: ReceivedChanges = happening;
    const cause = Object.hasOwn(rules, event.kind)
      ? rules[event.kind]?.(event, this.#memory)
      : undefined;
    remember(event, this.#memory);
    return cause?.seq;
  }
}

/** An event with its cause. */
interface Linked {
  readonly seq: number;
  readonly cause?: number;
}

/**
 * The chain of causes of an event, starting with the event itself. Ends where the timeline no longer contains the
 * cause.
 */
export function causesOf<Event extends Linked>(events: readonly Event[], event: Event): Event[] {
  const chain = [event];
  const first = events[0]?.seq ?? 1;
  for (let { cause } = event; cause !== undefined; ) {
    const found = events[cause - first];
    if (found === undefined) break;
    chain.push(found);
    cause = found.cause;
  }
  return chain;
}

function remember(event: ReceivedChanges, memory: Memory): void {
  if (event.kind === "faultInjected") injected(event, memory);
  else if (event.kind === "faultUndone") undone(event, memory);
  else if (event.kind === "etcdStopped") memory.etcdStopped = event;
  else if (event.kind === "etcdAsked") memory.calls.set(event.call ?? 0, event);
  else if (event.kind === "etcdAnswered") memory.calls.delete(event.call ?? 0);
  else if (event.kind === "memberStopped" || event.kind === "memberPaused") {
    memory.memberProblem = event;
  } else if (event.node !== undefined) rememberNode(event, event.node, memory);
  if (event.kind !== "faultInjected") memory.injected = undefined;
  if (!["windowOpened", "windowClosed", "violation"].includes(event.kind)) memory.last = event;
}

function injected(event: ReceivedChanges, memory: Memory): void {
  memory.faults.set(event.fault ?? "", event);
  memory.injected = event;
  const { node, link } = event.spec ?? {};
  const from = node ?? link?.split(":")[0];
  if (link !== undefined && isOfProxy(link)) memory.proxyProblem = event;
  if (link?.includes(":etcd-")) memory.memberProblem = event;
  if (from === "proxy") return;
  const affected = from === "*" ? [...memory.nodes.keys()] : from === undefined ? [] : [from];
  for (const name of affected) problem(event, name, memory);
}

function undone(event: ReceivedChanges, memory: Memory): void {
  const { link } = memory.faults.get(event.fault ?? "")?.spec ?? {};
  if (link !== undefined && isOfProxy(link)) memory.proxyProblem = event;
  memory.faults.delete(event.fault ?? "");
}

function isOfProxy(link: string): boolean {
  return link.startsWith("proxy:") || link.startsWith("*:");
}

function problem(event: ReceivedChanges, name: string, memory: Memory): void {
  memoryOf(memory, name).problem = event;
  if (memory.leader === name) memory.leaderProblem = event;
}

function rememberNode(event: ReceivedChanges, name: string, memory: Memory): void {
  const node = memoryOf(memory, name);
  switch (event.kind) {
    case "nodeStarted":
      memory.nodes.set(name, { started: event, lastProgress: event });
      return;
    case "campaigning":
      node.campaigning = event;
      memory.leases.set(event.lease ?? "", node);
      return;
    case "elected":
      node.lastProgress = event;
      memory.leader = name;
      memory.leaderProblem = undefined;
      return;
    case "state":
      node.lastProgress = event;
      return;
    case "leaseExpired":
    case "resigned": {
      const life = lifeOf(event, memory);
      memory.keyGone = event;
      life.keyGone = event;
      memory.leases.delete(event.lease ?? life.campaigning?.lease ?? "");
      return;
    }
    case "stopping":
    case "leadershipLost":
      node.ending = event;
      problem(event, name, memory);
      return;
    case "paused":
    case "killed":
    case "exited":
      if (event.kind === "paused") node.paused = event;
      problem(event, name, memory);
      return;
    default:
  }
}

function memoryOf({ nodes }: Memory, name = ""): NodeMemory {
  const known = nodes.get(name);
  if (known !== undefined) return known;
  const fresh: NodeMemory = {};
  nodes.set(name, fresh);
  return fresh;
}

function lifeOf({ node, lease = "" }: ReceivedChanges, memory: Memory): NodeMemory {
  return memory.leases.get(lease) ?? memoryOf(memory, node);
}

function after(
  event: ReceivedChanges | undefined,
  other: ReceivedChanges | undefined,
): ReceivedChanges | undefined {
  return event !== undefined && event.seq > (other?.seq ?? 0) ? event : undefined;
}

function latest(...events: readonly (ReceivedChanges | undefined)[]): ReceivedChanges | undefined {
  return events.reduce(
    (found, event) => ((event?.seq ?? 0) > (found?.seq ?? 0) ? event : found),
    undefined,
  );
}

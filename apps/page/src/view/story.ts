import {
  type ClusterState,
  eventWords,
  formatSatoshis,
  isPartitioned,
  isShuttingDown,
  type Outage,
  type TimelineEvent,
  viewMembers,
} from "@leaderlab/cluster-core/state";
import type { FaultSpec } from "@leaderlab/cluster-faults";
import { formatDuration } from "./format-time.ts";
import { displayName } from "./money-view.ts";
import { actsAsLeader, type NodeView, servesWithoutElection, viewNodes } from "./node-view.ts";
import { requestSpan } from "./request-span.ts";

/** One line of the "What happened" list, describing an event that affects leadership. */
export interface StoryLine {
  readonly event: TimelineEvent;
  readonly caption: string;
  /** Whether the user caused it directly. */
  readonly isAction: boolean;
  readonly isProblem: boolean;
}

/**
 * Describes an event, or returns undefined if it does not affect leadership. `state` is the state
 * after the event, and `before` the state before it.
 */
export function storyLine(
  event: TimelineEvent,
  state: ClusterState,
  before = state,
): StoryLine | undefined {
  const description = describe(event, state, before);
  if (description === undefined) return undefined;
  const [caption, kind] = description;
  return { event, caption, isAction: kind === "action", isProblem: kind === "problem" };
}

type Description = readonly [caption: string, kind?: "action" | "problem"];

function describe(
  event: TimelineEvent,
  state: ClusterState,
  before: ClusterState,
): Description | undefined {
  if ("client" in event) return describeClient(event);
  const { cause } = event;
  switch (event.kind) {
    case "killed":
      return event.killedBy === undefined
        ? [`${event.node} was killed`, "action"]
        : [`${event.node} was killed by its watchdog: ${event.reason}`];
    case "stopping":
      return [`${event.node} was stopped`, "action"];
    case "paused":
      return [`${event.node} was frozen`, "action"];
    case "resumed":
      return [`${event.node} was unfrozen`, "action"];
    case "nodeStarted":
      return cause === undefined ? [`${event.node} started`, "action"] : [`${event.node} started`];
    case "faultInjected":
      // etcd's stop comes first, and already has a line.
      if (event.spec.kind === "etcdDown" && !before.isEtcdRunning) return undefined;
      return [describeFault(event.spec), "action"];
    case "faultUndone":
      return describeHealing(before.faults.find(({ id }) => id === event.fault)?.spec);
    case "callEnded":
      return event.code === "OK"
        ? [`${event.node} answered ${event.method}`]
        : [`${event.method} failed on ${event.node}: ${event.message ?? event.code}`, "problem"];
    case "memberPaused":
      return [`${event.member} was frozen`, "action"];
    case "memberResumed":
      return [`${event.member} was unfrozen`, "action"];
    case "memberStarted":
      return [`${event.member} started`];
    case "memberFollows":
      return event.leader === event.member
        ? [`${event.member} was elected etcd leader`]
        : undefined;
    case "leaseExpired":
      return describeKeyLoss(event.node, event.removedBy);
    case "elected":
      return [`${event.node} won the election`];
    case "state":
      if (event.state !== "SERVER_ACTIVE") return undefined;
      return viewNodes(state).filter(actsAsLeader).length > 1
        ? [`Split brain: ${event.node} also became leader`, "problem"]
        : [
            `${event.node} began serving${state.nodes.some(servesWithoutElection) ? "" : " as leader"}`,
          ];
    case "leadershipLost":
      return [
        `${event.node} ${describeFailedCheck(event.node, state)} and began shutting down`,
        "problem",
      ];
    case "deposedWrite":
      return [`${event.node} wrote to the database without a key`, "problem"];
    case "fenced":
      return [`The fence refused ${event.node}, which began shutting down`];
    case "notSimulated":
      return [`Not simulated on ${event.node}: ${event.message}`, "problem"];
    case "exited":
      return [`${event.node} exited`];
    default:
      return describeServer(event, before) ?? describeMoney(event, state);
  }
}

/** Describes a step that acts on etcd, Postgres or bitcoind, in the terminal's words. */
function describeServer(event: TimelineEvent, before: ClusterState): Description | undefined {
  if (event.kind === "postgresStarted" && before.isPostgresRunning === false)
    return ["Postgres is back", "action"];
  if (event.kind === "etcdStopped") return ["etcd went down", "action"];
  // Stopping etcd stops each of its members, which is still one action.
  if (event.kind === "memberStopped" && before.isEtcdRunning)
    return [`${event.member} went down`, "action"];
  if (event.kind === "bitcoindStopped") return ["bitcoind went down", "action"];
  if (event.kind === "bitcoindStarted") return ["bitcoind is back up", "action"];
  if (event.kind === "etcdStarted" && event.cause !== undefined)
    return ["etcd is back up", "action"];
  if (!/^(adminAction|wiped|(etcd|postgres)(Stopped|Paused|Resumed))$/.test(event.kind))
    return undefined;
  const { words } = eventWords(event, describeFault, formatDuration);
  return [words.replace(/^(?!etcd)./, (letter) => letter.toUpperCase()), "action"];
}

function describeLabAction(event: Extract<TimelineEvent, { kind: "labAction" }>): Description {
  const caption = event.description.replace(/^./, (letter) => letter.toUpperCase());
  return event.category === "fault" ? [caption, "action"] : [caption];
}

function describeClient(event: TimelineEvent): Description | undefined {
  switch (event.kind) {
    case "etcdAsked":
      return [`${event.client} ${requestSpan(event)?.caption}`, "action"];
    case "etcdAnswered":
      return event.code === "OK"
        ? [`${event.client} ${requestSpan(event)?.caption}`]
        : [`${event.client} got an error: ${event.message}`, "problem"];
    case "clientPaused":
      return [`${event.client} was frozen`, "action"];
    case "clientResumed":
      return [`${event.client} was unfrozen`, "action"];
    case "clientKilled":
      return [`${event.client} was killed`, "action"];
    default:
      return undefined;
  }
}

function describeMoney(event: TimelineEvent, state: ClusterState): Description | undefined {
  switch (event.kind) {
    case "labAction":
      return describeLabAction(event);
    case "paymentSent":
      return [
        `${formatSatoshis(event.satoshis)} sat sent from ${displayName(event.from, state)} to ${displayName(event.to, state)}`,
      ];
    case "paymentEnded":
      return event.isSettled ? ["The payment settled"] : ["The payment failed", "problem"];
    case "channelClosed":
      return [
        `A channel was ${event.isForced ? "force-closed" : "closed"} by ${displayName(event.by, state)}`,
        "problem",
      ];
    default:
      return undefined;
  }
}

/**
 * Explains why a leader's health check failed. A node only learns that it has been deposed if etcd
 * responds.
 */
function describeFailedCheck(name: string, state: ClusterState): string {
  if (!state.isEtcdRunning || isPartitioned(state, name)) return "couldn't reach etcd";
  const { member, hasLostKey } = state.nodes.find((node) => node.name === name) ?? {};
  const { appearance = "leads" } = viewMembers(state).find((view) => view.name === member) ?? {};
  if (appearance !== "leads" && appearance !== "follows") return `got no response from ${member}`;
  const isLossConfirmed = hasLostKey && state.faults.length === 0;
  return isLossConfirmed ? "learned that it was deposed" : "failed its leader check";
}

/**
 * Describes the first failure of an outage. The line gets the time at which the invoice was requested, not
 * the time at which the client timed out.
 */
export function outageLine({ first, failedMs }: Outage, state: ClusterState): StoryLine {
  const target = first.target === "proxy" ? state.proxyTarget : first.target;
  const node = viewNodes(state).find(({ name }) => name === target);
  const caption = `First failure${describeCause(node, state)}`;
  return { event: { ...first, atMs: failedMs }, caption, isAction: false, isProblem: true };
}

function describeCause(node: NodeView | undefined, state: ClusterState): string {
  if (node === undefined) return ": no node is available";
  if (node.appearance === "dead") return `: ${node.name} is down`;
  if (node.appearance === "frozen") return `: ${node.name} is frozen`;
  if (state.nodes.some((item) => item.name === node.name && isShuttingDown(item)))
    return `: ${node.name} is shutting down`;
  if (!actsAsLeader(node)) return `: ${node.name} isn't the leader`;
  // A node that serves without a lease has no election, and no etcd.
  const usesEtcd = state.nodes.some(({ lease }) => lease !== null);
  return node.isPartitioned || (usesEtcd && !state.isEtcdRunning)
    ? `: ${node.name} is cut off from etcd`
    : `: invoices are failing on ${node.name}`;
}

/** Describes the invoice that ends an outage. */
export function recoveryLine(event: TimelineEvent): StoryLine {
  const caption = "Downtime ended: an invoice succeeded";
  return { event, caption, isAction: false, isProblem: false };
}

/** Describes a fault for display. */
export function describeFault(spec: FaultSpec): string {
  if (spec.kind === "etcdDown") return "etcd went down";
  if (spec.kind === "rpcDelay") return `etcd responses delayed by ${formatDelay(spec.delayMs)}`;
  if (spec.kind === "rpcError") return `etcd is rejecting ${spec.method} (${spec.code})`;
  if (spec.kind === "lndError")
    return `${spec.node ?? "lnd"} was made to fail ${spec.method}${spec.code ? ` with ${spec.code}` : ""}`;
  if (spec.kind === "clockDrift" && spec.skewMs) {
    return `${spec.node}'s clock jumped ${spec.skewMs > 0 ? "ahead" : "back"}`;
  }
  if (spec.kind === "tableLock") return "A Postgres table was locked";
  if ("node" in spec) return `${spec.node}: ${spec.kind}`;
  const [from = "", to = ""] = spec.link.split(":");
  const link = from === "*" ? `on all links to ${to}` : `between ${from} and ${to}`;
  switch (spec.kind) {
    case "blackhole":
      if (from !== "*") return `${from} partitioned from ${to}`;
      return to === "etcd"
        ? "All clients partitioned from etcd"
        : `${to} partitioned from its peers`;
    case "reset":
      return `Connections reset ${link}`;
    case "latency":
      return `${formatDelay(spec.latencyMs)} of latency added ${link}`;
    case "bandwidth":
      return `Bandwidth limited to ${spec.bytesPerSecond} bytes/s ${link}`;
    case "dropKeepAlives":
      return `Keep-alives dropped ${link}`;
    case "dropWatchEvents":
      return `Watch events dropped ${link}`;
    default:
      return `Fault ${spec.kind} ${link}`;
  }
}

function formatDelay(ms: number): string {
  return ms < 1000 ? `${ms} ms` : formatDuration(ms);
}

const healingCaptions: Partial<Record<FaultSpec["kind"], string>> = {
  blackhole: "Partition healed",
  tableLock: "Table lock released",
  latency: "Latency removed",
  rpcDelay: "Latency removed",
  bandwidth: "Bandwidth limit removed",
};

function describeKeyLoss(node: string, removedBy: string | undefined): Description {
  if (removedBy === "watchdog") return [`${node}'s watchdog revoked its lease`];
  if (removedBy === "revokeLease")
    return [`${node}'s lease was revoked; etcd deleted its key`, "problem"];
  return removedBy === undefined
    ? [`${node}'s lease expired; etcd deleted its key`, "problem"]
    : [`${node} lost its election key`, "problem"];
}

function describeHealing(spec: FaultSpec | undefined): Description | undefined {
  // etcd's start has its own line.
  if (spec?.kind === "etcdDown") return undefined;
  return [(spec && healingCaptions[spec.kind]) ?? "Fault removed", "action"];
}

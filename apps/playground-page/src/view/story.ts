import {
  type ClusterState,
  type FaultSpec,
  formatSatoshis,
  type Outage,
  type TimelineEvent,
} from "@leaderlab/cluster/state";
import { formatDuration } from "./format-time.ts";
import { viewMembers } from "./member-view.ts";
import { displayName } from "./money-view.ts";
import { actsAsLeader, isPartitioned, type NodeView, viewNodes } from "./node-view.ts";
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
 * after the event.
 */
export function storyLine(event: TimelineEvent, state: ClusterState): StoryLine | undefined {
  const description = describe(event, state);
  if (description === undefined) return undefined;
  const [caption, kind] = description;
  return { event, caption, isAction: kind === "action", isProblem: kind === "problem" };
}

type Description = readonly [caption: string, kind?: "action" | "problem"];

function describe(event: TimelineEvent, state: ClusterState): Description | undefined {
  const { cause } = event;
  switch (event.kind) {
    case "killed":
      return [`${event.node} is killed`, "action"];
    case "stopping":
      return [`${event.node} is stopped`, "action"];
    case "paused":
      return [`${event.node} is frozen`, "action"];
    case "resumed":
      return [`${event.node} wakes up`, "action"];
    case "nodeStarted":
      return cause === undefined ? [`${event.node} starts`, "action"] : [`${event.node} starts`];
    case "faultInjected":
      return [describeFault(event.spec), "action"];
    case "faultUndone":
      return ["That is repaired", "action"];
    case "memberStopped":
      return [`${event.member} is down`, "action"];
    case "memberPaused":
      return [`${event.member} is frozen`, "action"];
    case "memberResumed":
      return [`${event.member} wakes up`, "action"];
    case "memberStarted":
      return [`${event.member} starts`];
    case "memberFollows":
      return event.leader === event.member
        ? [`The members elect ${event.member}: it leads etcd`]
        : undefined;
    case "etcdAsked":
      return [`${event.client} ${requestSpan(event)?.caption}`, "action"];
    case "etcdAnswered":
      return event.code === "OK"
        ? [`${event.client} ${requestSpan(event)?.caption}`]
        : [`${event.client} gets an error: ${event.message}`, "problem"];
    case "clientPaused":
      return [`${event.client} is frozen`, "action"];
    case "clientResumed":
      return [`${event.client} wakes up`, "action"];
    case "clientKilled":
      return [`${event.client} is killed`, "action"];
    case "leaseExpired":
      return [`${event.node}'s lease ends, and etcd deletes its key`, "problem"];
    case "elected":
      return [`${event.node}'s key is first: it is elected`];
    case "state":
      if (event.state !== "SERVER_ACTIVE") return undefined;
      return viewNodes(state).filter(actsAsLeader).length > 1
        ? [`${event.node} leads too: two leaders`, "problem"]
        : [`${event.node} is up and leads`];
    case "leadershipLost":
      return [
        `${event.node} ${describeFailedCheck(event.node, state)}, and begins to stop`,
        "problem",
      ];
    case "exited":
      return [`${event.node} ends`];
    default:
      return describeMoney(event);
  }
}

function describeMoney(event: TimelineEvent): Description | undefined {
  switch (event.kind) {
    case "paymentSent":
      return [
        `${formatSatoshis(event.satoshis)} sat leave ${displayName(event.from)} for ${displayName(event.to)}`,
      ];
    case "paymentEnded":
      return event.isSettled ? ["The payment is settled"] : ["The payment fails", "problem"];
    case "channelClosed":
      return [
        `A channel is ${event.isForced ? "force-closed" : "closed"} by ${displayName(event.by)}`,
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
  if (!state.isEtcdRunning || isPartitioned(state, name)) return "cannot reach etcd";
  const { member, hasLostKey } = state.nodes.find((node) => node.name === name) ?? {};
  const { appearance = "leads" } = viewMembers(state).find((view) => view.name === member) ?? {};
  if (appearance !== "leads" && appearance !== "follows") return `gets no answer from ${member}`;
  const isLossConfirmed = hasLostKey && state.faults.length === 0;
  return isLossConfirmed ? "learns that it no longer leads" : "cannot confirm that it leads";
}

/**
 * Describes the start of an outage. The line gets the time at which the invoice was requested, not
 * the time at which the client timed out.
 */
export function outageLine({ first, failedMs }: Outage, state: ClusterState): StoryLine {
  const target = first.target === "proxy" ? state.proxyTarget : first.target;
  const node = viewNodes(state).find(({ name }) => name === target);
  const caption = `The first invoice ${first.hungMs === undefined ? "fails" : "hangs"}${describeCause(node, state)}`;
  return { event: { ...first, atMs: failedMs }, caption, isAction: false, isProblem: true };
}

function describeCause(node: NodeView | undefined, { isEtcdRunning }: ClusterState): string {
  if (node === undefined) return ": there is no node to take it";
  if (node.appearance === "dead") return `: ${node.name} is down`;
  if (node.appearance === "frozen") return `: ${node.name} is frozen`;
  if (!actsAsLeader(node)) return `: ${node.name} does not lead`;
  return node.isPartitioned || !isEtcdRunning
    ? `: ${node.name} cannot save it in etcd`
    : ` on ${node.name}`;
}

/** Describes the invoice that ends an outage. */
export function recoveryLine(event: TimelineEvent, { fromMs }: Outage): StoryLine {
  const caption = `An invoice gets through again, after ${formatDuration(event.atMs - fromMs)}`;
  return { event, caption, isAction: false, isProblem: false };
}

/** Describes a fault for display. */
export function describeFault(spec: FaultSpec): string {
  if (spec.kind === "etcdDown") return "etcd stops";
  if (spec.kind === "rpcDelay") return `etcd answers ${formatDuration(spec.delayMs)} late`;
  if (spec.kind === "rpcError") return `etcd refuses ${spec.method} (${spec.code})`;
  if (spec.kind === "clockDrift" && spec.skewMs) {
    return `${spec.node}'s clock jumps ${spec.skewMs > 0 ? "ahead" : "back"}`;
  }
  if ("node" in spec) return `${spec.node}: ${spec.kind}`;
  const [from = "", to = ""] = spec.link.split(":");
  if (from === "*" && spec.kind === "blackhole" && to !== "etcd") {
    return `${to} is cut off from the other members`;
  }
  const link = from === "*" ? `Every link to ${to}` : `The link ${from} – ${to}`;
  switch (spec.kind) {
    case "blackhole":
      return `${link} is cut`;
    case "reset":
      return `${link} resets its connections`;
    case "latency":
      return `${link} is ${formatDuration(spec.latencyMs)} late`;
    case "bandwidth":
      return `${link} carries ${spec.bytesPerSecond} bytes/s`;
    case "dropKeepAlives":
      return `${link} loses keep-alives`;
    case "dropWatchEvents":
      return `${link} loses watch events`;
    default:
      return `${link}: ${spec.kind}`;
  }
}

import type { FaultSpec } from "@leaderlab/cluster-faults";
import type { WalletState } from "@leaderlab/lnd-node";
import type { NodeStatus } from "../node-status.ts";
import type { MemberEvent, TimelineEvent } from "../timeline-event.ts";
import type { WindowName } from "../window-table.ts";
import { type ChannelBalances, nextChannels } from "./ledger-events.ts";
import { type MemberState, nextMembers } from "./member-state.ts";

/** A node at one moment. */
export interface NodeState {
  readonly name: string;
  readonly status: NodeStatus;
  /** The wallet state, or null if the process is not running. */
  readonly state: WalletState | null;
  /** Whether the node is running and has won the election. Its key may already have expired. */
  readonly isElected: boolean;
  readonly isPaused: boolean;
  /** The etcd member that the node connects to. Undefined with a single-member etcd. */
  readonly member?: string;
  /** The lease of its last process's campaign, in hexadecimal. */
  readonly lease: string | null;
  /** Whether the key of that campaign was deleted, as when its lease expired or was revoked. */
  readonly hasLostKey?: boolean;
  /** Whether its last process failed a leader check, which shuts lnd down. */
  readonly hasFailedCheck?: boolean;
  /** The outcome of a write that the node attempted after it was deposed. */
  readonly lateWrite?: "landed" | "refused" | undefined;
  /** Why its watchdog killed its last process, if it did. */
  readonly watchdogReason?: string | undefined;
  /** The exit code and message of the node's last process. */
  readonly exit: { readonly code: number; readonly message?: string } | null;
}

/** A key in the election at one moment. */
export interface KeyState {
  readonly lease: string;
  readonly node: string;
}

/** An active fault at one moment. */
export interface FaultState {
  readonly id: string;
  readonly spec: FaultSpec;
  readonly sinceMs: number;
}

/** A window that is open at one moment, such as a period without a leader. See `WindowName`. */
export interface WindowState {
  readonly window: WindowName;
  readonly nodes: readonly string[];
  readonly sinceMs: number;
}

/** An in-flight payment. */
export interface PaymentState {
  readonly payment: string;
  readonly from: string;
  readonly to: string;
  readonly satoshis: number;
}

/** A cluster's state at one moment, derived from its events. */
export interface ClusterState {
  /** The sequence number of the last event applied, or 0 if there is none. */
  readonly seq: number;
  /** The nodes, in order of first appearance. */
  readonly nodes: readonly NodeState[];
  /** The election keys, oldest first. The first key belongs to the leader. */
  readonly queue: readonly KeyState[];
  /** Whether the timeline has `queued` events. Recordings before simulation revision 3 do not. */
  readonly hasQueuedEvents: boolean;
  /** Whether etcd, or any of its members, is running. */
  readonly isEtcdRunning: boolean;
  /** Whether Postgres answers. Undefined unless the nodes keep their data there. */
  readonly isPostgresRunning?: boolean;
  /** Whether a lab's bitcoind is stopped. Undefined until it first stops. */
  readonly isBitcoindDown?: boolean;
  /** The node that opened the database last, which is the one that a fence admits. */
  readonly databaseOpenedBy?: string;
  /** The etcd members. Empty for a single-member etcd. */
  readonly members: readonly MemberState[];
  readonly faults: readonly FaultState[];
  readonly windows: readonly WindowState[];
  /** The node that the proxy routes to, or null if there is none. Undefined without a proxy. */
  readonly proxyTarget: string | null | undefined;
  /** The nodes whose readiness probe passes. Undefined if there are no probes. */
  readonly ready: readonly string[] | undefined;
  /** The in-flight payments, oldest first. */
  readonly payments: readonly PaymentState[];
  /** The channels that are not closed, the oldest first. */
  readonly channels: readonly ChannelBalances[];
}

/** Returns the state before the first event, with the given nodes stopped. */
export function initialState(nodes: readonly string[] = []): ClusterState {
  return {
    seq: 0,
    nodes: nodes.map(stoppedNode),
    queue: [],
    hasQueuedEvents: false,
    isEtcdRunning: false,
    members: [],
    faults: [],
    windows: [],
    proxyTarget: undefined,
    ready: undefined,
    payments: [],
    channels: [],
  };
}

/** Returns the state after applying `event`. */
export function nextState(before: ClusterState, event: TimelineEvent): ClusterState {
  return { ...before, ...getChanges(before, event), seq: event.seq };
}

/** Returns the node's one-based position in the election queue, or 0 if it has no key. */
export function placeOf({ lease }: NodeState, { queue }: ClusterState): number {
  return queue.findIndex((key) => key.lease === lease) + 1;
}

/** Returns the fields that `event` changes. */
function getChanges(before: ClusterState, event: TimelineEvent): Partial<ClusterState> {
  const { faults, queue, windows } = before;
  switch (event.kind) {
    case "etcdStarted":
      return { isEtcdRunning: true };
    case "etcdStopped":
      return { isEtcdRunning: false };
    case "postgresStarted":
    case "postgresResumed":
      return { isPostgresRunning: true };
    case "postgresStopped":
    case "postgresPaused":
      return { isPostgresRunning: false };
    case "bitcoindStopped":
    case "bitcoindStarted":
      return { isBitcoindDown: event.kind === "bitcoindStopped" };
    case "memberStarted":
    case "memberStopped":
    case "memberPaused":
    case "memberResumed":
    case "memberFollows":
      return getMemberChanges(before, event);
    case "faultInjected": {
      const { fault: id, spec, atMs: sinceMs } = event;
      return { faults: [...faults, { id, spec, sinceMs }] };
    }
    case "faultUndone":
      return { faults: faults.filter(({ id }) => id !== event.fault) };
    case "proxyStarted":
      return { proxyTarget: null };
    case "proxyTurned":
      return { proxyTarget: event.to };
    case "readinessChanged": {
      const others = (before.ready ?? []).filter((name) => name !== event.node);
      return { ready: event.isReady ? [...others, event.node] : others };
    }
    case "windowOpened": {
      const { window, nodes, atMs: sinceMs } = event;
      return { windows: [...windows, { window, nodes, sinceMs }] };
    }
    case "windowClosed":
      return { windows: windows.filter((open) => !isSameWindow(open, event)) };
    case "leaseExpired":
      return {
        queue: queue.filter(({ lease }) => lease !== event.lease),
        nodes: before.nodes.map((node) =>
          node.lease === event.lease ? { ...node, hasLostKey: true } : node,
        ),
      };
    case "queued": {
      const { lease, node } = event;
      const others = queue.filter((key) => key.lease !== lease);
      return { queue: [...others, { lease, node }], hasQueuedEvents: true };
    }
    case "campaigning": {
      const { lease, node } = event;
      const nodes = changeNode(before, node, { lease, hasLostKey: false });
      // Old recordings have no `queued` events, so add the key here.
      return before.hasQueuedEvents ? { nodes } : { nodes, queue: [...queue, { lease, node }] };
    }
    case "resigned": {
      const node = before.nodes.find(({ name }) => name === event.node);
      return { queue: queue.filter(({ lease }) => lease !== node?.lease) };
    }
    default:
      return "node" in event ? getProcessChanges(before, event) : getLedgerChanges(before, event);
  }
}

function getMemberChanges(before: ClusterState, event: MemberEvent): Partial<ClusterState> {
  const members = nextMembers(before.members, event);
  // `etcdStopped` precedes the stops of the members, so only a start can bring etcd back.
  const mayRun = before.isEtcdRunning || event.kind === "memberStarted";
  return { members, isEtcdRunning: mayRun && members.some(({ isRunning }) => isRunning) };
}

function getLedgerChanges(before: ClusterState, event: TimelineEvent): Partial<ClusterState> {
  switch (event.kind) {
    case "paymentSent": {
      const { payment, from, to, satoshis } = event;
      return { payments: [...before.payments, { payment, from, to, satoshis }] };
    }
    case "paymentEnded":
      return { payments: before.payments.filter(({ payment }) => payment !== event.payment) };
    case "channelOpened":
    case "channelChanged":
      return { channels: nextChannels(before.channels, event) };
    default:
      return {};
  }
}

/** Returns the changes caused by an event of a node's process. */
function getProcessChanges(
  before: ClusterState,
  event: Extract<TimelineEvent, { readonly node: string }>,
): Partial<ClusterState> {
  const change = (changes: Partial<NodeState>) => ({
    nodes: changeNode(before, event.node, changes),
  });
  const { state, status, lateWrite, watchdogReason } =
    before.nodes.find(({ name }) => name === event.node) ?? {};
  switch (event.kind) {
    case "nodeStarted": {
      const { member } = event;
      const started = {
        status: "running",
        state: state ?? "WAITING_TO_START",
        exit: null,
        hasLostKey: false,
        hasFailedCheck: false,
        ...(lateWrite && { lateWrite: undefined }),
        ...(watchdogReason && { watchdogReason: undefined }),
        // A key that the previous process left behind does not belong to the new one.
        ...(!state && { lease: null }),
      } as const;
      return change({ ...started, ...(member !== undefined && { member }) });
    }
    case "elected":
      return change({ isElected: true, lease: event.lease });
    case "state": {
      // lnd leaves WAITING_TO_START once it has opened its database.
      const hasOpened = state === "WAITING_TO_START" && event.state !== state;
      return {
        ...change({ state: event.state, status: "running" }),
        ...(hasOpened && { databaseOpenedBy: event.node }),
      };
    }
    case "deposedWrite":
      return change({ lateWrite: "landed" });
    case "fenced":
      return change({ lateWrite: "refused" });
    case "paused":
      return change({ isPaused: true });
    case "resumed":
      return change({ isPaused: false });
    case "leadershipLost":
      return change({ hasFailedCheck: true });
    case "stopping":
      return change({ status: "stopping" });
    case "killed":
      return change({
        ...notRunning,
        status: "killed",
        ...(event.killedBy && { watchdogReason: event.reason }),
      });
    case "exited": {
      const { code, message } = event;
      const wasStopping = status === "stopping";
      const exit = { code, ...(message !== undefined && { message }) };
      return change({ ...notRunning, status: wasStopping ? "stopped" : "exited", exit });
    }
    default:
      return {};
  }
}

/**
 * `leaderWithoutKey` windows are tracked per node. The other kinds have at most one open window.
 */
function isSameWindow(
  open: WindowState,
  closed: { readonly window: WindowName; readonly nodes: readonly string[] },
): boolean {
  if (open.window !== closed.window) return false;
  return open.window !== "leaderWithoutKey" || open.nodes[0] === closed.nodes[0];
}

const notRunning = { state: null, isElected: false, isPaused: false } as const;

function changeNode(
  { nodes }: ClusterState,
  name: string,
  changes: Partial<NodeState>,
): readonly NodeState[] {
  const index = nodes.findIndex((node) => node.name === name);
  if (index < 0) return [...nodes, { ...stoppedNode(name), ...changes }];
  return nodes.with(index, { ...(nodes[index] as NodeState), ...changes });
}

function stoppedNode(name: string): NodeState {
  return { name, ...notRunning, status: "stopped", lease: null, exit: null };
}

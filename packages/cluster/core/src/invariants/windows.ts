import type { Clock } from "@leaderlab/clock";
import type { Timeline } from "../timeline/timeline.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import type { ClosedWindow, WindowName } from "../timeline/window-table.ts";

interface OpenWindow {
  readonly window: WindowName;
  readonly nodes: Set<string>;
  readonly sinceMs: number;
}

/**
 * Tracks a cluster's windows: periods with two leaders, no leader, or a leader without an election
 * key. See `WindowName`.
 */
export interface WindowObserver {
  /** Returns the open windows, with their duration so far. */
  open(): readonly ClosedWindow[];
  /** Stops observing. Windows that are open stay open. */
  stop(): void;
}

interface ProcessState {
  /** The order in which the node first appeared on the timeline. */
  readonly order: number;
  isServing: boolean;
  isElected: boolean;
  isPaused: boolean;
  hasKey: boolean;
  lease: string;
}

/** Appends `windowOpened` and `windowClosed` events to the timeline as the nodes' states change. */
export function observeWindows(timeline: Timeline, clock: Clock): WindowObserver {
  const processes = new Map<string, ProcessState>();
  const open = new Map<string, OpenWindow>();
  const serving = new ServingNodes(processes);
  let hasServed = false;
  /** The node that the current event is about. */
  let changedNode = "";
  const setWindow = (
    key: string,
    window: WindowName,
    nodes: readonly string[],
    isActive: boolean,
  ) => {
    const existing = open.get(key);
    if (isActive && existing === undefined) {
      open.set(key, { window, nodes: new Set(nodes), sinceMs: clock.now() });
      timeline.append({ kind: "windowOpened", window, nodes: [...nodes] });
    } else if (isActive) {
      // Only the node that just changed can have joined the window.
      if (nodes.includes(changedNode)) existing?.nodes.add(changedNode);
    } else if (existing !== undefined) {
      open.delete(key);
      timeline.append({ kind: "windowClosed", ...toClosedWindow(existing) });
    }
  };
  const toClosedWindow = ({ window, nodes, sinceMs }: OpenWindow): ClosedWindow => {
    return { window, nodes: [...nodes], durationMs: Math.round(clock.now() - sinceMs) };
  };
  const stop = timeline.onEvent((event) => {
    if (!applyEvent(event, processes)) return;
    const { node } = event;
    changedNode = node;
    const process = processes.get(node);
    serving.update(node, process?.isServing === true && !process.isPaused);
    const { names } = serving;
    hasServed ||= names.length > 0;
    setWindow("overlap", "overlap", names, names.length > 1);
    setWindow("noLeader", "noLeader", [], hasServed && names.length === 0);
    const hasNoKey = process?.isElected === true && !process.hasKey;
    setWindow(`leader ${node}`, "leaderWithoutKey", [node], hasNoKey);
  });
  return { open: () => [...open.values()].map(toClosedWindow), stop };
}

/** The nodes that are currently serving, in order of first appearance. */
class ServingNodes {
  readonly names: string[] = [];
  readonly #processes: ReadonlyMap<string, ProcessState>;

  constructor(processes: ReadonlyMap<string, ProcessState>) {
    this.#processes = processes;
  }

  update(name: string, isServing: boolean): void {
    const index = this.names.indexOf(name);
    if (index >= 0 === isServing) return;
    if (isServing) {
      const next = this.names.findIndex((other) => this.#order(other) > this.#order(name));
      this.names.splice(next < 0 ? this.names.length : next, 0, name);
    } else this.names.splice(index, 1);
  }

  #order(name: string): number {
    return this.#processes.get(name)?.order ?? 0;
  }
}

/** Applies an event to `processes`. Returns true if it may have opened or closed a window. */
function applyEvent(
  event: TimelineEvent,
  processes: Map<string, ProcessState>,
): event is TimelineEvent & { readonly node: string } {
  if (!("node" in event)) return false;
  // For a key written by an external client, `node` holds the key's value instead of a node name.
  const isKeyEvent = event.kind === "queued" || event.kind === "leaseExpired";
  if (isKeyEvent && !processes.has(event.node)) return false;
  const process = processes.get(event.node) ?? newProcessState(processes.size);
  processes.set(event.node, process);
  switch (event.kind) {
    case "nodeStarted":
    case "killed":
    case "exited":
      processes.set(event.node, newProcessState(process.order));
      return true;
    case "campaigning":
      process.lease = event.lease;
      process.hasKey = true;
      return false;
    case "elected":
      process.isElected = true;
      return true;
    case "state":
      process.isServing = event.state === "SERVER_ACTIVE";
      return true;
    case "leaseExpired":
      if (event.lease !== process.lease) return false;
      process.hasKey = false;
      return true;
    default:
      return pauseOrResume(event.kind, process);
  }
}

function pauseOrResume(kind: string, process: ProcessState): boolean {
  if (kind !== "paused" && kind !== "resumed") return false;
  process.isPaused = kind === "paused";
  return true;
}

function newProcessState(order: number): ProcessState {
  return { order, isServing: false, isElected: false, isPaused: false, hasKey: false, lease: "" };
}

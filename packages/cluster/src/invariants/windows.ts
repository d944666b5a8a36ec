import type { Clock } from "@leaderlab/clock";
import type { Timeline } from "../timeline/timeline.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import type { ClosedWindow, WindowName } from "../timeline/window-table.ts";

interface OpenWindow {
  readonly window: WindowName;
  readonly nodes: Set<string>;
  readonly sinceMs: number;
}

/** Tracks the windows (see `WindowName`) of a cluster. */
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
  let changed = "";
  const setWindow = (
    key: string,
    window: WindowName,
    nodes: readonly string[],
    isOpen: boolean,
  ) => {
    const known = open.get(key);
    if (isOpen && known === undefined) {
      open.set(key, { window, nodes: new Set(nodes), sinceMs: clock.now() });
      timeline.append({ kind: "windowOpened", window, nodes: [...nodes] });
    } else if (isOpen) {
      // Only the node that just changed can have joined the window.
      if (nodes.includes(changed)) known?.nodes.add(changed);
    } else if (known !== undefined) {
      open.delete(key);
      timeline.append({ kind: "windowClosed", ...closeNow(known) });
    }
  };
  const closeNow = ({ window, nodes, sinceMs }: OpenWindow): ClosedWindow => {
    return { window, nodes: [...nodes], durationMs: Math.round(clock.now() - sinceMs) };
  };
  const stop = timeline.onEvent((event) => {
    if (!applyEvent(event, processes)) return;
    const { node } = event;
    changed = node;
    const process = processes.get(node);
    serving.update(node, process?.isServing === true && !process.isPaused);
    const { names } = serving;
    hasServed ||= names.length > 0;
    setWindow("overlap", "overlap", names, names.length > 1);
    setWindow("noLeader", "noLeader", [], hasServed && names.length === 0);
    const hasNoKey = process?.isElected === true && !process.hasKey;
    setWindow(`leader ${node}`, "leaderWithoutKey", [node], hasNoKey);
  });
  return { open: () => [...open.values()].map(closeNow), stop };
}

/** The nodes that are currently serving, in order of first appearance. */
class ServingNodes {
  readonly names: string[] = [];
  readonly #processes: ReadonlyMap<string, ProcessState>;

  constructor(processes: ReadonlyMap<string, ProcessState>) {
    this.#processes = processes;
  }

  update(name: string, isServing: boolean): void {
    const at = this.names.indexOf(name);
    if (at >= 0 === isServing) return;
    if (isServing) {
      const next = this.names.findIndex((other) => this.#order(other) > this.#order(name));
      this.names.splice(next < 0 ? this.names.length : next, 0, name);
    } else this.names.splice(at, 1);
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
  // These two also name the values of foreign keys, which are not nodes.
  if ((event.kind === "queued" || event.kind === "leaseExpired") && !processes.has(event.node))
    return false;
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

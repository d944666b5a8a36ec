import type { Clock } from "@leaderlab/clock";
import type { Timeline } from "../timeline/timeline.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import type { ClosedWindow, WindowName } from "../timeline/window-table.ts";

interface KeptWindow {
  readonly window: WindowName;
  readonly nodes: Set<string>;
  readonly sinceMs: number;
}

/** The current windows of a cluster. */
export interface WindowObserver {
  /** The open ones, with their duration so far. */
  open(): readonly ClosedWindow[];
  /** Stops observing; open windows then stay open. */
  stop(): void;
}

interface Life {
  /** Its node's place among all, in the order in which they first appeared. */
  readonly place: number;
  isServing: boolean;
  isElected: boolean;
  isPaused: boolean;
  hasKey: boolean;
  lease: string;
}

/** Reports on the timeline when a window opens and closes, with its duration. */
export function observeWindows(timeline: Timeline, clock: Clock): WindowObserver {
  const lives = new Map<string, Life>();
  const open = new Map<string, KeptWindow>();
  const serving = new ServingNodes(lives);
  let hasServed = false;
  /** The node of the last event. */
  let changed = "";
  const be = (key: string, window: WindowName, nodes: readonly string[], isOpen: boolean) => {
    const known = open.get(key);
    if (isOpen && known === undefined) {
      open.set(key, { window, nodes: new Set(nodes), sinceMs: clock.now() });
      timeline.append({ kind: "windowOpened", window, nodes: [...nodes] });
    } else if (isOpen) {
      // Only the last event's node can be new.
      if (nodes.includes(changed)) known?.nodes.add(changed);
    } else if (known !== undefined) {
      open.delete(key);
      timeline.append({ kind: "windowClosed", ...untilNow(known) });
    }
  };
  const untilNow = ({ window, nodes, sinceMs }: KeptWindow): ClosedWindow => {
    return { window, nodes: [...nodes], durationMs: Math.round(clock.now() - sinceMs) };
  };
  const stop = timeline.onEvent((event) => {
    if (!follow(event, lives)) return;
    const { node } = event;
    changed = node;
    const life = lives.get(node);
    serving.note(node, life?.isServing === true && !life.isPaused);
    const { names } = serving;
    hasServed ||= names.length > 0;
    be("overlap", "overlap", names, names.length > 1);
    be("noLeader", "noLeader", [], hasServed && names.length === 0);
    const hasNoKey = life?.isElected === true && !life.hasKey;
    be(`leader ${node}`, "leaderWithoutKey", [node], hasNoKey);
  });
  return { open: () => [...open.values()].map(untilNow), stop };
}

/** The nodes that serve, in the order in which nodes first appeared. */
class ServingNodes {
  readonly names: string[] = [];
  readonly #lives: ReadonlyMap<string, Life>;

  constructor(lives: ReadonlyMap<string, Life>) {
    this.#lives = lives;
  }

  note(name: string, isServing: boolean): void {
    const at = this.names.indexOf(name);
    if (at >= 0 === isServing) return;
    if (isServing) {
      const next = this.names.findIndex((other) => this.#place(other) > this.#place(name));
      this.names.splice(next < 0 ? this.names.length : next, 0, name);
    } else this.names.splice(at, 1);
  }

  #place(name: string): number {
    return this.#lives.get(name)?.place ?? 0;
  }
}

/** Whether the event changed a node's state. */
function follow(
  event: TimelineEvent,
  lives: Map<string, Life>,
): event is TimelineEvent & { readonly node: string } {
  if (!("node" in event)) return false;
  const life = lives.get(event.node) ?? newLife(lives.size);
  lives.set(event.node, life);
  switch (event.kind) {
    case "nodeStarted":
    case "killed":
    case "exited":
      lives.set(event.node, newLife(life.place));
      return true;
    case "campaigning":
      life.lease = event.lease;
      life.hasKey = true;
      return false;
    case "elected":
      life.isElected = true;
      return true;
    case "state":
      life.isServing = event.state === "SERVER_ACTIVE";
      return true;
    case "leaseExpired":
      if (event.lease !== life.lease) return false;
      life.hasKey = false;
      return true;
    default:
      return pauseOrResume(event.kind, life);
  }
}

function pauseOrResume(kind: string, life: Life): boolean {
  if (kind !== "paused" && kind !== "resumed") return false;
  life.isPaused = kind === "paused";
  return true;
}

function newLife(place: number): Life {
  return { place, isServing: false, isElected: false, isPaused: false, hasKey: false, lease: "" };
}

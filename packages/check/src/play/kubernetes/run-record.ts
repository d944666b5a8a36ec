import type { CheckContract, HeldState, Lane } from "../../model/check-report.ts";
import { expectedOf } from "../../model/deployment/expected-of.ts";
import { type LaneChange, LaneRecorder } from "../lane-recorder.ts";

/** The state of one node from a moment on. */
export interface NodeStateChange {
  readonly atMs: number;
  /** `down`: no process runs. */
  readonly state: HeldState | "down";
  readonly isReady: boolean;
  /** Whether the contract wants traffic to go to this node. */
  readonly isWanted: boolean;
}

/** How long each number of nodes was ready, or wanted. */
export interface DurationByCount {
  /** Total time in which more than one was. */
  readonly severalMs: number;
  /** Total time in which none was. */
  readonly noneMs: number;
}

/** Whether the contract wants traffic to go to a node in this state. */
export function isWanted(state: NodeStateChange["state"], contract: CheckContract): boolean {
  return state !== "down" && expectedOf("readiness", state, contract) === "yes";
}

/** The states of each node over time, as the moments of their changes. */
export class RunRecord {
  readonly #moments = new Map<string, NodeStateChange[]>();

  /** Records a node's state; has no effect when it is the same as before. */
  note(node: string, moment: NodeStateChange): void {
    const moments = this.#moments.get(node) ?? [];
    this.#moments.set(node, moments);
    const last = moments.at(-1);
    if (last?.state === moment.state && last.isReady === moment.isReady) return;
    if (last?.atMs === moment.atMs) moments.pop();
    moments.push(moment);
  }

  get nodes(): readonly string[] {
    return [...this.#moments.keys()];
  }

  moments(node: string): readonly NodeStateChange[] {
    return this.#moments.get(node) ?? [];
  }

  /** A node's state at a time. */
  at(node: string, atMs: number): NodeStateChange | undefined {
    return this.moments(node).findLast((moment) => moment.atMs <= atMs);
  }

  /** Within a period: how long several, and none, of the nodes were in a state. */
  spans(fromMs: number, toMs: number, isSo: (moment: NodeStateChange) => boolean): DurationByCount {
    const times = [
      ...new Set([fromMs, ...[...this.#moments.values()].flat().map(({ atMs }) => atMs), toMs]),
    ]
      .filter((ms) => ms >= fromMs && ms <= toMs)
      .toSorted((a, b) => a - b);
    let severalMs = 0;
    let noneMs = 0;
    for (const [index, ms] of times.entries()) {
      const spanMs = (times[index + 1] ?? ms) - ms;
      const count = this.nodes.filter((node) => {
        const moment = this.at(node, ms);
        return moment !== undefined && isSo(moment);
      }).length;
      if (count > 1) severalMs += spanMs;
      if (count === 0) noneMs += spanMs;
    }
    return { severalMs, noneMs };
  }

  /** Two lanes for each node: its state, and whether it was ready. Times count from `fromMs`. */
  lanes(fromMs: number, toMs: number): readonly Lane[] {
    const recorder = new LaneRecorder();
    for (const [node, moments] of this.#moments) {
      for (const moment of moments) {
        const { atMs, state, isWanted: wanted } = moment;
        const tone = state === "down" ? "down" : wanted ? "good" : "waiting";
        recorder.note(node, { atMs, label: state, tone });
        recorder.note(`${node} gets traffic`, { atMs, ...readiness(moment) });
      }
    }
    return recorder.lanes(fromMs, toMs);
  }
}

function readiness({
  state,
  isReady,
  isWanted: wanted,
}: NodeStateChange): Omit<LaneChange, "atMs"> {
  if (isReady) return { label: "ready", tone: wanted ? "good" : "bad" };
  if (state === "down") return { label: "", tone: "down" };
  return { label: "not ready", tone: wanted ? "bad" : "neutral" };
}

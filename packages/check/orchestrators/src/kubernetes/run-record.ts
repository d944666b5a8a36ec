import {
  type CheckContract,
  getExpectedResult,
  type HeldState,
  type Lane,
} from "@leaderlab/check-model";
import { type LaneChange, LaneRecorder } from "../common/lane-recorder.ts";

/** The state of one node from a point in time on. */
export interface NodeStateChange {
  readonly atMs: number;
  /** `down` means that no process is running. */
  readonly state: HeldState | "down";
  readonly isReady: boolean;
  /** Whether the node should get traffic according to the contract. */
  readonly shouldGetTraffic: boolean;
}

/** The total time for which a condition was true of more than one node, and of no node. */
export interface DurationByCount {
  readonly severalMs: number;
  readonly noneMs: number;
}

/** Returns whether a node in this state should get traffic according to the contract. */
export function shouldGetTraffic(
  state: NodeStateChange["state"],
  contract: CheckContract,
): boolean {
  return state !== "down" && getExpectedResult("readiness", state, contract) === "yes";
}

/** Records the state changes of each node. */
export class RunRecord {
  readonly #history = new Map<string, NodeStateChange[]>();

  note(node: string, change: NodeStateChange): void {
    const history = this.#history.get(node) ?? [];
    this.#history.set(node, history);
    const last = history.at(-1);
    if (last?.state === change.state && last.isReady === change.isReady) return;
    if (last?.atMs === change.atMs) history.pop();
    history.push(change);
  }

  get nodes(): readonly string[] {
    return [...this.#history.keys()];
  }

  history(node: string): readonly NodeStateChange[] {
    return this.#history.get(node) ?? [];
  }

  at(node: string, atMs: number): NodeStateChange | undefined {
    return this.history(node).findLast((change) => change.atMs <= atMs);
  }

  /** Measures how long `predicate` was true of several nodes, and of none, within a period. */
  spans(
    fromMs: number,
    toMs: number,
    predicate: (change: NodeStateChange) => boolean,
  ): DurationByCount {
    const changeTimes = [...this.#history.values()].flat().map(({ atMs }) => atMs);
    const times = [...new Set([fromMs, ...changeTimes, toMs])]
      .filter((ms) => ms >= fromMs && ms <= toMs)
      .toSorted((a, b) => a - b);
    let severalMs = 0;
    let noneMs = 0;
    for (const [index, ms] of times.entries()) {
      const spanMs = (times[index + 1] ?? ms) - ms;
      const count = this.nodes.filter((node) => {
        const change = this.at(node, ms);
        return change !== undefined && predicate(change);
      }).length;
      if (count > 1) severalMs += spanMs;
      if (count === 0) noneMs += spanMs;
    }
    return { severalMs, noneMs };
  }

  lanes(fromMs: number, toMs: number): readonly Lane[] {
    const recorder = new LaneRecorder();
    for (const [node, history] of this.#history) {
      for (const change of history) {
        const { atMs, state, shouldGetTraffic: isEligible } = change;
        const tone = state === "down" ? "down" : isEligible ? "good" : "waiting";
        recorder.note(node, { atMs, label: state, tone });
        recorder.note(`${node} gets traffic`, { atMs, ...readinessAppearance(change) });
      }
    }
    return recorder.lanes(fromMs, toMs);
  }
}

function readinessAppearance({
  state,
  isReady,
  shouldGetTraffic: isEligible,
}: NodeStateChange): Omit<LaneChange, "atMs"> {
  if (isReady) return { label: "ready", tone: isEligible ? "good" : "bad" };
  if (state === "down") return { label: "", tone: "down" };
  return { label: "not ready", tone: isEligible ? "bad" : "neutral" };
}

import type { Clock, Timer } from "@leaderlab/clock";
import { continuousWorkMs } from "../verdict/spans.ts";
import type { LiveHarness } from "./live-harness.ts";

/** Mirrors the copies' events onto the timeline, where a working copy appears as a serving node. */
export function followOnTimeline(
  harness: Pick<LiveHarness, "cluster" | "record" | "copies"> &
    Partial<Pick<LiveHarness, "timeline">>,
  clock: Clock,
): void {
  const { record, copies, timeline = harness.cluster.timeline } = harness;
  const workingCopies = new Set<string>();
  const idleTimers = new Map<string, Timer>();
  const setWorking = (node: string, isWorking: boolean) => {
    if (workingCopies.has(node) === isWorking) return;
    if (isWorking) workingCopies.add(node);
    else workingCopies.delete(node);
    timeline.append({
      kind: "state",
      node,
      state: isWorking ? "SERVER_ACTIVE" : "WAITING_TO_START",
    });
  };
  record.onEvent(({ kind, copy: node }) => {
    if (kind === "started") timeline.append({ kind: "nodeStarted", node });
    if (kind === "frozen") timeline.append({ kind: "paused", node });
    if (kind === "woken") timeline.append({ kind: "resumed", node });
    if (kind === "begins") setWorking(node, true);
    if (kind === "rests") setWorking(node, false);
    if (kind === "seen") {
      setWorking(node, true);
      idleTimers.get(node)?.cancel();
      idleTimers.set(
        node,
        clock.setTimer(continuousWorkMs, () => setWorking(node, false)),
      );
    }
    if (kind !== "ended") return;
    idleTimers.get(node)?.cancel();
    workingCopies.delete(node);
    const code = copies.find(({ name }) => name === node)?.lastExit?.code ?? null;
    timeline.append(code === null ? { kind: "killed", node } : { kind: "exited", node, code });
  });
}

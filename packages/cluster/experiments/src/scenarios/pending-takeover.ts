/** Finds the runs that end before a split brain could have begun. */
import {
  type ClusterState,
  initialState,
  isPartitioned,
  lacksQuorum,
  nextState,
  placeOf,
  type TimelineEvent,
  viewMembers,
} from "@leaderlab/cluster-core/state";
import { selectsEtcdLink } from "@leaderlab/cluster-faults";
import { isUpperBound } from "./judge-expectation.ts";
import type { Expectation } from "./scenario.ts";

type NodeState = ClusterState["nodes"][number];

/** A successor that does not serve this long after its election is stuck, rather than starting. */
const maxTakeoverMs = 30_000;
/** The windows and events that can occur only after a leader's lease has expired. */
const splitBrainWindows: readonly unknown[] = ["overlap", "leaderWithoutKey"];
const splitBrainEvents: readonly string[] = ["deposedWrite", "fenced", "violation"];

/** Explains why the run ended too early to rule out a split brain, if an expectation rules one out. */
export function findPendingTakeover(
  expectations: readonly Expectation[],
  events: readonly TimelineEvent[],
  endUnixMs: number,
): readonly string[] {
  if (!expectations.some(excludesSplitBrain)) return [];
  const state = events.reduce(nextState, initialState());
  const running = state.nodes.filter(({ status }) => status === "running" || status === "stopping");
  const isTakingOver = ({ name, isElected, isPaused, state: walletState }: NodeState) => {
    if (!isElected || isPaused || walletState === "SERVER_ACTIVE") return false;
    const election = events.findLast((event) => event.kind === "elected" && event.node === name);
    return endUnixMs - (election?.unixMs ?? 0) < maxTakeoverMs;
  };
  const successor = running.find(isTakingOver);
  return running.flatMap((node) => {
    if (!node.isElected || node.state !== "SERVER_ACTIVE") return [];
    if (placeOf(node, state) > 0) {
      return isLeaseRunningOut(node, state)
        ? `the run ended before the lease of ${node.name} could expire; wait for longer than the TTL, or end the fault`
        : [];
    }
    return successor === undefined
      ? []
      : `the run ended while ${successor.name} was taking over from ${node.name}; wait until it serves`;
  });
}

function excludesSplitBrain(expectation: Expectation): boolean {
  if ("window" in expectation)
    return splitBrainWindows.includes(expectation.window) && isUpperBound(expectation.lasts);
  if (!("never" in expectation)) return false;
  const { kind, window = "overlap" } = expectation.never;
  if (kind.startsWith("window")) return splitBrainWindows.includes(window);
  return splitBrainEvents.includes(kind);
}

/** Whether a node cannot renew its lease. No lease expires while all of etcd is down or has no quorum. */
function isLeaseRunningOut({ name, isPaused }: NodeState, state: ClusterState): boolean {
  const hasQuorum = viewMembers(state).some(({ appearance }) => appearance === "leads");
  if (!(state.members.length > 1 ? hasQuorum : state.isEtcdRunning)) return false;
  const dropsKeepAlives = state.faults.some(
    ({ spec }) => spec.kind === "dropKeepAlives" && selectsEtcdLink(spec.link, name),
  );
  return isPaused || dropsKeepAlives || isPartitioned(state, name) || lacksQuorum(state, name);
}

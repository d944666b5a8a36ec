import {
  type ClusterState,
  isPartitioned,
  type NodeState,
  placeOf,
  reachesEtcd,
  type StateHistory,
} from "@leaderlab/cluster-core/state";
import { type FaultSpec, selectsEtcdLink } from "@leaderlab/cluster-faults";
import { actsAsLeader, losesKeepAlives, servesWithoutElection, viewNodes } from "./node-view.ts";

/** Something that can keep a node from renewing its lease, and the lesson about it. */
interface Obstacle {
  readonly text: string;
  readonly lesson: string;
  readonly affects: (node: NodeState, state: ClusterState) => boolean;
}

const defaultLesson = "two-leaders";
const outageLesson = "three-leaders";

/** The most severe come first. */
const obstacles: readonly Obstacle[] = [
  { text: "a freeze", lesson: "frozen", affects: ({ isPaused }) => isPaused },
  {
    text: "a partition from etcd",
    lesson: defaultLesson,
    affects: ({ name }, state) => isPartitioned(state, name),
  },
  { text: "an etcd outage", lesson: outageLesson, affects: (_node, state) => !state.isEtcdRunning },
  {
    text: "a loss of contact with etcd's quorum",
    lesson: "its-etcd-answers",
    affects: ({ name }, state) => !reachesEtcd(state, name),
  },
  { text: "a loss of keep-alives", lesson: defaultLesson, affects: losesKeepAlives },
  {
    text: "a period of slow responses from etcd",
    lesson: defaultLesson,
    affects: hasSlowEtcd,
  },
];

/** Whether a fault slows down a node's link to etcd, or etcd itself. */
function hasSlowEtcd({ name }: NodeState, { faults }: ClusterState): boolean {
  const kinds: readonly FaultSpec["kind"][] = ["latency", "bandwidth", "rpcDelay"];
  const isOnPath = (link: string) => selectsEtcdLink(link, name) || link.includes(":etcd-");
  return faults.some(
    ({ spec }) => kinds.includes(spec.kind) && (!("link" in spec) || isOnPath(spec.link)),
  );
}

/** Says how several nodes came to act as leader, and names the lesson about that. */
export function explainSplitBrain(
  state: ClusterState,
  history: StateHistory,
): { readonly detail: string; readonly lesson: string } {
  const names = viewNodes(state)
    .filter(actsAsLeader)
    .map(({ name }) => name);
  const extras = state.nodes.filter(
    (node) => names.includes(node.name) && placeOf(node, state) !== 1,
  );
  if (extras.some(servesWithoutElection))
    return {
      detail: "Leader election is off, so nothing keeps a second node out.",
      lesson: "postgres-has-no-lock",
    };
  const queued = extras.find((node) => placeOf(node, state) > 1);
  if (queued !== undefined)
    return {
      detail: `${queued.name} took over although its key isn't first in line.`,
      lesson: "one-id",
    };
  const losses = extras.map((node) => findKeyLoss(node, history));
  const sentence = [...new Set(losses.map(({ when }) => when))]
    .map((when) => describeLosses(losses.filter((loss) => loss.when === when)))
    .join("; ");
  const reason = losses[0]?.when === "after an etcd outage" ? ` ${sessionRule}` : "";
  return { detail: `${sentence}.${reason}`, lesson: losses[0]?.lesson ?? defaultLesson };
}

const sessionRule = "lnd gives up its lease after one TTL without a reply.";

/** If every node is down, and some exited by themselves, says why and how to go on. */
export function explainExits({ nodes, isEtcdRunning }: ClusterState, history: StateHistory) {
  const exited = nodes.filter((node) => node.status === "exited" && node.hasFailedCheck);
  if (exited.length === 0 || nodes.some(({ state }) => state !== null)) return undefined;
  const losses = exited.map((node) => findKeyLoss(node, history));
  const { when, lesson } = losses[0] as KeyLoss;
  const who =
    exited.length === nodes.length ? "Each node" : exited.map(({ name }) => name).join(" and ");
  const cause =
    when && losses.every((loss) => loss.when === when) ? ` lost the lease ${when},` : "";
  const next = isEtcdRunning ? "a node" : "etcd and a node";
  return {
    detail: `${who}${cause} failed a leader check and exited. To recover, start ${next}.`,
    ...(cause !== "" && { lesson }),
  };
}

interface KeyLoss {
  readonly name: string;
  /** Such as `during a freeze`. Undefined if nothing was seen to hinder the lease's renewal. */
  readonly when: string | undefined;
  readonly wasStandby: boolean;
  readonly lesson: string;
}

/** Finds the last obstacle that a node met before its lease expired. */
function findKeyLoss({ name, lease }: NodeState, history: StateHistory): KeyLoss {
  const { events } = history;
  const findIndex = (kind: "campaigning" | "elected" | "leaseExpired") =>
    events.findLastIndex((event) => event.kind === kind && event.lease === lease);
  const [start, end] = [findIndex("campaigning"), findIndex("leaseExpired")];
  const wasStandby = end >= 0 && findIndex("elected") > end;
  const toLoss = (when?: string, lesson = defaultLesson) => ({
    name,
    when,
    wasStandby,
    lesson: wasStandby && lesson !== outageLesson ? "the-standby" : lesson,
  });
  if ("removedBy" in (events[end] ?? {})) return toLoss();
  for (let index = end; index > start; index--) {
    const mayEndObstacle = /^(resumed|faultUndone|etcdStarted|member)/.test(
      events[index]?.kind ?? "",
    );
    // Members that start one after another lack a quorum at first, which is still the same outage.
    const isMidStart = events[index - 1]?.kind === "memberStarted";
    if (index < end && (!mayEndObstacle || isMidStart)) continue;
    const state = history.after(index);
    const node = state.nodes.find((each) => each.name === name);
    const obstacle = node && obstacles.find(({ affects }) => affects(node, state));
    if (obstacle)
      return toLoss(`${index === end ? "during" : "after"} ${obstacle.text}`, obstacle.lesson);
  }
  return toLoss();
}

/** Describes nodes that lost their keys in the same way. */
function describeLosses(losses: readonly KeyLoss[]): string {
  const { name, when, wasStandby } = losses.at(-1) as KeyLoss;
  if (losses.length === 1) {
    const cause = when ? `failed to renew its lease ${when}` : "lost its place in line";
    return `${name} ${cause}, and ${wasStandby ? "took over" : "still leads"} without a key`;
  }
  const others = losses.slice(0, -1).map((loss) => loss.name);
  const names = others.length > 2 ? `${losses.length} nodes` : `${others.join(", ")} and ${name}`;
  const cause = when ? `failed to renew their leases ${when}` : "lost their places in line";
  return `${names} ${cause}, and lead without a key`;
}

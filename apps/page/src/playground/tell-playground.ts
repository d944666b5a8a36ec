import { leaderDefaults } from "@leaderlab/lnd-timing";
import type { Action } from "../run-link.ts";
import type { Headline } from "../view/headline.ts";
import { actsAsLeader, type DisplayedState, viewNodes } from "../view/node-view.ts";
import { describeSuccessor, describeThreat } from "../view/succession.ts";
import type { FailoverStory } from "./failover-story.ts";

/** A piece of a headline, with the number of the step that it tells, if any. */
export interface Clause {
  readonly text: string;
  readonly step?: number;
}

export interface PlaygroundFacts {
  /** The headline that describes the cluster's state, whatever led to it. */
  readonly status: Headline;
  readonly state: DisplayedState;
  readonly story: FailoverStory | undefined;
  readonly ttlMs: number;
  /** Whether nobody has broken anything yet. */
  readonly isUntouched: boolean;
  readonly isOffline: boolean;
  /** The last action, if it was taken on this page, and not in the terminal or by a script. */
  readonly lastAction: Action | undefined;
}

const counts = ["Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine"];
const verbs = {
  kill: ["killed", "killed"],
  stop: ["stopped", "stopped"],
  pause: ["froze", "frozen"],
  cut: ["partitioned", "partitioned"],
};

/** Says what a cluster of two or more nodes is, and what to try. */
export function introduceCluster(nodeCount: number): Headline {
  return {
    title: `${counts[nodeCount - 2] ?? nodeCount} lnd nodes share one wallet. Only one may be active.`,
    detail: "etcd decides which. Kill the leader, and watch a standby take over.",
    isProblem: false,
  };
}

/** Returns the playground's headline: the invitation, a failover from cause to effect, or the status. */
export function tellPlayground(facts: PlaygroundFacts): Headline & { clauses?: readonly Clause[] } {
  const { status, state, story } = facts;
  const leaders = viewNodes(state).filter(actsAsLeader);
  // The story of a failover would hide that none can follow.
  const isStuck = state.isPostgresRunning === false || state.nodes.every((node) => !node.state);
  if (facts.isOffline || isStuck || status.lesson !== undefined) return status;
  if (story === undefined) {
    const isCalm = leaders.length === 1 && !status.isProblem && state.payments.length === 0;
    return facts.isUntouched && isCalm && state.queue.length > 1
      ? introduceCluster(state.nodes.length)
      : status;
  }
  const successor = leaders.find(({ name }) => name === story.steps[2]?.node);
  if (story.steps[2] && successor?.appearance !== "leads") return status;
  const clauses = listClauses(story, facts.lastAction);
  const title = clauses.map(({ text }) => text).join("");
  return { title, clauses, detail: describeCost(story, facts), isProblem: false };
}

const keyLossClauses = {
  expired: "its lease expired",
  resigned: "it resigned",
  revoked: "its watchdog revoked its lease",
};

function listClauses({ fault, steps, keyLoss }: FailoverStory, action: Action | undefined) {
  const [{ node }, release, takeover] = steps;
  const [did, was] = verbs[fault];
  const isUsers = action?.verb === fault && action.on.split(":")[0] === node;
  const clauses: Clause[] = [
    { step: 1, text: isUsers ? `You ${did} ${node}` : `${node} was ${was}` },
  ];
  if (release) clauses.push({ text: ", so " }, { step: 2, text: keyLossClauses[keyLoss] });
  if (takeover) clauses.push({ text: " and " }, { step: 3, text: `${takeover.node} took over` });
  return [...clauses, { text: "." }];
}

function describeCost(
  { steps, failure, keyLoss }: FailoverStory,
  { state, ttlMs }: PlaygroundFacts,
): string {
  const [{ node }, release, takeover] = steps;
  const cost = failure ? `Downtime: ${failure.duration}${failure.isOver ? "" : " so far"}. ` : "";
  const isShuttingDown =
    !release && state.nodes.some(({ name, status }) => name === node && status === "stopping");
  if (isShuttingDown) return `${cost}${node} is shutting down.`;
  if (!takeover) return `${cost}${describeSuccessor(state)}`;
  const threat = describeThreat(state);
  if (threat !== undefined) return cost + threat;
  if (keyLoss === "resigned")
    return `${cost}${node} deleted its own key, so nobody had to wait for its lease.`;
  // A lease is renewed after each third of its TTL, so at least 60 s of the default are left.
  const isShorterThanDefault =
    keyLoss === "expired" &&
    failure?.isOver &&
    Math.max(ttlMs, failure.toMs - failure.failedMs) < 60_000;
  if (!isShorterThanDefault) return `${cost}${takeover.node} had the oldest remaining key.`;
  return `${cost}With lnd’s default lease of ${leaderDefaults.ttlSeconds}\u00a0s, it would be over a minute.`;
}

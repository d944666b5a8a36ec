import {
  type ClusterState,
  formatSatoshis,
  isShuttingDown,
  type MemberAppearance,
  type Outage,
  type StateHistory,
  viewMembers,
} from "@leaderlab/cluster-core/state";
import { formatDuration } from "./format-time.ts";
import { displayName } from "./money-view.ts";
import {
  actsAsLeader,
  type DisplayedState,
  losesKeepAlives,
  type NodeView,
  servesWithoutElection,
  staysLocked,
  viewNodes,
} from "./node-view.ts";
import { explainExits, explainSplitBrain } from "./split-brain.ts";
import { describeNextInLine, describeSuccessor, describeThreat } from "./succession.ts";

/** The status line at the top of the page: who leads, and what that means. */
export interface Headline {
  /**
   * The main sentence. It never contains a running timer, because screen readers announce every
   * change.
   */
  readonly title: string;
  readonly detail: string;
  readonly isProblem: boolean;
  /** The lesson that explains a split brain, or why every node is down. */
  readonly lesson?: string;
}

/** Builds the headline for a point in time. */
export function buildHeadline(
  state: DisplayedState,
  atMs: number,
  history: StateHistory,
): Headline {
  const headline = describeService(state, atMs, history);
  if (state.isPostgresRunning === false) return blamePostgres(headline, state, atMs);
  if (!state.isBitcoindDown) return headline;
  const title = "bitcoind is stopped.";
  if (headline.isProblem) return { ...headline, detail: `${title} ${headline.detail}`.trimEnd() };
  return { title, detail: "Your node cannot pay or use its coins.", isProblem: true };
}

/** Puts a lost Postgres first while one node leads, and otherwise adds it to what is wrong. */
function blamePostgres(headline: Headline, state: DisplayedState, atMs: number): Headline {
  const title = "Postgres is not answering.";
  const [leader, ...others] = viewNodes(state).filter(actsAsLeader);
  if (leader === undefined || others.length > 0)
    return { ...headline, detail: `${title} ${headline.detail}`.trimEnd(), isProblem: true };
  const effect = `${leader.name} cannot read or write its data.`;
  const downtime = state.outage ? `${describeDowntime(state.outage, atMs)} ` : "";
  return { title, detail: downtime + effect, isProblem: true };
}

/** If the first dry run already failed, the outage began at some time before anyone measured it. */
function describeDowntime({ fromMs, failedMs, first }: Outage, atMs: number): string {
  const isLowerBound = first.isDryRun === true && fromMs === failedMs;
  return `Downtime: ${isLowerBound ? "at least " : ""}${formatDuration(atMs - fromMs)} so far.`;
}

function describeService(state: DisplayedState, atMs: number, history: StateHistory): Headline {
  const nodes = viewNodes(state);
  // Until the first event arrives, nothing is known about the cluster.
  if (nodes.length === 0 && state.isEtcdRunning) return noNodesHeadline;
  const actingLeaders = nodes.filter(actsAsLeader);
  const downtime = state.outage && describeDowntime(state.outage, atMs);
  if (actingLeaders.length > 1)
    return { ...describeLeaders(actingLeaders, state), ...explainSplitBrain(state, history) };
  const [leader] = actingLeaders;
  const locked = nodes.find((node) => staysLocked(node, state));
  if (leader === undefined && locked !== undefined) return describeLocked(locked, downtime);
  const isFailing = leader !== undefined && state.failingNodes?.includes(leader.name) === true;
  if (state.isStandalone && nodes[0] !== undefined && (leader === undefined || isFailing)) {
    const { name } = nodes[0];
    const title = leader ? `Invoices are failing on ${name}.` : `${name} isn't serving.`;
    return { title, detail: downtime ?? "", isProblem: true };
  }
  if (leader === undefined) return describeNoLeader(state, atMs, history);
  const { name } = leader;
  if (state.nodes.some((node) => node.name === name && isShuttingDown(node)))
    return { title: `${name} is shutting down.`, detail: downtime ?? "", isProblem: true };
  if (leader.appearance === "keyless") {
    const detail = downtime ?? "Its key is gone, and it hasn't noticed.";
    return { title: `${name} is acting as leader without a key.`, detail, isProblem: true };
  }
  if (downtime !== undefined) return describeOutage(leader, isFailing, state, downtime);
  if (state.isStandalone || state.nodes.some(servesWithoutElection))
    return {
      title: `${name} is serving.`,
      detail: describePayments(state) ?? "",
      isProblem: false,
    };
  const detail =
    describeThreat(state) ??
    describeIsolation(leader, state) ??
    describePayments(state) ??
    describeNextInLine(state);
  return { title: `${name} is the leader.`, detail, isProblem: false };
}

function describeLocked({ name, queuePosition }: NodeView, downtime: string | undefined): Headline {
  return {
    title: queuePosition === 1 ? `${name} is elected, but locked.` : `${name} is locked.`,
    detail: `${downtime ?? ""} It serves once its wallet is unlocked.`.trimStart(),
    isProblem: downtime !== undefined,
  };
}

function describeLeaders(leaders: readonly NodeView[], { safeguards, outage }: DisplayedState) {
  const isFenced = safeguards?.fence === true;
  return { title: nameLeaders(leaders, isFenced), isProblem: !isFenced || outage !== undefined };
}

/** Says that several nodes act as leader. */
export function nameLeaders(leaders: readonly { name: string }[], isFenced: boolean): string {
  const count = leaders.length;
  if (isFenced) return `${count} nodes act as leader, but the fence lets only one write.`;
  return count === 2
    ? `Split brain: ${leaders.map(({ name }) => name).join(" and ")} are both acting as leader.`
    : `Split brain: ${count} leaders, one wallet.`;
}

/** Describes an outage during which one node leads, which need not be the one that fails. */
function describeOutage(
  { name }: NodeView,
  isFailing: boolean,
  { proxyTarget, ready, isStandalone }: DisplayedState,
  detail: string,
): Headline {
  if (isFailing) {
    return { title: `${name} is the leader, but invoices are failing.`, detail, isProblem: true };
  }
  const getsTraffic =
    proxyTarget === undefined ? (ready?.includes(name) ?? true) : proxyTarget === name;
  if (!getsTraffic) {
    return { title: `${name} is the leader, but gets no traffic.`, detail, isProblem: true };
  }
  const title = isStandalone ? `${name} is serving.` : `${name} is the leader.`;
  return { title, detail: "Waiting for an invoice to succeed.", isProblem: false };
}

const noNodesHeadline: Headline = {
  title: "etcd is running.",
  detail: "No programs are connected yet.",
  isProblem: false,
};

const memberProblems: Partial<Record<MemberAppearance, string>> = {
  cut: "is cut off from etcd's leader",
  dead: "is down",
  frozen: "is frozen",
};

/** Says what keeps the leader from renewing its lease, if anything does. */
function describeIsolation(leader: NodeView, state: ClusterState): string | undefined {
  if (leader.isPartitioned) return "But it is partitioned from etcd, so its lease is running out.";
  const member = viewMembers(state).find(({ name }) => name === leader.member);
  const problem = member && memberProblems[member.appearance];
  if (problem) return `But its etcd member ${problem}, so its lease is running out.`;
  return losesKeepAlives(leader, state)
    ? "But its keep-alives are being dropped, so its lease is running out."
    : undefined;
}

function describePayments(state: ClusterState): string | undefined {
  const [first] = state.payments;
  if (first === undefined) return undefined;
  const { satoshis, from, to } = first;
  return `${formatSatoshis(satoshis)} sat are in flight from ${displayName(from, state)} to ${displayName(to, state)}.`;
}

function describeNoLeader(state: DisplayedState, atMs: number, history: StateHistory): Headline {
  const { outage, windows } = state;
  const next = describeSuccessor(state);
  const noLeaderWindow = windows.find(({ window }) => window === "noLeader");
  if (noLeaderWindow === undefined)
    return { title: "No leader yet.", detail: next, isProblem: false };
  const durationText =
    outage === undefined
      ? `No leader for ${formatDuration(atMs - noLeaderWindow.sinceMs)}.`
      : describeDowntime(outage, atMs);
  const exits = explainExits(state, history);
  return {
    ...exits,
    title: "No leader: the service is down.",
    detail: `${durationText} ${exits?.detail ?? next}`,
    isProblem: true,
  };
}

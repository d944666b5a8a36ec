import {
  describeRole,
  findLastRequest,
  isShuttingDown,
  type NodeAppearance,
  type NodeState,
  roleNames,
} from "@leaderlab/cluster-core/state";
import { formatDuration } from "../../view/format-time.ts";
import { actsAsLeader, type NodeView } from "../../view/node-view.ts";
import type { LeaderCheckResult, ParticipantView } from "../mechanism-view.ts";
import {
  type DrawingInput,
  formatLeft,
  formatOffset,
  fractionLeft,
  hasEtcd,
  listStates,
  type Part,
} from "./drawing-input.ts";

/** One node, as the events and the trace describe it. */
export interface NodeFacts {
  readonly node: NodeState;
  readonly view: NodeView;
  readonly participant: ParticipantView | undefined;
}

/** A node's box. */
export interface NodeBox extends Part {
  readonly look: NodeAppearance;
  /** The lesson's note about this node. */
  readonly note: string | undefined;
}

const stateWords: Readonly<Record<NodeAppearance, readonly string[]>> = {
  leads: ["leader"],
  failing: ["leader", "failing"],
  keyless: ["keyless"],
  starting: ["takingOver"],
  waits: ["standby"],
  stranded: ["stranded"],
  runs: ["starting"],
  frozen: ["frozen"],
  dead: ["down"],
};

/** Describes a node's box. */
export function viewBox(facts: NodeFacts, input: DrawingInput): NodeBox {
  const { node, view, participant } = facts;
  const { shutdown } = participant ?? {};
  const isStopping =
    view.appearance !== "dead" &&
    (isShuttingDown(node) || (shutdown !== undefined && shutdown.endMs === undefined));
  const { state, isGuessing } = input;
  const { appearance: look, role } = describeRole(node, state, {
    isStopping,
    isFailing: !isGuessing && findLastRequest(node.name, input) === "failed",
    // What a member's fault means for its node would give away the answer.
    hasEtcd: (isGuessing && state.members.length > 0) || hasEtcd(node.name, input),
  });
  const isRestarted =
    input.shown.has("restart") &&
    input.events.filter((event) => event.kind === "nodeStarted" && event.node === node.name)
      .length > 1;
  return {
    shows: node.name,
    states: [
      ...stateWords[look],
      ...listStates({ shuttingDown: isStopping, restarted: isRestarted }),
    ],
    text: isRestarted && role === roleNames.waits ? `${role}, restarted` : role,
    isProblem: look === "keyless" || look === "failing" || look === "stranded",
    look,
    note: input.labels?.notes?.[node.name],
  };
}

/** Describes the state that lnd reports. A lesson hides it unless it is about states or probes. */
export function viewWallet({ node }: NodeFacts, input: DrawingInput): Part | undefined {
  if (!input.shown.has("wallet") || input.isGuessing || !node.state) return undefined;
  return { shows: `${node.name}.wallet`, states: [toCamelCase(node.state)], text: node.state };
}

function toCamelCase(constant: string): string {
  return constant.toLowerCase().replace(/_(.)/g, (_match, letter: string) => letter.toUpperCase());
}

/** Describes the client's own deadline. Undefined unless the lesson is about sessions. */
export function viewSession(
  { node, participant }: NodeFacts,
  input: DrawingInput,
): Part | undefined {
  if (input.mechanism === undefined || !input.shown.has("session")) return undefined;
  const shows = `${node.name}.session`;
  const session = participant?.session;
  if (session === undefined || session.state === "closed")
    return { shows, states: ["none"], text: "none", fraction: 0 };
  if (input.isGuessing) return { shows, states: [], text: `${formatLeft(session.totalMs)} TTL` };
  if (session.state === "dead")
    return { shows, states: ["dead"], text: "0 s: dead", isProblem: true, fraction: 0 };
  const text = `${formatLeft(session.leftMs)} left`;
  return { shows, states: ["alive"], text, fraction: fractionLeft(session) };
}

/** Describes the leader check. Undefined during the guess, and unless the lesson is about it. */
export function viewLeaderCheck(facts: NodeFacts, input: DrawingInput): Part | undefined {
  const check = facts.participant?.leaderCheck;
  if (check === undefined || input.isGuessing || !input.shown.has("leaderCheck")) return undefined;
  const shows = `${facts.node.name}.leaderCheck`;
  const { state, timer, last } = check;
  if (state === "off" || state === "failed") return { shows, ...viewIdleCheck(facts, input) };
  if (timer === undefined) return { shows, states: [], text: "Leader check: on" };
  const fraction = fractionLeft(timer);
  const left = formatLeft(timer.leftMs);
  if (state === "checking")
    return { shows, states: ["running"], text: `Leader check: times out in ${left}`, fraction };
  if (timer.leftMs === 0 && facts.node.isPaused)
    return { shows, states: ["overdue"], text: "Leader check: overdue", fraction };
  const electedMs = input.events.findLast(
    (event) => event.kind === "elected" && event.node === facts.node.name,
  )?.atMs;
  if (last === undefined || last.atMs < (electedMs ?? 0))
    return { shows, states: ["waiting"], text: `Next leader check in ${left}`, fraction };
  const hasPassed = last.outcome === "leader";
  return {
    shows,
    states: listStates({ waiting: true, passed: hasPassed }),
    text: `${describeResult(last, input)}; next in ${left}`,
    isProblem: !hasPassed,
    fraction,
  };
}

function viewIdleCheck({ view, participant }: NodeFacts, input: DrawingInput): Omit<Part, "shows"> {
  const { shutdown, leaderCheck } = participant ?? {};
  const last = leaderCheck?.last;
  if (shutdown?.cause !== "leaderCheck" || last === undefined || last.outcome === "leader") {
    const canLead = view.appearance !== "dead" && !actsAsLeader(view);
    return { states: ["off"], text: `Leader check: off${canLead ? " until it leads" : ""}` };
  }
  const { startMs, endMs } = shutdown;
  const took = endMs === undefined ? 0 : endMs - startMs;
  return {
    states: ["failed"],
    text: describeResult(last, input) + (took < 1000 ? "" : `; exit took ${formatDuration(took)}`),
    isProblem: endMs === undefined || view.appearance === "dead",
    fraction: 1,
  };
}

function describeResult({ outcome, atMs }: LeaderCheckResult, input: DrawingInput): string {
  const verb = outcome === "leader" ? "passed" : outcome === "timeout" ? "timed out" : "failed";
  return `Leader check ${verb} at ${formatOffset(atMs, input)}`;
}

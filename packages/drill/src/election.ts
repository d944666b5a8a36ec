/** Reads from the samples of one round who has been elected, and whether that went wrong. */
import { causes, explainPassedOver } from "./causes.ts";
import { DrillEnd, fail } from "./model.ts";
import { isServing, isStandby, listNames, type Monitor, type Sample } from "./monitor.ts";

/** One lost probe does not mean that a node is down, but this many in a row do. */
const failureThreshold = 3;
/** A successor that is silent for less than this may only be behind a bad link. */
const maxSilenceMs = 5000;

/** Whether a node's latest probes have all failed, over at least `minMs`. */
export function isDown({ samples }: Monitor, minMs = 0): boolean {
  const failed = samples.slice(samples.findLastIndex(({ state }) => state !== undefined) + 1);
  const spanMs = (failed.at(-1)?.sentMs ?? 0) - (failed[0]?.sentMs ?? 0);
  return failed.length >= failureThreshold && spanMs >= minMs;
}

/**
 * Returns the first sample that shows a node elected. The old leader counts only after a restart,
 * because a frozen one still says SERVER_ACTIVE when it resumes.
 */
export function findElection(node: Monitor, isOldLeader = false): Sample | undefined {
  const isElected = (sample: Sample) => sample.state !== undefined && !isStandby(sample);
  if (!isOldLeader) return node.samples.find(isElected);
  const restart = node.samples.find((sample) => sample.state !== undefined && !isServing(sample));
  return restart && (isElected(restart) ? restart : node.since(restart.receivedMs).find(isElected));
}

export interface Election {
  readonly nodes: readonly Monitor[];
  readonly leader: Monitor;
  /** The standbys that have waited longest. The election is a queue, so one of them is next. */
  readonly candidates: readonly Monitor[];
  /** When the stop command exited. */
  readonly stopExitedMs: number | undefined;
}

/** Returns the node that has been elected. Throws a DrillEnd if it is the wrong one, or a node has failed. */
export function findSuccessor(election: Election): Monitor | undefined {
  const { nodes, leader, candidates } = election;
  const elected: Monitor[] = [];
  for (const node of nodes) {
    const sample = findElection(node, node === leader);
    if (node !== leader) checkStandby(node, sample, election);
    if (sample === undefined) continue;
    elected.push(node);
    const failure = (text: string) => `${node.name} was elected, but ${text}`;
    if (node.latest?.state === "NON_EXISTING")
      throw fail("takeover", failure("has no wallet"), causes.ownDatabase);
    if (isDown(node, maxSilenceMs))
      throw fail("takeover", failure(`no longer answers (${node.latest?.error})`), causes.crashed);
    if (node.since(sample.receivedMs).some(isStandby))
      throw fail("takeover", failure("has restarted"), causes.crashed);
  }
  // A successor that has just exited is not a second leader, and is reported above in a moment.
  if (elected.some((node) => node.latest?.state === undefined)) return elected[0];
  if (elected.length > 1)
    throw fail(
      "election",
      `${listNames(elected)} were elected at the same time`,
      causes.twoElected,
    );
  const [successor] = elected;
  if (successor === undefined || candidates.includes(successor)) return successor;
  const names = listNames(candidates);
  throw fail(
    "election",
    `${successor.name} was elected again, ahead of ${names}`,
    explainPassedOver(names),
  );
}

/**
 * Throws a DrillEnd if a standby has stopped answering before it was elected. lnd opens its database
 * before it leaves WAITING_TO_START, so a crash there looks like a stop, and a brief one like a bad link.
 */
function checkStandby(standby: Monitor, elected: Sample | undefined, election: Election): void {
  const { leader, stopExitedMs = Number.POSITIVE_INFINITY } = election;
  const silenceMs = findSilenceMs(standby);
  if (silenceMs >= (elected?.sentMs ?? Number.POSITIVE_INFINITY)) return;
  const wasCommand = silenceMs < Math.max(findSilenceMs(leader), stopExitedMs);
  const hasCrashed = !wasCommand && isDown(standby, maxSilenceMs);
  if (!wasCommand && !hasCrashed && isDown(standby)) return;
  throw new DrillEnd(hasCrashed ? "fail" : "inconclusive", {
    check: hasCrashed ? "takeover" : "stop",
    message: `${standby.name}, a standby, stopped answering after the command; ${leader.describe()}`,
    ...causes.standbyStopped,
  });
}

/** Returns when a node first failed several probes in a row, or infinity. */
function findSilenceMs({ samples }: Monitor): number {
  let count = 0;
  for (const [index, { state }] of samples.entries()) {
    count = state === undefined ? count + 1 : 0;
    if (count === failureThreshold) return samples[index + 1 - count]?.sentMs ?? 0;
  }
  return Number.POSITIVE_INFINITY;
}

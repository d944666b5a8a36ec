import { isDeepStrictEqual } from "node:util";
import type { Run } from "./recordings.ts";

interface Milestone {
  readonly name: string;
  readonly t: number;
}

/** A time agrees if it is within this many seconds, or within this share, of the real one. */
const tolerance = { seconds: 7, share: 0.15 } as const;

/** Lists how a prediction differs from one real run. They agree if the list is empty. */
export function findDifferences(real: Run, predicted: Run): string[] {
  const differences: string[] = [];
  const compare = (what: string, ours: unknown, theirs: unknown): boolean => {
    if (isDeepStrictEqual(ours, theirs)) return true;
    differences.push(`${what}: ${JSON.stringify(ours)}, real ${JSON.stringify(theirs)}`);
    return false;
  };
  const endStates = (run: Run) => run.find(({ kind }) => kind === "end")?.states;
  compare("final states", endStates(predicted), endStates(real));
  for (const node of Object.keys(endStates(real) ?? {})) {
    const [ours, theirs] = [listMilestones(predicted, node), listMilestones(real, node)];
    const names = (milestones: readonly Milestone[]) => milestones.map(({ name }) => name);
    if (!compare(node, names(ours), names(theirs))) continue;
    for (const [index, { name, t }] of theirs.entries()) {
      const predictedT = ours[index]?.t ?? Number.NaN;
      if (Math.abs(predictedT - t) <= Math.max(tolerance.seconds, tolerance.share * t)) continue;
      differences.push(`${node} ${name} at ${predictedT} s, real ${t} s`);
    }
  }
  // Of a client that calls continuously, only each new result was recorded.
  if (real.some(({ step }) => step?.startsWith("traffic"))) return differences;
  const predictedCalls = listCalls(predicted);
  for (const [call, results] of listCalls(real)) {
    compare(`${call} succeeded`, predictedCalls.get(call), results);
  }
  return differences;
}

/** A poll can fail and recover, so `serving` counts only once per election. */
function listMilestones(run: Run, node: string): Milestone[] {
  const milestones: Milestone[] = [];
  let isStarting = false;
  for (const { kind, t, state, code } of run.filter((event) => event.node === node)) {
    if (kind === "elected" || kind === "leadershipLost") milestones.push({ name: kind, t });
    if (kind === "exited") milestones.push({ name: `exit ${code}`, t });
    if (kind === "elected") isStarting = true;
    if (isStarting && state === "SERVER_ACTIVE") {
      isStarting = false;
      milestones.push({ name: "serving", t });
    }
  }
  return milestones;
}

/** Returns whether each call succeeded, by node and method, in the order in which they were sent. */
function listCalls(run: Run): Map<string, boolean[]> {
  const calls = new Map<string, boolean[]>();
  for (const { kind, node, method, result } of run) {
    const call = `${node} ${method}`;
    if (kind === "call") calls.set(call, [...(calls.get(call) ?? []), result === "ok"]);
  }
  return calls;
}

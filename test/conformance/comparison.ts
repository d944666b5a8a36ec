import assert from "node:assert/strict";
import { createSeededRandom } from "@leaderlab/clock";
import { type Ask, type Outcome, revisionOf } from "./caller.ts";
import { deadlyCompaction, deadlyTxn, recreates } from "./deadly-requests.ts";
import { fewKeys, manyKeys, type Operation, OperationGenerator } from "./operations.ts";
import type { Side } from "./side.ts";

export interface ComparisonOptions {
  readonly seed: number;
  readonly operations: number;
  readonly ours: Side;
  readonly real: Side;
  /** Known version differences (keys of `differencesOf34`) that the operations must avoid. */
  readonly leaveOut: readonly string[];
}

/**
 * Runs the same random operations on two fresh etcds, and compares every response and watch message
 * field by field. Rejects at the first difference with an AssertionError that names the operation
 * and how to reproduce it.
 */
export async function compareSides(options: ComparisonOptions): Promise<void> {
  const { seed, operations, ours, real, leaveOut } = options;
  const material = seed % 3 === 0 ? manyKeys : fewKeys;
  const generator = new OperationGenerator(createSeededRandom(seed), material, leaveOut);
  const recreating = new Set<number>();
  let compactRevision = 0;
  for (let count = 0; count < operations; count++) {
    const operation = generator.next({ revision: ours.revision, compactRevision });
    if (deadlyTxn(operation) || deadlyCompaction(operation, recreating)) continue;
    const place = `operation ${count} of seed ${seed}: ${JSON.stringify(operation)}`;
    const revision = await compareReplies(operation, options, place);
    if (revision > 0) compactRevision = compactedBy(operation) ?? compactRevision;
    if (recreates(operation)) recreating.add(revision);
    if (operation.kind === "ask" && revision <= ours.revision) continue;
    const [reported, reportedByReal] = [await ours.reported(), await real.reported()];
    same(reported, reportedByReal, `what watchers get after ${place}`, options);
  }
  same(await ours.raftIndex(), await real.raftIndex(), "the raft index", options);
  await compareHashes(options, compactRevision);
}

/** Compares the HashKV checksums of the uncompacted history. etcd 3.4 computes them differently. */
async function compareHashes(options: ComparisonOptions, compactRevision: number): Promise<void> {
  const { ours, real, leaveOut } = options;
  if (leaveOut.length > 0) return;
  for (let revision = Math.max(0, compactRevision - 1); revision <= ours.revision + 1; revision++) {
    const [actual, expected] = [await ours.hashKv(revision), await real.hashKv(revision)];
    same(actual, expected, `the checksum up to ${revision}`, options);
  }
  same(await ours.hashKv(0), await real.hashKv(0), "the checksum up to now", options);
}

/** Runs an operation on both servers and returns the response's revision, or 0 if there is none. */
async function compareReplies(
  operation: Operation,
  options: ComparisonOptions,
  place: string,
): Promise<number> {
  const { ours, real } = options;
  if (operation.kind === "watch") {
    const { stream, request } = operation;
    await Promise.all([ours.watch(stream, request), real.watch(stream, request)]);
    return 0;
  }
  const [actual, expected] = await Promise.all([ours.ask(operation), real.ask(operation)]);
  const bothRefuse = "refusal" in actual && "refusal" in expected;
  if (bothRefuse && operation.rpc === "Txn" && options.leaveOut.includes("refusalOrder")) return 0;
  same(comparable(actual, operation, expected), comparable(expected, operation), place, options);
  return "answer" in actual ? revisionOf(actual.answer) : 0;
}

/**
 * Normalizes a response for comparison. etcd lists a lease's keys in any order, and the remaining
 * TTL may be a second lower in the later response.
 */
function comparable(outcome: Outcome, { rpc }: Ask, other: Outcome = outcome): Outcome {
  if (rpc !== "LeaseTimeToLive" || !("answer" in outcome) || !("answer" in other)) return outcome;
  const { keys = [], TTL = 0, ...rest } = outcome.answer;
  const otherTtl = Number(other.answer["TTL"] ?? 0);
  const isNear = Math.abs(Number(TTL) - otherTtl) <= 1 && Number(TTL) > 0 && otherTtl > 0;
  const sorted = (keys as readonly string[]).toSorted();
  return { answer: { ...rest, keys: sorted, TTL: isNear ? otherTtl : TTL } };
}

function compactedBy(operation: Operation): number | undefined {
  const isCompaction = operation.kind === "ask" && operation.rpc === "Compact";
  return isCompaction ? Number(operation.request["revision"]) : undefined;
}

function same(actual: unknown, expected: unknown, place: string, { seed }: ComparisonOptions) {
  try {
    assert.deepEqual(actual, expected);
  } catch (error) {
    if (!(error instanceof assert.AssertionError)) throw error;
    const message = `${place}\nours (actual) and the real one (expected): ${error.message}\nLEADERLAB_SEED=${seed}`;
    throw new assert.AssertionError({ message, actual, expected, operator: error.operator });
  }
}

import { listMethods, listSimulatedMethods, stateReaders } from "@leaderlab/lnd-lightning";
import { getRequiredPermissions, isWrite } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import { nearest, quoteInput } from "@leaderlab/text";
import { invalid } from "../messages/refusals.ts";
import { type FaultKind, findRestriction } from "./faults/fault-kind.ts";
import { isErrorCode, type Point, parsePoint } from "./point-names.ts";
import { maxPoints } from "./point-recording.ts";
import { type LabTraits, pointKinds } from "./point-table.ts";

/** Throws if a user's point is malformed, or if the fault could never be injected there. */
export function checkPoint(name: string, kind: FaultKind | undefined, lab: LabTraits): void {
  const point = parsePoint(name);
  const restriction = kind && findRestriction(kind, point);
  const problem =
    findProblem(point, lab) ??
    (restriction ? `The fault ${kind.name} exists only ${restriction}.` : kind?.findProblem?.(lab));
  if (problem) throw invalid(`${quoteInput(name)} can never be reached. ${problem}`);
}

function findProblem(point: Point, lab: LabTraits): string | undefined {
  const [{ kind, method, number }, { releases, isReal }] = [point, lab];
  if (number > maxPoints) return `The lab counts only the first ${maxPoints} points.`;
  if (method === undefined) return pointKinds[kind].findProblem?.(lab);
  const methods = [...new Set(releases)]
    .flatMap(isReal ? listMethods : listSimulatedMethods)
    .filter(({ path }) => getRequiredPermissions(path) !== undefined);
  const named = methods.filter(({ name }) => name === method);
  if (named.length > 0) return findMethodProblem(point, method, named);
  const meant = nearest(
    method,
    methods.map(({ name }) => name),
  );
  const hint = meant ? `Did you mean ${meant}?` : "Use a gRPC name, such as SendPaymentV2.";
  return `It names no method that this lab's lnd version ${isReal ? "has" : "simulates"}, and that needs a macaroon. ${hint}`;
}

function findMethodProblem(
  { kind, state, number }: Point,
  method: string,
  definitions: readonly MethodDefinition[],
): string | undefined {
  const writes = definitions.some(isWrite);
  if (kind === "before") return writes ? undefined : `${method} only reads. Use its lost: point.`;
  const { states = [], hasHashes = false } = stateReaders[method] ?? {};
  const isState = state !== undefined && states.includes(state);
  if (state !== undefined && !isState && (!isErrorCode(state) || state === "CANCELLED")) {
    const choices = states.length > 0 ? `${states.join(", ")} or ` : "";
    const meant = nearest(state, states);
    if (meant) return `Did you mean ${meant}?`;
    return `${method} can only report ${choices}an error code such as NOT_FOUND.`;
  }
  if (number === 1 || (isState && hasHashes)) return undefined;
  if (state === undefined && hasHashes) return `Name a state too: ${states.join(", ")}.`;
  return writes ? undefined : `${method} only reads, so it has this point only once.`;
}

/**
 * A point is a moment in an app's traffic at which the leader can fail. Its name says what happens
 * there, so it does not depend on how often the app polls, or on the order of unrelated calls.
 */
import { allMethodPermissions, getRequiredPermissions } from "@leaderlab/lnd-sim";
import { nearest } from "@leaderlab/options";
import type { MethodDefinition } from "@leaderlab/proto";
import { invalid } from "../messages/refusals.ts";

/** The ways in which the leader can fail. */
export const failureKinds = ["kill", "stop"] as const;
export type FailureKind = (typeof failureKinds)[number];

/** Where and how the leader fails. */
export interface Failure {
  readonly point: string;
  readonly by: FailureKind;
}

/** The parts of a point's name. */
export interface Point {
  readonly kind: "before" | "lost" | "in-flight" | "unpaid";
  readonly method: string | undefined;
  readonly state: string | undefined;
}

const usualStates = ["OPEN", "ACCEPTED", "SETTLED", "CANCELED", "IN_FLIGHT", "SUCCEEDED", "FAILED"];
const pattern =
  /^(?:(in-flight|unpaid)|(before):(\w+)|(lost):(\w+)(?::([A-Z\d_]+))?)(?:#(?:[2-9]|[1-9]\d{1,3}))?$/;

/** Splits a name such as `lost:LookupInvoice:SETTLED#2`. Throws if it is malformed. */
export function parsePoint(name: string): Point {
  const parts = pattern.exec(name)?.slice(1).filter(Boolean);
  const quoted = JSON.stringify(name.slice(0, 80));
  if (parts === undefined) {
    throw invalid(
      `${quoted} is not a point. Use unpaid, in-flight, before:METHOD, lost:METHOD or lost:METHOD:STATE, and append #2 for the second one.`,
    );
  }
  const [kind, method, state] = parts as [Point["kind"], string?, string?];
  return { kind, method, state };
}

/** Throws if a user's point is malformed or misspelled. */
export function checkPoint(name: string): void {
  const { kind, method, state } = parsePoint(name);
  const quoted = JSON.stringify(name.slice(0, 80));
  if (method === undefined) return;
  const meantState = state && nearest(state, usualStates);
  if (meantState && meantState !== state)
    throw invalid(`${quoted} names no state. Did you mean ${meantState}?`);
  const methods = [...allMethodPermissions().keys()].map((path) => ({
    path,
    name: path.slice(path.lastIndexOf("/") + 1),
  }));
  const named = methods.filter((each) => each.name === method);
  if (named.length === 0) {
    const meant = nearest(
      method,
      methods.map((each) => each.name),
    );
    const hint = meant ? `Did you mean ${meant}?` : "Use a gRPC name, such as SendPaymentV2.";
    throw invalid(`${quoted} names no lnd method that needs a macaroon. ${hint}`);
  }
  if (kind === "before" && !named.some(isWrite)) {
    throw invalid(`${quoted} is not a point, because ${method} only reads. Use its lost: point.`);
  }
}

/** Whether a method can change anything. lnd requires a write permission for LookupInvoiceV2 too. */
export function isWrite({ path, name }: Pick<MethodDefinition, "path" | "name">): boolean {
  const permissions = getRequiredPermissions(path) ?? [];
  return !name.startsWith("Lookup") && permissions.some(({ action }) => action !== "read");
}

import type { LndError, VersionChangeId } from "@leaderlab/lnd-node";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";

/**
 * Connects a row of the version table to one method. The hooks make the handler, which is written
 * for the newest release, behave like one without the change. Changes that hooks cannot express
 * call `hasChange` in the handler instead.
 */
export interface BehaviourChange<T extends MethodTypes = MethodTypes> {
  readonly id: VersionChangeId;
  readonly method: MethodDefinition<T>;
  /** Tests the row's `when` condition. */
  applies?(request: T["request"]): boolean;
  /** Rewrites a request that the change applies to, or throws the older release's error. */
  request?(request: T["request"]): T["request"];
  /** Throws if a release that has the change refuses a field that it no longer knows. */
  rejectRemoved?(request: T["request"]): void;
  response?(response: T["responseInput"]): T["responseInput"];
  /** Returns the older release's error, or undefined if it is the same. */
  error?(error: LndError): Error | undefined;
}

/** Defines a change. The method gives its hooks their types. */
export function change<T extends MethodTypes>(
  id: VersionChangeId,
  method: MethodDefinition<T>,
  hooks: Omit<BehaviourChange<T>, "id" | "method">,
): BehaviourChange {
  return { id, method, ...hooks } as unknown as BehaviourChange;
}

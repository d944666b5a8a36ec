import type { RuleId } from "./rule-id.ts";

export const proxyRequirementIds = [
  "no-standby-traffic",
  "leader-responds",
  "streams-start",
  "idle-streams",
  "reaches-new-leader",
  "single-leader",
  "fails-fast",
  "closes-streams",
  "recovers",
] as const;

/** The requirements of the scenarios on Kubernetes. */
export const podRequirementIds = [
  "pods-start",
  "pods-update",
  "pod-eviction",
  "pod-failover",
] as const;

/** A requirement's stable ID. `lab-health` tests the simulation itself, not the checked files. */
export type RequirementId =
  | (typeof proxyRequirementIds)[number]
  | (typeof podRequirementIds)[number]
  | "leader-ready"
  | "new-leader-ready"
  | "no-needless-restarts"
  | "services-start"
  | "unit-waits"
  | "one-node-serves"
  | "lab-health";

/** Returns whether a requirement's `detail` is the message of the finding that made it fail. */
export function quotesFinding({ id, rule }: Requirement): boolean {
  return rule !== undefined && [...podRequirementIds, "unit-waits"].some((other) => other === id);
}

/** Something that a scenario requires, and whether it was met. */
export interface Requirement {
  /** Absent in the reports of 0.3.0 and earlier. */
  readonly id?: RequirementId;
  readonly name: string;
  readonly holds: boolean;
  readonly detail: string;
  /** The rule whose error is the reason that it was not met, if that is known. */
  readonly rule?: RuleId;
}

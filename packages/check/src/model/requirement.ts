import type { RuleId } from "./rule-id.ts";

/** The requirements of a proxy's scenarios. */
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

/** Identifies a requirement, however it is worded. `lab-health` is about the lab rather than the files. */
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

/** Returns whether a requirement is unmet because of a finding, and has its message as the detail. */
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

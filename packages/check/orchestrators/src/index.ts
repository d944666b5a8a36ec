export { type LaneChange, LaneRecorder } from "./common/lane-recorder.ts";
export { ControlPlane, type ProbeRestart } from "./kubernetes/control-plane.ts";
export { type NodeStateChange, RunRecord } from "./kubernetes/run-record.ts";
export {
  type ComposeResult,
  type MissedStart,
  type PlannedService,
  simulateCompose,
} from "./services/simulate-compose.ts";
export { type SupervisorResult, simulateSupervisor } from "./services/simulate-supervisor.ts";
export {
  type ExitReason,
  restartsAfterExit,
  SupervisedNode,
  type SupervisorPlan,
} from "./services/supervised-node.ts";
export type { MisconfigurationResult, MisconfiguredNode } from "./simulate-misconfiguration.ts";

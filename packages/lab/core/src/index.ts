/**
 * A lab: your node or cluster, its peers and channels, their chain, and the folder that keeps them.
 *
 * @example
 * await using lab = await startLab({ nodes: 2 });
 * await lab.node("lnd").kill();
 * @module
 */

export type { LabEnv } from "./folder/lab-env.ts";
export { launchLabWith } from "./launch-lab.ts";
export {
  type FindingKind,
  isUnsupported,
  LabError,
  type LabErrorCode,
  type SweepFailure,
} from "./messages/lab-error.ts";
export type {
  ClosedChannel,
  CloseOptions,
  LabStatus,
  NodeDetails,
  RemovedPeer,
} from "./nodes/lab-status.ts";
export { LogFile } from "./nodes/log-file.ts";
export type { OpenChannelOptions } from "./nodes/open-channel.ts";
export type { LabOptions } from "./options/lab-options.ts";
export { isSetByLab } from "./options/lnd-flags.ts";
export { findRealFolder } from "./options/real-options.ts";
export type { InterceptedCall } from "./points/call-interceptors.ts";
export type { LabFaultName } from "./points/faults/fault-table.ts";
export type { PointsStatus } from "./points/points-status.ts";
export {
  captureTrace,
  describeUnknowns,
  interceptCalls,
  lapsePayment,
  readGainedMsat,
  skipReleasedStage,
  sweepWithTraces,
  watchInvoice,
} from "./running/flow-support.ts";
export type { Connection, Lab, LabNode, LabProcess, NodeOptions } from "./running/lab.ts";
export type { LabFault } from "./running/lab-faults.ts";
export type { LaunchedLab } from "./running/launched-lab.ts";
export { electionPrefix } from "./start/start-nodes.ts";
export { startLab } from "./start-lab.ts";
export type {
  CheckContext,
  FailAtOptions,
  SweepOptions,
  SweepReport,
} from "./sweep/sweep-options.ts";
export { usualFixes } from "./sweep/usual-fixes.ts";
export { explainFailures } from "./trace/explain-failures.ts";
export { saveTrace } from "./trace/save-trace.ts";
export type { Trace } from "./trace/trace.ts";

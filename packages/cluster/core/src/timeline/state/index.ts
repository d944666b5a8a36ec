/**
 * Reconstructs a cluster's state at any point of its timeline, from the events alone.
 *
 * @example
 * const state = new StateHistory(parseTimeline(text, "run.jsonl").events).at(30_000);
 */

export { awaitEvent } from "../await-event.ts";
export { type InvariantChecks, type InvariantName, invariantNames } from "../invariant-table.ts";
export type { RaceRecording } from "../race-recording.ts";
export { causesOf } from "../timeline-causes.ts";
export type { EventBody, TimelineEvent } from "../timeline-event.ts";
export {
  listOmissions,
  parseTimeline,
  simulationRevision,
  TimelineFileError,
  type TimelineHeader,
  type TimelineReading,
  timelineEventLine,
  timelineHeaderLine,
} from "../timeline-file.ts";
export { decideVerdict, type RunVerdict } from "../verdict.ts";
export { type ClosedWindow, type WindowName, windowNames } from "../window-table.ts";
export {
  type ClusterState,
  initialState,
  type KeyState,
  type NodeState,
  nextState,
  placeOf,
  type WindowState,
} from "./cluster-state.ts";
export { countFirst } from "./count-first.ts";
export { eventWords } from "./describe-event.ts";
export type { EventTone, EventWords } from "./event-description.ts";
export { findPartition } from "./find-partition.ts";
export { findWorstRun, type Harm, HarmMeter, harmKinds, harmWords, worstHarm } from "./harm.ts";
export { findLastRequest, listFailingNodes } from "./last-request.ts";
export { type ChannelBalances, formatSatoshis } from "./ledger-events.ts";
export {
  countReachable,
  type MemberAppearance,
  type MemberView,
  quorumSize,
  viewMembers,
} from "./member-view.ts";
export { readNodeHealth } from "./node-health.ts";
export {
  describeRole,
  findLinkCut,
  getNodeAppearance,
  getRole,
  isPartitioned,
  isShuttingDown,
  lacksQuorum,
  type NodeAppearance,
  reachesEtcd,
  reachesPostgres,
  roleNames,
} from "./node-role.ts";
export { measureService, type Outage, ServiceMeter } from "./service-meter.ts";
export { StateHistory } from "./state-history.ts";
export { listTraceRows, type TraceRow } from "./trace-rows.ts";

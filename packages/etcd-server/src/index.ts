/**
 * An etcd-compatible server that runs inside your process, standalone or as a raft cluster.
 *
 * @example
 * await using etcd = await startEtcd({ members: 3, clock: "virtual" });
 * await etcd.leader?.kill();
 * await etcd.advance("4s"); // The other two members elect a new leader.
 *
 * @module
 */
export type {
  CallRecord,
  HistoryLimits,
  RecordedMessage,
  RequestHistory,
} from "@leaderlab/rpc";
export type { ListenAddress } from "./api/listeners/listeners.ts";
export type { ClientUrlMapper } from "./api/services/cluster.ts";
export type { ControllableEtcd, ControlledEtcd } from "./command/etcd-control.ts";
export {
  type EtcdExit,
  type EtcdProcess,
  type EtcdReadyFile,
  runEtcd,
} from "./command/run-etcd.ts";
export type { ControlledProcess } from "./command/start-from-config.ts";
export { type Log, type LogLevel, silentLog } from "./common/log.ts";
export { version as etcdVersion } from "./common/version.ts";
export * from "./etcd-cluster.ts";
export type { Control } from "./server/control/control.ts";
export type { Fault } from "./server/control/fault.ts";
export type { InjectedFault } from "./server/control/faults.ts";
export type {
  InspectedKey,
  InspectedLease,
  InspectedWatcher,
  Inspection,
} from "./server/control/inspection.ts";
export type { EtcdOptions, StopOptions } from "./server/etcd-options.ts";
export type { EtcdServer } from "./server/etcd-server.ts";
export { startEtcd } from "./start-etcd.ts";
export type { AutoCompaction } from "./storage/auto-compactor.ts";
export { StateFileError } from "./storage/backend/state-file-error.ts";
export { checkDump } from "./storage/check-dump.ts";
export type { TimeMode } from "./storage/server-time.ts";

export type {
  CallRecord,
  HistoryLimits,
  RecordedMessage,
  RequestHistory,
} from "@leaderlab/rpc";
export { StateFileError } from "./backend/state-file-error.ts";
export type { ClusterMember } from "./cluster-member.ts";
export type { Control } from "./control/control.ts";
export type { Fault } from "./control/fault.ts";
export type { InjectedFault } from "./control/faults.ts";
export type {
  InspectedKey,
  InspectedLease,
  InspectedWatcher,
  Inspection,
} from "./control/inspection.ts";
export type { EtcdEnding } from "./deprecated.ts";
export {
  type ClusterHooks,
  type EtcdCluster,
  type EtcdClusterOptions,
  startEtcdCluster,
} from "./etcd-cluster.ts";
export type { EtcdOptions, StopOptions } from "./etcd-options.ts";
export { type EtcdServer, startEtcd } from "./etcd-server.ts";
export type { ListenAddress } from "./listeners/listeners.ts";
export { type Log, type LogLevel, silentLog } from "./log/log.ts";
export type { ControllableEtcd, ControlledEtcd } from "./process/etcd-control.ts";
export {
  type EtcdExit,
  type EtcdProcess,
  type EtcdReadyFile,
  runEtcd,
} from "./process/run-etcd.ts";
export type { ControlledProcess } from "./process/start-from-config.ts";
export type { AutoCompaction } from "./storage/auto-compactor.ts";
export { checkDump } from "./storage/check-dump.ts";
export type { TimeMode } from "./storage/server-time.ts";
export { version as etcdVersion } from "./version.ts";

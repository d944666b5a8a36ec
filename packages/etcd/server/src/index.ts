export type { ListenAddress } from "./api/listeners/listeners.ts";
export type { ClientUrlMapper } from "./api/services/cluster.ts";
export type { ControllableEtcd, ControlledEtcd } from "./command/etcd-control.ts";
export { runEtcd } from "./command/run-etcd.ts";
export type { Log, LogLevel } from "./common/log.ts";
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
export type { ClusterMember, MemberStartOptions } from "./server/members/cluster-member.ts";
export {
  type ClusterHooks,
  type EtcdCluster,
  type EtcdClusterOptions,
  startEtcdCluster,
} from "./server/members/etcd-cluster.ts";
export { startEtcd } from "./start-etcd.ts";
export type { AutoCompaction } from "./storage/auto-compactor.ts";
export { StateFileError } from "./storage/backend/state-file-error.ts";
export { checkDump } from "./storage/check-dump.ts";
export type { TimeMode } from "./storage/server-time.ts";

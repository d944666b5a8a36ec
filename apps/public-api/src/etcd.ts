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

export { StateFileError, startEtcd } from "@leaderlab/etcd-server";

// The types of their arguments and results.

export type {
  AutoCompaction,
  ClusterMember,
  Control,
  EtcdCluster,
  EtcdClusterOptions,
  EtcdOptions,
  EtcdServer,
  Fault,
  InjectedFault,
  InspectedKey,
  InspectedLease,
  InspectedWatcher,
  Inspection,
  ListenAddress,
  Log,
  LogLevel,
  MemberStartOptions,
  StopOptions,
  TimeMode,
} from "@leaderlab/etcd-server";
export type { CallRecord, HistoryLimits, RecordedMessage, RequestHistory } from "@leaderlab/rpc";

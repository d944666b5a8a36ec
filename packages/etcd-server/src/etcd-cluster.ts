/** Entry point for an etcd cluster of several members in one process. */
export type {
  ClusterMember,
  MemberStartOptions,
} from "./server/members/cluster-member.ts";
export {
  type ClusterHooks,
  type EtcdCluster,
  type EtcdClusterOptions,
  startEtcdCluster,
} from "./server/members/etcd-cluster.ts";

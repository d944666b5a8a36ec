/**
 * The parts from which another runtime is built, such as the one for real processes.
 * @module
 */

export { clusterOptionTable } from "./cluster/cluster-options.ts";
export { createSerializer } from "./cluster/create-serializer.ts";
export { defaultElectionPrefix, startClusterOn } from "./cluster/start-cluster.ts";
export { type CheckInvariantsOptions, createReporter } from "./invariants/check-invariants.ts";
export { ElectionChecker } from "./invariants/election-checker.ts";
export type {
  ClientOptions,
  ClosableEtcdClient,
  ClusterRuntime,
  Host,
  HostOptions,
  HostParts,
  ManagedEtcd,
  ManagedMember,
  MembersOptions,
  ResolvedHostOptions,
} from "./runtimes/cluster-runtime.ts";
export { type EtcdAdminClient, labEtcdUser } from "./runtimes/etcd-admin-client.ts";
export { createGrpcAdminClient } from "./runtimes/grpc-admin-client.ts";
export type { ManagedPostgres } from "./runtimes/managed-postgres.ts";
export { describePeerLinks, requirePeerLink } from "./runtimes/members/require-peer-link.ts";
export { nodeFolder } from "./runtimes/node-flags.ts";
export type { NodeProcess, StartNodeOptions } from "./runtimes/node-process.ts";
export type { RuntimeProxy, RuntimeProxyOptions } from "./runtimes/runtime-proxy.ts";
export { DiskHost } from "./runtimes/sockets/disk-host.ts";
export { HostLinks } from "./runtimes/sockets/host-links.ts";
export { PendingWork } from "./runtimes/sockets/pending-work.ts";
export { PostgresLinks } from "./runtimes/sockets/postgres-links.ts";
export { etcdLimits } from "./runtimes/sockets/sockets-etcd.ts";
export { SocketsTime } from "./runtimes/sockets/sockets-time.ts";
export { type SocketsProxy, startSocketsProxy } from "./runtimes/sockets/start-sockets-proxy.ts";

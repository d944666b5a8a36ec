/**
 * The entry point for simulated clusters. It loads no sockets, disks or threads, so it also runs in
 * a browser.
 *
 * @example
 * await using cluster = await startMemoryCluster({ seed: 7, nodes: 3 });
 * await cluster.advance("1m");
 */

export { EtcdPrograms } from "./clients/etcd-programs.ts";
export { etcdRequestSchema } from "./clients/etcd-request.ts";
export {
  type InvoiceWorkload,
  type InvoiceWorkloadParts,
  maxInvoices,
  startInvoiceWorkload,
  toInvoiceEvent,
} from "./clients/invoice-workload.ts";
export { Kubelet } from "./clients/kubelet.ts";
export { startLivenessProbes } from "./clients/liveness-probes.ts";
export { nodeCallSchema } from "./clients/node-call.ts";
export { NodeCalls } from "./clients/node-calls.ts";
export type { StatePredicate } from "./clients/probe-state.ts";
export { type ReadinessProbes, startReadinessProbes } from "./clients/readiness-probes.ts";
export { adminActionSchema } from "./cluster/admin-action.ts";
export type { Cluster } from "./cluster/cluster-api.ts";
export { ClusterNode } from "./cluster/cluster-node.ts";
export type { MemoryClusterOptions } from "./cluster/cluster-options.ts";
export type { ServerProcess } from "./cluster/cluster-process.ts";
export { findLeader } from "./cluster/find-leader.ts";
export { loseMachine } from "./cluster/lose-machine.ts";
export { toNodeName } from "./cluster/node-name.ts";
export { NodeStateError } from "./cluster/node-state-error.ts";
export type { CommonClusterOptions } from "./cluster/start-cluster.ts";
export { startInTurn } from "./cluster/start-in-turn.ts";
export { startMemoryCluster, startMemoryClusterWith } from "./cluster/start-memory-cluster.ts";
export { withLeaderName } from "./cluster/with-leader-name.ts";
export { countChecks } from "./invariants/invariant-report.ts";
export type { PlantedBug } from "./invariants/planted-bug.ts";
export { networkOf } from "./lightning/network-of.ts";
export { ScenarioNetwork } from "./lightning/scenario-network.ts";
export { parseEtcdFlags } from "./runtimes/etcd-flags.ts";
export { forkRandom } from "./runtimes/memory/fork-random.ts";
export { type EtcdSample, type ReplicaSample, sampleEtcd } from "./trace/etcd-samples.ts";
export type { TraceRecord } from "./trace/trace-record.ts";
export { Tracer } from "./trace/tracer.ts";

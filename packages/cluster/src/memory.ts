/**
 * The entry point for simulated clusters. It loads no sockets, disks or threads, so it also runs in
 * a browser.
 *
 * @example
 * await using cluster = await startMemoryCluster({ seed: 7, nodes: 3 });
 * await cluster.advance("1m");
 */

export { readLeaderSettings } from "@leaderlab/lnd-sim";
export { CrashLoop } from "./clients/crash-loop.ts";
export { Kubelet } from "./clients/kubelet.ts";
export { type ProbeAnswer, ProbeWorker } from "./clients/probe-worker.ts";
export type { Cluster } from "./cluster/cluster-api.ts";
export type { MemoryClusterOptions } from "./cluster/cluster-options.ts";
export { startMemoryCluster, startMemoryClusterWith } from "./cluster/start-memory-cluster.ts";
export {
  ScenarioRun,
  type ScenarioRunOptions,
  type TimedStep,
} from "./scenarios/scenario-run.ts";
export { drawSchedule } from "./simulation/chaos.ts";
export { type SimulationOptions, type SimulationResult, simulate } from "./simulation/simulate.ts";
export { type PlayedPhase, playPhase } from "./timing/worst-case-search.ts";
export type { EtcdSample, LeaseSample, ReplicaSample } from "./trace/etcd-samples.ts";
export type { TraceRecord } from "./trace/trace-record.ts";

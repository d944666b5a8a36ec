import type { ClusterRuntime, ManagedEtcd } from "../runtimes/cluster-runtime.ts";
import type { ManagedPostgres } from "../runtimes/managed-postgres.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { ServerProcess } from "./cluster-process.ts";
import type { EtcdProcess } from "./etcd-process.ts";

/** The parts of a cluster that have to be stopped. */
export interface StopClusterDeps {
  readonly hasChannels: boolean;
  readonly runtime: ClusterRuntime;
  /** The nodes and the peers. */
  readonly nodes: readonly ClusterNode[];
  readonly process: EtcdProcess;
  readonly servers: readonly ServerProcess[];
  readonly etcd: Pick<ManagedEtcd, "close"> | undefined;
  readonly postgres: ManagedPostgres | undefined;
  readonly proxy: { stop(): Promise<void> } | undefined;
  undoFaults(): Promise<void>;
  /** Stops watching the election, and resolves once the watch has ended. */
  stopWatching(): Promise<void>;
}

/** The grace period for nodes on real sockets to stop before they are killed, in real time. */
const gracePeriodMs = 1000;
/** The grace period in a simulation. A shutdown that waits for Postgres may never end. */
const virtualGracePeriodMs = 600_000;

/** Stops every part of a cluster. If some fail to stop, it stops the rest and then rejects. */
export async function stopCluster(deps: StopClusterDeps): Promise<void> {
  const { runtime, nodes, proxy } = deps;
  const errors: unknown[] = [];
  const attempt = async (step: () => unknown) => {
    try {
      await step();
    } catch (error) {
      errors.push(error);
    }
  };
  runtime.prepareShutdown?.();
  // A leader that wakes up could corrupt the channels of a stored lab.
  for (const node of nodes) {
    if (node.isPaused && deps.hasChannels) await attempt(() => node.kill());
  }
  await deps.undoFaults().catch(ignore);
  const watchEnded = deps.stopWatching();
  if (proxy !== undefined) await attempt(() => runtime.finish(proxy.stop()));
  await restartAndResumeAll(deps);
  await attempt(() => stopNodes(runtime, nodes));
  for (const node of nodes) if (node.isUp) await attempt(() => node.kill());
  for (const node of nodes) node.handover?.cancel();
  await attempt(() => runtime.finish(watchEnded));
  await attempt(() => deps.postgres?.close());
  await attempt(() => deps.etcd?.close());
  await attempt(() => runtime.close?.());
  if (errors.length > 1) throw new AggregateError(errors, errors.map(String).join("; "));
  if (errors.length === 1) throw errors[0];
}

/**
 * Restarts and resumes whatever is down, because a node that cannot reach etcd hangs in its
 * shutdown. This is best effort: a removed member cannot be restarted, for example.
 */
async function restartAndResumeAll({ process, nodes, servers }: StopClusterDeps): Promise<void> {
  for (const server of servers) {
    // A graceful shutdown would delay the restart.
    if (server.isTerminated && server.isRunning) await server.kill().catch(ignore);
    if (server.isPaused) await server.resume().catch(ignore);
  }
  await process.start().catch(ignore);
  for (const member of process.members) {
    if (member.isPaused) member.resume();
    await member.start().catch(ignore);
  }
  for (const node of nodes) if (node.isPaused) await node.resume().catch(ignore);
}

async function stopNodes(runtime: ClusterRuntime, nodes: readonly ClusterNode[]): Promise<void> {
  if (runtime.kind === "memory") {
    const runningNodes = nodes.filter(({ status }) => status === "running");
    const stopped = Promise.all(runningNodes.map((node) => node.stop()));
    const deadline = new AbortController();
    const timedOut = runtime.clock.sleep(virtualGracePeriodMs, deadline.signal).catch(ignore);
    await runtime.finish(Promise.race([stopped, timedOut])).finally(() => deadline.abort());
    return;
  }
  const { clock, time } = runtime;
  const deadlineController = new AbortController();
  const deadline = clock
    .sleep(gracePeriodMs * Math.max(1, time.speed), deadlineController.signal)
    .catch(ignore);
  await Promise.all(nodes.map((node) => node.end(deadline))).finally(() =>
    deadlineController.abort(),
  );
}

function ignore(): void {}

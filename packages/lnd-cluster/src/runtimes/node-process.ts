import {
  type HostedNodeParts,
  type LndConfig,
  type LndNode,
  type Log,
  type NodeEvent,
  silentLog,
  startHostedNode,
} from "@leaderlab/lnd-sim";
import type { DatabaseFence } from "@leaderlab/lnd-sim/postgres";
import { Watchdog, type WatchdogAction } from "./watchdog.ts";

/** One run of lnd: a simulated node, or a real process that is observed from outside. */
export interface NodeProcess
  extends Pick<LndNode, "state" | "rpcAddresses" | "restAddresses" | "exited" | "stop" | "kill"> {
  /** The node's lease and key. Only a simulated node reveals when it expects the lease to end. */
  readonly candidacy:
    | { readonly leaseId: bigint; readonly revision: number; readonly deadlineMs?: number }
    | undefined;
  /** Only a simulated node has overrides. */
  readonly overrides?: LndNode["overrides"];
  /** @internal Only a simulated node can end its streams without stopping. */
  readonly endStreams?: LndNode["endStreams"];
  /** @internal Only a simulated node can have a watchdog. */
  readonly watchdog?: Watchdog;
}

/** What a host gives each simulated process. */
export type SimulatedEnvironment = Pick<HostedNodeParts, "clock" | "random" | "machine">;

/** Options for `Host.start`. */
export interface StartNodeOptions {
  /** The node's command line. */
  readonly flags: readonly string[];
  /** The parsed flags, with the current overrides. */
  readonly config: LndConfig;
  /** The payment network and the call recorder, which only a simulated node uses. */
  readonly simulation: Omit<HostedNodeParts, keyof SimulatedEnvironment | "log" | "onEvent">;
  /** @internal The fence in front of the database of a simulated node. Default: none. */
  readonly fence?: DatabaseFence | undefined;
  /** @internal Gives a simulated node a watchdog, and carries out its decision. Default: none. */
  readonly onWatchdog?: ((action: WatchdogAction) => void) | undefined;
  /** The log of a simulated node. Default: it is discarded. */
  readonly log?: Log | undefined;
  readonly onEvent: (event: NodeEvent) => void;
}

/** Starts a simulated node in this process. */
export function startSimulatedNode(
  environment: SimulatedEnvironment,
  options: StartNodeOptions,
): Promise<NodeProcess> {
  const { config, simulation, fence, log = silentLog, onEvent, onWatchdog } = options;
  const machine = { ...environment.machine, fence };
  const started = startHostedNode(config, { ...environment, ...simulation, machine, log, onEvent });
  if (onWatchdog === undefined) return started;
  const { etcd } = config.db;
  const clock = machine.heartbeatClock ?? environment.clock;
  return started.then((lnd) => {
    const guarded = {
      clock,
      prefix: `${etcd.namespace}${config.cluster.etcdElectionPrefix}`,
      connect: () => machine.connectEtcd(etcd, [etcd.host], clock),
      getCandidacy: () => lnd.candidacy,
      exited: lnd.exited,
    };
    return Object.assign(lnd, { watchdog: new Watchdog(guarded, onWatchdog) });
  });
}

import { abortable, type Clock, type HostClock, untilResumed } from "@leaderlab/clock";
import {
  type HostEnvironment,
  type LndConfig,
  type LndNode,
  type Log,
  type NodeEvent,
  type NodeExit,
  silentLog,
} from "@leaderlab/lnd-node";
import type { DatabaseFence } from "@leaderlab/lnd-node/postgres";
import { type HostedNodeParts, startHostedNode } from "@leaderlab/lnd-sim";
import type { Handover } from "./handover.ts";
import { type GuardedProcess, Watchdog } from "./watchdog.ts";
import type { EtcdAccess } from "./watchdog-member.ts";

/** How the watchdog exits after a planned stop with the handover, however lnd has ended. */
const plannedExit: NodeExit = { code: 0 };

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
  /** @internal Only a simulated node reveals an admin macaroon that is in no file. */
  readonly adminMacaroon?: LndNode["adminMacaroon"];
  /** @internal Only a simulated node can have a watchdog. */
  readonly watchdog?: Watchdog;
}

/** What a host gives each simulated process. */
export interface SimulatedEnvironment extends Pick<HostedNodeParts, "random" | "machine"> {
  readonly clock: HostClock;
  /** Starts another process on the same host. The caller must end its clock. */
  spawn(): Pick<SimulatedEnvironment, "clock" | "machine">;
}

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
  /** @internal Gives a simulated node a watchdog. Default: none. */
  readonly watchdog?:
    | (Pick<GuardedProcess, "endpoints" | "kill"> & { readonly handover?: Handover | undefined })
    | undefined;
  /** The log of a simulated node. Default: it is discarded. */
  readonly log?: Log | undefined;
  readonly onEvent: (event: NodeEvent) => void;
}

/** Starts a simulated node in this process. */
export function startSimulatedNode(
  { spawn, ...environment }: SimulatedEnvironment,
  options: StartNodeOptions,
): Promise<NodeProcess> {
  const { config, simulation, fence, log = silentLog, onEvent } = options;
  const start = (machine: HostEnvironment, report = onEvent) =>
    startHostedNode(config, { ...environment, ...simulation, machine, log, onEvent: report });
  const machine = { ...environment.machine, fence };
  if (options.watchdog === undefined) return start(machine);

  const { etcd } = config.db;
  const { endpoints, kill, handover } = options.watchdog;
  const toAccess = (clock: Clock, host: HostEnvironment): EtcdAccess => ({
    clock,
    endpoints,
    prefix: `${etcd.namespace}${config.cluster.etcdElectionPrefix}`,
    connect: (endpoint) => host.connectEtcd(etcd, [endpoint], clock),
  });
  const access = toAccess(machine.heartbeatClock ?? environment.clock, machine);
  let guarded: LndNode | undefined;
  const watchdog = new Watchdog({ ...access, kill, getLease: () => guarded?.candidacy?.leaseId });
  const beforeElection = (signal: AbortSignal) =>
    abortable(watchdog.start(handover && (() => handover.revoke(access))), signal);

  /** Revokes the lease from another process, because lnd's clock and connections end with it. */
  const handOver = async ({ candidacy }: LndNode) => {
    // A machine that is powered off while it is frozen never runs its watchdog again.
    if (environment.clock.isPaused) return handover?.forget();
    if (handover === undefined) return;
    if (candidacy !== undefined) handover.record(candidacy.leaseId);
    const { clock, machine: host } = spawn();
    await handover.revoke(toAccess(clock, host));
    clock.end();
  };
  let isPlannedStop = false;
  const report = (event: NodeEvent) =>
    onEvent(event.kind === "exited" && isPlannedStop ? { ...event, exit: plannedExit } : event);

  return start({ ...machine, beforeElection }, report).then(
    (lnd) => {
      guarded = lnd;
      const ended = lnd.exited.then(() => {
        watchdog.end();
        return handOver(lnd);
      });
      if (handover === undefined) return Object.assign(lnd, { watchdog });
      const stopGracefully = lnd.stop;
      const stop = async () => {
        // A frozen watchdog acts on the signal when it wakes, unless lnd is killed first.
        const exit = await Promise.race([untilResumed(environment.clock), lnd.exited]);
        if (exit) return exit;
        isPlannedStop = true;
        // lnd opens its peer port just before RPC_ACTIVE.
        const acceptsPeers = lnd.state === "RPC_ACTIVE" || lnd.state === "SERVER_ACTIVE";
        await Promise.all([acceptsPeers ? lnd.kill() : stopGracefully(), ended]);
        return plannedExit;
      };
      return Object.assign(lnd, { watchdog, stop });
    },
    (error) => {
      watchdog.end();
      throw error;
    },
  );
}

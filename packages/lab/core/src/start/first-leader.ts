import { ignoreTimeout, withTimeout } from "@leaderlab/clock";
import {
  awaitEvent,
  awaitsPassword,
  type Cluster,
  findLeader,
  isServing,
  type TimelineEvent,
} from "@leaderlab/cluster-core";
import { LabFolderError } from "../folder/lab-paths.ts";
import type { LabLifecycle } from "../nodes/lab-lifecycle.ts";
import { describesNetwork, type LabSettings } from "../options/lab-settings.ts";

const startTimeoutMs = 30_000;
/** Real nodes derive their keys with scrypt, and a machine may start several labs at once. */
const realStartTimeoutMs = 120_000;
/** Keeps the wait for a leader below the time that `--detach` allows for a start. */
const maxExtraWaitMs = 240_000;

/** The dependencies of `waitForFirstLeader`. */
export interface FirstLeaderDeps {
  readonly warn: (message: string) => void;
  /** Whether nobody reads the warnings, so that a start without a leader has to fail. */
  readonly isUnattended: boolean;
  /** Ends the wait for a leader when it resolves. */
  readonly interrupted?: Promise<unknown> | undefined;
}

/** Whether a flag keeps a node from starting on purpose. */
const isHeld = ({ nodes }: Cluster) => nodes.some(({ overrides }) => overrides.holdIn);

/** Returns how long flags delay a node's start on purpose. */
const sumStartupDelays = ({ overrides }: Cluster["nodes"][number]) =>
  Object.values(overrides.stateDelayMs).reduce((sum, ms) => sum + ms, overrides.migrationMs);

const isOwnLease = ({ timeline }: Cluster, lease: string) =>
  timeline.events.some((event) => event.kind === "campaigning" && event.lease === lease);

/** Whether the lab must not start without its network, rather than set it up once a node serves. */
export function needsLeader({ defaults, given, network, isEmpty, isLocked }: LabSettings): boolean {
  const usesChain = (given.bitcoindPort ?? given.feeRate ?? network.mineEveryMs) !== undefined;
  const namesPeers = describesNetwork(given) && network.peers.length > 0;
  return defaults.isStored || namesPeers || isEmpty || isLocked || usesChain;
}

/**
 * Waits for a node to reach SERVER_ACTIVE, and returns whether one has. In a locked lab, the wait also
 * ends when the leader asks for its password. A lab that does not need a leader does not wait for
 * nodes that a flag delays, or that queue behind another program's.
 *
 * It rejects with a LabFolderError if every node exits, or any node of a stored or locked
 * lab. On timeout it warns, or rejects if it is unattended, unless a flag holds a node or another
 * cluster may lead.
 */
export async function waitForFirstLeader(
  cluster: Cluster,
  options: LabSettings,
  { warn, isUnattended, interrupted }: FirstLeaderDeps,
): Promise<boolean> {
  const { clock, timeline, nodes, sessionTtlSeconds } = cluster;
  if (nodes.length === 0) return true;
  const delayMs = Math.max(...nodes.map(sumStartupDelays));
  const isNeeded = needsLeader(options) || (isUnattended && !isHeld(cluster));
  if (!isNeeded && (isHeld(cluster) || delayMs > 0)) return false;

  const isExternal = options.etcd.length > 0;
  const exited = new Set<string>();
  const isFinal = (event: TimelineEvent) => {
    if (event.kind === "state") {
      const isReady =
        event.state === "SERVER_ACTIVE" || (options.isLocked && event.state === "LOCKED");
      return isReady && event.node === (findLeader(cluster)?.name ?? event.node);
    }
    if (event.kind === "queued")
      return isExternal && !isNeeded && !isOwnLease(cluster, event.lease);
    if (event.kind !== "exited") return false;
    return (
      options.dir !== undefined || options.isLocked || exited.add(event.node).size === nodes.length
    );
  };
  // On an external etcd, the keys of an earlier run may have to expire first.
  const extraMs = Math.min((isExternal ? sessionTtlSeconds * 1000 : 0) + delayMs, maxExtraWaitMs);
  const limitMs = extraMs + (options.real === undefined ? startTimeoutMs : realStartTimeoutMs);
  const waiting = withTimeout(clock, limitMs, (signal) =>
    awaitEvent(timeline, isFinal, { signal }),
  ).catch(ignoreTimeout);
  // A lab that is interrupted while it sets up its network finishes that first.
  const interruptions = interrupted && !needsLeader(options) ? [interrupted.then(() => null)] : [];
  const event = await Promise.race([waiting, ...interruptions]);
  if (event?.kind === "state") return event.state === "SERVER_ACTIVE";
  if (event === null || event?.kind === "queued") return false;
  if (event?.kind === "exited") throw createExitError(event.node, event.message);
  const states = nodes.map(({ name, state, status }) => `${name} is ${state ?? status}`).join(", ");
  const problem = `no node became SERVER_ACTIVE within ${limitMs / 1000} s`;
  if (isUnattended && !isExternal && !isHeld(cluster)) {
    throw new LabFolderError(
      `${problem}: ${states}. Run the lab in the foreground, with \`up\` and without --detach, to see why.`,
    );
  }
  warn(problem);
  return false;
}

function createExitError(node: string, message: string | undefined): LabFolderError {
  const problem = `${node} exited: ${message}`;
  if (message?.includes("switch back to native SQL")) {
    return new LabFolderError(
      (spell) =>
        `${problem}. The migration is one-way, so add --db.use-native-sql to ${spell("lndFlags")}, or start over with ${spell("fresh", true)}.`,
    );
  }
  if (!message?.includes("invalid passphrase")) return new LabFolderError(problem);
  return new LabFolderError(
    (spell) =>
      `${problem}. If the wallet's password was changed, start the lab with ${spell("locked", true)}, and unlock it yourself.`,
  );
}

/** Waits until the proxy routes to a serving or locked leader, because `.env` points at the proxy. */
export async function waitForProxy({ cluster, waits }: LabLifecycle): Promise<void> {
  const { proxy, nodes } = cluster;
  const isSettled = () => {
    const name = proxy?.leader;
    const isFencedOut = nodes.some((node) => node.holdsFence && node.name !== name);
    const isRouted = name === undefined || (name !== null && !isFencedOut);
    return isRouted || !nodes.some((node) => isServing(node) || awaitsPassword(node));
  };
  await waits.poll(isSettled, { timeoutMs: startTimeoutMs });
}

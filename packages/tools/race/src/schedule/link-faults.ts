import type { PlannedFault } from "../model/race-fault.ts";
import {
  excuseIdling,
  type FaultContext,
  type InjectedFault,
  undoAll,
  watchTraffic,
} from "./fault-context.ts";
import type { Copy } from "./harness.ts";

/** Requests are reset for this share of the TTL: long enough to hit each thread, too short to lose the lock. */
const resetShareOfTtl = 0.4;
/** Responses are late by this share of the TTL, so that renewals still succeed. */
const responseDelayShareOfTtl = 0.45;
/** Many programs give a renewal a third of the TTL. The short delay stays just within that timeout. */
const shortResponseDelayShareOfTtl = 0.31;
/** In the second phase of a delay, requests are late by more than the TTL, so that the lock expires. */
const requestDelayShareOfTtl = 1.2;

/** Partitions these copies, except those that another fault has partitioned already. */
export async function partition(copies: readonly Copy[]): Promise<InjectedFault> {
  const connected = copies.filter(({ isCut }) => !isCut);
  await Promise.all(connected.map((copy) => copy.cut()));
  const undo = undoAll(connected.map((copy) => () => copy.heal()));
  return { target: undefined, sawTraffic: watchTraffic(connected), undo };
}

/**
 * Resets each connection of the leader just as a response is due, so the server has executed the request but the
 * client gets an error. Then it resets the idle connections.
 */
export function resetConnections(context: FaultContext): InjectedFault {
  const { harness, leader, timing, workers, wait } = context;
  let hitRequest = false;
  let hitIdleConnection = false;
  const stopResets = leader.resetRequests(() => {
    if (!hitRequest) noteSessionLoss(context);
    hitRequest = true;
  });
  return {
    target: leader.name,
    async hold() {
      // Each wait takes at most a quarter of the remaining time, so that the race can still observe the effect.
      const maxWaitMs = (timing.endMs - harness.record.nowMs) / 4;
      await wait(Math.min(timing.takeoverMs, maxWaitMs), () => hitRequest);
      const burstMs = resetShareOfTtl * timing.ttlMs + workers.periodMs;
      if (hitRequest) await wait(Math.min(burstMs, maxWaitMs));
      hitIdleConnection = leader.traffic.openConnections > 0;
      noteSessionLoss(context);
      const undoReset = await leader.resetConnections();
      await undoReset();
    },
    sawTraffic: () => hitRequest || hitIdleConnection,
    undo: stopResets,
  };
}

/** Closes the server's side of the leader's connections. */
export async function closeServerSide(
  { lastsMs }: PlannedFault,
  context: FaultContext,
): Promise<InjectedFault> {
  const { leader, timing, wait } = context;
  const isConnected = () => leader.traffic.openConnections > 0;
  // A client that connects for each request has no session to lose.
  await wait(Math.min(timing.ttlMs / 3, 1000), isConnected);
  const wasConnected = isConnected();
  if (wasConnected) noteSessionLoss(context);
  return {
    target: leader.name,
    hold: () => wait(wasConnected ? lastsMs : 0),
    sawTraffic: () => wasConnected,
    undo: await leader.halfOpen(),
  };
}

/**
 * Delays the leader's responses, and then its requests too. A copy that counts the TTL from the arrival of a response
 * then works on after its lock has expired.
 */
export async function delayTraffic(
  { lastsMs, hasShortDelay }: PlannedFault,
  { harness, leader, timing: { ttlMs }, wait }: FaultContext,
): Promise<InjectedFault> {
  const share = hasShortDelay ? shortResponseDelayShareOfTtl : responseDelayShareOfTtl;
  const undos = [await leader.delay("toClient", share * ttlMs)];
  return {
    target: leader.name,
    async hold() {
      await wait(ttlMs);
      undos.push(await leader.delay("toServer", requestDelayShareOfTtl * ttlMs));
      await wait(lastsMs - ttlMs);
    },
    sawTraffic: watchTraffic([leader]),
    // A request that times out can still take the lock, which then belongs to no working copy.
    undo: excuseIdling(harness, undoAll(undos)),
  };
}

/** Some backends release a lock when its connection closes. An etcd lease outlives its connection. */
function noteSessionLoss({ harness, leader }: FaultContext): void {
  if (harness.backend !== undefined) harness.record.add(leader.name, { kind: "deposed" });
}

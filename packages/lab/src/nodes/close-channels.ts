import { type Channel, pointText } from "@leaderlab/ledger";
import { findLeader } from "@leaderlab/lnd-cluster";
import { clusterName, isLabRefusal } from "@leaderlab/lnd-sim";
import { conflict, invalid } from "../messages/refusals.ts";
import type { LabNodes } from "./lab-nodes.ts";
import type { ClosedChannel, CloseOptions } from "./lab-status.ts";
import { findDatabaseObstacle } from "./obstacles.ts";
import { takesCalls } from "./takes-calls.ts";

/** Whether a channel has not begun to close. */
export const isLive = ({ status }: Channel) => status === "open" || status === "pending";

/**
 * Closes channels and confirms the closes, cooperatively wherever that is possible. Without `force`,
 * it rejects with a CounterpartyError before closing any if one would have to be forced.
 */
export async function closeChannels(
  channels: readonly Channel[],
  nodes: LabNodes,
  options: CloseOptions,
): Promise<readonly ClosedChannel[]> {
  const plan = (channel: Channel) => planClose(channel, nodes, options);
  for (const channel of channels) plan(channel);
  const closed: ClosedChannel[] = [];
  for (const channel of channels) {
    // The blocks that confirm one close can expire an HTLC, and thereby close another channel.
    if (!isLive(channel) || nodes.network === undefined) continue;
    const { closer, isForced } = plan(channel);
    const channelPoint = pointText(channel.terms.point);
    const closing = nodes.network.closeChannel(channel, closer, {
      force: isForced,
      confirmed: options.confirmed ?? true,
    });
    const closingTxid = await nodes.lifecycle.waits
      .finish("close the channel", closing, { keepsPace: true })
      .catch((error) => {
        if (!isLabRefusal(error)) throw error;
        throw conflict(`${closer} cannot close the channel ${channelPoint}: ${error.message}`);
      });
    closed.push({ channelPoint, closingTxid, isForced });
  }
  return closed;
}

/** Returns why the closing side of a channel cannot respond, or undefined if it can. */
export function findCloseObstacle(
  channel: Channel | undefined,
  nodes: LabNodes,
  options: CloseOptions,
): string | undefined {
  const obstacle = findDatabaseObstacle(nodes.cluster);
  if (obstacle === undefined || channel === undefined || !isLive(channel)) return undefined;
  return planClose(channel, nodes, options).closer === clusterName ? obstacle : undefined;
}

/** Throws a CounterpartyError unless `name` is a side of the channel, and is online. */
export function checkCloser({ terms }: Channel, name: string, nodes: LabNodes): void {
  const sides = [terms.funder, terms.fundee];
  const side = sides.find((pubkey) => nodes.getName(pubkey) === name);
  if (side === undefined) {
    const names = sides.map((pubkey) => nodes.getName(pubkey)).join(" or ");
    throw invalid(`only ${names} can close this channel`);
  }
  if (!isOnline(side, nodes)) {
    throw conflict(`${name} is offline. Start it, or let the other side force close the channel.`);
  }
}

/** Whether a side can take part in a close. The ledger does not know that a process is paused or stopping. */
function isOnline(pubkey: string, nodes: LabNodes): boolean {
  const node = nodes.findPeer(nodes.getName(pubkey)) ?? findLeader(nodes.cluster);
  return nodes.deps.lightning.ledger?.isOnline(pubkey) === true && takesCalls(node);
}

function planClose(channel: Channel, nodes: LabNodes, { force, by }: CloseOptions) {
  const sides = [channel.terms.funder, channel.terms.fundee];
  const names = sides.map((side) => nodes.getName(side));
  const online = sides.filter((side) => isOnline(side, nodes) && !channel.lostBy.has(side));
  const closers = online.map((side) => nodes.getName(side));
  const closer = closers.find((name) => name === by) ?? closers[0];
  const subject = `the channel between ${names.join(" and ")}`;
  if (closer === undefined) throw conflict(`both sides of ${subject} are offline. Start one.`);
  if (force === "always") return { closer, isForced: true };
  const obstacle = explainNonCooperative(
    channel,
    names.find((name) => !closers.includes(name)),
  );
  if (obstacle === undefined || force) return { closer, isForced: obstacle !== undefined };
  throw conflict(
    (spell) => `${subject} ${obstacle}, or pass ${spell("force", true)} to force close it.`,
  );
}

/** Says why a channel cannot close cooperatively, and what to do about it. */
function explainNonCooperative(channel: Channel, offline: string | undefined): string | undefined {
  const { htlcs, lostBy, status, isActive } = channel;
  if (lostBy.size > 0) return "was abandoned or lost by one side. Restore it from a backup";
  if (offline !== undefined) return `cannot close while ${offline} is offline. Start ${offline}`;
  if (htlcs.length === 1) return "has a payment in flight. Settle or cancel it";
  if (htlcs.length > 1) return `has ${htlcs.length} payments in flight. Settle or cancel them`;
  return status === "open" && !isActive ? "is inactive. Connect the two nodes" : undefined;
}

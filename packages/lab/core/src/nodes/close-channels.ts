import { findLeader } from "@leaderlab/cluster-core";
import { type Channel, pointText } from "@leaderlab/ledger";
import { isLabRefusal } from "@leaderlab/lnd-sim";
import { conflict, invalid, unavailable } from "../messages/refusals.ts";
import { findProblem, getAvailability, needNodes, type Precondition } from "./availability.ts";
import type { LabNodes } from "./lab-nodes.ts";
import type { ClosedChannel, CloseOptions } from "./lab-status.ts";
import { takesCalls } from "./takes-calls.ts";

/** Whether a channel has not begun to close. */
export const isLive = ({ status }: Channel) => status === "open" || status === "pending";

/**
 * Closes channels and confirms the closes. Without `force`, it rejects with a CounterpartyError before
 * closing any if one cannot be closed cooperatively.
 */
export async function closeChannels(
  channels: readonly Channel[],
  nodes: LabNodes,
  options: CloseOptions,
): Promise<readonly ClosedChannel[]> {
  const plan = (channel: Channel) => chooseCloser(channel, nodes, options);
  await nodes.deps.real?.drain();
  for (const channel of channels) {
    // With `lag`, a node that has just started has yet to dial its peers.
    for (const side of listSides(channel)) nodes.deps.lightning.ledger?.nodeOf(side)?.catchUp?.();
    plan(channel);
  }
  const closed: ClosedChannel[] = [];
  for (const channel of channels) {
    // The blocks that confirm one close can expire an HTLC, and thereby close another channel.
    if (!isLive(channel) || nodes.network === undefined) continue;
    const closer = plan(channel);
    const channelPoint = pointText(channel.terms.point);
    const closing = nodes.network.closeChannel(channel, closer, {
      force: options.force,
      confirmed: options.confirmed ?? true,
    });
    const closingTxid = await nodes.lifecycle.waits
      .finish("close the channel", closing, {
        keepsPace: true,
        findObstacle: () => getAvailability(nodes.cluster, closer).obstacle,
      })
      .catch((error) => {
        if (!isLabRefusal(error)) throw error;
        const cause = error.message.replace(/^cannot close the channel: /, "");
        throw conflict(`cannot close ${nameChannel(channel, nodes)}: ${cause}`, error);
      });
    closed.push({ channelPoint, closingTxid, isForced: options.force });
  }
  return closed;
}

const listSides = ({ terms }: Channel) => [terms.funder, terms.fundee];

function nameChannel(channel: Channel, nodes: LabNodes): string {
  const names = listSides(channel).map((side) => nodes.getName(side));
  return `the channel between ${names.join(" and ")}`;
}

/**
 * Is met when the sides that have to close these channels are ready. A force close needs only one
 * side, so it does not wait for a failover of the other.
 */
export function needClosers(
  listChannels: () => readonly Channel[],
  nodes: LabNodes,
  { force, by }: CloseOptions,
): Precondition {
  const listNeeded = (channel: Channel) => {
    const names = listSides(channel).map((side) => nodes.getName(side));
    if (!force) return names;
    if (by !== undefined) return [by];
    const closer = listSides(channel).find((side) => isOnline(side, nodes));
    if (closer !== undefined) return [nodes.getName(closer)];
    return names.filter((name) => !getAvailability(nodes.cluster, name).isOffline);
  };
  return needNodes(nodes.cluster, () => listChannels().filter(isLive).flatMap(listNeeded));
}

/** Throws a CounterpartyError unless `name` is a side of the channel, and is online. */
export function checkCloser(channel: Channel, name: string, nodes: LabNodes): void {
  const names = listSides(channel).map((side) => nodes.getName(side));
  if (!names.includes(name)) throw invalid(`only ${names.join(" or ")} can close this channel`);
  if ([...channel.lostBy].some((side) => nodes.getName(side) === name)) {
    throw conflict(`${name} has abandoned or lost the channel. The other side can force close it.`);
  }
  const problem = findProblem(nodes.cluster, [name]);
  if (problem === undefined) return;
  throw unavailable(
    `${name} cannot close the channel: ${problem}. The other side can force close it.`,
  );
}

/** Whether a side can take part in a close. The ledger does not know that a process is paused or stopping. */
function isOnline(pubkey: string, nodes: LabNodes): boolean {
  const node = nodes.findPeer(nodes.getName(pubkey)) ?? findLeader(nodes.cluster);
  return nodes.deps.lightning.graph?.isOnline(pubkey) === true && takesCalls(node);
}

function chooseCloser(channel: Channel, nodes: LabNodes, { force, by }: CloseOptions) {
  const sides = listSides(channel);
  const names = sides.map((side) => nodes.getName(side));
  const online = sides.filter((side) => isOnline(side, nodes) && !channel.lostBy.has(side));
  const closers = online.map((side) => nodes.getName(side));
  const closer = closers.find((name) => name === by) ?? closers[0];
  const subject = nameChannel(channel, nodes);
  const problem = findProblem(
    nodes.cluster,
    names.filter((name) => !closers.includes(name)),
  );
  if (closer === undefined)
    throw unavailable(`neither side can close ${subject}: ${problem ?? "both have lost it"}`);
  const blocker = explainNonCooperative(channel);
  if (force || (blocker ?? problem) === undefined) return closer;
  if (channel.hasStalledClose) {
    throw conflict(
      (spell) => `${subject} ${blocker}. Force close it with ${spell("force", true)}.`,
    );
  }
  if (problem !== undefined && channel.lostBy.size === 0) {
    throw unavailable(
      (spell) =>
        `cannot close ${subject}: ${problem}, or force close it with ${spell("force", true)}.`,
    );
  }
  throw conflict(
    (spell) => `${subject} ${blocker}, or force close it with ${spell("force", true)}.`,
  );
}

/** Says why two nodes that serve cannot close a channel cooperatively, and what to do about it. */
function explainNonCooperative(channel: Channel): string | undefined {
  const { htlcs, lostBy, status, isActive, hasStalledClose } = channel;
  if (hasStalledClose) return "is stuck in a close to an address that is not segwit";
  if (lostBy.size > 0) return "was abandoned or lost by one side. Restore it from a backup";
  if (htlcs.length === 1) return "has a payment in flight. Settle or cancel it";
  if (htlcs.length > 1) return `has ${htlcs.length} payments in flight. Settle or cancel them`;
  return status === "open" && !isActive ? "is inactive. Connect the two nodes" : undefined;
}

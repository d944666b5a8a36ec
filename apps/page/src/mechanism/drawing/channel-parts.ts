import { formatSatoshis, type TimelineEvent } from "@leaderlab/cluster-core/state";
import { type ChannelSide, viewChannel } from "../../view/money-view.ts";
import type { DrawingInput, Part, ServiceBox } from "./drawing-input.ts";

/** Returns the cluster's only channel as these events leave it. */
function findChannel(events: readonly TimelineEvent[]): ChannelSide | undefined {
  const latest = events.findLast(
    (event) => event.kind === "channelOpened" || event.kind === "channelChanged",
  );
  return latest && viewChannel(latest);
}

/** Returns the channel as a node remembers it. A node learns of no change after it freezes. */
function findCopy(name: string, { events }: DrawingInput): ChannelSide | undefined {
  const pause = events.findIndex((event) => event.kind === "paused" && event.node === name);
  return findChannel(pause < 0 ? events : events.slice(0, pause));
}

/** Returns the node that has overwritten the channel, if any. */
function findLateWriter({ events }: DrawingInput): string | undefined {
  const isLost = events.some((event) => event.kind === "channelClosed" && event.isForced);
  return isLost ? events.find((event) => event.kind === "deposedWrite")?.node : undefined;
}

function describeBalance({ far, farBalance }: ChannelSide): string {
  return `${far} has ${formatSatoshis(farBalance)} sat`;
}

/** Describes a node's copy of the channel. Undefined unless the node has loaded one. */
export function viewChannelCopy(name: string, input: DrawingInput): Part | undefined {
  const node = input.state.nodes.find((each) => each.name === name);
  if (!input.shown.has("channel") || node?.state !== "SERVER_ACTIVE") return undefined;
  const copy = findCopy(name, input);
  if (copy === undefined) return undefined;
  const isStale = !input.isGuessing && copy.farBalance !== findChannel(input.events)?.farBalance;
  return {
    shows: `${name}.value`,
    states: [isStale ? "stale" : "fresh"],
    text: `${isStale ? "Stale copy" : "Its copy"}: ${describeBalance(copy)}`,
    isProblem: isStale,
  };
}

/** Describes the stored channel, the channel itself, and the peer at its other end. */
export function viewChannelAndPeer(input: DrawingInput): readonly ServiceBox[] {
  const current = findChannel(input.events);
  if (current === undefined) return [];
  const writer = findLateWriter(input);
  const staleCopy = writer === undefined ? undefined : findCopy(writer, input);
  const isLost = staleCopy !== undefined;
  return [
    {
      shows: "database",
      title: "Database",
      states: [isLost ? "overwritten" : "fresh"],
      entries: [describeBalance(staleCopy ?? current)],
      text: isLost ? `overwritten by ${writer}` : "shared by all nodes",
      isProblem: isLost,
    },
    {
      shows: "channel",
      title: "Channel",
      states: [isLost ? "closed" : current.channel.status],
      text: isLost ? "force closed" : current.channel.status,
      isProblem: isLost,
    },
    {
      shows: current.far,
      title: current.far,
      states: [isLost ? "disagrees" : "agrees"],
      entries: [describeBalance(current)],
      text: isLost ? "disagrees" : "agrees",
      isProblem: isLost,
    },
  ];
}

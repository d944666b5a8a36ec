/** The requests that change the lab's network. Most resolve with a confirmation. */

import { formatSatoshis } from "@leaderlab/cluster-core/state";
import type { ChannelView, NodeView } from "../../src/develop/network-view.ts";
import { parseSatoshis } from "../../src/develop/parse-satoshis.ts";
import { request } from "../runs/lab-api.ts";
import type { Report } from "./lab-action.tsx";
import type { Lab } from "./use-lab.ts";

/** A new channel, with the amounts as they were typed. */
export interface ChannelDraft {
  readonly from: string;
  readonly to: string;
  readonly capacity: string;
  readonly pushed: string;
  readonly isPrivate: boolean;
  readonly isConfirmed: boolean;
}

/** The lab mines at most this many blocks in one request, and a force close can need 2,016. */
const maxBlocksPerRequest = 1000;

export async function mine(count: number): Promise<string> {
  let height = 0;
  for (let left = count; left > 0; left -= maxBlocksPerRequest) {
    const blocks = Math.min(left, maxBlocksPerRequest);
    ({ height } = await request<{ readonly height: number }>("chain/mine", { blocks }));
  }
  return `Mined block ${height}.`;
}

export async function fund(to: string, amount: string, confirmed: boolean): Promise<Report> {
  const satoshis = readAmount("an amount", amount);
  if (satoshis === 0) throw new Error("Enter an amount above 0.");
  await request("chain/fund", { to, satoshis, confirmed });
  const sent = `Sent ${formatSatoshis(satoshis)} sat to ${to}`;
  if (confirmed) return `${sent}, and mined a block.`;
  const { height } = await request<Lab["connections"]>("connections");
  return reportWhile(
    (lab) => lab.connections.height === height,
    `${sent}. Mine a block to confirm it.`,
  );
}

export async function openChannel(draft: ChannelDraft): Promise<Report> {
  const { from, to, isPrivate, isConfirmed } = draft;
  if (from === to) throw new Error("Choose two different nodes.");
  const capacity = readAmount("a capacity", draft.capacity);
  const pushed = readAmount("an amount to push", draft.pushed.trim() || "0");
  const options = { private: isPrivate, confirmed: isConfirmed };
  await request("channels", { from, to, capacity, pushed, ...options });
  return isConfirmed
    ? `Opened a channel from ${from} to ${to}.`
    : reportWhile(
        ({ view }) => view.channels.some((each) => each.status === "pending" && each.to === to),
        `${from} has funded a channel to ${to}. Mine blocks to confirm it.`,
      );
}

/** Starts to close a channel, and mines nothing. `by` is the side that closes it, if that matters. */
export async function closeChannel(channel: ChannelView, isForced: boolean, by?: string) {
  const query = new URLSearchParams({ force: String(isForced), confirmed: "false" });
  if (by !== undefined) query.set("by", by);
  const path = `channels/${encodeURIComponent(channel.channelPoint)}?${query}`;
  await request(path, undefined, "DELETE");
  const state = isForced ? "force-closing" : "closing";
  return reportWhile(
    ({ view }) => view.channels.some(({ channelPoint }) => channelPoint === channel.channelPoint),
    `The channel between ${channel.from} and ${channel.to} is ${state}. Mine blocks to finish.`,
  );
}

export async function addNode(name: string, version: string): Promise<string> {
  if (name === "") throw new Error("Enter a name for the node.");
  await request("peers", { name, ...(version !== "" && { version }) });
  return `Added ${name}.`;
}

export async function removeNode(name: string): Promise<string> {
  await request(`peers/${encodeURIComponent(name)}`, undefined, "DELETE");
  return `Removed ${name}.`;
}

/** Stops every instance of a node. Standbys go first, so that none of them takes over. */
export async function stopNode({ name, instances }: NodeView): Promise<Report> {
  const standbys = instances.filter(({ state }) => state === "WAITING_TO_START");
  const others = instances.filter((each) => each.state !== null && !standbys.includes(each));
  for (const instance of [...standbys, ...others]) await request(`nodes/${instance.name}/stop`, {});
  return reportWhile((lab) => isStopped(name, lab), `Stopped ${name}.`);
}

export async function startNode({ name, instances }: NodeView): Promise<Report> {
  const stopped = instances.filter(({ state }) => state === null);
  for (const instance of stopped) await request(`nodes/${instance.name}/start`, {});
  return reportWhile((lab) => !isStopped(name, lab), `Started ${name}.`);
}

const isStopped = (name: string, { view }: Lab) =>
  view.nodes.some((node) => node.name === name && node.status === "stopped");

function reportWhile(isTrue: (lab: Lab) => boolean, message: string): Report {
  return (lab) => (isTrue(lab) ? message : "");
}

function readAmount(what: string, text: string): number {
  const satoshis = parseSatoshis(text, what);
  if (satoshis === undefined) throw new Error(`Enter ${what} in whole satoshis, such as 250,000.`);
  return satoshis;
}

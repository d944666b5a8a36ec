import type { ClosedChannel, LabStatus, NodeDetails, RemovedPeer } from "@leaderlab/lab-core";
import { InputError, UsageError } from "@leaderlab/options";
import { anyString, type FlagValues, flag, repeatedFlag, toggle } from "../command-line/flag.ts";
import { parseAmount } from "./chain-commands.ts";
import type { LabApi } from "./lab-api.ts";
import type { LabCommand } from "./lab-command.ts";

const worksWhenStopped = "With --dir, the lab may be running or stopped.";

const settingFlags = {
  alias: flag({ placeholder: "TEXT", help: "The node's alias.", read: anyString }),
  "lnd-version": flag({
    placeholder: "VERSION",
    help: "This node's lnd version, such as 0.19.",
    read: anyString,
  }),
  "lnd-flag": repeatedFlag({
    placeholder: "FLAG",
    help: "A flag for this node, such as --lnd-flag=--accept-keysend.",
    read: anyString,
  }),
};

function toChanges(values: FlagValues<typeof settingFlags>) {
  const { alias, "lnd-version": version, "lnd-flag": flags } = values;
  return { alias, version, flags: flags.length === 0 ? undefined : flags };
}

function requireName(args: readonly string[], expected: string): string {
  const [name, ...extraArgs] = args;
  // A URL would treat the last two as path segments.
  if (name && extraArgs.length === 0 && name !== "." && name !== "..") return name;
  throw new UsageError(`expected ${expected}`);
}

/** Implements `leaderlab add-peer`. */
export const addPeerCommand: LabCommand<typeof settingFlags> = {
  form: "NAME",
  about: `Adds a peer with a new wallet and no channels. A stored lab keeps it, and lists it in lab.json. It gets 1 BTC unless the chain is empty. ${worksWhenStopped}`,
  flags: settingFlags,
  examples: ["bob --dir .lab", "carol --alias Shop --lnd-version 0.19"],
  whenStopped: "start",
  async run({ api, args, flags }) {
    const name = requireName(args, "one name, such as bob");
    const peer = await api.post<NodeDetails>("peers", { name, ...toChanges(flags) });
    const lines = [
      `added ${name}, on lnd ${peer.version}`,
      `pubkey  ${peer.pubkey}`,
      `gRPC    ${peer.grpcHost}`,
      `REST    ${peer.restUrl}`,
      `files   ${peer.lndDir}`,
    ];
    return { json: peer, text: lines.join("\n") };
  },
};

/** Implements `leaderlab set-node`. */
export const setNodeCommand: LabCommand<typeof settingFlags> = {
  form: "NODE",
  about: `Restarts a node or peer with another alias, lnd version or lnd flags. Its wallet, channels and ports stay, and a stored lab remembers the settings. ${worksWhenStopped}

The flags replace the node's own earlier ones. An empty value, as in --lnd-version=, restores the default.`,
  flags: settingFlags,
  examples: ["alice --lnd-version 0.20 --dir .lab", "lnd-1 --lnd-flag=--accept-keysend"],
  whenStopped: "start",
  async run({ api, args, flags }) {
    const name = requireName(args, "one node or peer, such as lnd-1");
    const changes = toChanges(flags);
    if (Object.values(changes).every((value) => value === undefined)) {
      throw new UsageError("expected --alias, --lnd-version or --lnd-flag");
    }
    const node = await api.patch<NodeDetails>(`nodes/${encodeURIComponent(name)}`, changes);
    const alias = node.alias === "" ? "" : ` as "${node.alias}"`;
    const own = node.flags.length === 0 ? "" : `, with ${node.flags.join(" ")}`;
    return { json: node, text: `${node.name} now runs lnd ${node.version}${alias}${own}` };
  },
};

const forceFlags = { force: toggle("Force close, as `lncli closechannel --force` does.") };

function toQuery(force: boolean, by?: string): string {
  const query = new URLSearchParams({ ...(force && { force: "true" }), ...(by && { by }) });
  return query.size === 0 ? "" : `?${query}`;
}

function formatClosed({ channelPoint, isForced }: ClosedChannel): string {
  return isForced ? `force closed ${channelPoint}` : `closed ${channelPoint} cooperatively`;
}

/** Implements `leaderlab remove-peer`. */
export const removePeerCommand: LabCommand<typeof forceFlags> = {
  form: "PEER",
  about: `Removes a peer permanently, closing its channels to return the other sides' coins. A later peer of that name is a new node. ${worksWhenStopped}`,
  flags: forceFlags,
  examples: ["bob --dir .lab"],
  whenStopped: "start",
  async run({ api, args, flags }) {
    const name = requireName(args, "one peer, such as bob");
    const json = await api.delete<RemovedPeer>(
      `peers/${encodeURIComponent(name)}${toQuery(flags.force)}`,
    );
    return { json, text: [...json.closedChannels.map(formatClosed), `removed ${name}`].join("\n") };
  },
};

const openFlags = {
  pushed: flag({
    placeholder: "AMOUNT",
    help: "TO's initial share of the capacity. Default: 0.",
    read: parseAmount,
  }),
};

/** Implements `leaderlab open-channel`. */
export const openChannelCommand: LabCommand<typeof openFlags> = {
  form: "FROM TO AMOUNT",
  about: `Funds FROM, opens a channel to TO, and mines until it is usable. The name lnd stands for your node. ${worksWhenStopped}

AMOUNT is in satoshis, or ends with btc: 1000000, 0.01btc. The notation of \`up --channel\` works too: lnd:bob=1000000.`,
  flags: openFlags,
  examples: ["lnd bob 1000000 --pushed 500000 --dir .lab"],
  whenStopped: "start",
  async run({ api, args, flags: { pushed } }) {
    const order = { ...(await readChannelOrder(args)), ...(pushed !== undefined && { pushed }) };
    const json = await api.post<{ readonly channelPoint: string }>("channels", order);
    return { json, text: `opened ${json.channelPoint} from ${order.from} to ${order.to}` };
  },
};

/** Reads `FROM TO AMOUNT`, or the notation of `up --channel`. */
async function readChannelOrder(args: readonly string[]) {
  const [from = "", to, amount] = args;
  if (amount !== undefined && args.length === 3) return { from, to, capacity: parseAmount(amount) };
  // Loading the simulated lnd would slow down every other lab command.
  const { parseChannelOrder } = await import("@leaderlab/lnd-sim");
  const order = args.length === 1 ? parseChannelOrder(from) : undefined;
  if (order !== undefined) return order;
  throw new UsageError("expected two nodes and an amount, such as lnd bob 1000000");
}

/** Implements `leaderlab close-channel`. */
export const closeChannelCommand: LabCommand<typeof forceFlags> = {
  form: "NODE NODE|CHANNEL_POINT",
  about: `Closes the channel between two nodes, or at TXID:INDEX, and mines until the close confirms. The first node closes it. ${worksWhenStopped}`,
  flags: forceFlags,
  examples: ["lnd bob --dir .lab", "lnd bob --force"],
  whenStopped: "start",
  async run({ api, args, flags }) {
    const [first = ""] = args;
    if (args.length !== 2 && !(args.length === 1 && first.includes(":"))) {
      throw new UsageError("expected two nodes, such as lnd bob, or a channel point");
    }
    const { point, by } =
      args.length === 1 ? { point: first, by: undefined } : await findChannel(api, args);
    const query = toQuery(flags.force, by);
    const json = await api.delete<ClosedChannel>(`channels/${encodeURIComponent(point)}${query}`);
    const hint = json.isForced ? "; time-locked coins return as you mine blocks" : "";
    return { json, text: formatClosed(json) + hint };
  },
};

/** Finds the channel between two nodes. `by` is the first of them, as the channel names it. */
async function findChannel(api: LabApi, names: readonly string[]) {
  const { nodes, channels } = await api.get<LabStatus>("lab");
  const isOwnNode = (name: string) => nodes.find((node) => node.name === name)?.role === "node";
  const sides = names.map((name) => (isOwnNode(name) ? "lnd" : name));
  const pair = String(sides.toSorted());
  const matches = channels.filter(
    ({ from, to, status }) => String([from, to].toSorted()) === pair && status !== "closing",
  );
  const [match, ...others] = matches;
  if (match !== undefined && others.length === 0)
    return { point: match.channelPoint, by: sides[0] };
  const lines = matches.map(({ channelPoint, capacity }) => `\n  ${channelPoint}  ${capacity} sat`);
  throw new InputError(
    match === undefined
      ? `there is no channel between ${names.join(" and ")}`
      : `${names.join(" and ")} have ${matches.length} channels. Pass the point of one:${lines.join("")}`,
  );
}

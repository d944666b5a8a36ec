import { requireRealNextTick } from "@leaderlab/clock";
import { createChainNetwork, type FailureReason } from "@leaderlab/lnd-lightning";
import {
  type ChannelOrder,
  failNextPayment,
  LabNetwork,
  nodeOptionTable,
  parseChannelOrder,
} from "@leaderlab/lnd-sim";
import { maxChannelFee } from "@leaderlab/lnd-sim/network-options";
import { checkOptions, is, type OptionTable, outOfRange, type Rule } from "@leaderlab/options";
import { formatInput } from "@leaderlab/text";
import type { Lnd, LndOptions, SharedControls } from "./lnd.ts";
import { createClock, NodeGroup } from "./node-group.ts";

/** Options of `startNetwork`. */
export interface NetworkOptions
  extends Pick<
    LndOptions,
    "lndVersion" | "clock" | "seed" | "random" | "lndFlags" | "history" | "directPayments"
  > {
  /** The node names. Default: alice and bob. */
  readonly nodes?: readonly string[];
  /**
   * The channels to fund and open at startup. Default: a channel of 1,000,000 satoshis from each
   * node to the next, or none with `directPayments`.
   */
  readonly channels?: readonly ChannelOrder[];
}

export interface StartNetworkOptions extends Omit<NetworkOptions, "nodes" | "channels"> {
  /** The channels, each an object or a text such as "alice:bob=1000000". Default: one from each node to the next. */
  readonly channels?: readonly (ChannelOrder | string)[];
  /** The node names, or a number of nodes named alice, bob, carol and so on. Default: 2. */
  readonly nodes?: readonly string[] | number;
}

/** Several simulated lnd nodes with a shared chain and channels. */
export interface Network extends SharedControls, AsyncDisposable {
  /** The nodes, in the order in which they were named. */
  readonly nodes: readonly Lnd[];
  /** Returns a node by name. Throws a `TypeError` if there is none. */
  node(name: string): Lnd;
  /** The current block height. */
  readonly height: number;
  /** Mines blocks, one by default. */
  mine(blocks?: number): void;
  /** Pays satoshis to a node or an address, and mines a block. Resolves with the txid. */
  fund(to: string, satoshis: number): Promise<string>;
  /** Opens and confirms a channel, such as "alice:bob=1000000". Resolves with its channel point. */
  openChannel(channel: ChannelOrder | string): Promise<string>;
  /** Makes the next payment from any node fail. Default reason: `FAILURE_REASON_NO_ROUTE`. */
  failNextPayment(reason?: Exclude<FailureReason, "FAILURE_REASON_NONE">): void;
  /** Stops every node, and deletes their files. */
  stop(): Promise<void>;
  /** Pauses every running node, like SIGSTOP. `time.pause()` stops the clock instead. */
  pause(): Promise<void>;
  /** Resumes every paused node. */
  resume(): Promise<void>;
}

const defaultCapacity = 1_000_000;

/**
 * Starts nodes that share a regtest chain and a Lightning network, funds them, and opens their
 * channels. If it rejects, nothing is left running.
 *
 * @example
 * await using network = await startNetwork({ nodes: ["alice", "bob", "carol"] });
 * const { restUrl, macaroon } = network.node("alice");
 */
export async function startNetwork(given: StartNetworkOptions = {}): Promise<Network> {
  requireRealNextTick();
  const options = checkOptions("startNetwork", given, networkOptionTable);
  const { nodes: names = ["alice", "bob"], seed, directPayments = false, ...rest } = options;
  const clock = createClock("startNetwork", options.clock);
  const lightning = { ...(await createChainNetwork(clock)), directPayments };
  const group = new NodeGroup(clock, lightning, seed);
  const { nodes, dispose: stop } = group;
  const lab = new LabNetwork(lightning.ledger, group.directory.deps.nodes);
  try {
    const starts = names.map((alias, index) =>
      group.start(alias, { ...rest, alias, ...(seed !== undefined && { seed: seed + index }) }),
    );
    await Promise.all(starts);
    const channels = options.channels ?? (directPayments ? [] : linearChannels(names));
    await group.finish(lab.openChannels(channels));
  } catch (error) {
    await stop();
    throw error;
  }
  return {
    ...group.shared,
    get nodes() {
      return [...nodes];
    },
    node(name) {
      const found = nodes.find((node) => node.name === name);
      if (found !== undefined) return found;
      throw new TypeError(`there is no node ${formatInput(name)}, only ${names.join(", ")}`);
    },
    get height() {
      return lab.height;
    },
    mine: (blocks = 1) => {
      lab.mine(is.integer(1)(blocks, "mine: the number of blocks"));
    },
    fund: async (to, satoshis) =>
      lab.fund(
        is.string(to, "fund: the node or address"),
        is.integer(0)(satoshis, "fund: the amount in satoshis"),
      ),
    openChannel: async (order) => {
      const { txid, index } = (await lab.openChannel(readChannel(order))).terms.point;
      return `${txid}:${index}`;
    },
    failNextPayment: (reason) => {
      failNextPayment(reason, { lightning });
    },
    async pause() {
      for (const node of nodes) if (node.state !== undefined && !node.isPaused) await node.pause();
    },
    async resume() {
      for (const node of nodes) if (node.isPaused) await node.resume();
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

/** Returns a channel from each node to the next. */
function linearChannels(names: readonly string[]): readonly ChannelOrder[] {
  return names.flatMap((from, index) => {
    const to = names[index + 1];
    return to === undefined ? [] : [{ from, to, capacity: defaultCapacity }];
  });
}

const defaultNames = ["alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi"];

/** Accepts names, or how many of the default names to use. */
const nodeNames: Rule<readonly string[]> = (value, name) => {
  if (typeof value === "number") {
    return defaultNames.slice(0, is.integer(1, defaultNames.length)(value, name));
  }
  const names = is.list(is.string, '["alice", "bob"], or a number')(value, name);
  if (names.length === 0) throw new TypeError(`${name} is empty. Pass at least one name.`);
  const duplicate = names.find((each, index) => names.indexOf(each) !== index);
  if (duplicate === undefined) return names;
  throw new TypeError(`startNetwork: duplicate node name ${duplicate}`);
};

const channelTable: OptionTable<ChannelOrder> = {
  from: is.required(is.string),
  to: is.required(is.string),
  capacity: is.required(is.integer(1)),
  pushed: is.integer(0),
  private: is.boolean,
  baseFeeMsat: is.integer(0, maxChannelFee),
  feeRatePpm: is.integer(0, maxChannelFee),
};

/** Converts the text form of a channel to an object, and leaves any other value as it is. */
const expandChannel: Rule = (value, name) => {
  const order = typeof value === "string" ? parseChannelOrder(value) : value;
  if (order !== undefined || value === undefined) return order;
  throw outOfRange(name, '{ from, to, capacity }, or a text such as "alice:bob=1000000"', value);
};

function readChannel(order: unknown): ChannelOrder {
  const expanded = expandChannel(order, "openChannel: the channel");
  return checkOptions("openChannel", expanded, channelTable);
}

/** The options of `startNetwork`. */
const networkOptionTable: OptionTable<NetworkOptions> = {
  ...nodeOptionTable,
  nodes: nodeNames,
  channels: (value, name) => is.list(channelTable)(is.list(expandChannel)(value, name), name),
};

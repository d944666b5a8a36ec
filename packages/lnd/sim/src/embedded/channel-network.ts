import type {
  ChainBlock,
  Channel,
  ReorgOutcome,
  ReplacementKind,
  TxOutput,
} from "@leaderlab/ledger";
import {
  addressToScript,
  type ChannelGraph,
  networkParams,
  setupCallKey,
} from "@leaderlab/lnd-lightning";
import * as lnd from "@leaderlab/proto/lnd";
import type { RpcClient } from "@leaderlab/rpc/client";
import { formatInput } from "@leaderlab/text";
import { checkPush, mayPushTooMuch } from "./check-push.ts";

/** A node in a lab that can be called over gRPC. */
export interface CallableNode {
  readonly name: string;
  /** The admin macaroon in hex. */
  readonly macaroon: string;
  /** Creates a client that connects on its first call. The caller must close it. */
  connect(): RpcClient;
}

/** Describes a channel to open between two named nodes. Amounts are in satoshis. */
export interface ChannelOrder {
  readonly from: string;
  readonly to: string;
  readonly capacity: number;
  /** The amount pushed to `to` when the channel opens. Default 0. */
  readonly pushed?: number;
  /** Whether the channel stays unannounced. Default false. */
  readonly private?: boolean | undefined;
  /** What `from` charges for each payment that it forwards to `to`. Default: lnd's, 1000. */
  readonly baseFeeMsat?: number | undefined;
  /** What `from` charges on top, in millionths of the amount. Default: lnd's, 1. */
  readonly feeRatePpm?: number | undefined;
}

/** A payment to a node's name or an address. */
interface Deposit {
  readonly to: string;
  readonly satoshis: number;
}

/** How to open a channel. */
export interface OpenOptions {
  /** With false, the channel stays pending until someone mines. Default true. */
  readonly confirmed?: boolean | undefined;
}

/**
 * Returns whether an error means that a node or the ledger rejected a `ChannelNetwork` request, as
 * opposed to a bug.
 */
export function isLabRefusal(error: unknown): error is Error {
  return error instanceof Error && ["LedgerError", "RpcError", "TypeError"].includes(error.name);
}

/** After this many blocks, a channel of any size is open and announced. */
const blocksToOpen = 6;
/** The satoshis that a funder gets on top of the capacity, for fees and its anchor reserve. */
const extraFunds = 1_000_000;
/** The channel sizes that lnd accepts by default. */
const usualCapacity = { min: 20_000, max: 2 ** 24 - 1 };
/** A lab's chain is always regtest. */
const network = networkParams("regtest");

/** Runs a request against a named node. */
type CallNode = <T>(
  name: string,
  request: (client: RpcClient, metadata: { readonly macaroon: string }) => Promise<T>,
) => Promise<T>;

/**
 * Controls a lab's chain and channels, and addresses its nodes by name. A subclass supplies the chain:
 * a ledger for simulated nodes, or btcd for real ones.
 */
export abstract class ChannelNetwork {
  readonly #graph: ChannelGraph;
  readonly #nodes: () => readonly CallableNode[];
  /** @internal Returns why the chain cannot change now. Whatever would change it then throws a TypeError. */
  findObstacle: () => string | undefined = () => undefined;

  constructor(graph: ChannelGraph, nodes: () => readonly CallableNode[]) {
    this.#graph = graph;
    this.#nodes = nodes;
  }

  /** Sets the fee rate that the chain estimates. */
  abstract setFeeRate(satPerVbyte: number): void;
  /** Mines blocks, and pays their rewards to `script` if it is given. `exclude` stays unconfirmed. */
  protected abstract mineBlocks(
    blocks: number,
    script?: string,
    exclude?: readonly string[],
  ): Promise<void>;
  /** Replaces an unconfirmed payment of the lab, and returns the new txid. */
  protected abstract replace(txid: string, how: ReplacementKind): string | Promise<string>;
  /** Replaces the last `depth` blocks by `depth + 1` others. */
  protected abstract reorganize(depth: number, outcome: ReorgOutcome): void | Promise<void>;
  /** Pays outputs from the faucet, mines a block if `confirmed`, and returns the txid. */
  protected abstract send(
    outputs: readonly TxOutput[],
    confirmed: boolean,
  ): string | Promise<string>;
  /** Mines blocks, and waits until the channels that they confirm can carry payments. */
  protected abstract confirm(blocks: number): void | Promise<void>;
  /** Waits until the graph reflects the nodes' state. */
  protected abstract catchUp(): void | Promise<void>;
  /** Returns the address at which a node accepts its peers. */
  protected abstract getAddress(pubkey: string): string | undefined;

  /** The nodes that are currently reachable. */
  get nodes(): readonly CallableNode[] {
    return this.#nodes();
  }

  get height(): number {
    return this.#graph.chain.tip.height;
  }

  /** The best block. */
  get tip(): Pick<ChainBlock, "height" | "hash"> {
    const { height, hash } = this.#graph.chain.tip;
    return { height, hash };
  }

  /**
   * Mines blocks, and yields to the event loop as it goes. `address` gets the rewards, and the
   * transactions in `exclude` stay unconfirmed. Resolves with the new tip.
   */
  async mineInTurns(
    blocks = 1,
    address?: string,
    exclude?: readonly string[],
  ): Promise<Pick<ChainBlock, "height" | "hash">> {
    this.requireChain("mine");
    const script = address === undefined ? undefined : tryParseAddress(address);
    if (address !== undefined && script === undefined) {
      throw new TypeError(`${address} is not an address on regtest`);
    }
    await this.mineBlocks(blocks, script, exclude);
    return this.tip;
  }

  /** @internal Implements `Counterparty.replaceTransaction`. */
  async replaceTransaction(txid: string, how: ReplacementKind): Promise<string> {
    this.requireChain("replace the transaction");
    return this.replace(txid, how);
  }

  /** @internal Implements `Counterparty.reorg`. */
  async reorg(depth: number, outcome: ReorgOutcome): Promise<Pick<ChainBlock, "height" | "hash">> {
    this.requireChain("reorganize the chain");
    await this.reorganize(depth, outcome);
    return this.tip;
  }

  /**
   * Pays satoshis to a node or an address, and mines a block unless `confirmed` is false. The same
   * transaction also pays `outputs`. Resolves with the txid.
   */
  async fund(
    to: string,
    amount: number,
    { confirmed = true, outputs = [] as readonly Deposit[] } = {},
  ): Promise<string> {
    this.requireChain("send coins");
    if (!Number.isSafeInteger(amount))
      throw new TypeError(`${amount} is not a whole number of satoshis`);
    const deposits = [{ to, satoshis: amount }, ...outputs];
    return this.#withClients((callNode) => this.#pay(deposits, callNode, confirmed));
  }

  /** Opens channels one after another, as `openChannel` does. */
  openChannels(orders: readonly ChannelOrder[]): Promise<readonly Channel[]> {
    return this.#withClients(async (callNode) => {
      const channels: Channel[] = [];
      for (const order of orders) channels.push(await this.#open(order, callNode));
      return channels;
    });
  }

  /** Funds the `from` node, opens a channel, and mines the blocks that confirm it. */
  openChannel(order: ChannelOrder, options?: OpenOptions): Promise<Channel> {
    return this.#withClients((callNode) => this.#open(order, callNode, options));
  }

  /**
   * Has the node `by` close a channel, and mines the blocks that confirm the close unless
   * `confirmed` is false. Resolves with the closing txid.
   */
  async closeChannel(
    channel: Channel,
    by: string,
    { force = false, confirmed = true } = {},
  ): Promise<string> {
    this.requireChain("close the channel");
    // lnd closes only a confirmed channel cooperatively.
    if (channel.status === "pending" && (confirmed || !force)) await this.confirm(blocksToOpen);
    const { txid, index } = channel.terms.point;
    const request = { channel_point: { funding_txid_str: txid, output_index: index }, force };
    await this.#withClients(async (callNode) => {
      const close = () =>
        callNode(by, async (client, metadata) => {
          const { CloseChannel } = lnd.lightning.methods;
          for await (const update of client.serverStream(CloseChannel, request, { metadata })) {
            if (update.close_pending) break;
          }
        });
      await close().catch(async (error: Error) => {
        // In a split brain, the channel may be active in another process of the closing node.
        if (!channel.isActive || !error.message.includes("peer is offline")) throw error;
        await this.#connect(by, channel.peerOf(await readPubkey(by, callNode)), callNode);
        await close();
      });
    });
    if (channel.closing === undefined) await this.catchUp();
    if (channel.closing === undefined) throw new Error("the channel is not closing");
    if (confirmed) await this.confirm(blocksToOpen);
    return channel.closing.txid;
  }

  protected requireChain(action: string): void {
    const obstacle = this.findObstacle();
    if (obstacle !== undefined) throw new TypeError(`cannot ${action}: ${obstacle}`);
  }

  async #open(
    { from, to, capacity, pushed = 0, private: isPrivate = false, ...fees }: ChannelOrder,
    callNode: CallNode,
    { confirmed = true }: OpenOptions = {},
  ): Promise<Channel> {
    this.requireChain("open the channel");
    if (!this.nodes.some(({ name }) => name === from)) throw this.#unknownNode(from);
    if (from === to) throw new TypeError(`${from} cannot open a channel to itself`);
    const identity = await readPubkey(to, callNode);
    const order = { node_pubkey: Buffer.from(identity, "hex"), push_sat: pushed };
    const request = {
      ...order,
      local_funding_amount: capacity,
      private: isPrivate,
      ...(fees.baseFeeMsat !== undefined && { use_base_fee: true, base_fee: fees.baseFeeMsat }),
      ...(fees.feeRatePpm !== undefined && { use_fee_rate: true, fee_rate: fees.feeRatePpm }),
    };
    if (mayPushTooMuch(capacity, pushed)) {
      await this.#connect(from, identity, callNode);
      await callNode(from, (client, metadata) =>
        checkPush(client, metadata, { from, pushed, request }),
      ).catch(ignoreLackOfFunds);
    }
    const open = async () => {
      await this.#connect(from, identity, callNode);
      return callNode(from, (client, metadata) =>
        client.unary(lnd.lightning.methods.OpenChannelSync, request, { metadata }),
      );
    };
    // lnd refuses these amounts unless its flags allow them, and then the funder must not get coins.
    const isUnusual =
      capacity < usualCapacity.min || capacity > usualCapacity.max || pushed >= capacity;
    const early = isUnusual ? await open().catch(ignoreLackOfFunds) : undefined;
    await this.#pay([{ to: from, satoshis: capacity + extraFunds }], callNode);
    await this.catchUp();
    const point = early ?? (await open());
    const txid = Buffer.from(point.funding_txid_bytes ?? [])
      .reverse()
      .toString("hex");
    const findChannel = () => this.#graph.channelAt(`${txid}:${point.output_index}`);
    if (confirmed) await this.confirm(blocksToOpen);
    else if (findChannel() === undefined) await this.catchUp();
    const channel = findChannel();
    if (channel === undefined) throw new Error("the new channel is not in the graph");
    return channel;
  }

  /** Connects the node `name` to the peer with this key, unless it is connected already. */
  #connect(name: string, pubkey: string, callNode: CallNode): Promise<void> {
    return callNode(name, async (client, metadata) => {
      const { ListPeers, ConnectPeer } = lnd.lightning.methods;
      const { peers } = await client.unary(ListPeers, {}, { metadata });
      if (peers.some(({ pub_key }) => pub_key === pubkey)) return;
      const addr = { pubkey, host: this.getAddress(pubkey) };
      await client.unary(ConnectPeer, { addr }, { metadata }).catch((error: Error) => {
        // The node may have reconnected by itself in the meantime.
        if (!error.message.includes("already connected")) throw error;
      });
    });
  }

  async #pay(deposits: readonly Deposit[], callNode: CallNode, confirmed = true): Promise<string> {
    const outputs: TxOutput[] = [];
    for (const { to, satoshis } of deposits)
      outputs.push({ amount: BigInt(satoshis), script: await this.#findScript(to, callNode) });
    return this.send(outputs, confirmed);
  }

  /** Returns the output script of an address, or of a new address of a node. */
  async #findScript(to: string, callNode: CallNode): Promise<string> {
    const isNode = this.#nodes().some(({ name }) => name === to);
    const address = isNode
      ? await callNode(to, async (client, metadata) => {
          const request = { type: "TAPROOT_PUBKEY" } as const;
          const { NewAddress } = lnd.lightning.methods;
          return (await client.unary(NewAddress, request, { metadata })).address;
        })
      : to;
    const script = tryParseAddress(address);
    if (script === undefined) {
      throw new TypeError(`${to} is neither a node (${this.#names()}) nor an address on regtest`);
    }
    return script;
  }

  /** Runs `work` with one shared connection per node, and closes them afterwards. */
  async #withClients<T>(work: (callNode: CallNode) => Promise<T>): Promise<T> {
    const clients = new Map<string, RpcClient>();
    try {
      return await work(async (name, request) => {
        const node = this.#nodes().find((node) => node.name === name);
        if (node === undefined) throw this.#unknownNode(name);
        const client = clients.get(name) ?? node.connect();
        clients.set(name, client);
        const metadata = { macaroon: node.macaroon, [setupCallKey]: "true" };
        return request(client, metadata);
      });
    } finally {
      for (const client of clients.values()) client.close();
    }
  }

  #unknownNode(name: string): TypeError {
    return new TypeError(`there is no node ${formatInput(name)}, only ${this.#names()}`);
  }

  #names(): string {
    return this.#nodes()
      .map(({ name }) => name)
      .join(", ");
  }
}

function readPubkey(name: string, callNode: CallNode): Promise<string> {
  return callNode(name, async (client, metadata) => {
    const info = await client.unary(lnd.lightning.methods.GetInfo, {}, { metadata });
    return info.identity_pubkey;
  });
}

function ignoreLackOfFunds(error: Error): undefined {
  if (!/not enough witness outputs|insufficient|not fully synced/.test(error.message)) throw error;
  return undefined;
}

function tryParseAddress(text: string): string | undefined {
  try {
    return addressToScript(text, network);
  } catch {
    return undefined;
  }
}

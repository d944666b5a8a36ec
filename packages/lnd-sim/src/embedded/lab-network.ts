import { workInTurns } from "@leaderlab/clock";
import type { ChainBlock, Channel, Ledger } from "@leaderlab/ledger";
import { networkParams, scriptOfAddress, setupCallKey } from "@leaderlab/lnd-lightning";
import * as lnd from "@leaderlab/proto/lnd";
import type { RpcClient } from "@leaderlab/rpc/client";

/** A node of a lab that can be asked over gRPC. */
export interface LabNode {
  readonly name: string;
  /** In hexadecimal. */
  readonly adminMacaroon: string;
  /** Connects at the first call; the caller closes it. */
  connect(): RpcClient;
}

/** A channel that is to be opened, between two nodes by their names. Amounts are satoshis. */
export interface ChannelOrder {
  readonly from: string;
  readonly to: string;
  readonly capacity: number;
  /** What the other side has from the start. Default: nothing. */
  readonly pushed?: number;
}

/** Whether a node or the ledger has refused what a LabNetwork was asked for; anything else is a bug. */
export function isLabRefusal(error: unknown): error is Error {
  return error instanceof Error && ["LedgerError", "RpcError", "TypeError"].includes(error.name);
}

/** After this many blocks a channel is open, whatever its size, and known to all nodes. */
const blocksToOpen = 6;
/** What the funder needs beside the channel's capacity, for fees and for later ones. */
const pocketMoney = 1_000_000;
/** A lab's chain is regtest's. */
const network = networkParams("regtest");

/** Sends requests to a node by its name. */
type Ask = <T>(
  name: string,
  request: (client: RpcClient, metadata: { readonly macaroon: string }) => Promise<T>,
) => Promise<T>;

/** The chain and the channels of a lab, with its nodes by their names. */
export class LabNetwork {
  readonly #ledger: Ledger;
  readonly #nodes: () => readonly LabNode[];
  constructor(ledger: Ledger, nodes: () => readonly LabNode[]) {
    this.#ledger = ledger;
    this.#nodes = nodes;
  }

  /** The nodes that can be asked now. */
  get nodes(): readonly LabNode[] {
    return this.#nodes();
  }

  get height(): number {
    return this.#ledger.chain.tip.height;
  }

  /** The newest block. */
  get tip(): Pick<ChainBlock, "height" | "hash"> {
    const { height, hash } = this.#ledger.chain.tip;
    return { height, hash };
  }

  /** Finds blocks. Throws a LedgerError for a number that is not possible. */
  mine(blocks = 1): readonly Pick<ChainBlock, "height" | "hash">[] {
    return this.#ledger.mine(blocks).map(({ height, hash }) => ({ height, hash }));
  }

  /** The same, while other work of this process goes on; resolves with the newest block. */
  async mineInTurns(blocks = 1): Promise<Pick<ChainBlock, "height" | "hash">> {
    await workInTurns(this.#ledger.mineInSteps(blocks));
    return this.tip;
  }

  /** Pays satoshis to a node, or to an address, and finds a block with them; resolves with the transaction's id. */
  async fund(to: string, amount: number): Promise<string> {
    if (!Number.isSafeInteger(amount)) throw new TypeError(`${amount} is no number of satoshis`);
    return this.#connected((ask) => this.#pay(to, amount, ask));
  }

  /** Opens channels one after the other, and finds the blocks that they need. Each funder gets coins for it. */
  openChannels(orders: readonly ChannelOrder[]): Promise<readonly Channel[]> {
    return this.#connected(async (ask) => {
      const opened: Channel[] = [];
      for (const order of orders) opened.push(await this.#open(order, ask));
      return opened;
    });
  }

  /** Opens a channel and finds the blocks that it needs. The funder gets coins for it. */
  openChannel(order: ChannelOrder): Promise<Channel> {
    return this.#connected((ask) => this.#open(order, ask));
  }

  async #open({ from, to, capacity, pushed = 0 }: ChannelOrder, ask: Ask): Promise<Channel> {
    const identity = await ask(to, async (client, metadata) => {
      const { identity_pubkey: key } = await client.unary(
        lnd.lightning.methods.GetInfo,
        {},
        { metadata },
      );
      return key;
    });
    await this.#pay(from, capacity + pocketMoney, ask);
    const point = await ask(from, async (client, metadata) => {
      const { methods } = lnd.lightning;
      const peers = await client.unary(methods.ListPeers, {}, { metadata });
      if (!peers.peers.some(({ pub_key }) => pub_key === identity)) {
        const addr = { pubkey: identity, host: "127.0.0.1:9735" };
        await client.unary(methods.ConnectPeer, { addr }, { metadata });
      }
      const order = { node_pubkey: Buffer.from(identity, "hex"), push_sat: pushed };
      const request = { ...order, local_funding_amount: capacity };
      return client.unary(methods.OpenChannelSync, request, { metadata });
    });
    const txid = Buffer.from(point.funding_txid_bytes ?? [])
      .reverse()
      .toString("hex");
    this.mine(blocksToOpen);
    const channel = this.#ledger.channelAt(`${txid}:${point.output_index}`);
    if (channel === undefined) throw new Error("the new channel is not in the ledger");
    return channel;
  }

  async #pay(to: string, amount: number, ask: Ask): Promise<string> {
    const isNode = this.#nodes().some(({ name }) => name === to);
    const address = isNode
      ? await ask(to, async (client, metadata) => {
          const request = { type: "TAPROOT_PUBKEY" } as const;
          const { NewAddress } = lnd.lightning.methods;
          return (await client.unary(NewAddress, request, { metadata })).address;
        })
      : to;
    const script = readAddressOf(address);
    if (script === undefined) {
      throw new TypeError(`${to} is neither a node (${this.#names()}) nor an address on regtest`);
    }
    return this.#ledger.fund(script, BigInt(amount)).txid;
  }

  /** Connects to each node once, for as long as the work takes. */
  async #connected<T>(work: (ask: Ask) => Promise<T>): Promise<T> {
    const clients = new Map<string, RpcClient>();
    try {
      return await work(async (name, request) => {
        const node = this.#nodes().find((one) => one.name === name);
        if (node === undefined) {
          throw new TypeError(`there is no node ${name}, only ${this.#names()}`);
        }
        const client = clients.get(name) ?? node.connect();
        clients.set(name, client);
        const metadata = { macaroon: node.adminMacaroon, [setupCallKey]: "true" };
        return request(client, metadata);
      });
    } finally {
      for (const client of clients.values()) client.close();
    }
  }

  #names(): string {
    return this.#nodes()
      .map(({ name }) => name)
      .join(", ");
  }
}

function readAddressOf(text: string): string | undefined {
  try {
    return scriptOfAddress(text, network);
  } catch {
    return undefined;
  }
}

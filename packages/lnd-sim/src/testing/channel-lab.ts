import assert from "node:assert/strict";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { pointTextOf } from "../channels/channel-point.ts";
import type { Lnd } from "../embedded/start-lnd.ts";
import { type Network, type NetworkOptions, startNetwork } from "../embedded/start-network.ts";

/** A regtest address of no node. */
export const foreignAddress = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
const { methods } = lnd.lightning;

/** Calls one node of a test over gRPC. */
export class NodeCaller {
  key = "";
  readonly client: RpcClient;
  readonly settings: { readonly metadata: { readonly macaroon: string } };

  constructor({ rpcAddress, cert, macaroon }: Lnd) {
    this.client = createRpcClient(rpcAddress, { ca: Buffer.from(cert) });
    this.settings = { metadata: { macaroon } };
  }

  get keyBytes(): Buffer {
    return Buffer.from(this.key, "hex");
  }

  call<T extends MethodTypes & { kind: "unary" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"] = {},
  ): Promise<T["response"]> {
    return this.client.unary(method, request, this.settings);
  }

  /** Returns a function that reads the stream's next message. */
  stream<T extends MethodTypes & { kind: "serverStream" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
  ): () => Promise<T["response"]> {
    return readerOf(this.client.serverStream(method, request, this.settings));
  }

  /** Opens a channel, of 100,000 satoshis unless the request says otherwise. */
  open(to: NodeCaller, request: lnd.OpenChannelRequestInput = {}): Promise<lnd.ChannelPoint> {
    return this.call(methods.OpenChannelSync, {
      node_pubkey: to.keyBytes,
      local_funding_amount: 100_000,
      ...request,
    });
  }

  async channel(point: lnd.ChannelPoint): Promise<lnd.Channel> {
    const { channels } = await this.call(methods.ListChannels);
    return (
      channels.find((one) => one.channel_point === pointTextOf(point)) ??
      assert.fail("the channel is not open")
    );
  }
}

/** A function that reads the next item. */
export function readerOf<T>(items: AsyncIterable<T>): () => Promise<T> {
  const iterator = items[Symbol.asyncIterator]();
  return async () => {
    const next = await iterator.next();
    return next.done ? assert.fail("the stream has ended") : next.value;
  };
}

/** Three nodes; alice is connected to the others. */
export interface ChannelLab extends Readonly<Record<"alice" | "bob" | "carol", NodeCaller>> {
  readonly network: Network;
  stop(): Promise<void>;
}

/** Starts them without coins and channels. */
export async function startChannelLab(
  options: Pick<NetworkOptions, "flags"> = {},
): Promise<ChannelLab> {
  const network = await startNetwork({
    ...options,
    nodes: ["alice", "bob", "carol"],
    channels: [],
  });
  const callerOf = async (name: string) => {
    const caller = new NodeCaller(network.node(name));
    caller.key = (await caller.call(methods.GetInfo)).identity_pubkey;
    return caller;
  };
  const [alice, bob, carol] = await Promise.all([
    callerOf("alice"),
    callerOf("bob"),
    callerOf("carol"),
  ]);
  for (const { key } of [bob, carol]) {
    await alice.call(methods.ConnectPeer, { addr: { pubkey: key, host: "127.0.0.1" } });
  }
  const stop = async () => {
    await network.stop();
    for (const { client } of [alice, bob, carol]) client.close();
  };
  return { network, alice, bob, carol, stop };
}

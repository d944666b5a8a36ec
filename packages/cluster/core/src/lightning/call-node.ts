import { setupCallKey } from "@leaderlab/lnd-node";
import type { CallableNode } from "@leaderlab/lnd-sim";
import type { RpcClient } from "@leaderlab/rpc/client";

type CallSettings = { readonly metadata: { readonly macaroon: string } };

/** Connects to a node with its admin macaroon, runs `request`, and closes the connection. */
export async function callNode<T>(
  node: CallableNode,
  request: (client: RpcClient, settings: CallSettings) => Promise<T>,
): Promise<T> {
  const client = node.connect();
  try {
    const metadata = { macaroon: node.macaroon, [setupCallKey]: "probe" };
    return await request(client, { metadata });
  } finally {
    client.close();
  }
}

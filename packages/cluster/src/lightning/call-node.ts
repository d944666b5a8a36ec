import type { LabNode } from "@leaderlab/lnd-sim";
import type { RpcClient } from "@leaderlab/rpc/client";

type CallSettings = { readonly metadata: { readonly macaroon: string } };

/** Connects to a node with its admin macaroon, runs `request`, and closes the connection. */
export async function callNode<T>(
  node: LabNode,
  request: (client: RpcClient, settings: CallSettings) => Promise<T>,
): Promise<T> {
  const client = node.connect();
  try {
    return await request(client, { metadata: { macaroon: node.adminMacaroon } });
  } finally {
    client.close();
  }
}

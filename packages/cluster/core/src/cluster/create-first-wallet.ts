import type { ClusterNodeDeps } from "./cluster-node-deps.ts";

/** Creates the wallet on a node that found none, so that a cluster comes up unattended. Never rejects. */
export async function createFirstWallet(
  node: { readonly name: string; readonly rpcAddress: string; readonly certPath: string },
  { host, password, timeline, createsWallet }: ClusterNodeDeps,
): Promise<void> {
  if (password === undefined || createsWallet?.() === false) return;
  const { name, rpcAddress, certPath } = node;
  try {
    await host.createWallet({ rpcAddress, certPath, password });
    timeline.append({ kind: "walletCreated", node: name });
  } catch {
    // The node exited in the meantime. The timeline records why.
  }
}

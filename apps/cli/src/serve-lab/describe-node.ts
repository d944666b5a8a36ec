import type { HeldNodeSlot } from "@leaderlab/check-held-nodes";
import { toGrpcHost } from "@leaderlab/rpc";
import { formatTable } from "@leaderlab/text";

/** A named node that is pinned ("held") in a fixed state. */
export interface NamedHeldNode {
  readonly name: string;
  readonly slot: HeldNodeSlot;
}

/** Returns a held node's state and connection details, as JSON. */
export function describeNode({ name, slot }: NamedHeldNode) {
  const { state, ports, lndDir, certificatePath, macaroonPath } = slot;
  return {
    name,
    state,
    grpcHost: toGrpcHost(`127.0.0.1:${ports.rpc}`),
    rest: `127.0.0.1:${ports.rest}`,
    rpc: `127.0.0.1:${ports.rpc}`,
    lndDir,
    tlsCert: certificatePath,
    macaroon: macaroonPath,
  };
}

/** Renders the nodes as a table. If it is wider than `width`, each folder gets its own line. */
export function renderNodeTable(nodes: readonly NamedHeldNode[], width = Infinity): string {
  const rows = nodes
    .map(describeNode)
    .map((row) => [row.name, row.state, row.rest, row.rpc, row.lndDir]);
  return `${formatTable(["name", "state", "REST", "gRPC", "lnd's folder"], rows, width).join("\n")}\n`;
}

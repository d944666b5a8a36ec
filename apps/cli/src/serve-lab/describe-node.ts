import type { HeldNodeSlot } from "@leaderlab/check/lab";
import { toGrpcHost } from "@leaderlab/rpc";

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
  const table = [["name", "state", "REST", "gRPC", "lnd's folder"], ...rows];
  const widths = (table[0] ?? []).map((_cell, column) =>
    Math.max(...table.map((row) => (row[column] ?? "").length)),
  );
  const line = (row: readonly string[]) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join("  ")
      .trimEnd();
  const fits = table.every((row) => line(row).length <= width);
  const stack = (row: readonly string[]) => `${line(row.slice(0, -1))}\n  ${row.at(-1)}`;
  return `${table.map(fits ? line : stack).join("\n")}\n`;
}

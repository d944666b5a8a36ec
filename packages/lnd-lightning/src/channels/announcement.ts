import type { LedgerNode } from "@leaderlab/ledger";
import type { ResolvedLndConfig } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";

/** What a node says about itself in the graph; UpdateNodeAnnouncement changes it. */
export interface Announcement {
  alias: string;
  color: string;
  /** As `HOST:PORT`. */
  addresses: readonly string[];
}

const defaultColor = "#3399ff";

/** From the flags; where none is given, what the node announced before. Mirrors: lnd server.setSelfNode. */
export function firstAnnouncement(
  identity: string,
  config: Pick<ResolvedLndConfig, "alias" | "color" | "externalAddresses">,
  before: LedgerNode | undefined,
): Announcement {
  const { alias, externalAddresses } = config;
  const color = config.color.toLowerCase();
  return {
    alias: alias || before?.alias || identity.slice(0, 20),
    color: color === defaultColor ? (before?.color ?? color) : color,
    addresses: externalAddresses.length > 0 ? externalAddresses : (before?.addresses ?? []),
  };
}

/** Addresses as the graph lists them. */
export function describeAddresses(
  addresses: readonly string[] = [],
): readonly lnd.NodeAddressInput[] {
  return addresses.map((addr) => ({ network: "tcp", addr }));
}

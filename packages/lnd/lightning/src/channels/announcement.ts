import type { LedgerNode } from "@leaderlab/ledger";
import type { LndConfig } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";

/** A node's announcement in the graph. UpdateNodeAnnouncement changes it. */
export interface Announcement {
  alias: string;
  color: string;
  /** The addresses, as `HOST:PORT`. */
  addresses: readonly string[];
  /** The feature bits. As in lnd, custom bits are lost on restart. */
  features: readonly number[];
}

const defaultColor = "#3399ff";

/**
 * Builds the announcement at startup. Unset flags keep their previously announced values. Mirrors:
 * lnd server.setSelfNode.
 */
export function initialAnnouncement(
  identity: string,
  config: Pick<LndConfig, "alias" | "color" | "externalAddresses" | "features">,
  previous: LedgerNode | undefined,
): Announcement {
  const { alias, externalAddresses, features } = config;
  const color = config.color.toLowerCase();
  return {
    alias: alias || previous?.alias || identity.slice(0, 20),
    color: color === defaultColor ? (previous?.color ?? color) : color,
    addresses: externalAddresses.length > 0 ? externalAddresses : (previous?.addresses ?? []),
    features,
  };
}

/** Converts addresses to the form in graph responses. */
export function describeAddresses(
  addresses: readonly string[] = [],
): readonly lnd.NodeAddressInput[] {
  return addresses.map((addr) => ({ network: "tcp", addr }));
}

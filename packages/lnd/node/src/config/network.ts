import { configTexts } from "../errors/config-texts.ts";
import { ConfigError } from "./config-error.ts";
import type { FlagValues } from "./flag-values.ts";

/** The networks, in the order in which lnd checks them. */
export const networks = ["mainnet", "testnet", "testnet4", "regtest", "simnet", "signet"] as const;

/** The name of a network in paths and in GetInfo. */
export type Network = (typeof networks)[number];

/** Returns the configured network, if any. Throws a `ConfigError` if several are set. */
export function readNetwork(values: FlagValues): Network | undefined {
  const enabledNetworks = networks.filter((network) => values.get(`bitcoin.${network}`));
  if (enabledNetworks.length > 1) throw new ConfigError(configTexts.severalNetworks);
  return enabledNetworks[0];
}

/** Returns a network's BIP 44 coin type. Mirrors: lnd chainreg/chainparams.go. */
export function getCoinType(network: Network): 0 | 1 {
  return network === "mainnet" ? 0 : 1;
}

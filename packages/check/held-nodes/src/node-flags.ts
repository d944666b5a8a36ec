import type { ConfEntry } from "@leaderlab/check-model";
import { readConfig } from "./simulated-host.ts";

const booleanOptions =
  /^(no-rest-tls|norest|no-macaroons|nolisten|bitcoin\.(mainnet|testnet4?|regtest|simnet|signet))$/;
const addressOptions = /^(rpc|rest|)listen$/;
const pathOptions = /^(lnddir|datadir|tlscertpath|(admin|readonly|invoice)macaroonpath)$/;

/**
 * Converts the lnd options that affect probes to flags for the simulated nodes. Returns none if lnd
 * would reject them, since that is not the probe's fault.
 */
export function toNodeFlags(entries: readonly ConfEntry[]): readonly string[] {
  const flags = entries.flatMap(({ name, value }) => {
    if (booleanOptions.test(name)) return /^(|1|t|true)$/i.test(value) ? [`--${name}`] : [];
    if (pathOptions.test(name)) return value.includes("$") ? [] : [`--${name}=${value}`];
    // Reachability is checked elsewhere, and lnd allows --no-rest-tls only on loopback.
    const port = addressOptions.test(name) ? /(?:^|:)(\d+)$/.exec(value)?.[1] : undefined;
    return port === undefined ? [] : [`--${name}=127.0.0.1:${port}`];
  });
  if (flags.length === 0) return flags;
  try {
    readConfig(flags);
    return flags;
  } catch {
    return [];
  }
}

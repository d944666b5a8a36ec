import { accepted, type FlagRow } from "../flag-row.ts";
import { chainRows } from "./chain.ts";

/** Copies the Bitcoin flags of a group to its Litecoin counterpart. */
function copyRows(rows: readonly FlagRow[], prefix: string): readonly FlagRow[] {
  return rows
    .filter(({ name }) => name !== "bitcoin.testnet4")
    .map(({ name, type }) => accepted(name.replace(/^\w+/, prefix), type));
}

/** The Litecoin flags of lnd 0.17. A simulated node always runs on Bitcoin. */
export const litecoinRows = {
  litecoin: copyRows(chainRows.bitcoin, "litecoin"),
  ltcd: copyRows(chainRows.btcd, "ltcd"),
  litecoind: copyRows(chainRows.bitcoind, "litecoind"),
} as const;

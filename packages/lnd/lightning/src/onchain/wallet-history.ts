import type { ChainTransaction, Ledger } from "@leaderlab/ledger";
import { defaultAccountName, importedAccountName } from "./accounts.ts";
import type { Coins } from "./coins.ts";
import { inWalletOrder } from "./transaction-order.ts";

/** Returns the transactions of one account, or of all without a name, oldest first. */
export async function listHistory(
  { coins, ledger }: { readonly coins: Coins; readonly ledger: Ledger | undefined },
  account = "",
): Promise<readonly ChainTransaction[]> {
  const { unmined } = coins;
  if (ledger === undefined || unmined === undefined) return [];
  await coins.refresh();
  const { chain } = ledger;
  const includes = (name: string) => account === "" || account === name;
  const own = [...coins.scripts.all.values()].filter((issued) => includes(issued.account.name));
  const imported = includes(importedAccountName) ? coins.imported : [];
  const scripts = [...own.map(({ script }) => script), ...imported];
  const replaced = new Set(unmined.listReplaced());
  const listReplaced = (script: string) =>
    chain.removed.historyOf(script).filter((tx) => replaced.has(tx));
  const transactions = [
    ...scripts.flatMap((script) => chain.historyOf(script)).filter((tx) => !unmined.isMissed(tx)),
    ...(account === "" ? [...replaced, ...unmined.listForeign()] : scripts.flatMap(listReplaced)),
  ];
  const found = new Map(transactions.map((tx) => [tx.txid, tx]));
  for (const tx of includes(defaultAccountName) ? coins.published.list() : []) {
    // The wallet does not watch these transactions, so it never sees them confirm.
    if (!found.has(tx.txid)) found.set(tx.txid, { ...tx, height: undefined });
  }
  return inWalletOrder([...found.values()], chain);
}

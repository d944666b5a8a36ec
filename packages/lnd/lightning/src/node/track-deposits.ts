import type { Ledger } from "@leaderlab/ledger";
import type { ConfirmedDeposit, DepositLog } from "../deliveries/deposit-log.ts";
import type { Coins } from "../onchain/coins.ts";

/**
 * Tells the log which deposits the chain has. Returns the function to call whenever its blocks
 * change. Blocks that are mined together are reported once.
 */
export function trackDeposits(log: DepositLog, coins: Coins, ledger: Ledger): () => void {
  let isScheduled = false;
  const report = () => {
    isScheduled = false;
    log.noteChain(ledger.chain.tip.height, listDeposits(log, coins, ledger));
  };
  report();
  return () => {
    if (!isScheduled) queueMicrotask(report);
    isScheduled = true;
  };
}

function* listDeposits(log: DepositLog, coins: Coins, ledger: Ledger): Iterable<ConfirmedDeposit> {
  const { chain } = ledger;
  if (log.addresses.size === 0) return;
  const watched = coins.scripts.all.values().filter(({ address }) => log.addresses.has(address));
  for (const transaction of new Set(watched.flatMap(({ script }) => chain.historyOf(script)))) {
    const { txid, raw, height, inputs } = transaction;
    if (height === undefined || inputs.length === 0 || ledger.channelsIn(txid).length > 0) continue;
    if (inputs.some((input) => coins.findAddress(chain.outputOf(input)?.script ?? ""))) continue;
    const outputs = transaction.outputs.map(({ script, amount }) => ({
      address: coins.findAddress(script)?.address ?? "",
      satoshis: Number(amount),
    }));
    yield { txid, raw, height, outputs };
  }
}

import { LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { formatTxid, parseTxid } from "../chain/channel-point.ts";
import { requireLedger } from "../node/on-chain.ts";
import { checkPublishable } from "../onchain/check-publish.ts";
import { sumAmounts } from "../onchain/coins.ts";
import { describeTransaction } from "../onchain/describe-transaction.ts";
import {
  oneSatPerVbyte,
  readCoinSelection,
  readLabel,
  readTransaction,
} from "../onchain/read-spending.ts";
import { listHistory } from "../onchain/wallet-history.ts";
import type { HandlerDeps } from "./handler-deps.ts";

/** Returns WalletKit's handlers that read, publish and label transactions. */
export function transactionHandlers({
  getServices,
}: HandlerDeps): Handlers<lnd.walletrpc.WalletKitService> {
  return {
    async GetTransaction(request) {
      if (request.txid === "") throw new LndError("noTxid");
      const txid = parseTxid(request.txid);
      const { ledger, coins } = getServices();
      const found = (await listHistory({ coins, ledger })).find((tx) => tx.txid === txid);
      if (ledger === undefined || found === undefined)
        throw new LndError("transactionNotFound", txid);
      return describeTransaction(found, { ...getServices(), ledger });
    },
    async PublishTransaction({ tx_hex, label }) {
      const { ledger, coins } = requireLedger(getServices(), "PublishTransaction");
      if (tx_hex.length === 0) throw new LndError("nothingToPublish");
      const transaction = readTransaction(tx_hex, ledger);
      const name = readLabel(label);
      await checkPublishable(ledger, transaction);
      await coins.withCoinSelectLock(async () =>
        coins.publish(transaction, name, { mayReplace: true }),
      );
      return {};
    },
    async SendOutputs(request) {
      const { coins } = getServices();
      if (request.outputs.length === 0) throw new LndError("noOutputsToCreate");
      const selection = readCoinSelection(request, getServices());
      const outputs = request.outputs.map(({ value, pk_script }) => ({
        amount: BigInt(value),
        script: pk_script.toString("hex"),
      }));
      const remaining = sumAmounts(await coins.listAvailable(0)) - sumAmounts(outputs);
      if (remaining < coins.reserve) throw new LndError("outputsOverReserve");
      // lnd takes the rate as it is, so the mempool rejects one that is too low.
      const satPerKw = BigInt(request.sat_per_kw);
      await coins.plan({ ...selection, outputs });
      if (satPerKw < oneSatPerVbyte)
        throw new LndError(satPerKw > 0n ? "insufficientFee" : "noFeeRate");
      const { raw } = await coins.send(
        { ...selection, satPerKw, outputs },
        readLabel(request.label),
      );
      return { raw_tx: raw };
    },
    async LabelTransaction({ txid, label, overwrite }) {
      if (label === "") throw new LndError("noLabel");
      readLabel(label);
      const { ledger, identity, coins } = getServices();
      const id = formatTxid(txid);
      const isWalletTransaction = (await listHistory({ coins, ledger })).some(
        (tx) => tx.txid === id,
      );
      if (ledger === undefined || !isWalletTransaction)
        throw new LndError("labelUnknownTransaction");
      if (ledger.labelOf(identity, id) !== "" && !overwrite) {
        throw new LndError("transactionLabelled");
      }
      ledger.setLabel(identity, id, label);
      return { status: `transaction label '${label}' added` };
    },
  };
}

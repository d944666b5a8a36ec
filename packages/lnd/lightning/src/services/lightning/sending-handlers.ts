import { LndError, wrapError } from "@leaderlab/lnd-node";
import type { NodeServices } from "../../node/node-services.ts";
import { requireLedger } from "../../node/on-chain.ts";
import { formatOutpoint } from "../../onchain/coins.ts";
import {
  oneSatPerVbyte,
  readCoinSelection,
  readLabel,
  readOutputs,
  readScript,
  rejectSatPerByte,
} from "../../onchain/read-spending.ts";
import { buildSendAll } from "../../onchain/send-all.ts";
import type { CoinSelectionOptions } from "../../onchain/spend-params.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";
import { leaseInputs } from "../lease-handlers.ts";

/** Returns the handlers that send on-chain funds. */
export function sendingHandlers({ getServices }: HandlerDeps): LightningHandlers {
  return {
    async EstimateFee(request) {
      const { coins, network } = getServices();
      const outputs = readOutputs(request.AddrToAmount, network);
      if (request.target_conf === 0) throw new LndError("noFeePreference");
      const selection = readCoinSelection({ ...request, outpoints: request.inputs }, getServices());
      if (outputs.length === 0) throw new LndError("noOutputs");
      const plan = await coins.plan({ ...selection, outputs, isAll: request.inputs.length > 0 });
      const rate = String(selection.satPerKw / oneSatPerVbyte);
      return {
        fee_sat: String(plan.fee),
        feerate_sat_per_byte: rate,
        sat_per_vbyte: rate,
        inputs: plan.coins.map(({ txid, index }) => ({ txid_str: txid, output_index: index })),
      };
    },
    async SendCoins(request) {
      rejectSatPerByte(request);
      const { coins, network } = getServices();
      const { addr, amount, send_all, label, outpoints } = request;
      const selection = readCoinSelection(request, getServices());
      if (/^0[23][0-9a-f]{64}$/i.test(addr)) throw new LndError("coinsToPubkey");
      const script = readScript(addr, network);
      const points = new Set(selection.from?.map(formatOutpoint));
      if (points.size < outpoints.length) throw new LndError("duplicateOutpoints");
      if (send_all && amount !== "0") throw new LndError("sendAllAmount");
      const name = readLabel(label);
      if (send_all) return { txid: await sendAll(getServices(), selection, script, name) };
      const outputs = [{ amount: BigInt(amount), script }];
      const { txid } = await coins.send(
        { ...selection, outputs, isAll: outpoints.length > 0 },
        name,
      );
      return { txid };
    },
    async SendMany(request) {
      rejectSatPerByte(request);
      const { coins, network } = getServices();
      const selection = readCoinSelection(request, getServices());
      const outputs = readOutputs(request.AddrToAmount, network);
      if (outputs.length === 0) throw new LndError("noOutputs");
      const { txid } = await coins.send({ ...selection, outputs }, readLabel(request.label));
      return { txid };
    },
  };
}

/** Sends all eligible coins to a script, and resolves with the txid. */
function sendAll(
  services: NodeServices,
  selection: CoinSelectionOptions,
  script: string,
  label: string,
): Promise<string> {
  const { coins } = services;
  return coins.withCoinSelectLock(async () => {
    const transaction = await buildSendAll(coins, selection, script);
    wrapError("sweepUnpublished", () => coins.publish(transaction, label));
    leaseInputs(requireLedger(services, "SendCoins"), transaction);
    return transaction.txid;
  });
}

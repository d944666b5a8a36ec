import { LndError } from "@leaderlab/lnd-node";
import {
  oneSatPerVbyte,
  readCoinSelection,
  readLabel,
  readOutputs,
  readScript,
} from "../../onchain/read-spending.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";

/** Returns the handlers that send on-chain funds. */
export function sendingHandlers({ getServices }: HandlerDeps): LightningHandlers {
  return {
    async EstimateFee(request) {
      const { coins, network } = getServices();
      const outputs = readOutputs(request.AddrToAmount, network);
      const selection = readCoinSelection({ ...request, outpoints: request.inputs }, getServices());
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
      const { coins, network } = getServices();
      const { addr, amount, send_all, label, outpoints } = request;
      const selection = readCoinSelection(request, getServices());
      if (/^0[23][0-9a-f]{64}$/i.test(addr)) throw new LndError("coinsToPubkey");
      const script = readScript(addr, network);
      if (send_all && amount !== "0") throw new LndError("sendAllAmount");
      const payment = send_all
        ? { outputs: [], remainderScript: script, isAll: true }
        : { outputs: [{ amount: BigInt(amount), script }], isAll: outpoints.length > 0 };
      const { txid } = await coins.send({ ...selection, ...payment }, readLabel(label));
      return { txid };
    },
    async SendMany(request) {
      const { coins, network } = getServices();
      const selection = readCoinSelection(request, getServices());
      const outputs = readOutputs(request.AddrToAmount, network);
      if (outputs.length === 0) throw new LndError("noOutputs");
      const { txid } = await coins.send({ ...selection, outputs }, readLabel(request.label));
      return { txid };
    },
  };
}

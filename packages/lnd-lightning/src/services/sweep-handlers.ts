import { mapInTurns } from "@leaderlab/clock";
import { LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import type { NodeServices } from "../node/node-services.ts";
import { describeTransaction } from "../onchain/describe-transaction.ts";
import { readOutpoint } from "../onchain/read-spending.ts";
import { sweepLabel } from "../onchain/sweeper.ts";
import type { HandlerDeps } from "./handler-deps.ts";
import { describeOutpoint } from "./lightning/chain-handlers.ts";

/** The default deadline of a sweep, in blocks. Mirrors: lnd sweep.DefaultDeadlineDelta. */
const defaultDeadline = 1008;
const witnessTypes = {
  witness: "WITNESS_KEY_HASH",
  nested: "NESTED_WITNESS_KEY_HASH",
  taproot: "TAPROOT_PUB_KEY_SPEND",
} as const;

/** Returns WalletKit's handlers for sweeps and fee bumps. */
export function sweepHandlers({
  getServices,
}: HandlerDeps): Handlers<lnd.walletrpc.WalletKitService> {
  return {
    BumpFee: (request) =>
      getServices().coins.withCoinSelectLock(() => bumpFee(getServices(), request)),
    PendingSweeps: () => ({
      pending_sweeps: (getServices().sweeper?.pending ?? []).map((sweep) => ({
        outpoint: describeOutpoint(sweep.coin),
        witness_type: witnessTypes[sweep.coin.lock],
        amount_sat: Number(BigInt.asUintN(32, sweep.coin.amount)),
        sat_per_vbyte: String(sweep.published?.rate ?? 0n),
        requested_sat_per_vbyte: String(sweep.requestedRate),
        broadcast_attempts: sweep.attempts,
        immediate: sweep.isImmediate,
        budget: String(sweep.budget),
        deadline_height: sweep.deadline >>> 0,
      })),
    }),
    async ListSweeps({ verbose, start_height }) {
      const { coins, ledger, identity } = getServices();
      if (ledger === undefined)
        return verbose ? { transaction_details: {} } : { transaction_ids: {} };
      // A start height of -1 selects only unconfirmed sweeps.
      const history = (await coins.history()).filter(
        ({ height }) => height === undefined || (start_height >= 0 && height >= start_height),
      );
      const sweeps = history.filter(({ txid }) => ledger.labelOf(identity, txid) === sweepLabel);
      if (!verbose) return { transaction_ids: { transaction_ids: sweeps.map(({ txid }) => txid) } };
      const transactions = await mapInTurns(sweeps.reverse(), (tx) =>
        describeTransaction(tx, { ...getServices(), ledger }),
      );
      return { transaction_details: { transactions, last_index: Math.max(0, history.length - 1) } };
    },
  };
}

async function bumpFee(
  { coins, ledger, sweeper }: NodeServices,
  request: lnd.walletrpc.BumpFeeRequest,
): Promise<lnd.walletrpc.BumpFeeResponseInput> {
  const outpoint = readOutpoint(request.outpoint);
  const { rate, budget, delta, isImmediate } = readBumpFeeRequest(request);
  const existing = sweeper?.find(outpoint);
  const coin = existing?.coin ?? (await coins.createCoinLookup())(outpoint);
  if (!coin || !ledger || !sweeper) throw new LndError("foreignOutput");
  if (coin.height !== undefined) throw new LndError("bumpConfirmed");
  const { height } = ledger.chain.tip;
  sweeper.register({
    coin,
    isImmediate,
    script: existing?.script ?? (await coins.newChangeScript()),
    requestedRate: rate || (existing?.requestedRate ?? 0n),
    budget: budget || (existing?.budget ?? coin.amount / 2n),
    deadline: delta > 0 ? height + delta : (existing?.deadline ?? height + defaultDeadline),
  });
  return {
    status: `Successfully registered ${existing ? "rbf-tx with" : "CPFP-tx with the"} sweeper`,
  };
}

/** Validates a BumpFee request. Mirrors: lnd walletrpc validateBumpFeeRequest. */
function readBumpFeeRequest(request: lnd.walletrpc.BumpFeeRequest) {
  const {
    sat_per_byte,
    sat_per_vbyte,
    target_conf,
    force,
    immediate,
    deadline_delta: delta,
  } = request;
  const rate = BigInt(sat_per_vbyte) || BigInt(sat_per_byte);
  const budget = BigInt(request.budget);
  if (sat_per_byte !== 0 && sat_per_vbyte !== "0") throw new LndError("twoBumpRates");
  if (target_conf !== 0 && rate !== 0n) throw new LndError("bumpRateAndTarget");
  if (force && immediate) throw new LndError("forceAndImmediate");
  if (delta !== 0 && budget === 0n) throw new LndError("deadlineWithoutBudget");
  return { rate: target_conf === 0 ? rate : 1n, budget, delta, isImmediate: force || immediate };
}

import { mapInTurns } from "@leaderlab/clock";
import type { Ledger, PendingSweep, SweepParams } from "@leaderlab/ledger";
import { hasChange, LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { describeOutpoint, formatChannelPoint, requireChannel } from "../chain/channel-point.ts";
import type { NodeServices } from "../node/node-services.ts";
import { describeTransaction, sweepLabel } from "../onchain/describe-transaction.ts";
import { oneSatPerVbyte, readOutpoint, rejectSatPerByte } from "../onchain/read-spending.ts";
import { newestFirst } from "../onchain/transaction-order.ts";
import { listHistory } from "../onchain/wallet-history.ts";
import type { HandlerDeps } from "./handler-deps.ts";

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
    BumpForceCloseFee: (request) =>
      getServices().coins.withCoinSelectLock(() => bumpForceClose(getServices(), request)),
    PendingSweeps() {
      const { ledger, identity } = getServices();
      return {
        pending_sweeps:
          ledger?.sweeper.list(identity).map((sweep) => describeSweep(sweep, ledger)) ?? [],
      };
    },
    async ListSweeps({ verbose, start_height }) {
      const { coins, ledger, identity } = getServices();
      if (ledger === undefined)
        return verbose ? { transaction_details: {} } : { transaction_ids: {} };
      // A start height of -1 selects only unconfirmed sweeps.
      const history = (await listHistory({ coins, ledger })).filter(
        ({ height }) => height === undefined || (start_height >= 0 && height >= start_height),
      );
      const sweeps = history.filter(({ txid }) => ledger.labelOf(identity, txid) === sweepLabel);
      if (!verbose) return { transaction_ids: { transaction_ids: sweeps.map(({ txid }) => txid) } };
      const transactions = await mapInTurns(newestFirst(sweeps), (tx) =>
        describeTransaction(tx, { ...getServices(), ledger }),
      );
      return { transaction_details: { transactions, last_index: Math.max(0, history.length - 1) } };
    },
  };
}

function describeSweep(sweep: PendingSweep, ledger: Ledger): lnd.walletrpc.PendingSweepInput {
  return {
    outpoint: describeOutpoint(sweep),
    witness_type: sweep.witnessType as lnd.walletrpc.WitnessType,
    amount_sat: Number(BigInt.asUintN(32, sweep.amount)),
    sat_per_vbyte: String((sweep.published?.rate ?? 0n) / oneSatPerVbyte),
    requested_sat_per_vbyte: String((sweep.startingRate ?? 0n) / oneSatPerVbyte),
    broadcast_attempts: ledger.sweeper.attemptsOf(sweep),
    immediate: sweep.isImmediate === true,
    budget: String(sweep.budget),
    deadline_height: sweep.deadline >>> 0,
    maturity_height: ledger.sweeper.maturityOf(sweep),
  };
}

async function bumpFee(
  { coins, ledger, identity, release }: NodeServices,
  request: lnd.walletrpc.BumpFeeRequest,
): Promise<lnd.walletrpc.BumpFeeResponseInput> {
  rejectSatPerByte(request);
  const outpoint = readOutpoint(request.outpoint);
  const changes = readBumpRequest(request, ledger);
  await coins.refresh();
  const existing = ledger?.sweeper.find(identity, outpoint);
  if (existing !== undefined) {
    ledger?.sweeper.offer(identity, { ...existing, ...changes });
    return { status: "Successfully registered rbf-tx with sweeper" };
  }
  const output = ledger?.chain.outputOf(outpoint);
  const address = output && coins.findAddress(output.script);
  if (!ledger || !output || !address) throw new LndError("notWalletOutput");
  const height = ledger.chain.transaction(outpoint.txid)?.height;
  // The older wallet does not count a transaction's own block as a confirmation.
  if (height !== undefined && (height < ledger.chain.tip.height || hasChange(release, "newWallet")))
    throw new LndError("bumpConfirmed");
  ledger.sweeper.offer(identity, {
    ...outpoint,
    ...output,
    witnessType: witnessTypes[address.kind],
    heightHint: ledger.chain.tip.height,
    budget: output.amount / 2n,
    ...changes,
  });
  return { status: "Successfully registered CPFP-tx with the sweeper" };
}

async function bumpForceClose(
  { coins, ledger, identity }: NodeServices,
  request: lnd.walletrpc.BumpForceCloseFeeRequest,
): Promise<lnd.walletrpc.BumpForceCloseFeeResponseInput> {
  const { chan_point, starting_feerate, target_conf, immediate, budget, deadline_delta } = request;
  if (chan_point === null) throw new LndError("noChanPoint");
  await coins.refresh();
  const point = formatChannelPoint(chan_point);
  const channel = requireChannel(ledger, identity, point);
  if (!ledger || channel.statusFor(identity) !== "closing") throw new LndError("channelNotFound");
  if (channel.anchor === 0n) throw new LndError("bumpWithoutAnchors");
  const anchors = ledger.sweeper.list(identity).filter(({ anchorOf }) => anchorOf === point);
  if (anchors.length === 0) throw new LndError("noPendingAnchors");
  const fields = {
    sat_per_vbyte: starting_feerate,
    target_conf,
    immediate,
    budget,
    deadline_delta,
  };
  const changes = readBumpRequest({ ...fields, force: false }, ledger);
  for (const anchor of anchors) ledger.sweeper.offer(identity, { ...anchor, ...changes });
  return {
    status:
      "Successfully registered anchor-cpfp transaction tobump channel force close transaction",
  };
}

/** Returns the parameters that a request sets. Mirrors: lnd walletrpc validateBumpFeeRequest. */
function readBumpRequest(
  request: Omit<lnd.walletrpc.BumpFeeRequest, "outpoint" | "sat_per_byte">,
  ledger: Ledger | undefined,
): Partial<SweepParams> {
  const { sat_per_vbyte, target_conf, force, immediate, deadline_delta } = request;
  const rate = BigInt(sat_per_vbyte) * oneSatPerVbyte;
  const budget = BigInt(request.budget);
  if (target_conf !== 0 && rate !== 0n) throw new LndError("bumpRateAndTarget");
  if (force && immediate) throw new LndError("forceAndImmediate");
  if (deadline_delta !== 0 && budget === 0n) throw new LndError("deadlineWithoutBudget");
  const startingRate = target_conf === 0 ? rate : (ledger?.fees.satPerKw ?? 0n);
  return {
    isImmediate: force || immediate,
    ...(startingRate > 0n && { startingRate }),
    ...(budget > 0n && { budget }),
    ...(deadline_delta > 0 && { deadline: (ledger?.chain.tip.height ?? 0) + deadline_delta }),
  };
}

import { walletKit, type walletrpc } from "@leaderlab/proto/lnd";
import { readUint32, unchanged } from "../core/argument.ts";
import { toGoStruct } from "../core/go-struct.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndFormat, callAndPrint } from "./call-and-print.ts";
import { feeFields, formatOutpoint, parseChannelPoint, parseOutpoint } from "./chain-arguments.ts";

const { methods } = walletKit;

/** `lncli wallet bumpfee` */
export const runBumpFee = callAndPrint(
  () => methods.BumpFee,
  ({ flags, args: [point], showHelp }) => {
    if (point === undefined) return showHelp();
    return {
      ...feeFields(flags),
      outpoint: parseOutpoint(point),
      immediate: flags.boolean("immediate"),
      budget: String(flags.unsigned("budget")),
      deadline_delta: Number(flags.unsigned("deadline_delta")),
    };
  },
);

/** `lncli wallet bumpforceclosefee` */
export const runBumpForceCloseFee = callAndFormat(
  methods.BumpForceCloseFee,
  ({ flags, args, showHelp }) => {
    if (args.length !== 1) return showHelp();
    const chan_point = parseChannelPoint(args[0] ?? "", unchanged);
    if (flags.isSet("immediate") && flags.isSet("force"))
      throw new LncliError(lncliTexts.conflict("immediate and force flag"));
    return {
      chan_point,
      budget: String(flags.unsigned("budget")),
      immediate: flags.boolean("immediate") || flags.boolean("force"),
      starting_feerate: String(flags.unsigned("sat_per_vbyte")),
      target_conf: readUint32(flags, "conf_target"),
      deadline_delta: flags.isSet("deadline_delta") ? readUint32(flags, "deadline_delta") : 0,
    };
  },
  ({ status }) => `BumpForceCloseFee result: ${status}`,
);

/** `lncli wallet estimatefeerate` */
export const runEstimateFeeRate = callAndFormat(
  methods.EstimateFee,
  ({ args: [text = ""], showHelp }) => {
    if (!/^[+-]?\d{1,19}$/.test(text)) return showHelp();
    const conf_target = Number(text);
    if (conf_target <= 0 || conf_target >= 2 ** 31) throw new LncliError(lncliTexts.targetRange);
    return { conf_target };
  },
  ({ sat_per_kw, min_relay_fee_sat_per_kw }) => ({
    sat_per_kw: Number(sat_per_kw),
    sat_per_vbyte: toSatPerVbyte(sat_per_kw),
    min_relay_fee_sat_per_kw: Number(min_relay_fee_sat_per_kw),
    min_relay_fee_sat_per_vbyte: toSatPerVbyte(min_relay_fee_sat_per_kw),
  }),
);

/** `lncli wallet requiredreserve` */
export const runRequiredReserve = callAndPrint(
  () => methods.RequiredReserve,
  ({ flags, args, showHelp }) => {
    if (args.length > 0) return showHelp();
    return { additional_public_channels: readUint32(flags, "additional_channels") };
  },
);

/** `lncli wallet pendingsweeps` */
export const runPendingSweeps = callAndFormat(
  methods.PendingSweeps,
  () => ({}),
  ({ pending_sweeps }) => ({
    pending_sweeps: pending_sweeps
      .map(formatSweep)
      .sort((a, b) => a.sat_per_vbyte - b.sat_per_vbyte),
  }),
);

/** `lncli wallet listsweeps` */
export const runListSweeps = callAndFormat(
  methods.ListSweeps,
  ({ flags }) => ({
    verbose: flags.isSet("verbose"),
    start_height: Number(flags.integer("startheight")),
  }),
  ({ transaction_details, transaction_ids }) => {
    if (transaction_details) {
      return {
        Sweeps: { TransactionDetails: toGoStruct("lnrpc.TransactionDetails", transaction_details) },
      };
    }
    return {
      Sweeps: { TransactionIds: transaction_ids?.transaction_ids.length ? transaction_ids : {} },
    };
  },
);

const toSatPerVbyte = (satPerKw: string) => Math.floor((Number(satPerKw) * 4) / 1000);

function formatSweep(sweep: walletrpc.PendingSweep) {
  return {
    outpoint: formatOutpoint(sweep.outpoint),
    witness_type: sweep.witness_type,
    amount_sat: sweep.amount_sat,
    sat_per_vbyte: Number(sweep.sat_per_vbyte),
    broadcast_attempts: sweep.broadcast_attempts,
    requested_sat_per_vbyte: Number(sweep.requested_sat_per_vbyte),
    immediate: sweep.immediate,
    budget: Number(sweep.budget),
    deadline_height: sweep.deadline_height,
    maturity_height: sweep.maturity_height,
    next_broadcast_height: sweep.next_broadcast_height,
    requested_conf_target: sweep.requested_conf_target,
    force: sweep.force,
  };
}

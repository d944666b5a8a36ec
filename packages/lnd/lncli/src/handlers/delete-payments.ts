import { parseHex } from "../core/argument.ts";
import type { CommandHandler } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndPrint } from "./call-and-print.ts";

const deleteOne = callAndPrint(
  ({ lightning }) => lightning.methods.DeletePayment,
  ({ flags }) => ({
    payment_hash: parseHex(flags.string("payment_hash")),
    failed_htlcs_only: flags.boolean("failed_htlcs_only"),
  }),
);

const deleteAll = callAndPrint(
  ({ lightning }) => lightning.methods.DeleteAllPayments,
  ({ flags, terminal }) => {
    const all_payments = flags.boolean("include_non_failed");
    const failed_htlcs_only = flags.boolean("failed_htlcs_only");
    const scope = `${failed_htlcs_only ? "failed HTLCs from " : ""}${all_payments ? "all" : "failed"}`;
    terminal.out(`Removing ${scope} payments, this might take a while...\n`);
    return { all_payments, failed_payments_only: !all_payments, failed_htlcs_only };
  },
);

/** `lncli deletepayments` */
export const runDeletePayments: CommandHandler = async (call) => {
  const { flags, args } = call;
  if (args.length > 0 || flags.count === 0) return call.showHelp();
  if (flags.boolean("all") === flags.isSet("payment_hash"))
    throw new LncliError(lncliTexts.deleteTargetMissing);
  return flags.boolean("all") ? deleteAll(call) : deleteOne(call);
};

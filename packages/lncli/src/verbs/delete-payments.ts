import { hexOf } from "../argument.ts";
import { LncliError, lncliTexts } from "../lncli-texts.ts";
import type { RunVerb } from "../verb.ts";
import { callAndPrint } from "./call-and-print.ts";

const deleteOne = callAndPrint(
  ({ lightning }) => lightning.methods.DeletePayment,
  ({ flags }) => ({
    payment_hash: hexOf(flags.string("payment_hash")),
    failed_htlcs_only: flags.boolean("failed_htlcs_only"),
  }),
);

const deleteAll = callAndPrint(
  ({ lightning }) => lightning.methods.DeleteAllPayments,
  ({ flags, terminal }) => {
    const all_payments = flags.boolean("include_non_failed");
    const failed_htlcs_only = flags.boolean("failed_htlcs_only");
    const what = `${failed_htlcs_only ? "failed HTLCs from " : ""}${all_payments ? "all" : "failed"}`;
    terminal.out(`Removing ${what} payments, this might take a while...\n`);
    return { all_payments, failed_payments_only: !all_payments, failed_htlcs_only };
  },
);

/** `lncli deletepayments` */
export const runDeletePayments: RunVerb = async (call) => {
  const { flags, rest } = call;
  if (rest.length > 0 || flags.count === 0) return call.showHelp();
  if (flags.boolean("all") === flags.isSet("payment_hash"))
    throw new LncliError(lncliTexts.deleteWhich);
  return flags.boolean("all") ? deleteAll(call) : deleteOne(call);
};

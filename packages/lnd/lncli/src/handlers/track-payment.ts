import * as lnd from "@leaderlab/proto/lnd";
import { parseHex } from "../core/argument.ts";
import type { CommandHandler } from "../core/command.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { callAndPrint } from "./call-and-print.ts";
import { showLivePayment } from "./live-payment.ts";

/** `lncli trackpayment` */
export const runTrackPayment: CommandHandler = async (call) => {
  const { connection, flags, args, terminal } = call;
  const signal = terminal.cancelOnSignal();
  const [hex] = args;
  if (hex === undefined) throw new LncliError(lncliTexts.missing("hash"));
  const request = { payment_hash: parseHex(hex) };
  const { TrackPaymentV2 } = lnd.router.methods;
  const payments = connection.serverStream(TrackPaymentV2, request, signal);
  await showLivePayment(call, payments, { isJson: flags.boolean("json"), signal });
};

/** `lncli listpayments` */
export const runListPayments = callAndPrint(
  ({ lightning }) => lightning.methods.ListPayments,
  ({ flags }) => ({
    include_incomplete: flags.boolean("include_incomplete"),
    index_offset: String(flags.unsigned("index_offset")),
    max_payments: String(flags.unsigned("max_payments")),
    reversed: !flags.boolean("paginate_forwards"),
    count_total_payments: flags.boolean("count_total_payments"),
    creation_date_start: String(flags.unsigned("creation_date_start")),
    creation_date_end: String(flags.unsigned("creation_date_end")),
    omit_hops: flags.boolean("omit_hops"),
  }),
);

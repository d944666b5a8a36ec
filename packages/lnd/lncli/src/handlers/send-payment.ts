import type { routerrpc } from "@leaderlab/proto/lnd";
import type { CommandContext, CommandHandler } from "../core/command.ts";
import { directPayment } from "./direct-payment.ts";
import { executePayment } from "./execute-payment.ts";
import { readPaymentAddress, readPaymentRequest, stripLightningPrefix } from "./payment-request.ts";

/** `lncli payinvoice` */
export const runPayInvoice: CommandHandler = async (call) => {
  const payment_request = readPaymentRequest(call);
  await executePayment(call, { ...invoicePaymentFields(call), payment_request });
};

/** `lncli sendpayment`, which pays either a payment request or a node directly. */
export const runSendPayment: CommandHandler = async (call) => {
  const { flags, args, showHelp } = call;
  if (args.length === 0 && flags.count === 0) return showHelp();
  void call.connection; // Report a missing macaroon before missing arguments.
  if (!flags.isSet("pay_req")) return executePayment(call, directPayment(call));
  const payment_request = stripLightningPrefix(flags.string("pay_req"));
  const payment_addr = readPaymentAddress(flags);
  return executePayment(call, { ...invoicePaymentFields(call), payment_request, payment_addr });
};

function invoicePaymentFields({ flags }: CommandContext): routerrpc.SendPaymentRequestInput {
  return {
    amt: String(flags.integer("amt")),
    amp: flags.boolean("amp"),
    cancelable: flags.boolean("cancelable"),
  };
}

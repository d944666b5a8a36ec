// A custodial wallet whose books survive a failover. It never mistakes a broken call for an outcome.
import { setTimeout } from "node:timers/promises";
import * as lightning from "lightning";

export function startWallet({ grpcHost, cert, macaroon }) {
  const { lnd } = lightning.authenticatedLndGrpc({ socket: grpcHost, cert: btoa(cert), macaroon });
  const wallet = {
    balanceMsat: 0,
    /** Returns an invoice, and a promise that resolves when its payment has been credited. */
    async deposit(tokens) {
      const { id, request } = await lightning.createInvoice({ lnd, tokens });
      const isPaid = async () => (await lightning.getInvoice({ lnd, id })).is_confirmed;
      const credited = retry(isPaid).then(() => {
        wallet.balanceMsat += tokens * 1000;
      });
      return { invoice: request, credited };
    },
    async withdraw(request) {
      const { id } = await retry(() => lightning.decodePaymentRequest({ lnd, request }));
      const payment = await retry(async () => {
        // lnd refuses an invoice that is paid or in flight, unless it is an AMP invoice.
        await lightning.payViaPaymentRequest({ lnd, request }).catch(() => {});
        return (await lightning.getPayment({ lnd, id })).payment;
      });
      wallet.balanceMsat -= Number(payment.mtokens); // This includes the fee.
    },
  };
  return wallet;
}

/** Repeats `attempt` until it has a result, for about a minute. */
async function retry(attempt) {
  for (let count = 0; count < 1200; count++) {
    const result = await attempt().catch(() => undefined);
    if (result) return result;
    await setTimeout(50);
  }
  throw new Error("The outcome is still unknown. Ask lnd again before you refund anything.");
}

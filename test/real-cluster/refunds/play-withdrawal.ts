import assert from "node:assert/strict";
import { poll } from "@leaderlab/clock";
import { clock, waitFor } from "../wait-for.ts";
import type { Fault } from "./broken-calls.ts";
import type { Invoice, PaymentNetwork } from "./payment-network.ts";
import type { Booking, WalletProcess } from "./wallet-process.ts";

export const paymentKinds = ["succeeds", "fails", "retry after a failure", "expires"] as const;

export interface WithdrawalPlan {
  readonly script: string;
  readonly fault: Fault;
  readonly payment: (typeof paymentKinds)[number];
}

const shortExpirySeconds = 5;

/** Waits until the wallet has booked an outcome, or for 30 s. */
export async function awaitBooking(wallet: WalletProcess): Promise<Booking> {
  await poll(clock, () => wallet.booking !== "pending", { timeoutMs: 30_000, intervalMs: 100 });
  return wallet.booking;
}

/** Starts a wallet, makes one withdrawal, and injects the fault into its first payment call. */
export async function playWithdrawal(
  network: PaymentNetwork,
  wallet: WalletProcess,
  { script, fault, payment }: WithdrawalPlan,
): Promise<Invoice> {
  const isHold = fault.needsHoldInvoice ?? false;
  await network.awaitRoute();
  await wallet.start(script);
  if (payment === "retry after a failure" || (payment === "fails" && !isHold))
    await network.setRouteBlocked(true);
  const expires = payment === "expires";
  const invoice = await network.createInvoice(isHold, expires ? shortExpirySeconds : 86_400);
  const expired = clock.sleep(expires ? 1000 * shortExpirySeconds : 0);
  if (payment === "retry after a failure") {
    assert.match(await wallet.withdraw(invoice.request), /refunded/);
    await network.setRouteBlocked(false);
  }

  const call = await Promise.race([
    wallet.proxy.holdNextCall(),
    wallet.withdraw(invoice.request).then((reply) => assert.fail(`No call was made: ${reply}`)),
  ]);
  const finish = () => awaitBooking(wallet).then(() => network.setRouteBlocked(false));
  const [path, body] =
    payment === "fails"
      ? ["/v2/invoices/cancel", { payment_hash: invoice.hash.toString("base64") }]
      : ["/v2/invoices/settle", { preimage: invoice.preimage.toString("base64") }];
  await fault.run({
    network,
    call,
    restartWallet: () => wallet.kill().then(() => wallet.start(script)),
    awaitExpiry: () => expired,
    awaitBooking: finish,
    awaitHeld: () =>
      waitFor("the HTLC", async () => (await network.readInvoiceState(invoice)) !== "OPEN"),
    release: () => network.payee.call(path, body),
  });
  await waitFor("lnd", () => network.payer.isActive());
  await finish();
  return invoice;
}

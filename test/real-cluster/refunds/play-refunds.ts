import { chmodSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { readRefundSteps } from "../../harness/refund-steps.ts";
import type { Resources } from "../environment.ts";
import { readWalletVersions, walletScript } from "../programs.ts";
import { waitFor } from "../wait-for.ts";
import { type Fault, faults } from "./broken-calls.ts";
import {
  amountMsat,
  type Database,
  databases,
  type Invoice,
  PaymentNetwork,
} from "./payment-network.ts";
import {
  awaitBooking,
  paymentKinds,
  playWithdrawal,
  type WithdrawalPlan,
} from "./play-withdrawal.ts";
import { type Booking, initialMsat, WalletProcess } from "./wallet-process.ts";

/** The control, which sends each payment with `cancelable` and a deadline of 2 s. */
const cancelableScript = fileURLToPath(
  new URL("../../data/cancelable-wallet.mjs", import.meta.url),
);

/** One withdrawal in a recording. README.md explains the fields. */
export interface Withdrawal {
  readonly wallet: "sample" | "cancelable";
  readonly fault: string;
  readonly payment: WithdrawalPlan["payment"];
  readonly answers: readonly string[];
  readonly booked: Booking;
  readonly status: string;
  afterRestart?: { readonly status: string; readonly booked: Booking };
  advice?: string | undefined;
  invoice?: string;
  isRight?: boolean;
}

/** Lists one round's withdrawals. The controls come last, so that no later fault restarts lnd. */
function listPlans(database: Database) {
  const playable = Object.entries<Fault>(faults).filter(
    ([, fault]) => database !== "bolt" || !fault.needsPostgres,
  );
  const plans = playable.flatMap(([name, fault]) =>
    paymentKinds.map((payment) => ({ name, fault, payment, script: walletScript })),
  );
  const controls = plans.filter(
    ({ name, payment }) => /^(database stalled$|lnd frozen)/.test(name) && payment === "succeeds",
  );
  return [...plans, ...controls.map((plan) => ({ ...plan, script: cancelableScript }))];
}

/** Runs the guide's command for a payment, and returns what the guide says to do about its output. */
async function askGuide({ payer }: PaymentNetwork, { hash }: Invoice) {
  const { listArguments, decide } = readRefundSteps();
  return decide(await payer.runLncli(listArguments(hash.toString("hex"))));
}

/** Follows the guide's advice for a withdrawal that stays reserved. The sample wallet opens the file. */
async function review(
  network: PaymentNetwork,
  wallet: WalletProcess,
  invoice: Invoice,
  advice: Withdrawal["advice"],
) {
  await wallet.start(walletScript);
  const status = await network.readPaymentStatus(invoice);
  if (advice === "Book") await waitFor("the booking", () => wallet.booking === "paid");
  const booked = await awaitBooking(wallet);
  await wallet.kill();
  if (booked === "in review" && advice === "Refund") wallet.refundManually();
  return { status, booked };
}

/** Plays each withdrawal, resolves those that are left, and compares all books with the payee's. */
async function playRound(
  network: PaymentNetwork,
  database: Database,
  { folder, defer }: Resources,
) {
  const played = [];
  await network.addHistory();
  for (const [index, plan] of listPlans(database).entries()) {
    const wallet = defer(new WalletProcess(network.payer, join(folder, `wallet-${index}.json`)));
    const invoice = await playWithdrawal(network, wallet, plan);
    await wallet.kill();
    const withdrawal: Withdrawal = {
      wallet: plan.script === walletScript ? "sample" : "cancelable",
      fault: plan.name,
      payment: plan.payment,
      // The control repeats its call ten times a second.
      answers: wallet.proxy.answers.filter((answer, at, all) => at < 3 || answer !== all[at - 1]),
      booked: wallet.booking,
      status: await network.readPaymentStatus(invoice),
    };
    console.error(`${database}: ${JSON.stringify(withdrawal)}`);
    played.push({ wallet, invoice, withdrawal });
  }

  await network.payer.kill("SIGTERM");
  await network.payer.launch();
  await waitFor("lnd", () => network.payer.isActive());
  // After this, no withdrawal is among the newest or the oldest 100 payments.
  await network.addHistory();
  for (const { wallet, invoice, withdrawal } of played) {
    withdrawal.advice = await askGuide(network, invoice);
    if (withdrawal.booked === "in review" || withdrawal.booked === "pending")
      withdrawal.afterRestart = await review(network, wallet, invoice, withdrawal.advice);
    withdrawal.invoice = await network.readInvoiceState(invoice);
    const paidMsat = withdrawal.invoice === "SETTLED" ? amountMsat : 0;
    withdrawal.isRight = wallet.balanceMsat === initialMsat - paidMsat;
  }
  return played.map(({ withdrawal }) => withdrawal);
}

/** Breaks the sample wallet's payment calls in each way, on all databases at once. */
export function playRefunds({ folder, defer }: Resources, rounds: number) {
  const programs = readWalletVersions();
  chmodSync(folder, 0o711); // Postgres may run as another user.
  const play = async (database: Database, index: number) => {
    const resources = { folder: join(folder, `network-${index}`), defer };
    mkdirSync(resources.folder);
    const network = await PaymentNetwork.start(resources, database);
    const withdrawals: Withdrawal[] = [];
    for (let round = 0; round < rounds; round++)
      withdrawals.push(...(await playRound(network, database, resources)));
    return { programs, seen: { database, withdrawals } };
  };
  return Promise.all(databases.map(play));
}

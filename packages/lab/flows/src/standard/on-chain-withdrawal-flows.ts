/** On-chain withdrawals that are refused, overlap, cost more than their estimate, or confirm late. */
import { type InterceptedCall, interceptCalls, usualFixes } from "@leaderlab/lab-core";
import { mentions } from "../harness/race.ts";
import { mayFail } from "../harness/real-time.ts";
import { onChain } from "../harness/spendable.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";

const { sats, control } = onChain;
/** The estimate of a new lab, and the one to which it jumps, in sat/vbyte. */
const feeRates = { usual: 1, high: 200 };
/** How many blocks pass while a withdrawal is unconfirmed. */
const lateBlocks = 20;

const chargeFee =
  "Reserve the amount and the highest possible fee before you send, and pass that rate as sat_per_vbyte. Charge the transaction's total_fees, or declare your fee in settings.feeSats. Let EstimateFee check the address and the amount first.";

/** Whether a call builds or sends a transaction. */
const isSend = ({ method }: InterceptedCall) =>
  /^(Send(Coins|Many|Outputs)|FundPsbt|PublishTransaction)$/.test(method);

function toFlow(run: (steps: Steps) => Promise<unknown>, fix = chargeFee): StandardFlow {
  const explain = async () => ({ fix });
  return { needs: ["depositAddress", "withdrawOnChain"], sweep: false, explain, run };
}

async function withdraw({ accounts: { coins } }: Steps, amount: number, to?: string) {
  const address = to ?? (await coins.createAddress());
  await coins.withdraw(0, address, amount);
  return address;
}

/** Returns a flow with one withdrawal, which the app may refuse. */
function toRefusable(choose: (steps: Steps) => Promise<[sats: number, address?: string]>) {
  const run = async (steps: Steps) => steps.mayRefuse(withdraw(steps, ...(await choose(steps))));
  return { ...toFlow(run), control };
}

export const onChainWithdrawalFlows: Readonly<Record<string, StandardFlow>> = {
  "on-chain withdrawal": { ...toFlow(withdrawAndConfirm), sweep: true },
  "on-chain withdrawal of the whole balance": toRefusable(async ({ user }) => [
    Math.floor(await user.balance()),
  ]),
  "on-chain withdrawal from an empty account": { ...toRefusable(async () => [sats]), funded: 0 },
  "on-chain withdrawal of a tiny amount": toRefusable(async () => [100]),
  "on-chain withdrawal of a negative amount": toRefusable(async () => [-sats]),
  "on-chain withdrawal to an invalid address": toRefusable(async () => [sats, "bcrt1qinvalid"]),
  "on-chain withdrawal to another user's address": toRefusable(async ({ accounts }) => [
    sats,
    await accounts.coins.requestAddress(1),
  ]),
  "on-chain withdrawals to the same address": toFlow(async (steps) => {
    const address = await withdrawAndConfirm(steps);
    await steps.requireRightBooks();
    await withdraw(steps, sats, address);
  }),
  "two on-chain withdrawals at once": { ...toFlow(withdrawAtOnce), control },
  "on-chain withdrawal whose fee exceeds its estimate": { ...toFlow(raiseFee), control },
  "on-chain withdrawal that confirms late, after a restart": toFlow(
    confirmLate,
    `An unconfirmed transaction can still confirm, so never refund it or send another with other coins. ${usualFixes.spendOnce}`,
  ),
};

async function withdrawAndConfirm(steps: Steps): Promise<string> {
  const address = await withdraw(steps, sats);
  await steps.accounts.coins.awaitSend(address, steps.patienceMs);
  await steps.accounts.coins.mine();
  return address;
}

/** In the first round, both are affordable, and may choose the same coin. In the second, only one is. */
async function withdrawAtOnce(steps: Steps): Promise<void> {
  const { coins } = steps.accounts;
  for (const amount of [20_000, 35_000]) {
    const addresses = [await coins.createAddress(), await coins.createAddress()];
    const racers = addresses.map((address) => ({
      start: () => coins.withdraw(0, address, amount),
      owns: (call: InterceptedCall) => isSend(call) || mentions(address)(call),
    }));
    await steps.race(racers);
    await steps.requireRightBooks();
  }
}

/** The estimate jumps after the app has asked for it, just as the app sends most of the balance. */
async function raiseFee(steps: Steps): Promise<void> {
  const { lab, mayRefuse, accounts, notes } = steps;
  const { setFeeRate } = lab.counterparty;
  const text = `the fee estimate rises to ${feeRates.high} sat/vbyte`;
  const raise = () => {
    notes.skipReason = undefined;
    return accounts.users.log.take("setFeeRate", text, () => setFeeRate(feeRates.high));
  };
  notes.skipReason = "the app does not try to send 80,000 of 100,000 sat";
  using _ = interceptCalls(lab, (call) => (isSend(call) ? mayFail(raise()) : undefined));
  try {
    const address = await mayRefuse(withdraw(steps, 80_000));
    if (address) await mayFail(steps.accounts.coins.awaitSend(address, steps.patienceMs));
  } finally {
    await mayFail(setFeeRate(feeRates.usual));
  }
}

async function confirmLate(steps: Steps): Promise<void> {
  const { coins } = steps.accounts;
  const txids = await coins.awaitSend(await withdraw(steps, sats), steps.patienceMs);
  await steps.restartApp();
  // The credit of this deposit shows that the app has seen the blocks.
  await coins.deposit(1, sats, () => coins.mine(coins.confirmations + lateBlocks, txids));
}

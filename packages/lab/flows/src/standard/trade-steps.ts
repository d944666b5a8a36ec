/** What a seller and a buyer do to finish a trade. They try again after an error, as people would. */
import type { Hold } from "../books/check-trade.ts";
import { listDone } from "../books/movement.ts";
import { callNode, tradeSats } from "../harness/flow-lab.ts";
import { clock, eventually, mayFail } from "../harness/real-time.ts";
import type { Payout, Trade } from "../harness/records/trade.ts";
import type { Steps } from "../harness/steps.ts";
import { ProblemError } from "../model/problem.ts";

/** How long the buyer waits before giving yet another invoice. */
const claimIntervalMs = 250;

const persist = <T>({ patienceMs, signal }: Steps, attempt: () => Promise<T>) =>
  eventually(attempt, patienceMs, signal);

export const openTrade = ({ accounts }: Steps) => accounts.openTrade(tradeSats);

/** Opens a trade, pays it, and waits until the app has noticed. */
export async function fundTrade(steps: Steps, options?: { readonly collect: boolean }) {
  const trade = await openTrade(steps);
  // After a fault, the payment may be held all the same.
  await trade.pay(options).catch((error) => {
    if (!error.isInterrupted) throw error;
  });
  await awaitFunded(steps, trade);
  return trade;
}

/** Waits until the app calls a trade funded, or its payment is no longer held. */
export function awaitFunded(steps: Steps, trade: Trade): Promise<void> {
  return persist(steps, async () => {
    const status = await trade.readStatus();
    if (status === "funded" || (await trade.readHold()).stage !== "held") return;
    const facts = `the app calls the trade "${status}", and its payment is held`;
    throw new ProblemError({ code: "WRONG_STATUS", facts });
  });
}

/** Waits until a hold invoice has left these stages. Returns false if it has not within `timeoutMs`. */
export async function awaitChange(
  steps: Steps,
  trade: Trade,
  from: readonly Hold["stage"][],
  timeoutMs = steps.patienceMs,
): Promise<boolean> {
  const requireChange = async () => {
    if (from.includes((await trade.readHold()).stage)) throw new Error("it has not changed");
    return true;
  };
  return (await mayFail(eventually(requireChange, timeoutMs, steps.signal))) ?? false;
}

/** Repeats the seller's request until it succeeds, or the payment is no longer held. */
export function decide(
  steps: Steps,
  trade: Trade,
  decision: "release" | "cancel",
  afterError?: () => Promise<unknown>,
): Promise<void> {
  return persist(steps, () =>
    trade[decision]().catch(async (error) => {
      if ((await trade.readHold()).stage !== "held") return;
      await afterError?.();
      throw error;
    }),
  );
}

/** Gives an invoice for the payout, and returns it unless the app refuses. */
export async function offer(trade: Trade, ...terms: Parameters<Trade["createPayout"]>) {
  const payout = await trade.createPayout(...terms);
  return mayFail(trade.claim(payout).then(() => payout));
}

/** Gives an invoice, releases a funded trade, and waits for the payout. */
export async function completeTrade(steps: Steps, trade: Trade): Promise<void> {
  let payout = await offer(trade);
  // An app may refuse the release until it has an invoice, which a fault can have kept from it.
  await decide(steps, trade, "release", async () => (payout ??= await offer(trade)));
  await awaitPayout(steps, trade, payout);
}

/**
 * Waits until the buyer is paid, or is due nothing. The buyer gives a new invoice only if the app has
 * none, or has failed to pay it. If that takes too long, the check of the books says why.
 */
export async function awaitPayout(steps: Steps, trade: Trade, given?: Payout): Promise<void> {
  let [payout, nextClaimMs] = [given, 0];
  const requirePayout = async () => {
    if (listDone(await trade.readPayouts(), "withdrawal").length > 0) return;
    const { stage } = await trade.readHold();
    if (stage === "canceled" || stage === "unpaid" || (await trade.isUnderReview())) return;
    if (clock.now() >= nextClaimMs && (payout === undefined || (await hasFailed(steps, payout)))) {
      nextClaimMs = clock.now() + claimIntervalMs;
      payout = await offer(trade);
    }
    throw new Error("the buyer is not paid");
  };
  await mayFail(persist(steps, requirePayout));
}

/** Releases a funded trade with this invoice, which an app may take only afterwards. Returns whether it did. */
export async function releaseTo(steps: Steps, trade: Trade, payout: Payout): Promise<boolean> {
  const claim = () => mayFail(trade.claim(payout).then(() => true));
  const isClaimed = await claim();
  await decide(steps, trade, "release");
  await awaitStatus(steps, trade, "released");
  return isClaimed ?? (await claim()) ?? false;
}

/** Waits until the app reports a status. If it never does, the check of the books says so. */
export async function awaitStatus(steps: Steps, trade: Trade, expected: string): Promise<void> {
  const requireStatus = async () => {
    if ((await trade.readStatus()) !== expected) throw new Error(`it is not ${expected}`);
  };
  await mayFail(persist(steps, requireStatus));
}

/** Whether the app's node has tried to pay an invoice, and has failed. */
async function hasFailed({ lab }: Steps, { hash }: Payout): Promise<boolean> {
  type Reply = { payments: { payment_hash: string; status: string }[] };
  const path = "/v1/payments?include_incomplete=true&reversed=true&max_payments=5";
  const { payments } = await callNode<Reply>(lab, "lnd", path);
  return payments.some((each) => each.payment_hash === hash && each.status === "FAILED");
}

/** Completes another trade. Its payout shows that the app has had the time to make a wrong one. */
export async function completeAnother(steps: Steps): Promise<void> {
  await completeTrade(steps, await fundTrade(steps));
}

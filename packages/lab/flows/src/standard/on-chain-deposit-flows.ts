/** On-chain deposits with several outputs, and those that are replaced, reorganized or missed. */
import { usualFixes } from "@leaderlab/lab-core";
import { pluralize } from "@leaderlab/text";
import { onChainSats } from "../harness/harness.ts";
import { clock } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";

const sats = 50_000;
/** The second user's deposit, whose credit shows that the app has seen a block. */
const markerSats = 20_000;
/** How long the app may take to book the rest of that block. */
const settleMs = 100;
/** How many blocks pass beyond those that the app waits for, which a scan of only the latest misses. */
const extraBlocks = 20;

const creditOutputs =
  "Credit each entry of output_details that pays a user's address, once for each transaction ID and output index.";
const awaitConfirmations =
  "Credit a deposit only when lnd reports enough confirmations for it at that moment. Until then it can be replaced or reorganized, so never count from a stored height.";

function toFlow(fix: string, run: (steps: Steps) => Promise<unknown>): StandardFlow {
  const explain = async () => ({ fix });
  return { needs: ["depositAddress"], funded: 0, sweep: false, explain, run };
}

export const onChainDepositFlows: Readonly<Record<string, StandardFlow>> = {
  "on-chain deposit": {
    ...toFlow(usualFixes.listDeposits, ({ accounts }) => accounts.coins.deposit(0, onChainSats)),
    sweep: true,
  },
  "on-chain deposits to a reused address": toFlow(
    `Keep watching every address that you have handed out. ${creditOutputs}`,
    async ({ accounts: { coins } }) => {
      const address = await coins.deposit(0, sats);
      await coins.requestAddress(0);
      await coins.broadcast([address, sats]);
      await coins.broadcast([address, sats]);
      await coins.mine();
    },
  ),
  "on-chain deposit with several outputs to one user": toFlow(
    creditOutputs,
    async ({ accounts: { coins } }) => {
      const [first, second] = [await coins.requestAddress(0), await coins.requestAddress(0)];
      await coins.broadcast([first, sats], [first, sats], [second, 30_000]);
      await coins.mine();
    },
  ),
  "on-chain deposit with outputs to two users": toFlow(
    creditOutputs,
    async ({ accounts: { coins } }) => {
      const [first, second] = [await coins.requestAddress(0), await coins.requestAddress(1)];
      await coins.broadcast([first, sats], [await coins.createAddress(), 40_000], [second, 30_000]);
      await coins.mine();
    },
  ),
  "on-chain deposits in consecutive blocks": toFlow(usualFixes.listDeposits, async (steps) => {
    const { coins } = steps.accounts;
    // The app looks while the first user's deposits have different numbers of confirmations.
    await coins.deposit(1, markerSats, async () => {
      for (const _ of [0, 1]) await coins.mine(1).then(() => broadcast(steps));
      await coins.mine(Math.max(1, coins.confirmations - 2));
    });
    await coins.mine();
  }),
  "on-chain deposit that confirms late": toFlow(awaitConfirmations, async (steps) => {
    const { coins } = steps.accounts;
    const txid = await broadcast(steps);
    await stopAt(steps, txid, 0);
    if (coins.confirmations > 1) await stopAt(steps, txid, coins.confirmations - 1);
    await coins.mine(1);
  }),
  "on-chain deposit that is replaced with a higher fee": toFlow(
    `A replacement has another transaction ID. ${awaitConfirmations}`,
    (steps) => replace(steps, "bump"),
  ),
  "on-chain deposit that is replaced by a payment to somebody else": toFlow(
    awaitConfirmations,
    (steps) => replace(steps, "redirect"),
  ),
  "on-chain deposit that is reorganized after its credit": toFlow(creditOutputs, async (steps) => {
    const { coins } = steps.accounts;
    await coins.deposit(0, sats);
    await reorganize(steps, coins.confirmations, "unconfirm");
    await coins.deposit(1, markerSats);
  }),
  "on-chain deposit that is reorganized, and confirms later": toFlow(
    awaitConfirmations,
    async (steps) => {
      const txid = await reorganizeEarly(steps, "unconfirm");
      if (txid === undefined) return;
      await stopAt(steps, txid, 0);
      await steps.accounts.coins.mine();
    },
  ),
  "on-chain deposit that is reorganized, and never confirms": toFlow(
    awaitConfirmations,
    async (steps) => {
      if (await reorganizeEarly(steps, "drop")) await steps.accounts.coins.deposit(1, markerSats);
    },
  ),
  "on-chain deposits while the app is down": toFlow(usualFixes.listDeposits, depositWhileDown),
};

async function broadcast({ accounts: { coins } }: Steps): Promise<string> {
  return coins.broadcast([await coins.requestAddress(0), sats]);
}

/**
 * Gives an unconfirmed deposit `confirmations`, which are too few, and checks that it is not credited.
 * Another deposit gets enough with the same block, so its credit shows that the app has looked.
 */
async function stopAt(steps: Steps, txid: string, confirmations: number): Promise<void> {
  const { coins } = steps.accounts;
  await coins.deposit(1, markerSats, async () => {
    await coins.mine(coins.confirmations - confirmations, [txid]);
    await coins.mine(confirmations);
  });
  await clock.sleep(settleMs, steps.signal);
  await steps.requireRightBooks();
}

async function replace(steps: Steps, how: "bump" | "redirect"): Promise<void> {
  const { coins, users } = steps.accounts;
  const txid = await broadcast(steps);
  await stopAt(steps, txid, 0);
  const text = how === "bump" ? "raises the first transaction's fee" : "pays somebody else instead";
  await users.log.take("replaceTransaction", `the customer ${text}`, () =>
    steps.lab.counterparty.replaceTransaction(txid, how),
  );
  await coins.deposit(1, markerSats);
}

function reorganize({ accounts, lab }: Steps, depth: number, outcome: "unconfirm" | "drop") {
  const end = outcome === "drop" ? "is spent elsewhere" : "returns to the mempool";
  const text = `a reorganization undoes ${pluralize(depth, "block")}, and the first user's deposit ${end}`;
  return accounts.users.log.take("reorg", text, () => lab.counterparty.reorg(depth, outcome));
}

/** Reorganizes a deposit that lacks one confirmation, and returns its ID. */
async function reorganizeEarly(steps: Steps, outcome: "unconfirm" | "drop") {
  const depth = steps.accounts.coins.confirmations - 1;
  if (depth === 0) {
    steps.notes.skipReason = "the app credits the first confirmation, and so accepts this risk";
    return undefined;
  }
  const txid = await broadcast(steps);
  await stopAt(steps, txid, depth);
  await reorganize(steps, depth, outcome);
  return txid;
}

/** One deposit is unconfirmed when the app is killed, one is old when it is back, and one has just arrived. */
async function depositWhileDown(steps: Steps): Promise<void> {
  const { coins } = steps.accounts;
  const [first, second] = [await coins.requestAddress(0), await coins.requestAddress(1)];
  await stopAt(steps, await coins.broadcast([first, sats]), 0);
  await steps.restartApp(async () => {
    await coins.broadcast([second, 30_000]);
    await coins.mine(coins.confirmations + extraBlocks);
    await coins.broadcast([first, 40_000]);
    await coins.mine(1);
  });
  await steps.requireRightBooks();
  await coins.mine(coins.confirmations - 1);
  await steps.requireRightBooks();
  // A new process must not credit them again.
  await steps.restartApp();
  await coins.deposit(1, markerSats);
}

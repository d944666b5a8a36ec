import assert from "node:assert/strict";
import type { Lab, SweepOptions } from "@leaderlab/lab-core";
import type { Bug } from "./planted-bugs.ts";
import { Wallet } from "./wallet.ts";

/** Paying bob costs a routing fee. */
export const labOptions = {
  nodes: 2,
  peers: ["alice", "bob"],
  channels: ["lnd:alice=10000000,5000000", "alice:bob=10000000"],
  acceptKeysend: true,
  web: false,
};

/** Keeps a sweep silent, and gives an app that must pass time to survive a stalled machine. */
export const quietAndPatient = { log: () => {}, patience: "2m" };

/** An address outside the lab. */
export const address = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

type Flow = (wallet: Wallet, lab: Lab) => Promise<void>;

export const deposit: Flow = (wallet, lab) => wallet.deposit(1800, lab.counterparty.pay);

/** The wallet's happy paths. */
export const flows = {
  deposits: (wallet, lab) => deposit(wallet, lab).then(() => deposit(wallet, lab)),
  async withdrawal(wallet, { counterparty }) {
    await wallet.withdraw(
      (await counterparty.createInvoice({ satoshis: 500, payee: "bob" })).invoice,
    );
  },
  keysend: (wallet, lab) => wallet.keysend(lab.node("bob").pubkey, 300),
  async onChain(wallet, { counterparty }) {
    // A sweep sends more often than the mempool allows in one unconfirmed chain.
    await counterparty.mine();
    await wallet.sendOnChain(address, 20_000);
  },
  escrow: (wallet, lab) => wallet.escrow(700, lab.counterparty.pay),
} satisfies Record<string, Flow>;

export const depositAndWithdrawal: Flow = (wallet, lab) =>
  deposit(wallet, lab).then(() => flows.withdrawal(wallet, lab));

/** Sweeps a flow with a new wallet for each run. */
export async function sweepWallet(
  lab: Lab,
  flow: Flow,
  options: Partial<SweepOptions> = {},
  bug?: Bug,
) {
  let wallet: Wallet | undefined;
  try {
    return await lab.sweep({
      ...quietAndPatient,
      run() {
        wallet?.[Symbol.dispose]();
        wallet = new Wallet(lab, bug);
        return flow(wallet, lab);
      },
      check: ({ gainedInRunMsat }) => assert.equal(wallet?.balanceMsat, gainedInRunMsat),
      ...options,
    });
  } finally {
    wallet?.[Symbol.dispose]();
  }
}

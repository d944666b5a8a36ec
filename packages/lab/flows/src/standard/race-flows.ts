/** Derives a flow for each pair of operations that can meet in one account, and for repeated requests. */
import { type MeetingPoint, mentions, type Racer } from "../harness/race.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";

/** The amount of each payment in a round of a race, and where its requests meet. */
type Round = readonly [sats: number, point: MeetingPoint];

/** In the first round, both succeed, which exposes a lost update. What is left then covers one payment, but not two. */
const inStep: readonly Round[] = [
  [2000, "first call"],
  [4000, "first call"],
];
/** For an operation that runs while another is held. A stale balance may span the payment, or only what precedes it. */
const duringPayment: readonly Round[] = [
  [2000, "first write"],
  [4000, "first write"],
  [1500, "first call"],
];
/** For four requests, which lnd cannot hold. */
const inBursts: readonly Round[] = [
  [500, "first call"],
  [500, "first call"],
  [4000, "first call"],
];

/** Prepares an operation of the first user. */
type Operation = (steps: Steps, sats: number) => Promise<Racer>;

/** Recognizes the app's calls about these invoices. */
export async function concerns({ lab }: Steps, ...invoices: string[]) {
  const decoded = await Promise.all(invoices.map((each) => lab.counterparty.lookupInvoice(each)));
  return mentions(...decoded.flatMap(({ invoice, paymentHash }) => [invoice, paymentHash]));
}

export async function toWithdrawal(steps: Steps, invoice: string, user = steps.user) {
  return { start: () => user.withdraw(invoice), owns: await concerns(steps, invoice) };
}

const withdrawal: Operation = async (steps, sats) =>
  toWithdrawal(steps, await steps.createInvoice(sats));

const transfer: Operation = async (steps, sats) =>
  toWithdrawal(steps, await steps.other.deposit(sats));

const transferByName: Operation = async ({ accounts }, sats) => ({
  start: () => accounts.transfers.send(0, 1, sats),
});

/** A customer pays, and the app credits that, while another request is held. */
const deposit: Operation = async ({ user, pay }, sats) => {
  const invoice = await user.deposit(sats);
  return { start: () => pay(invoice), isLate: true };
};

/** The payee of a transfer is paid from outside at the same moment. */
const depositToOther: Operation = (steps, sats) => deposit({ ...steps, user: steps.other }, sats);

const whileHeld =
  (operation: Operation): Operation =>
  async (steps, sats) => ({ ...(await operation(steps, sats)), isLate: true });

function toFlow(
  control: string,
  rounds: readonly Round[],
  ...operations: Operation[]
): StandardFlow {
  const run = async (steps: Steps) => {
    for (const [sats, point] of rounds) {
      const racers: Racer[] = [];
      for (const prepare of operations) racers.push(await prepare(steps, sats));
      await steps.race(racers, point);
    }
  };
  return { run, control, sweep: false };
}

/** Two customers pay together, and the app's lookups of either invoice wait until both have. */
async function depositTwice(steps: Steps): Promise<void> {
  for (const [sats] of inStep) {
    const invoices = [await steps.user.deposit(sats), await steps.user.deposit(sats)];
    const owns = await concerns(steps, ...invoices);
    await steps.race(
      invoices.map((each) => ({ start: () => steps.send(each), owns, isLate: true })),
    );
  }
}

const byName = { needs: ["deposit", "transfer"] } as const;

export const raceFlows: Readonly<Record<string, StandardFlow>> = {
  "two deposits at once": { control: "deposit", sweep: false, run: depositTwice },
  "two transfers at once": toFlow("transfer", inStep, transfer, transfer),
  "withdrawal and transfer at once": toFlow("transfer", inStep, withdrawal, transfer),
  "withdrawal and deposit at once": toFlow("withdrawal", duringPayment, withdrawal, deposit),
  "transfer and deposit at once": toFlow(
    "transfer",
    duringPayment,
    transfer,
    deposit,
    depositToOther,
  ),
  "two transfers by name at once": {
    ...toFlow("transfer by name", inBursts, ...Array(4).fill(transferByName)),
    ...byName,
  },
  "withdrawal and transfer by name at once": {
    ...toFlow("transfer by name", duringPayment, withdrawal, whileHeld(transferByName)),
    ...byName,
  },
  "same invoice twice at once": {
    control: "withdrawal",
    funded: 2,
    sweep: false,
    async run(steps) {
      const invoice = await steps.createInvoice(3000);
      const first = await toWithdrawal(steps, invoice);
      await steps.race([first, first, await toWithdrawal(steps, invoice, steps.other)]);
    },
  },
  "own invoice twice at once": {
    control: "transfer",
    sweep: false,
    async run(steps) {
      const racer = await transfer(steps, 3000);
      await steps.race([racer, racer]);
    },
  },
};

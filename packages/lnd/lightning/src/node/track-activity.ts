/** Keeps a `NodeActivity` up to date with a node's database. */
import type { Ledger, TxOutput } from "@leaderlab/ledger";
import type { LightningNetwork } from "../htlc/lightning-network.ts";
import {
  type Deposit,
  type InvoiceSummary,
  NodeActivity,
  type PaymentSummary,
  type WalletBalance,
} from "../htlc/node-activity.ts";
import { type PaymentRecord, routeFeeMsat } from "../htlc/payment-record.ts";
import {
  expiresAtUnixMs,
  getOverallState,
  type InvoiceRecord,
} from "../invoices/invoice-record.ts";
import type { InvoiceStore } from "../invoices/invoice-store.ts";
import { type Coins, sumAmounts } from "../onchain/coins.ts";
import type { PaymentRegistry } from "../payments/payment-registry.ts";
import type { PaymentStore } from "../payments/payment-store.ts";
import { invoiceStates, isReleased, paidMsat } from "../states/invoice-states.ts";

const maxDeposits = 100;

/** Returns the activity for a process that is starting, or undefined if the network keeps none. */
export function openActivity(
  network: Pick<LightningNetwork, "activity">,
  identity: string,
): NodeActivity | undefined {
  if (network.activity === undefined) return undefined;
  const activity = network.activity.get(identity) ?? new NodeActivity();
  network.activity.set(identity, activity);
  activity.invoices.startReload();
  activity.payments.startReload();
  return activity;
}

interface ActivityOwner {
  readonly activity: NodeActivity | undefined;
  readonly ledger: Ledger | undefined;
  readonly identity: string;
}

/** Resumes a node's payments, and fills its activity, if it has one, from the database on the way. */
export async function resumeAndLoad(
  payments: PaymentRegistry,
  invoices: InvoiceStore,
  { activity, ledger, identity }: ActivityOwner,
): Promise<void> {
  if (activity === undefined) return payments.resume();
  await payments.resume((payment) => activity.payments.load(summarizePayment(payment)));
  activity.payments.finishReload();
  const newestFirst = invoices.list({ offset: 0, isReversed: true });
  if (await activity.invoices.loadLatest(newestFirst, summarizeInvoice)) {
    // An older invoice may still hold a payment.
    const held = activity.invoices.list().filter(({ state }) => invoiceStates[state].isUnresolved);
    for (const hash of new Set([
      ...held.map(({ hash }) => hash),
      ...listIncomingHashes(ledger, identity),
    ])) {
      const invoice = activity.invoices.isLoaded(hash) ? undefined : await invoices.find(hash);
      if (invoice !== undefined) activity.invoices.load(summarizeInvoice(invoice));
    }
  }
  activity.invoices.finishReload();
}

/** Returns the hashes of the HTLCs that a node's peers have offered it. */
function listIncomingHashes(ledger: Ledger | undefined, identity: string): string[] {
  const htlcs = ledger?.channelsOf(identity).flatMap((channel) => channel.htlcs) ?? [];
  return htlcs.filter(({ from }) => from !== identity).map(({ hash }) => hash);
}

/** Returns a store that reports each committed change to `activity`. */
export function trackInvoices(store: InvoiceStore, { invoices }: NodeActivity): InvoiceStore {
  const record = <T extends InvoiceRecord | undefined>(invoice: T) => {
    if (invoice !== undefined) invoices.set(summarizeInvoice(invoice));
    return invoice;
  };
  return {
    ...store,
    add: (invoice) => store.add(invoice).then(record),
    update: (hash, change) => store.update(hash, change).then(record),
    delete: (hash) => store.delete(hash).then(() => invoices.delete(hash)),
  };
}

/** Returns a store that reports each committed change to `activity`. */
export function trackPayments(store: PaymentStore, activity: NodeActivity): PaymentStore {
  const { payments, succeededPayments } = activity;
  const record = (payment: PaymentRecord) => {
    if (payment.status === "SUCCEEDED") succeededPayments.push(payment.index);
    payments.set(summarizePayment(payment));
    return payment;
  };
  return {
    ...store,
    begin: (...args) => store.begin(...args).then(record),
    update: (...args) => store.update(...args).then(record),
    attempt: (...args) => store.attempt(...args).then(record),
    attemptManually: (...args) => store.attemptManually(...args).then(record),
    async delete(hash, failedAttemptsOnly) {
      const existed = await store.delete(hash, failedAttemptsOnly);
      if (!failedAttemptsOnly) payments.delete(hash);
      return existed;
    },
  };
}

/** Lets `activity` read the on-chain wallet of a process. */
export function trackWallet(
  coins: Coins,
  ledger: Ledger | undefined,
  activity: NodeActivity,
): void {
  activity.getBalance = () => sumBalance(coins, ledger);
  activity.getCoinSatoshis = () => (ledger ? sumOwnedCoins(coins, ledger) : 0);
  activity.listDeposits = () => {
    const deposits = ledger ? listDeposits(coins, ledger) : [];
    return deposits
      .sort((a, b) => a.confirmations - b.confirmations || b.unixMs - a.unixMs)
      .slice(0, maxDeposits);
  };
}

/** Leaves out change, and block rewards, which have no inputs. */
function listDeposits({ scripts }: Coins, { chain }: Ledger): Deposit[] {
  const isOwn = (output: TxOutput | undefined) => output && scripts.all.has(output.script);
  const history = new Set([...scripts.all.keys()].flatMap((script) => chain.historyOf(script)));
  return [...history]
    .filter(
      ({ inputs }) => inputs.length > 0 && !inputs.some((input) => isOwn(chain.outputOf(input))),
    )
    .map(({ txid, outputs, height, timestamp }) => ({
      txid,
      satoshis: outputs.filter(isOwn).reduce((total, { amount }) => total + Number(amount), 0),
      confirmations: height === undefined ? 0 : chain.tip.height - height + 1,
      unixMs: timestamp * 1000,
    }));
}

/** Asks the chain, because the wallet goes on counting a transaction that has been replaced. */
function sumOwnedCoins(coins: Coins, ledger: Ledger): number {
  const { chain, leases, sweeper } = ledger;
  const owned = [...coins.scripts.all.keys()]
    .flatMap((script) => [...chain.eachCoinOf(script)])
    .filter((coin) => chain.isMature(coin) && !leases.of(coin));
  // A close or a sweep only moves funds that were the node's already.
  const isFromChannel = (txid: string) =>
    ledger.channelsIn(txid).length > 0 || sweeper.hasPublished(txid);
  const pending = listDeposits(coins, ledger).filter(
    ({ txid, confirmations }) => confirmations === 0 && !isFromChannel(txid),
  );
  return pending.reduce((rest, { satoshis }) => rest - satoshis, Number(sumAmounts(owned)));
}

/** Adds up the wallet's coins that are not leased, without reading the database. */
function sumBalance(coins: Coins, ledger: Ledger | undefined): WalletBalance {
  const balance = { confirmed: 0, unconfirmed: 0 };
  for (const coin of coins.listKnown()) {
    if (ledger?.leases.of(coin)) continue;
    balance[coin.confirmations > 0 ? "confirmed" : "unconfirmed"] += Number(coin.amount);
  }
  return balance;
}

function summarizeInvoice(invoice: InvoiceRecord): InvoiceSummary {
  return {
    hash: invoice.hash,
    index: invoice.addIndex,
    request: invoice.paymentRequest,
    memo: invoice.memo,
    valueMsat: Number(invoice.valueMsat),
    paidMsat: Number(paidMsat(invoice.htlcs)),
    createdUnixMs: invoice.createdUnixMs,
    expiresUnixMs: expiresAtUnixMs(invoice),
    state: getOverallState(invoice),
    isReleased: isReleased(invoice),
  };
}

function summarizePayment(payment: PaymentRecord): PaymentSummary {
  const { attempts } = payment;
  const live = attempts.filter(({ status }) => status !== "FAILED");
  const hops = (live.at(-1) ?? attempts.at(-1))?.route.hops ?? [];
  return {
    hash: payment.hash,
    index: payment.index,
    reportedIndex: payment.index,
    request: payment.paymentRequest,
    destination: payment.destination,
    via: hops.slice(0, -1).map(({ pubKey }) => pubKey),
    valueMsat: Number(payment.valueMsat),
    feeMsat: live.reduce((total, { route }) => total + Number(routeFeeMsat(route)), 0),
    createdUnixMs: payment.createdUnixMs,
    status: payment.status,
    failureReason: payment.failureReason,
  };
}

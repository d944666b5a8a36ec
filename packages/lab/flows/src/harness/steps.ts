import type { Lab } from "@leaderlab/lab-core";
import { describeBalance, type InvoiceEntry, type UserIndex } from "../books/check-books.ts";
import type { CheckedUser } from "../model/adapter.ts";
import type { Flow, FlowSteps, InvoiceTerms } from "../model/flow.ts";
import type { Settings } from "../model/settings.ts";
import type { App } from "./app.ts";
import { callPeer } from "./flow-lab.ts";
import { eventually } from "./real-time.ts";

/** How long an app may take to credit a deposit, unless the user has set a patience. */
const creditTimeoutMs = 20_000;

/** The steps of the standard flows, which have more than those of a user. */
export interface Steps extends FlowSteps {
  createInvoice(sats: number, terms?: InvoiceTerms & { readonly payee?: "lnd" }): Promise<string>;
  /** Like `pay`, but does not wait for the app. */
  send(invoice: string, sats?: number): Promise<void>;
  /** Records a foreign invoice that the flow has created by itself. */
  record(invoice: string, entry: Pick<InvoiceEntry, "sats" | "isForged">): string;
  /** Awaits a request that the app may refuse. The flow is then not swept. */
  mayRefuse<T>(request: Promise<T>): Promise<T | undefined>;
  /** Says why a sweep of this flow would show nothing. */
  skipSweep(reason: string): void;
  readonly app: App;
  readonly settings: Settings;
}

/** A flow of ours. */
export interface StandardFlow extends Flow<Steps> {
  /** The least time for which each fault lasts. */
  readonly outageMs?: number;
  /** Multiplies `settings.feeSats`, for a flow that moves more than that setting allows for. */
  readonly feeFactor?: number;
  /** Returns the lines to add to a failure of the flow's run without faults. */
  explain?(lab: Lab): Promise<readonly string[]>;
}

/** The dependencies of `createSteps`. */
export interface StepsDeps extends Pick<Steps, "lab" | "app" | "settings" | "skipSweep"> {
  readonly users: readonly [CheckedUser, CheckedUser];
  /** The steps record here who has issued and paid each invoice. */
  readonly invoices: Map<string, InvoiceEntry>;
}

/** Creates the steps of one run. */
export function createSteps(deps: StepsDeps): Steps {
  const { lab, app, settings, users, invoices, skipSweep } = deps;
  const record = (invoice: string, entry: Omit<InvoiceEntry, "payers" | "receivedSats">) => {
    invoices.set(invoice, { payers: [], receivedSats: 0, ...entry });
    return invoice;
  };
  const watch = (index: UserIndex): CheckedUser => ({
    ...users[index],
    deposit: async (sats, terms) =>
      record(await users[index].deposit(sats, terms), { sats, owner: index }),
    async withdraw(invoice, terms) {
      const entry = getEntry(deps, invoice);
      if (!entry.isReportedPaid) entry.payers.push(index);
      entry.sats ||= Math.max(0, terms?.sats ?? 0);
      await users[index].withdraw(invoice, terms);
      entry.isReportedPaid = true;
    },
  });
  return {
    lab,
    app,
    settings,
    user: watch(0),
    other: watch(1),
    record,
    createInvoice: async (sats, terms) =>
      record(await createInvoice(lab, sats, terms), { sats, isOtherApp: terms?.payee === "lnd" }),
    send: (invoice, sats) => send(deps, invoice, sats),
    pay: (invoice, sats) => pay(deps, invoice, sats),
    skipSweep,
    mayRefuse: (request) => request.catch(() => void skipSweep("the app refuses this request")),
  };
}

function getEntry({ invoices }: StepsDeps, invoice: string): InvoiceEntry {
  const entry = invoices.get(invoice);
  if (entry !== undefined) return entry;
  throw new TypeError(
    "The flow used an unknown invoice. Pass one that its createInvoice or deposit has returned, and await that call.",
  );
}

async function createInvoice(lab: Lab, sats: number, terms?: InvoiceTerms): Promise<string> {
  if (Number.isInteger(sats) || terms !== undefined)
    return (await lab.counterparty.createInvoice({ satoshis: sats, payee: "bob", ...terms }))
      .invoice;
  // The counterparty takes only whole satoshis.
  const request = { value_msat: Math.round(1000 * sats) };
  return (await callPeer<{ payment_request: string }>(lab, "bob", "/v1/invoices", request))
    .payment_request;
}

async function send(deps: StepsDeps, invoice: string, sats: number | undefined): Promise<void> {
  const entry = getEntry(deps, invoice);
  if (sats === undefined || Number.isInteger(sats)) {
    const payment = await deps.lab.counterparty.pay(invoice, { satoshis: sats, wait: true });
    entry.receivedSats += payment.satoshis;
    return;
  }
  const { status } = await callPeer<{ status: string }>(deps.lab, "alice", "/v2/router/send", {
    payment_request: invoice,
    amt_msat: Math.round(1000 * sats),
    timeout_seconds: 10,
    no_inflight_updates: true,
  });
  if (status !== "SUCCEEDED") throw new Error("The customer's payment has failed.");
  entry.receivedSats += sats;
}

async function pay(deps: StepsDeps, invoice: string, sats: number | undefined): Promise<void> {
  const { users, invoices, settings, app } = deps;
  const entry = getEntry(deps, invoice);
  const { owner = 0 } = entry;
  const isFunded = [...invoices.values()].some(
    (each) => each.owner === owner && (each.receivedSats > 0 || each.payers.length > 0),
  );
  const beforeSats = isFunded ? await users[owner].balance() : 0;
  await send(deps, invoice, sats);
  // The app may keep all of a tiny deposit as its fee.
  if (entry.receivedSats <= settings.feeSats && entry.receivedSats < 1000) return;
  const requireCredit = async () => {
    const balance = await users[owner].balance();
    if (balance !== beforeSats) return;
    const facts = describeBalance(owner, balance, beforeSats + entry.receivedSats);
    throw new Error(
      `no deposit was credited\nAfter the payment, ${facts}. If your app is just slow, raise settings.sweep.patience.`,
    );
  };
  await eventually(requireCredit, settings.patienceMs ?? creditTimeoutMs, app.signal);
}

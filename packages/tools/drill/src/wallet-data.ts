/** Checks that a new leader has what the previous one had stored. Newer data is allowed. */
import { pluralize } from "@leaderlab/text";
import type { Endpoint } from "./endpoints/endpoint.ts";
import type { Observer } from "./observer.ts";

/** How many of the latest invoices and payments are compared. */
const latestCount = 20;
/** How many are read at a time to find them again, because older payments may have succeeded since. */
const maxPageSize = 200;

/** An invoice or a payment. It never appears in a report. */
interface Entry {
  readonly index: number;
  readonly hash: string;
  readonly state: string;
}

/** Each function returns the entries above an index, or else the latest ones. */
const lists = {
  async invoice(observer: Observer, endpoint: Endpoint, above?: number): Promise<Entry[]> {
    const { count, ...page } = toPage(above);
    const request = { ...page, num_max_invoices: count };
    const { invoices = [] } = await observer.read(endpoint, "ListInvoices", request);
    return invoices.map(({ add_index, r_hash, state }) => ({
      index: Number(add_index),
      hash: Buffer.from(r_hash ?? []).toString("hex"),
      state: String(state),
    }));
  },
  async payment(observer: Observer, endpoint: Endpoint, above?: number): Promise<Entry[]> {
    const { count, ...page } = toPage(above);
    const request = { ...page, max_payments: count };
    const { payments = [] } = await observer.read(endpoint, "ListPayments", request);
    return payments.map(({ payment_index, payment_hash = "" }) => ({
      index: Number(payment_index),
      hash: payment_hash,
      state: "SETTLED",
    }));
  },
};

const toPage = (above: number | undefined) =>
  above === undefined
    ? { reversed: true, count: latestCount }
    : { index_offset: above, count: maxPageSize };

/** The latest entries of each list that has any, and that the macaroon may read. */
export type WalletData = ReadonlyMap<keyof typeof lists, readonly Entry[]>;

export async function readWalletData(
  observer: Observer,
  endpoint: Endpoint,
  config: Readonly<Record<string, string>> = {},
): Promise<WalletData> {
  // lnd can be set to delete canceled invoices, and an open one may expire at any moment.
  const deletesInvoices = ["startup", "the-fly"].some(
    (when) => config[`gc-canceled-invoices-on-${when}`] === "true",
  );
  const data = new Map<keyof typeof lists, readonly Entry[]>();
  for (const name of ["invoice", "payment"] as const) {
    const entries = await lists[name](observer, endpoint).catch((error: Error) => {
      if (error.message !== "permission denied") throw error;
      return [];
    });
    const lasting = entries.filter(({ state }) => !deletesInvoices || state === "SETTLED");
    if (lasting.length > 0) data.set(name, lasting);
  }
  return data;
}

/** Says what a node lacks of `before`, such as `2 invoices`, if anything. */
export async function findLostData(
  observer: Observer,
  endpoint: Endpoint,
  before: WalletData,
): Promise<string | undefined> {
  for (const [name, expected] of before) {
    const indexes = expected.map(({ index }) => index);
    const entries: Entry[] = [];
    for (let above = Math.min(...indexes) - 1; above < Math.max(...indexes);) {
      const page = await lists[name](observer, endpoint, above);
      entries.push(...page);
      const last = page.at(-1)?.index ?? above;
      if (page.length < maxPageSize || last <= above) break;
      above = last;
    }
    const states = new Map(entries.map(({ hash, state }) => [hash, state]));
    const missing = expected.filter(({ hash }) => !states.has(hash));
    if (missing.length > 0) return pluralize(missing.length, name);
    const reverted = expected.filter(({ hash, state }) =>
      state === "ACCEPTED" || state === "PENDING_SETTLE"
        ? states.get(hash) === "OPEN"
        : state !== "OPEN" && states.get(hash) !== state,
    );
    if (reverted.length > 0) return `the state of ${pluralize(reverted.length, name)}`;
  }
  return undefined;
}

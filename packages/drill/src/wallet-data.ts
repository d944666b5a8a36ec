/** Checks that a new leader has what the previous one had stored. Newer data is allowed. */
import type { Endpoint } from "./endpoints/endpoint.ts";
import type { Observer } from "./observer.ts";

/** How many of the latest invoices and payments are compared. */
const pageSize = 20;

/** An invoice or a payment. It never appears in a report. */
interface Entry {
  readonly index: number;
  readonly hash: string;
  readonly state: string;
}

/** Each function returns the latest entries below an index, or of the whole list for 0. */
const lists = {
  async invoices(observer: Observer, endpoint: Endpoint, index_offset: number): Promise<Entry[]> {
    const request = { reversed: true, index_offset, num_max_invoices: pageSize };
    const { invoices = [] } = await observer.read(endpoint, "ListInvoices", request);
    return invoices.map(({ add_index, r_hash, state }) => ({
      index: Number(add_index),
      hash: Buffer.from(r_hash ?? []).toString("hex"),
      state: String(state),
    }));
  },
  async payments(observer: Observer, endpoint: Endpoint, index_offset: number): Promise<Entry[]> {
    const request = { reversed: true, index_offset, max_payments: pageSize };
    const { payments = [] } = await observer.read(endpoint, "ListPayments", request);
    return payments.map(({ payment_index, payment_hash = "" }) => ({
      index: Number(payment_index),
      hash: payment_hash,
      state: "SETTLED",
    }));
  },
};

/** The latest entries of each list that has any, and that the macaroon may read. */
export type WalletData = ReadonlyMap<keyof typeof lists, readonly Entry[]>;

export async function readWalletData(observer: Observer, endpoint: Endpoint): Promise<WalletData> {
  const data = new Map<keyof typeof lists, readonly Entry[]>();
  for (const name of ["invoices", "payments"] as const) {
    const entries = await lists[name](observer, endpoint, 0).catch((error: Error) => {
      if (error.message !== "permission denied") throw error;
      return [];
    });
    // lnd can be set to delete canceled invoices when it starts.
    const lasting = entries.filter(({ state }) => state !== "CANCELED");
    if (lasting.length > 0) data.set(name, lasting);
  }
  return data;
}

/** Says what a node lacks of `before`, such as `2 of the latest 20 invoices`, if anything. */
export async function findLostData(
  observer: Observer,
  endpoint: Endpoint,
  before: WalletData,
): Promise<string | undefined> {
  for (const [name, expected] of before) {
    const below = Math.max(...expected.map(({ index }) => index)) + 1;
    const actual = await lists[name](observer, endpoint, below);
    const isKept = ({ hash, state }: Entry) =>
      actual.some((entry) => entry.hash === hash && (state !== "SETTLED" || entry.state === state));
    const lostCount = expected.filter((entry) => !isKept(entry)).length;
    if (lostCount > 0) return `${lostCount} of the latest ${expected.length} ${name}`;
  }
  return undefined;
}

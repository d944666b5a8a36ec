import type { Exchange } from "../exchange.ts";
import type { Story } from "../story.ts";
import { alice, at, type Fields, list, text, unb64, url64 } from "../values.ts";

/** Small enough that a scan needs several pages. */
const pageSize = 2;

/** How a shop finds the payments that arrived while it had no stream. */
export interface CatchUpRule {
  /** Whether it subscribes with the last `settle_index` that a stream has sent it. */
  readonly asksForReplay: boolean;
  /** Whether it scans for new invoices, and looks up its open ones. */
  readonly looksUp: boolean;
  /** Whether an AMP invoice still counts as open once it is `SETTLED`. */
  readonly keepsAmpOpen: boolean;
}

/** Returns the satoshis of an invoice's payments, by hash or set ID. */
export function listPayments(invoice: unknown): (readonly [id: string, satoshis: number])[] {
  const payments = at(invoice, "is_amp")
    ? Object.entries(at(invoice, "amp_invoice_state") as Fields)
    : [[text(invoice, "r_hash"), invoice] as const];
  return payments
    .filter(([, payment]) => at(payment, "state") === "SETTLED")
    .map(([id, payment]) => [id, Number(at(payment, "amt_paid_msat")) / 1000]);
}

/** An app on alice that books what she is paid. Its fields stand for its database. */
export class Shop {
  /** The hashes and set IDs that it has booked. */
  readonly booked = new Set<string>();
  /** The `last_index_offset` of its previous scan. */
  offset = "0";
  /** The path with which it looks up each invoice that can still be paid. */
  readonly #open = new Set<string>();
  #settleIndex = 0;
  #stream: Exchange | undefined;
  readonly #story: Story;
  readonly #rule: CatchUpRule;

  constructor(story: Story, rule: CatchUpRule) {
    this.#story = story;
    this.#rule = rule;
  }

  /** Stores an invoice, and books its payments. */
  store(invoice: unknown): void {
    for (const [id] of listPayments(invoice)) this.booked.add(id);
    const isAmp = at(invoice, "is_amp") === true;
    const path = isAmp
      ? `/v2/invoices/lookup?payment_addr=${url64(unb64(text(invoice, "payment_addr")))}`
      : `/v1/invoice/${unb64(text(invoice, "r_hash"))}`;
    const state = at(invoice, "state");
    const isPaid = state === "SETTLED" && !(isAmp && this.#rule.keepsAmpOpen);
    if (isPaid || state === "CANCELED") this.#open.delete(path);
    else this.#open.add(path);
  }

  /** Subscribes and catches up. It crashes once it has handled `maxReplies` messages and replies. */
  async connect(maxReplies = Infinity): Promise<void> {
    const s = this.#story;
    const index = this.#rule.asksForReplay ? this.#settleIndex : 0;
    this.#stream = await s.subscribe(alice, `/v1/invoices/subscribe?settle_index=${index}`);
    await s.pause(1);
    let repliesLeft = maxReplies - this.#readStream(maxReplies);
    while (this.#rule.looksUp && repliesLeft-- > 0) {
      const query = `index_offset=${this.offset}&num_max_invoices=${pageSize}`;
      const page = await s.ask(alice, "GET", `/v1/invoices?${query}`);
      if (list(page, "invoices").length === 0) break;
      for (const invoice of list(page, "invoices")) this.store(invoice);
      this.offset = text(page, "last_index_offset");
    }
    for (const path of this.#rule.looksUp ? [...this.#open] : [])
      if (repliesLeft-- > 0) this.store(await s.ask(alice, "GET", path));
    if (maxReplies < Infinity) this.#stream.close();
  }

  /** Handles what its stream has sent since `connect`, and closes it. */
  disconnect(): void {
    this.#readStream(Infinity);
    this.#stream?.close();
  }

  /** Handles up to `max` new messages, and returns their number. */
  #readStream(max: number): number {
    const stream = this.#stream as Exchange;
    const lines = stream.lines.slice(stream.taken, stream.taken + max);
    stream.taken += lines.length;
    for (const invoice of lines.map((line) => at(line, "result"))) {
      this.store(invoice);
      this.#settleIndex = Number(at(invoice, "settle_index")) || this.#settleIndex;
    }
    return lines.length;
  }
}

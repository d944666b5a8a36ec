import { pick, viewResults } from "../bug-reports/shared.ts";
import { open } from "../chain/steps.ts";
import type { ChannelRef, InvoiceRef, Story } from "../story.ts";
import { alice, at, b64, bob, list, url64 } from "../values.ts";

/** alice pays bob. carol is a second payer, whose channel stays up. */
export interface Shared {
  ab: ChannelRef;
}

/** Reduces an invoice to what changes in its life cycle. */
function summarize(invoice: unknown) {
  const htlcs = list(invoice, "htlcs").map((htlc) => [
    ...pick(htlc, "amt_msat state"),
    at(htlc, "resolve_time") !== "0",
  ]);
  const paths = ["state", "preimage_released", "amt_paid_sat", "settle_index"];
  return { ...Object.fromEntries(paths.map((path) => [path, at(invoice, path, null)])), htlcs };
}

export const summaries = viewResults(summarize);

export const lookUp = (s: Story, title: string, { hash }: InvoiceRef) =>
  s.get(title, bob, `/v1/invoice/${hash}`);

export const settle = (s: Story, title: string, { preimage }: InvoiceRef) =>
  s.post(title, bob, "/v2/invoices/settle", { preimage: b64(preimage) });

export const subscribeTo = (s: Story, { hash }: InvoiceRef) =>
  s.subscribe(bob, `/v2/invoices/subscribe/${url64(hash)}`);

/** Records the answers to the calls that change an invoice, and what they have made of it. */
export async function tryChanges(s: Story, when: string, invoice: InvoiceRef): Promise<void> {
  await settle(s, `${when}: settle`, invoice);
  await s.post(`${when}: cancel`, bob, "/v2/invoices/cancel", { payment_hash: b64(invoice.hash) });
  await s.delete(`${when}: delete`, bob, `/v1/invoices?invoice_hash=${invoice.hash}`);
  await lookUp(s, `${when}: after those calls`, invoice);
}

/** Mines blocks one at a time, and records the invoice after each. */
export async function watchBlocks(s: Story, when: string, invoice: InvoiceRef, blocks: number) {
  for (let block = 1; block <= blocks; block++) {
    await s.mine(1);
    await s.pause(0.5);
    await s.get(`${when}: block ${block}`, bob, `/v1/invoice/${invoice.hash}`, { view: summarize });
  }
}

/** Connects alice to bob, who may have been down when she tried by herself. */
export async function reconnect(s: Story): Promise<void> {
  await s.ask(alice, "POST", "/v1/peers", { addr: { pubkey: s.key.bob, host: s.host.bob } });
  await s.pause(2);
}

/** Opens a channel from alice to bob whose outputs are swept soon after a force close. */
export async function openToPayee(s: Story, name: string): Promise<ChannelRef> {
  await reconnect(s);
  // An HTLC that was lost on chain counts against the payee, so the next payment would find no route.
  await s.ask(alice, "POST", "/v2/router/mc/reset", {});
  return open(s, name, alice, bob, { private: true });
}

import type { InvoiceRef, Story } from "../story.ts";
import { alice, at, b64, bob, carol, sha256, url64 } from "../values.ts";
import { otherStranger, pageFields, type Shared, scriptAddress } from "./shared.ts";

export async function invoices(s: Story, v: Shared): Promise<void> {
  const orders: InvoiceRef[] = [];
  for (const n of [1, 2, 3, 4, 5]) {
    const body = { value_msat: String(1_000_000 + n * 111), memo: `Order ${n}`, expiry: "900" };
    orders.push(await s.invoice(`order${n}`, carol, body, n === 1 ? "add as strings" : undefined));
  }
  v.orders = orders;
  v.lnurl = await s.invoice(
    "lnurl",
    carol,
    { value_msat: 21_000, memo: "", description_hash: b64(sha256("5b5d")), private: true },
    "add for lnurl",
  );
  const { hash } = v.lnurl;
  const index = { only: ["add_index"] };
  v.now = Number(at(await s.get("lnurl lookup", carol, `/v1/invoice/${hash}`), "creation_date"));
  await s.get("lookup in capitals", carol, `/v1/invoice/${hash.toUpperCase()}`, index);
  await s.get("lookup with the hash in the query", carol, "/v1/invoice/", {
    query: { r_hash: url64(hash) },
    ...index,
  });
  await s.get("lookup with an empty hash", carol, "/v1/invoice/");
  await s.get(
    "lookup v2 without padding",
    carol,
    `/v2/invoices/lookup?payment_hash=${url64(hash).replaceAll("=", "")}`,
    index,
  );
  await encoding(s);
  await s.post("cancel the third", carol, "/v2/invoices/cancel", {
    payment_hash: b64(orders[2]?.hash ?? ""),
  });
  await listing(s, v);
  const blinded = {
    "blinded without amount": {},
    "blinded and private": { value: 500, private: true },
    "blinded amp": { value: 500, is_amp: true },
    "blinded above every channel": { value: 5_000_000 },
  };
  for (const [title, body] of Object.entries(blinded))
    await s.post(
      title,
      bob,
      "/v1/invoices",
      { is_blinded: true, ...body },
      { ignore: ["add_index"] },
    );
}

async function encoding(s: Story): Promise<void> {
  const lines = await s.invoice("lines", carol, { value: 7, memo: 'line "two" <b>&\\☕' });
  await s.post("memo with a newline", carol, "/v1/invoices", { value: 7, memo: "one\ntwo\t" });
  await s.get("decode a memo with markup", alice, `/v1/payreq/${lines.request}`, {
    only: ["description", "num_msat"],
  });
  await s.post("memo of 639 bytes", carol, "/v1/invoices", { value: 7, memo: "é ".repeat(213) });
  await s.post("memo of 642 bytes", carol, "/v1/invoices", { value: 7, memo: "é ".repeat(214) });
  const fallback = await s.invoice(
    "fallback",
    carol,
    { value: 250_000, fallback_addr: scriptAddress, expiry: 31_536_000 },
    "add with a script as fallback",
  );
  await s.get("decode the fallback", alice, `/v1/payreq/${fallback.request}`);
  const hop_hints = [s.key[bob], otherStranger].map((node_id, index) => ({
    node_id,
    chan_id: String(BigInt(700 + index) << 40n),
    fee_base_msat: 10,
    fee_proportional_millionths: 20,
    cltv_expiry_delta: 34,
  }));
  const hinted = await s.invoice(
    "two-hops",
    carol,
    { value: 900, route_hints: [{ hop_hints }] },
    "add with a hint of two hops",
  );
  await s.get("decode a hint of two hops", alice, `/v1/payreq/${hinted.request}`, {
    only: ["route_hints"],
  });
}

async function listing(s: Story, { now }: Shared): Promise<void> {
  const only = [...pageFields, ...[0, 1, 2, 3].map((index) => `invoices.${index}.memo`)];
  const queries = {
    "newest pending": "pending_only=true&reversed=true&index_offset=5&num_max_invoices=3",
    "backwards to the start": "reversed=true&index_offset=3&num_max_invoices=50",
    "of today": `creation_date_start=${now - 3600}&creation_date_end=${now + 3600}&num_max_invoices=2`,
    "of tomorrow": `creation_date_start=${now + 86_400}`,
    "with dates in milliseconds": `creation_date_start=${now * 1000}`,
    "with a flag as Python writes it": "reversed=True&index_offset=4&num_max_invoices=1",
    "with an empty offset": "index_offset=&num_max_invoices=1",
    "with a trailing ampersand": "pending_only=true&num_max_invoices=1&",
  };
  for (const [title, query] of Object.entries(queries))
    await s.get(`list ${title}`, carol, `/v1/invoices?${query}`, { only });
}

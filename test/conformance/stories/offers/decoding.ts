import { toChars, toWords } from "../../../../packages/lnd/lightning/src/encoding/bech32-words.ts";
import { encodeRecords } from "../../../../packages/lnd/lightning/src/htlc/custom-records.ts";
import type { Story } from "../story.ts";
import { stranger } from "../values.ts";

const regtest = "06226e46111a0b59caaf126043eb5bbf28c34f3a5e332a1fc7b2b73cf188910f";
const toHex = (text: string) => Buffer.from(text).toString("hex");
const toText = (bytes: Buffer) => `lno1${toChars(toWords(bytes))}`;

/** Returns an offer for 1 sat, with some TLV records replaced. Null removes one. */
function edit(changes: Readonly<Record<number, string | null>> = {}): string {
  const records = Object.entries({
    2: regtest,
    8: "03e8",
    10: toHex("tea"),
    22: stranger,
    ...changes,
  });
  return toText(encodeRecords(Object.fromEntries(records.filter(([, value]) => value !== null))));
}

const sound = edit();
const hops = `01${stranger}0002abcd`;

const offers = {
  sound,
  "upper case": sound.toUpperCase(),
  "on two lines": `${sound.slice(0, 20)}+\n ${sound.slice(20)}`,
  "every field": edit({
    4: "aa",
    6: toHex("USD"),
    12: "020000",
    14: "7fffffff",
    18: toHex("shop"),
    20: "",
    23: "00",
  }),
  "two paths": edit({
    22: null,
    16: `${stranger}${stranger}${hops}01${"07".repeat(8)}${stranger}${hops}`,
  }),
  "a newline in the description": edit({ 10: toHex("a\nb") }),
  "mixed case": sound.replace("lno", "LNO"),
  "a space": `${sound} `,
  "a trailing plus": `${sound}+`,
  "a wrong character": `${sound}b`,
  "wrong padding": `${sound}qq`,
  "no separator": "lno",
  "an invoice": sound.replace("lno", "lni"),
  "another prefix": sound.replace("lno", "lnx"),
  "records out of order": toText(Buffer.from("0a000800", "hex")),
  "a long varint": toText(Buffer.from("fd000a00", "hex")),
  "for mainnet": edit({ 2: null }),
  "no chain": edit({ 2: "" }),
  "a short chain": edit({ 2: "00" }),
  "no description": edit({ 10: null }),
  "invalid UTF-8": edit({ 10: "ff" }),
  "a zero amount": edit({ 8: "" }),
  "a padded amount": edit({ 8: "0001" }),
  "a long amount": edit({ 8: "01".repeat(9) }),
  "a currency without an amount": edit({ 6: toHex("USD"), 8: null }),
  "an unknown currency": edit({ 6: toHex("ZZZ") }),
  "an unknown feature": edit({ 12: "04" }),
  expired: edit({ 14: "01" }),
  "no node": edit({ 22: null }),
  "an invalid key": edit({ 22: "04".repeat(33) }),
  "an empty list of paths": edit({ 16: "" }),
  "a path without hops": edit({ 16: `${stranger}${stranger}00` }),
  "an unknown even record": edit({ 24: "" }),
  "a record of a request": edit({ 81: "" }),
};

export async function decoding(s: Story): Promise<void> {
  for (const [title, offer] of Object.entries(offers))
    await s.get(title, "alice", `/v2/invoices/decodeoffer/${encodeURIComponent(offer)}`);
  await s.get("as a payment request", "alice", `/v1/payreq/${sound}`);
}

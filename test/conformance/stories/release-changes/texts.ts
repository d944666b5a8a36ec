import { secp256k1 } from "@noble/curves/secp256k1.js";
import {
  encodeBech32,
  toBytes,
  toWords,
} from "../../../../packages/lnd/lightning/src/encoding/bech32-words.ts";
import { fieldKinds } from "../../../../packages/lnd/lightning/src/payment-request/payment-request.ts";
import type { Story } from "../story.ts";
import { alice, b64, carol, sha256, stranger, unknownHash } from "../values.ts";

const memos = {
  newline: "a\nb",
  "trailing newline": "ab\n",
  tab: "a\tb",
  "carriage return": "a\rb",
  joiner: "👩\u200d💻",
  "rainbow flag": "🏳\ufe0f\u200d🌈",
  heart: "❤\ufe0f",
  "skin tone": "👍🏽",
  "country flag": "🇨🇭",
  "Persian non-joiner": "می\u200cخواهم",
  "right-to-left mark": "a\u200fb",
  "soft hyphen": "a\u00adb",
  "no-break space": "a\u00a0b",
  "zero-width space": "a\u200bb",
  "private use": "a\uf8ffb",
  "line separator": "a\u2028b",
  unassigned: "a\u{50000}b",
};

/** The characters that lnd lets a memo and an alias have. */
export async function texts(s: Story): Promise<void> {
  const add = (title: string, body: object, path = "/v1/invoices") =>
    s.post(title, alice, path, { value: 1, ...body }, { only: ["add_index"] });
  for (const [title, memo] of Object.entries(memos)) await add(title, { memo });
  await add("hold invoice", { memo: "a\nb", hash: b64(unknownHash) }, "/v2/invoices/hodl");
  await add("with description_hash", { memo: "a\nb", description_hash: b64(unknownHash) });
  await add("too long as well", { memo: "\n".repeat(700) });
  const aliases = { joiner: memos.joiner, newline: "a\nb", long: "\t".repeat(40), plain: "shop" };
  for (const [title, alias] of Object.entries(aliases))
    await s.post(`alias: ${title}`, carol, "/v2/peers/nodeannouncement", { alias });
}

type Words = readonly number[];

const field = (kind: number, words: Words) => [
  kind,
  words.length >> 5,
  words.length & 31,
  ...words,
];
const filled = (kind: number, bytes: number, value: number) =>
  field(kind, toWords(Buffer.alloc(bytes, value)));
const describe = (text: string) => field(fieldKinds.d, toWords(Buffer.from(text)));

/** Its first two words are 1 and 21. */
const timestamp = [1, 21, 11, 2, 14, 28, 0];
const [hash, address] = [filled(fieldKinds.p, 32, 1), filled(fieldKinds.s, 32, 2)];
const rest = [...describe("tea"), ...field(fieldKinds.features, [16, 8, 0])];
const payee = field(fieldKinds.n, toWords(Buffer.from(stranger, "hex")));

/** Signs a payment request with the key of `stranger`. */
function sign(fields: readonly Words[], { amount = "10u", isHighS = false } = {}): string {
  const [prefix, words] = [`lnbcrt${amount}`, [...timestamp, ...fields.flat()]];
  const signed = Buffer.concat([Buffer.from(prefix), toBytes(words, true)]);
  const secret = Buffer.from("01".padStart(64, "0"), "hex");
  const digest = Buffer.from(sha256(signed.toString("hex")), "hex");
  const bytes = secp256k1.sign(digest, secret, { prehash: false, format: "recovered" });
  const { r, s, recovery = 0 } = secp256k1.Signature.fromBytes(bytes, "recovered");
  const signature = new secp256k1.Signature(r, isHighS ? secp256k1.Point.Fn.neg(s) : s).toBytes();
  const tail = toWords(Buffer.of(...signature, recovery ^ Number(isHighS)));
  return encodeBech32({ prefix, words: [...words, ...tail] });
}

/**
 * Read as data, an amount of five characters is a timestamp and the type of an unknown field, whose
 * length is the start of the real timestamp. That field ends inside this hash, which skips on to
 * the second hash.
 */
const ambiguous = [
  field(fieldKinds.p, [...Array<number>(45).fill(1), 0, 0, 7, 0, 0, 0, 0]),
  field(0, filled(fieldKinds.p, 32, 3)),
];

/** Payment requests that only some releases decode. */
export async function decoding(s: Story): Promise<void> {
  const requests = {
    plain: sign([hash, address, rest]),
    newline: sign([hash, address, describe(memos.newline)]),
    joiner: sign([hash, address, describe(memos.joiner)]),
    nul: sign([hash, address, describe("a\0b")]),
    "two p": sign([hash, filled(fieldKinds.p, 32, 3), address, rest]),
    "short p beside a good one": sign([filled(fieldKinds.p, 20, 3), hash, address, rest]),
    "short p": sign([filled(fieldKinds.p, 20, 3), address, rest]),
    "two s": sign([hash, address, filled(fieldKinds.s, 32, 3), rest]),
    "short s beside a good one": sign([hash, filled(fieldKinds.s, 20, 3), address, rest]),
    "short h": sign([hash, address, rest, filled(fieldKinds.h, 20, 3)]),
    "short n": sign([hash, address, rest, filled(fieldKinds.n, 20, 3)]),
    "short n after a good one": sign([hash, address, rest, payee, filled(fieldKinds.n, 20, 3)]),
    "high S without n": sign([hash, address, rest], { isHighS: true }),
    "high S with n": sign([hash, address, rest, payee], { isHighS: true }),
    "two readings": sign([...ambiguous, address, rest], { amount: "1000u" }),
  };
  for (const [title, request] of Object.entries(requests))
    await s.get(title, alice, `/v1/payreq/${request}`);
  await s.pay("pay two p", alice, { payment_request: requests["two p"] });
  await s.post("estimate two s", alice, "/v2/router/route/estimatefee", {
    payment_request: requests["two s"],
  });
}

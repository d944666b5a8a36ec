import assert from "node:assert/strict";
import { test } from "node:test";
import { checkCaveat } from "./check-caveat.ts";
import { parseMacaroon, readVarint, serialiseMacaroon, varint } from "./macaroon.ts";
import { decodeMacaroonId } from "./macaroon-id.ts";
import { parseRfcTime } from "./parse-rfc-time.ts";

const hex = (text: string) => Buffer.from(text.replaceAll(" ", ""), "hex");
const signature = `0620 ${"aa".repeat(32)}`;

test("a varint has seven bits in each byte, and at most ten bytes", () => {
  for (const [value, text] of [
    [127, "7f"],
    [128, "8001"],
    [300, "ac02"],
    [16_384, "808001"],
  ] as const) {
    assert.deepEqual(varint(value), hex(text));
    assert.deepEqual(readVarint(hex(`ff${text}ff`), 1), {
      value: BigInt(value),
      end: 1 + text.length / 2,
    });
  }
  assert.equal(readVarint(hex(`${"ff".repeat(9)}01`), 0)?.value, 2n ** 64n - 1n);
  assert.deepEqual(readVarint(hex(`${"80".repeat(10)}00`), 0), { value: 2n ** 64n, end: 10 });
});

test("each rule of the binary formats has its own error", () => {
  const withCaveat = (section: string) => `02 020161 00 ${section} 00 00 ${signature}`;
  const ascii = (text: string) => Buffer.from(text).toString("hex");
  for (const [text, error] of [
    ["02 020161", /section extends past end/],
    ["02 020261", /field data extends past end/],
    ["02 02", /varint value extends past end/],
    ["02 02ffffffff07", /field data extends past end/],
    ["02 028080808008", /varint value out of range/],
    ["02 020161 020161 00", /fields out of order/],
    ["02 010161 00", /invalid macaroon header/],
    ["02 020161 040161 00", /invalid macaroon header/],
    ["02 020161 00 00 020161", /instead of signature/],
    ["02 020161 00 00 060161", /signature has unexpected length/],
    [withCaveat("040161"), /no identifier in caveat/],
    [withCaveat("010161 020161"), /location not allowed/],
    [withCaveat("020161 040161 050161"), /extra fields/],
    [withCaveat("020161 030161"), /invalid field found/],
    [ascii("0005x"), /packet too short/],
    [ascii("000xxx"), /cannot parse size/],
    [ascii("0007xx"), /packet size too big/],
    [ascii("0003xx"), /packet size too small/],
    [ascii("0004xx"), /unknown macaroon version/],
    [ascii("0010".padEnd(16, "x")), /unknown macaroon version/],
  ] as const) {
    assert.throws(() => parseMacaroon(hex(text)), error, text);
  }
  const thirdParty = hex(withCaveat("010161 020162 040163"));
  assert.deepEqual(serialiseMacaroon(parseMacaroon(thirdParty)), thirdParty);
});

test("an identifier's unknown fields are skipped, whatever their wire type", () => {
  const unknown = `20${"ff".repeat(9)}01 21${"00".repeat(8)} 25${"00".repeat(4)} 220100`;
  assert.deepEqual(decodeMacaroonId(hex(`03 ${unknown} 1a09 0a0161 120162 1a0163`)), {
    nonce: hex(""),
    rootKeyId: hex(""),
    permissions: [{ entity: "a", action: "b" }],
  });
  for (const [text, error] of [
    ["02", /invalid ID/],
    ["03", /no operations/],
    ["03 1a03 0a0161", /no operations/],
    ["03 1a03 0a01ff", /invalid UTF-8/],
    ["03 0200", /invalid wire-format/],
    ["03 23", /invalid wire-format/],
    ["03 0a01", /invalid wire-format/],
    [`03 20${"80".repeat(9)}02`, /invalid wire-format/],
  ] as const) {
    assert.throws(() => decodeMacaroonId(hex(text)), error, text);
  }
});

test("a time of RFC 3339 is read as JavaScript reads it, up to the end of each range", () => {
  for (const text of [
    "2024-02-29T23:59:59.5Z",
    "2026-12-31T00:00:00+11:30",
    "2026-01-01T10:20:30-01:45",
  ]) {
    assert.equal(parseRfcTime(text), Date.parse(text));
  }
  for (const [text, part] of [
    ["2026-00-01T00:00:00Z", "month"],
    ["2026-13-01T00:00:00Z", "month"],
    ["2026-01-00T00:00:00Z", "day"],
    ["2026-02-29T00:00:00Z", "day"],
    ["2026-01-01T24:00:00Z", "hour"],
    ["2026-01-01T00:60:00Z", "minute"],
    ["2026-01-01T00:00:60Z", "second"],
  ] as const) {
    assert.throws(() => parseRfcTime(text), new RegExp(`: ${part} out of range`));
  }
  assert.throws(() => parseRfcTime("2026-01-01T00:00:00Zx"), /extra text: "x"/);
});

test("a caveat is a name, then optionally a space and an argument", () => {
  const context = { nowUnixMs: 0, peerIp: "", hasMiddleware: (name: string) => name === "known" };
  for (const condition of ["declared", "lnd-custom known 1"]) checkCaveat(condition, context);
  for (const [condition, error] of [
    ["", /empty caveat/],
    [" a", /starts with space/],
    ["a b", /not recognized/],
    ["error", /bad caveat/],
    ["lnd-custom", /got empty string/],
    ["lnd-custom  known", /unexpected white space/],
    ["iprange x", /invalid CIDR address: x/],
    ["iprange ::/0", /different IP range/],
  ] as const) {
    assert.throws(() => checkCaveat(condition, context), error);
  }
});

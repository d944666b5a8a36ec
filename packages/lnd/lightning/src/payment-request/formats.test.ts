import assert from "node:assert/strict";
import { createECDH } from "node:crypto";
import { test } from "node:test";
import { describeFeatures, getRelease, latestRelease, signDigest } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { assertHas } from "@leaderlab/lnd-node/testing";
import * as lnd from "@leaderlab/proto/lnd";
import { bech32, bech32m, createBase58check } from "@scure/base";
import { readChannelPoints, writeMulti } from "../backup/backup-format.ts";
import { decodeAddress } from "../chain/address.ts";
import { networkParams } from "../chain/network-params.ts";
import { addressToScript, describeScript } from "../chain/script.ts";
import {
  decodeBech32,
  encodeBech32,
  numberToWords,
  toBytes,
  toWords,
  wordsToNumber,
} from "../encoding/bech32-words.ts";
import { compactSize } from "../encoding/compact-size.ts";
import { parsePublicKey } from "../encoding/parse-public-key.ts";
import { recoverSigner, signMessage } from "../messages/signed-message.ts";
import { decodeZbase32, encodeZbase32 } from "../messages/zbase32.ts";
import { decodeAmount } from "./amount.ts";
import { decodeBlindedPath, encodeBlindedPath } from "./blinded-path-field.ts";
import { describePaymentRequest } from "./describe-payment-request.ts";
import { encodePaymentRequest } from "./encode-payment-request.ts";

const [mainnet, regtest] = [networkParams("mainnet"), networkParams("regtest")];
const bytes = (length: number, value = 1) => Buffer.alloc(length, value);
const hex = (text: string) => Buffer.from(text, "hex");
const { encodeResponse, decodeResponse } = lnd.lightning.methods.DecodePayReq;
const describe = (text: string) => describePaymentRequest(text, mainnet, latestRelease);

function keyPair(secret: Buffer) {
  const curve = createECDH("secp256k1");
  curve.setPrivateKey(secret);
  return { key: curve.getPublicKey(null, "compressed"), full: curve.getPublicKey() };
}

const secret = bytes(32);
const { key } = keyPair(secret);
const field = (kind: number, words: readonly number[]) => [
  kind,
  words.length >> 5,
  words.length & 31,
  ...words,
];
const [hashField, descriptionField] = [field(1, toWords(bytes(32))), field(13, [])];

function encode(prefix: string, fields: (readonly number[])[]): string {
  const words = [0, 0, 0, 0, 0, 0, 1, ...fields.flat()];
  const { signature, recoveryId } = signDigest(secret, sha256(prefix, toBytes(words, true)));
  return encodeBech32({
    prefix,
    words: [...words, ...toWords(Buffer.of(...signature, recoveryId))],
  });
}

/** Encodes a payment request with these fields, and returns it decoded. */
function decode(...fields: (readonly number[])[]) {
  return decodeResponse(encodeResponse(describe(encode("lnbc", fields))));
}

const decodeWith = (...fields: (readonly number[])[]) =>
  decode(hashField, descriptionField, ...fields);

test("BOLT 11's example of a cup of coffee is decoded, also in upper case", () => {
  const coffee =
    "lnbc2500u1pvjluezsp5zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zygspp5qqqsyqcyq5rqwzqfqqqsyqcyq5rqwzqf" +
    "qqqsyqcyq5rqwzqfqypqdq5xysxxatsyp3k7enxv4jsxqzpu9qrsgquk0rl77nj30yxdy8j9vdx85fkpmdla2087ne0xh8nhedh8w27kyke0" +
    "lp53ut353s06fv3qfegext0eh0ymjpf39tuven09sam30g4vgpfna3rh";
  assertHas(describe(coffee.toUpperCase()), {
    destination: "03e7156ae33b0a208d0744199163177e909e80176e55d97a2f221ede0f934dd9ad",
    num_satoshis: "250000",
    timestamp: 1_496_314_658,
    expiry: 60,
    cltv_expiry: 24,
    description: "1 cup coffee",
    payment_addr: bytes(32, 0x11),
    fallback_addr: "",
  });
  assert.throws(
    () => describePaymentRequest(coffee, regtest, latestRelease),
    /not for current active network 'regtest'/,
  );
});

test("0.21.2 takes the first of two fields, and skips unknown ones and hashes of another length", () => {
  const skipped = [
    field(0, [1]),
    field(23, [1]),
    field(19, [1]),
    field(9, [2, 0]),
    field(1, toWords(bytes(32, 2))),
  ];
  const text = encode("lnbc", [hashField, descriptionField, ...skipped]);
  const described = describePaymentRequest(text, mainnet, getRelease("0.21.2"));
  assertHas(decodeResponse(encodeResponse(described)), {
    payment_hash: "01".repeat(32),
    destination: key.toString("hex"),
    timestamp: "1",
    expiry: "3600",
    description_hash: "",
    fallback_addr: "",
    payment_addr: bytes(32, 0),
  });
  assertHas(decodeWith(field(19, toWords(key)), field(6, [1, 1])), {
    destination: key.toString("hex"),
    expiry: "33",
  });
  assertHas(decode(hashField, field(13, toWords(Buffer.from("\ufeff")))), {
    description: "\ufeff",
  });
  assert.deepEqual(Object.keys(decodeWith(field(5, [31, 31])).features), [..."0123456789"]);
  assert.deepEqual(describeFeatures([8, 99]), {
    8: { name: "tlv-onion", is_required: true, is_known: true },
    99: { name: "unknown", is_required: false, is_known: false },
  });
});

test("a request with a broken field is refused", () => {
  for (const [fields, text] of [
    [[0, 0], /last tagged field is broken/],
    [[0, 0, 1], /invalid field length/],
    [field(23, toWords(bytes(32))), /both description and description hash/],
    [field(19, toWords(keyPair(bytes(32, 2)).key)), /invalid invoice signature/],
    [field(9, [0]), /empty fallback address/],
    [field(9, [0, ...toWords(bytes(21))]), /unknown witness program length 21/],
    [field(9, [1, ...toWords(bytes(60))]), /witness program must be 32 bytes for p2tr/],
    [field(9, [17, ...toWords(bytes(21))]), /pkHash must be 20 bytes/],
    [field(9, [18, ...toWords(bytes(19))]), /scriptHash must be 20 bytes/],
    [field(3, []), /contains no hop data/],
    [field(3, toWords(bytes(50))), /not a multiple of hop hint length/],
    [field(6, Array(14).fill(0)), /length 14 as uint64/],
  ] as const) {
    assert.throws(() => decodeWith(fields), text);
  }
  assert.throws(() => decode(descriptionField), /no payment hash/);
  assert.throws(() => decode(hashField), /neither description/);
  assert.throws(() => decode(hashField, field(13, toWords(hex("ff")))), /not valid UTF-8/);
  for (const [prefix, length, text] of [
    ["ln", 0, /hrp too short/],
    ["xyz", 0, /prefix should be "ln"/],
    ["lnbc", 103, /short invoice/],
    ["lnbc", 104, /data too short: 0/],
    ["lnbc", 110, /data too short: 6/],
    ["lnbc", 111, /invalid invoice signature/],
    ["lnbc", 7089 - 11, /broken|signature/],
    ["lnbc", 7089 - 10, /invoice is too large/],
  ] as const) {
    assert.throws(() => describe(encodeBech32({ prefix, words: Array(length).fill(0) })), text);
  }
});

// The expected values are those of real lnd 0.21.2.
test("an amount, expiry or CLTV delta that overflows wraps around, as in lnd", () => {
  const required = [hashField, descriptionField];
  const parse = (amount: string, ...fields: (readonly number[])[]) =>
    describe(encode(`lnbc${amount}`, [...required, ...fields]));
  const wrapped = { num_msat: "-2000000016", num_satoshis: "18446744071709551" };
  assertHas(parse("184467440717095516n"), wrapped);
  assertHas(parse("92233721"), { num_msat: "-9223371973709551616" });
  assertHas(parse("92233720"), { num_msat: "9223372000000000000" });
  const largest = Array(13).fill(31);
  assertHas(parse("", field(6, largest), field(24, largest)), { expiry: -1, cltv_expiry: -1 });
  assertHas(parse("", field(6, numberToWords(10_000_000_000))), { expiry: -8_446_744_073 });
  assertHas(parse("", field(6, numberToWords(9_000_000_000))), { expiry: 9_000_000_000 });
});

test("the largest numbers that a request can hold are decoded without a fault", () => {
  const largest = Array(13).fill(31);
  assertHas(decodeWith(field(6, largest), field(24, largest)), { payment_hash: "01".repeat(32) });
  assert.equal(wordsToNumber(largest), 2n ** 64n - 1n);
  assert.deepEqual([0, 31, 32].map(numberToWords), [[0], [31], [1, 0]]);
  assert.deepEqual(["2", "2m", "2u", "2n", "10p"].map(decodeAmount), [
    2n * 10n ** 11n,
    2n * 10n ** 8n,
    200_000n,
    200n,
    1n,
  ]);
  assert.equal(decodeAmount("184467441"), BigInt.asUintN(64, 184_467_441n * 10n ** 11n));
  for (const [text, error] of [
    ["9p", /minimum amount/],
    ["11p", /not expressible/],
    ["m", /non-empty/],
    ["1x", /multiplier x/],
  ] as const) {
    assert.throws(() => decodeAmount(text), error);
  }
});

test("bech32 is checked as in BIP 173", () => {
  assert.deepEqual(decodeBech32("A12UEL5L"), { prefix: "a", words: [] });
  for (const [text, error] of [
    ["a12uel5", /string length 7/],
    ["a 12uel5l", /invalid character in string: ' '/],
    ["A12uel5l", /not all lowercase/],
    ["1qzzfhee", /invalid index of 1/],
    ["li1dgmt3", /invalid index of 1/],
    ["x1b4n0q5v", /not part of charset: 98/],
    ["a12uel5q", /Expected 2uel5l, got 2uel5q/],
  ] as const) {
    assert.throws(() => decodeBech32(text), error);
  }
  for (const words of [[0], [0, 1], [0, 0, 0, 0, 1]])
    assert.throws(() => toBytes(words), /incomplete group/);
  assert.deepEqual(toBytes([0, 0, 0, 0, 1], true), Buffer.of(0, 0, 0, 0x80));
});

test("a blinded path, a description of 639 bytes and a small time survive encoding", () => {
  const hops = [252, 253].map((length) => ({
    node: key.toString("hex"),
    data: "ab".repeat(length),
  }));
  const path = {
    baseFeeMsat: 2 ** 32 - 1,
    feeRate: 3,
    cltvDelta: 65_535,
    minHtlcMsat: "5",
    maxHtlcMsat: String(2n ** 64n - 1n),
    blindingPoint: key.toString("hex"),
    hops,
  };
  const encoded = encodeBlindedPath(path);
  assert.equal(encoded.length, 28 + 33 + 1 + (33 + 1 + 252) + (33 + 3 + 253));
  assert.deepEqual(decodeBlindedPath(encoded), path);
  assert.throws(() => decodeBlindedPath(encoded.subarray(0, -1)), /unexpected EOF/);
  assert.throws(
    () => decodeBlindedPath(encodeBlindedPath({ ...path, hops: [] })),
    /at least one hop/,
  );
  const description = "x".repeat(639);
  const request = {
    networkPrefix: "bc",
    timestampUnix: 1,
    paymentHash: bytes(32),
    routeHints: [],
    features: [0],
    description,
  };
  const text = encodePaymentRequest(request, (digest) => signDigest(secret, digest));
  assertHas(describe(text), {
    description,
    timestamp: 1,
    features: describeFeatures([0]),
  });
});

test("a public key is read in compressed, uncompressed and hybrid form", () => {
  const pairs = [1, 2, 3, 4].map((value) => keyPair(bytes(32, value)));
  assert.deepEqual(new Set(pairs.map((pair) => pair.key[0])), new Set([2, 3]));
  for (const { key: compressed, full } of pairs) {
    const inFormat = (format: number) => Buffer.of(format, ...full.subarray(1));
    const [hybrid, wrong] = compressed[0] === 2 ? [6, 7] : [7, 6];
    for (const form of [compressed, full, inFormat(hybrid)])
      assert.deepEqual(parsePublicKey(form), compressed);
    assert.throws(
      () => parsePublicKey(inFormat(wrong)),
      new RegExp(`specified value of ${wrong === 7}`),
    );
  }
  const [prime, zero] = [`${"f".repeat(55)}efffffc2f`, "00".repeat(32)];
  for (const [text, error] of [
    ["02", /invalid length: 1/],
    [`04${zero}`, /unsupported format: 4/],
    [`1f${zero}${zero}`, /unsupported format: 1f/],
    [`02${prime}`, /x >= field prime/],
    [`04${prime}${zero}`, /x >= field prime/],
    [`04${zero}${prime}`, /y >= field prime/],
    [`02${zero}`, /x coordinate 0{64} is not on/],
    [`04${zero}${zero}`, /\[0{64},0{64}\] not on secp256k1/],
  ] as const) {
    assert.throws(() => parsePublicKey(hex(text)), error);
  }
});

const base58check = createBase58check(sha256);
const segwit = (coder: typeof bech32, version: number, length: number, prefix = "bc") =>
  coder.encode(prefix, [version, ...coder.toWords(bytes(length))], false);

test("each standard address has its script, on each network", () => {
  const [short, long] = ["01".repeat(20), "01".repeat(32)];
  for (const [name, prefix, keyVersion, scriptVersion] of [
    ["mainnet", "bc", 0, 5],
    ["signet", "tb", 111, 196],
    ["simnet", "sb", 63, 123],
  ] as const) {
    const network = networkParams(name);
    for (const [address, script] of [
      [segwit(bech32, 0, 20, prefix), `0014${short}`],
      [segwit(bech32, 0, 32, prefix), `0020${long}`],
      [segwit(bech32m, 1, 32, prefix), `5120${long}`],
      [base58check.encode(Buffer.of(keyVersion, ...bytes(20))), `76a914${short}88ac`],
      [base58check.encode(Buffer.of(scriptVersion, ...bytes(20))), `a914${short}87`],
    ] as const) {
      assert.equal(addressToScript(address, network), script);
      assert.equal(describeScript(script, network).address, address);
    }
  }
  for (const script of [`0014${long}`, `a914${short}88`])
    assert.equal(describeScript(script, mainnet).address, "");
  assert.deepEqual(decodeAddress(keyPair(secret).full.toString("hex"), mainnet), {
    kind: "publicKey",
  });
});

test("an address of version 1 with 20 bytes counts as P2WPKH, as in btcutil", () => {
  assert.equal(addressToScript(segwit(bech32m, 1, 20), mainnet), `0014${"01".repeat(20)}`);
});

test("an address just beyond a limit of BIP 350 or base58 is refused for that reason", () => {
  for (const [text, error] of [
    [bech32.encode("bc", []), /no witness version/],
    [segwit(bech32m, 17, 32), /invalid witness version: 17/],
    [segwit(bech32m, 16, 32), /unsupported witness version: 0x10/],
    [segwit(bech32, 2, 32), /unsupported witness version: 0x2/],
    [segwit(bech32m, 1, 1), /invalid data length$/],
    [segwit(bech32m, 1, 2), /unsupported witness program length: 2/],
    [segwit(bech32m, 1, 40), /unsupported witness program length: 40/],
    [segwit(bech32m, 1, 41), /invalid data length$/],
    [segwit(bech32, 0, 21), /for witness version 0: 21/],
    [segwit(bech32m, 0, 20), /expected bech32 encoding/],
    [segwit(bech32, 1, 32), /expected bech32m encoding/],
    ["bc1qqqq", /string length 7/],
    ["bc1qqqqq", /invalid separator index 2/],
    ["bc1".padEnd(91, "q"), /string length 91/],
    ["bc1".padEnd(90, "q"), /invalid checksum/],
    ["bc1bqqqqq", /not part of charset: 98/],
    ["bc1 qqqqq", /invalid character in string: ' '/],
    ["1111", /unknown format/],
    ["11111", /checksum mismatch/],
    [base58check.encode(bytes(20)), /unknown size/],
    [base58check.encode(bytes(21)), /unknown address type/],
  ] as const) {
    assert.throws(() => decodeAddress(text, mainnet), error, text);
  }
});

test("lengths are written as in Bitcoin's messages", () => {
  assert.deepEqual(
    [252, 253, 65_535, 65_536].map((length) => compactSize(bytes(length)).toString("hex")),
    ["fc", "fdfd00", "fdffff", "fe00000100"],
  );
});

test("z-base-32 has the digits of its specification, and a signature's header is between 27 and 34", () => {
  for (const [given, text] of [
    ["f0bfc7", "6n9hq"],
    ["d47a04", "4t7ye"],
    ["ff", "9h"],
    ["ffffffffff", "99999999"],
  ] as const) {
    assert.equal(encodeZbase32(hex(given)), text);
    assert.equal(decodeZbase32(text).toString("hex"), given);
  }
  assert.throws(() => decodeZbase32("yl"), /at input byte 1/);
  const message = bytes(1);
  const [header = 0, ...rest] = decodeZbase32(
    signMessage(message, false, (digest) => signDigest(secret, digest)),
  );
  const signers = [-8, -4, 0, 4].map((shift) =>
    recoverSigner(message, encodeZbase32(Buffer.of(header + shift, ...rest))),
  );
  assert.deepEqual(signers, [undefined, key, key, undefined]);
});

test("a backup's channels are read at the places of lnd's format", () => {
  // Version, length, funder, chain, outpoint, and the rest.
  const single = Buffer.concat([
    hex("030076"),
    bytes(33, 0),
    hex("aa"),
    bytes(31, 0),
    hex("0102"),
    bytes(51, 0),
  ]);
  const point = `${"00".repeat(31)}aa:258`;
  const multi = writeMulti([single, single]);
  assert.deepEqual(multi.subarray(0, 5), hex("0000000002"));
  assert.deepEqual(
    [readChannelPoints(single, "single"), readChannelPoints(multi, "multi")],
    [[point], [point, point]],
  );
  assert.throws(() => readChannelPoints(multi.subarray(0, -1), "multi"), /unexpected EOF/);
});

test("OP_RETURN is null data only with at most one push, of up to 80 bytes", () => {
  const typeOf = (script: string) => describeScript(script, mainnet).type;
  const data = (length: number) => "11".repeat(length);
  for (const script of ["6a", "6a00", "6a51", `6a4b${data(75)}`, `6a4c50${data(80)}`])
    assert.equal(typeOf(script), "SCRIPT_TYPE_NULLDATA", script);
  for (const script of ["", "6a02ff", "6a01ff01ff", "6aac", `6a4c51${data(81)}`])
    assert.equal(typeOf(script), "SCRIPT_TYPE_NON_STANDARD", script);
});

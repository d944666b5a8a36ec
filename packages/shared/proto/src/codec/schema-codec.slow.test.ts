import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import * as fc from "fast-check";
import { lndSchema } from "../gen/lnd-schema.ts";
import * as lnd from "../lnd.ts";
import { loadMessage, loadService } from "../load.ts";
import { arbitraryMessage } from "../testing/arbitrary-messages.ts";
import { createSchemaCodecs } from "./schema-codec.ts";
import type { MethodDefinition, MethodTypes } from "./service-definition.ts";

const codecOf = createSchemaCodecs(lndSchema);
const invalid = "proto: cannot parse invalid wire-format data";

/** Top-level messages. Nested ones are covered as their fields. */
const outerMessages = Object.keys(lndSchema.messages).filter(
  (name) => name.split(".").length === 2,
);

test("each message of lnd is encoded and decoded exactly as by protobufjs", async () => {
  for (const name of outerMessages) {
    const [ours, theirs] = [codecOf(name), loadMessage("lnd", name)];
    await fc.assert(
      fc.property(arbitraryMessage(name), (message) => {
        const bytes = ours.encode(message);
        assert.equal(bytes.toString("hex"), theirs.encode(message).toString("hex"), name);
        const decoded = ours.decode(bytes);
        assert.deepEqual(decoded, theirs.decode(bytes), name);
        assert.equal(JSON.stringify(decoded), JSON.stringify(theirs.decode(bytes)), name);
      }),
      { numRuns: 20 },
    );
  }
});

test("a method of lnd is described as its .proto file describes it", () => {
  const { state, walletUnlocker, lightning, versioner, router, invoices, walletKit, signer } = lnd;
  const { chainKit, chainNotifier, peers, autopilot, neutrinoKit, watchtower } = lnd;
  const services = [
    ...[state, walletUnlocker, lightning, versioner, router, invoices, walletKit, signer],
    ...[chainKit, chainNotifier, peers, autopilot, neutrinoKit, watchtower, lnd.watchtowerClient],
  ];
  const wordsOf = (method: MethodDefinition) =>
    Object.fromEntries(Object.entries(method).filter(([, value]) => typeof value !== "function"));
  for (const { name, methods } of services) {
    const loaded = loadService<Record<string, MethodTypes>>("lnd", name);
    assert.deepEqual(
      Object.values<MethodDefinition>(methods as never).map(wordsOf),
      Object.values(loaded.methods).map(wordsOf),
    );
  }
});

/** What Go makes of such bytes with the code that lnd has for its messages: the message again, or why it is invalid. */
const recorded: readonly (readonly [message: string, sent: string, outcome: string])[] = [
  ["Invoice", "28ffffffffffffffffff01", "28ffffffffffffffffff01"],
  ["Invoice", "28ffffffffffffffffff02", invalid],
  ["Invoice", "0a05616263", invalid],
  ["Invoice", "0a85ffffffffffffffff01", invalid],
  ["Invoice", "0a02c328", "string field contains invalid UTF-8"],
  ["Invoice", "80", invalid],
  ["Invoice", "0001", invalid],
  ["Invoice", "0c", invalid],
  ["Invoice", "0e", invalid],
  ["Invoice", "80808080800100", invalid],
  ["Invoice", "8a8080801000", invalid],
  // A field of another type, and a group: nothing that the message knows.
  ["Invoice", "0801", ""],
  ["Invoice", "83068406", ""],
  ["Invoice", "83068c06", invalid],
  ["Invoice", "8306", invalid],
  // Entries of maps.
  ["Invoice", "c2010708081203", invalid],
  ["Invoice", "c20102080a", "c20104080a1200"],
  ["Invoice", "c20100", "c2010408001200"],
  ["Invoice", "c201050a01611200", "c2010408001200"],
  // Lists of numbers.
  ["QueryRoutesRequest", "8a010180", invalid],
  ["QueryRoutesRequest", "8a010180018001", invalid],
  ["QueryRoutesRequest", "8a010108880109", "8a01020809"],
  ["FloatMetric", "090000000000", invalid],
  ["FloatMetric", "0d0000803f", ""],
];

test("bytes are accepted and refused as by lnd, with the same texts", () => {
  for (const [message, sent, outcome] of recorded) {
    const { encode, decode } = codecOf(`lnrpc.${message}`);
    const read = () => encode(decode(Buffer.from(sent, "hex"))).toString("hex");
    if (/^[0-9a-f]*$/.test(outcome)) assert.equal(read(), outcome, sent);
    else assert.throws(read, { name: "WireError", message: outcome }, sent);
  }
});

test("the parts of a message are merged", () => {
  const { decode } = codecOf("lnrpc.QueryRoutesRequest");
  const { fee_limit } = decode(Buffer.from("2a020805" + "2a00", "hex")) as lnd.QueryRoutesRequest;
  assert.deepEqual(fee_limit, { fixed: "5", limit: "fixed" });
});

test("of a oneof the last field counts", () => {
  const { decode } = codecOf("lnrpc.FeeLimit");
  assert.deepEqual(decode(Buffer.from("08051007", "hex")), { percent: "7", limit: "percent" });
});

test("a value that should be a list, map or message and is not is refused with the field's name", () => {
  const { encode } = codecOf("lnrpc.Invoice");
  const refusals = [
    [{ route_hints: {} }, ".lnrpc.Invoice.route_hints: array expected"],
    [{ features: 5 }, ".lnrpc.Invoice.features: object expected"],
    [{ blinded_path_config: 5 }, ".lnrpc.BlindedPathConfig: object expected"],
    [[], ".lnrpc.Invoice: object expected"],
  ] as const;
  for (const [message, text] of refusals) {
    assert.throws(() => encode(message), { name: "TypeError", message: text });
  }
});

test("messages are encoded and decoded where no code may be generated at run time", () => {
  const script = `
    const { state } = await import(${JSON.stringify(new URL("../lnd.ts", import.meta.url).href)});
    const { encodeResponse, decodeResponse } = state.methods.GetState;
    console.log(decodeResponse(encodeResponse({ state: "LOCKED" })).state);
  `;
  const flags = ["--disallow-code-generation-from-strings"];
  const args = [...flags, "--input-type=module", "--eval", script];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  assert.equal(stdout, "LOCKED\n", stderr);
});

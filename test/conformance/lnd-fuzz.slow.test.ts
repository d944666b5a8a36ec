import assert from "node:assert/strict";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { startNetwork } from "@leaderlab/cluster-core/standalone";
import { type FieldSchema, lnd, type MethodDefinition, schema } from "@leaderlab/proto";
import { createRpcClient, type RpcClient, RpcError } from "@leaderlab/rpc/client";
import * as fc from "fast-check";
import { rest } from "../harness/lnd-peer.ts";
import { startActiveNode } from "../harness/lnd-process.ts";

const timeout = 240_000;
/** None of these calls should block, so reaching this timeout means a hang. */
const patienceMs = 20_000;
const clock = createRealClock();

/** The unary methods of these services, except StopDaemon. */
const methods: readonly MethodDefinition[] = [
  lnd.lightning,
  lnd.router,
  lnd.invoices,
  lnd.walletKit,
  lnd.signer,
  lnd.chainKit,
  lnd.autopilot,
  lnd.walletUnlocker,
]
  .flatMap((service) => Object.values(service.methods) as MethodDefinition[])
  .filter(({ kind, name }) => kind === "unary" && name !== "StopDaemon");

/**
 * Strings that some field may accept, such as numbers, addresses, keys and invoices, plus garbage.
 */
const texts = fc.oneof(
  fc.string(),
  fc.constantFrom(
    "default",
    "00",
    "0394297c97f2c041dd705e02514087eb75e7fc82547f517d72f5c7c16576f565cf",
    "bcrt1qaucxmyqsaqyczywxly7zjgm39v5ksfdwd757ph",
    "lnbcrt1bad",
    "/lnrpc.Lightning/GetInfo",
  ),
);
const bytes = fc
  .uint8Array({ maxLength: 70 })
  .map((array) => Buffer.from(array))
  .chain((buffer) => fc.constantFrom(buffer, Buffer.alloc(32, buffer[0] ?? 0), Buffer.alloc(0)));
const integers = fc.oneof(
  fc.constantFrom("0", "1", "-1", "9223372036854775807", "-9223372036854775808"),
  fc.integer({ min: -1000, max: 100_000 }).map(String),
);

/**
 * Generates a value for a field, with limited nesting. The encoder truncates out-of-range numbers,
 * as it does for any client.
 */
function anyValue(field: FieldSchema, depth: number): fc.Arbitrary<unknown> {
  const single = anySingle(field, depth);
  if (field.label === "repeated") return fc.array(single, { maxLength: 3 });
  if (field.label === "map") return fc.dictionary(fc.constantFrom("1", "2", "65536"), single);
  return single;
}

function anySingle(field: FieldSchema, depth: number): fc.Arbitrary<unknown> {
  if (field.kind === "message") {
    return depth > 2 ? fc.constant({}) : anyMessage(field.type, depth + 1);
  }
  if (field.kind === "enum")
    return fc.constantFrom(...Object.values(schema.enums[field.type] ?? {}));
  switch (field.type) {
    case "string":
      return texts;
    case "bytes":
      return bytes;
    case "bool":
      return fc.boolean();
    case "float":
    case "double":
      return fc.double();
    default: {
      const isUnsigned = field.type.startsWith("u") || field.type.startsWith("fixed");
      const fitting = integers.filter((text) => !(isUnsigned && text.startsWith("-")));
      return field.type.endsWith("64") ? fitting : fitting.map((text) => Number(text) | 0);
    }
  }
}

/** Generates a message with a random subset of its fields, and at most one member of each oneof. */
function anyMessage(type: string, depth = 0): fc.Arbitrary<object> {
  const fields = schema.messages[type] ?? [];
  const values = Object.fromEntries(fields.map((field) => [field.name, anyValue(field, depth)]));
  return fc.record(values, { requiredKeys: [] }).map((message) => {
    const taken = new Set<string>();
    const kept = Object.entries(message).filter(([name]) => {
      const oneof = fields.find((field) => field.name === name)?.oneof;
      if (oneof === undefined) return true;
      const isFirst = !taken.has(oneof);
      taken.add(oneof);
      return isFirst;
    });
    return Object.fromEntries(kept);
  });
}

/** Sends random calls. Each must finish without an internal error. */
async function askAnything(client: RpcClient, macaroon: string): Promise<void> {
  const calls = fc
    .constantFrom(...methods)
    .chain((method) => anyMessage(method.requestType).map((request) => ({ method, request })));
  await fc.assert(
    fc.property(calls, async ({ method, request }) => {
      const anyMethod = method as typeof lnd.lightning.methods.GetInfo;
      const deadline = clock.unixNow() + patienceMs;
      const failure = await client
        .unary(anyMethod, request, { metadata: { macaroon }, deadline })
        .then(() => undefined)
        .catch((error: unknown) => error);
      if (failure === undefined) return;
      assert.ok(failure instanceof RpcError, String(failure));
      const { code, message } = failure;
      assert.ok(!["INTERNAL", "DEADLINE_EXCEEDED"].includes(code), `${method.path}: ${message}`);
    }),
    { numRuns: 400 },
  );
}

test("a node handles any call without an internal error", { timeout }, async () => {
  await using node = await startActiveNode();
  const client = createRpcClient(`127.0.0.1:${node.rpcPort}`, { insecureSkipVerify: true });
  try {
    await askAnything(client, node.macaroon);
  } finally {
    client.close();
  }
});

test("a node with coins and channels handles any call without an internal error", {
  timeout,
}, async () => {
  await using network = await startNetwork();
  const { rpcAddress, cert, macaroon } = network.node("alice");
  const client = createRpcClient(rpcAddress, { ca: Buffer.from(cert) });
  try {
    await askAnything(client, macaroon);
  } finally {
    client.close();
  }
});

test("for any REST body or query, the response is JSON without an internal error", async () => {
  await using node = await startActiveNode();
  const bindings = methods.flatMap((method) => method.bindings);
  const bodies = fc.oneof(fc.json(), fc.string(), fc.constant('{"value":1e3}'), fc.constant("{"));
  const queries = fc.webQueryParameters();
  await fc.assert(
    fc.property(
      fc.constantFrom(...bindings),
      bodies,
      queries,
      fc.webSegment(),
      async (binding, body, query, segment) => {
        const path = binding.path.replace(/\{[^}]+\}/g, segment);
        const { macaroon } = node;
        const method = binding.verb;
        const sent = binding.hasBody ? { rawBody: body } : {};
        const reply = await rest(node, `${path}?${query}`, { method, macaroon, ...sent });
        const parsed: unknown = JSON.parse(reply.body);
        assert.ok(typeof parsed === "object", reply.body);
        assert.doesNotMatch(reply.body, /^\{"code":13\b/, `${method} ${path} ${body}`);
      },
    ),
    { numRuns: 300 },
  );
});

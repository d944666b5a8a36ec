import assert from "node:assert/strict";
import { test } from "node:test";
import { latestRelease } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import { lightning } from "@leaderlab/proto/lnd";
import { type Call, RpcError } from "@leaderlab/rpc";
import { UsageCounter } from "./api-usage.ts";

function failCall(counter: UsageCounter, transport: Call["transport"], error: RpcError): void {
  const { signal } = new AbortController();
  const method = lightning.methods.AddInvoice as MethodDefinition;
  const call = { method, transport, peer: "", metadata: () => [] };
  counter.interceptor({ ...call, signal })?.end?.(error);
}

const listRefusals = ({ usage }: UsageCounter) =>
  (usage.refusals ?? []).map(({ count, kind, name }) => `${count} ${kind} ${name}`);

test("UNIMPLEMENTED is a failure of a real node, and a gap of a simulated one", () => {
  const outcomes = [true, false].map((isReal) => {
    const counter = new UsageCounter({ isReal });
    failCall(counter, "grpc", new RpcError("UNIMPLEMENTED", "unknown method AddInvoice"));
    const { failed, notSimulated } = counter.usage.methods?.[0] ?? assert.fail();
    return [failed, notSimulated, listRefusals(counter)];
  });
  assert.deepEqual(outcomes, [
    [1, 0, ["1 method lnrpc.Lightning.AddInvoice"]],
    [0, 1, []],
  ]);
});

test("a real node's missing routes and JSON fields are told from its handlers' errors", () => {
  const counter = new UsageCounter({ isReal: true });
  for (const [code, message] of [
    ["NOT_FOUND", "Not Found"],
    ["UNIMPLEMENTED", "Method Not Allowed"],
    ["NOT_FOUND", "unable to locate invoice"],
    ["INVALID_ARGUMENT", 'proto: (line 1:2): unknown field "private"'],
    ["INVALID_ARGUMENT", 'proto:\u00a0(line 1:9): unknown field "private"'],
    ["INVALID_ARGUMENT", "unexpected EOF"],
  ] as const)
    failCall(counter, "json", new RpcError(code, message));
  assert.deepEqual(listRefusals(counter), [
    "2 route POST /v1/invoices",
    '2 field POST /v1/invoices with "private"',
  ]);
});

test("refusals of what leaderlab does not know are counted, up to a limit", () => {
  const counter = new UsageCounter({ isReal: true });
  counter.onUnknown("method", "/lnrpc.Lightning/Next", latestRelease);
  for (let index = 0; index < 300; index++)
    counter.onUnknown("route", `GET /v9/${index}`, latestRelease);
  counter.onUnknown("method", "/lnrpc.Lightning/Next", latestRelease);
  const refusals = listRefusals(counter);
  assert.deepEqual([refusals[0], refusals.length], ["2 method lnrpc.Lightning.Next", 200]);
  counter.clear();
  assert.deepEqual(listRefusals(counter), []);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import { encodeInBatches } from "./grpc/encode-in-batches.ts";
import { protoJsonPieces, writeProtoJson } from "./json/proto-json-write.ts";

const { ListInvoices } = lnd.lightning.methods;
const listOf = (count: number) => ({
  invoices: Array.from({ length: count }, (_value, index) => ({ memo: `no. ${index}`, value: 1 })),
  last_index_offset: count,
});

test("a response that is encoded part by part is the same for gRPC", async () => {
  for (const count of [0, 100, 101, 250]) {
    const response = listOf(count);
    assert.deepEqual(
      await encodeInBatches(ListInvoices.encodeResponse, response),
      ListInvoices.encodeResponse(response),
    );
  }
});

test("a response that is written piece by piece is the same JSON, and no piece is long", () => {
  for (const emitUnset of [true, false]) {
    const style = { emitUnset, separator: ", " } as const;
    const pieces = [...protoJsonPieces(listOf(250), ListInvoices.responseType, style)];
    const texts = pieces.map((write) => write());
    const whole = writeProtoJson(listOf(250), ListInvoices.responseType, style);
    assert.equal(texts.join(""), whole);
    assert.ok(Math.max(...texts.map(({ length }) => length)) < whole.length / 2);
  }
});

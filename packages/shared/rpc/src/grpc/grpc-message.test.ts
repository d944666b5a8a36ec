import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { encodeGrpcMessage } from "./grpc-message.ts";

test("printable ASCII stays unchanged, a percent sign and everything else become escaped bytes", () => {
  assert.equal(encodeGrpcMessage('etcdserver: "k" ~'), 'etcdserver: "k" ~');
  assert.equal(encodeGrpcMessage("100% \n é 🦊"), "100%25 %0A %C3%A9 %F0%9F%A6%8A");
});

test("every text survives encoding and decoding, and its encoding is a valid HTTP/2 header", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "grapheme-composite" }), (text) => {
      const encoded = encodeGrpcMessage(text);
      assert.match(encoded, /^[ -~]*$/);
      assert.equal(decodeURIComponent(encoded), text);
    }),
  );
});

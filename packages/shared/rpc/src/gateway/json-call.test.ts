import assert from "node:assert/strict";
import { IncomingMessage, ServerResponse } from "node:http";
import { Socket } from "node:net";
import { test } from "node:test";
import type { MethodDefinition } from "@leaderlab/proto";
import { kv } from "@leaderlab/proto/etcd";
import { JsonCall } from "./json-call.ts";

function open() {
  const request = new IncomingMessage(new Socket());
  const response = new ServerResponse(request);
  return {
    response,
    call: new JsonCall(kv.methods.Range as MethodDefinition, request, response, () => undefined),
  };
}

test("a call is aborted at its deadline", () => {
  const { call } = open();
  call.expire();
  assert.equal(call.isExpired, true);
  assert.equal(call.signal.reason.code, "DEADLINE_EXCEEDED");
});

test("a call whose client has left is aborted, and never becomes overdue", () => {
  const { call, response } = open();
  response.emit("close");
  assert.equal(call.signal.aborted, true);
  call.expire();
  assert.equal(call.isExpired, false);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import type { Call, Endpoint } from "@leaderlab/rpc";
import { StreamShutdown } from "./stream-shutdown.ts";

/** Returns how a stream ends if the node stops right after its only message. */
async function stopAfter(name: string, message: object): Promise<string> {
  const shutdown = new StreamShutdown();
  const method = { ...lnd.router.methods.TrackPaymentV2, name };
  async function* sendOne() {
    yield message;
  }
  const { handler } = shutdown.wrap({ method, handler: sendOne } as unknown as Endpoint);
  const call = { signal: new AbortController().signal } as Call;
  try {
    for await (const _ of (handler as (request: object, call: Call) => AsyncIterable<object>)(
      {},
      call,
    ))
      await shutdown.stop();
    return "OK";
  } catch (error) {
    return (error as Error).message;
  }
}

const stopping = "routerrpc server shutting down";

test("the stream of one payment ends with OK after its outcome, and with an error before it", async () => {
  for (const name of ["SendPaymentV2", "TrackPaymentV2"]) {
    for (const status of ["SUCCEEDED", "FAILED"])
      assert.equal(await stopAfter(name, { status }), "OK");
    for (const status of ["INITIATED", "IN_FLIGHT"])
      assert.equal(await stopAfter(name, { status }), stopping);
  }
  for (const name of ["SendPayment", "TrackPayment"]) {
    for (const state of ["SUCCEEDED", "FAILED_TIMEOUT"])
      assert.equal(await stopAfter(name, { state }), "OK");
    assert.equal(await stopAfter(name, { state: "IN_FLIGHT" }), stopping);
  }
});

test("the stream of all payments has no final message", async () => {
  assert.equal(await stopAfter("TrackPayments", { status: "SUCCEEDED" }), stopping);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { lightning } from "@leaderlab/proto/lnd";
import { type Call, createRouter, implement } from "@leaderlab/rpc";
import { fieldRules } from "./field-rules.ts";
import { refuseFields } from "./refuse-fields.ts";

const rules = fieldRules(lightning, {
  BatchOpenChannel: {
    refused: ["label", "sat_per_vbyte", "channels.memo", "channels.commitment_type=LEGACY"],
  },
  ChannelAcceptor: { refused: ["zero_conf"] },
});
const { endpoints } = implement(lightning, {
  BatchOpenChannel: () => ({}),
  async *ChannelAcceptor(requests) {
    for await (const _ of requests) yield {};
  },
});
const router = createRouter({ implementations: [], onFault: () => {} });
const call = { signal: new AbortController().signal } as Call;

function findEndpoint(name: string) {
  const found = endpoints.find(({ method }) => method.name === name);
  assert.ok(found);
  return refuseFields(found, rules);
}

const open = async (request: object) =>
  router.answerUnary(findEndpoint("BatchOpenChannel"), request, call);

test("a field that is not simulated is refused by name, also in a list of messages", async () => {
  await assert.rejects(open({ label: "0" }), {
    code: "UNIMPLEMENTED",
    message: "BatchOpenChannel with label is not simulated",
  });
  await assert.rejects(open({ channels: [{}, { memo: "m" }] }), /with channels.memo is/);
  await assert.rejects(open({ channels: [{ commitment_type: "LEGACY" }] }), /type=LEGACY is/);
});

test("defaults and other enum values are accepted", async () => {
  const request = { label: "", sat_per_vbyte: "0", channels: [{ commitment_type: "ANCHORS" }] };
  assert.deepEqual(await open(request), {});
});

test("every request of a stream is checked", async () => {
  async function* requests() {
    yield* [{ accept: true }, { zero_conf: true }];
  }
  const stream = router.answerBidi(findEndpoint("ChannelAcceptor"), requests(), call);
  const responses = stream[Symbol.asyncIterator]();
  assert.equal((await responses.next()).done, false);
  await assert.rejects(responses.next(), /ChannelAcceptor with zero_conf/);
});

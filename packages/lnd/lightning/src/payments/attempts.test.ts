import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock, settle } from "@leaderlab/clock";
import {
  createBroadcast,
  createMemoryStore,
  Deferred,
  KeyedQueue,
  until,
} from "@leaderlab/lnd-node";
import { assertHas } from "@leaderlab/lnd-node/testing";
import { bigSize } from "../encoding/big-size.ts";
import { encodeRecords } from "../htlc/custom-records.ts";
import { createLightningNetwork } from "../htlc/lightning-network.ts";
import type {
  AttemptFailure,
  PaymentAttempt,
  PaymentHop,
  PaymentRecord,
} from "../htlc/payment-record.ts";
import { interpretResult } from "../routing/interpret-result.ts";
import { MissionControl } from "../routing/mission-control.ts";
import type { Pathfinder, RouteQuery } from "../routing/pathfinder.ts";
import { mapConcurrently } from "../streams/map-concurrently.ts";
import { failedAttempt } from "./failed-attempt.ts";
import { checkAttempt, withReason, withResult } from "./payment-state.ts";
import { createPaymentStore } from "./payment-store.ts";
import { planAttempt } from "./plan-attempt.ts";
import { ScriptedPayments } from "./scripted-payments.ts";

const never = new AbortController().signal;
const payment: PaymentRecord = {
  index: 1,
  hash: "01",
  destination: "c",
  paymentAddr: "",
  valueMsat: "1000",
  paymentRequest: "",
  finalCltvDelta: 80,
  createdUnixMs: 0,
  preimage: "",
  attempts: [],
  firstHopRecords: {},
  status: "IN_FLIGHT",
  failureReason: "FAILURE_REASON_NONE",
};

/** A route from a through b to c, with a fee of 10. */
function makeRoute(amountMsat: number | bigint, last: Partial<PaymentHop> = {}) {
  const hop = { chanId: "1", forwardMsat: String(amountMsat), expiry: 0 };
  const hops = [
    { ...hop, pubKey: "b" },
    { ...hop, pubKey: "c", ...last },
  ];
  return { hops, totalMsat: String(BigInt(amountMsat) + 10n), totalTimeLock: 0 };
}

const inParts = { paymentAddr: "02", totalMsat: "1000" };
const failure = (code: AttemptFailure["code"], sourceIndex: number) => ({
  code,
  sourceIndex,
  height: 0,
});

function attempt(amountMsat: number, changes: Partial<PaymentAttempt> = {}): PaymentAttempt {
  const route = makeRoute(amountMsat, inParts);
  return {
    id: 1,
    route,
    hash: "01",
    status: "IN_FLIGHT",
    startUnixMs: 0,
    endUnixMs: 1000,
    ...changes,
  };
}

const succeeded = (amountMsat: number) => attempt(amountMsat, { status: "SUCCEEDED" });
const failed = (amountMsat: number, ...why: Parameters<typeof failure>) =>
  attempt(amountMsat, { status: "FAILED", failure: failure(...why) });

test("an attempt must fit the earlier ones, and cannot exceed the amount", () => {
  const begun = { ...payment, attempts: [attempt(600)] };
  const many = Array<PaymentAttempt>(1100).fill(attempt(1, { status: "FAILED" }));
  checkAttempt(begun, makeRoute(400, inParts));
  checkAttempt({ ...payment, attempts: many.slice(1) }, makeRoute(1000));
  for (const [before, route, text] of [
    [{ ...begun, status: "SUCCEEDED" }, makeRoute(1), /already paid/],
    [{ ...begun, preimage: "03" }, makeRoute(1), /has settled htlcs/],
    [withReason(begun, "FAILURE_REASON_ERROR"), makeRoute(1), /has failure reason/],
    [{ ...payment, attempts: many }, makeRoute(1000), /at most 1100 attempts/],
    [
      { ...payment, attempts: [attempt(1, { route: makeRoute(1) })] },
      makeRoute(1, inParts),
      /non-MPP/,
    ],
    [begun, makeRoute(1, { ...inParts, paymentAddr: "09" }), /address mismatch/],
    [begun, makeRoute(1, { ...inParts, totalMsat: "9" }), /total amount mismatch/],
    [payment, makeRoute(999), /doesn't match payment amount/],
    [begun, makeRoute(401, inParts), /attempted=1001 mSAT, payment amount=1000/],
  ] as const) {
    assert.throws(() => checkAttempt(before, route), text);
  }
});

test("a payment ends with its last attempt, and has its last reason", () => {
  const both = { ...payment, attempts: [attempt(500), attempt(500, { id: 2 })] };
  const doomed = withResult(both, 1, { reason: "FAILURE_REASON_TIMEOUT" }, 5);
  assertHas(doomed, { status: "IN_FLIGHT", attempts: [{ status: "FAILED", endUnixMs: 5 }, {}] });
  assert.equal(withResult(doomed, 1, { preimage: "03" }, 6), doomed);
  assertHas(withResult(doomed, 2, { reason: "FAILURE_REASON_ERROR" }, 6), {
    status: "FAILED",
    failureReason: "FAILURE_REASON_ERROR",
  });
  const generic = { defaultReason: "FAILURE_REASON_ERROR" } as const;
  assertHas(withResult(doomed, 2, generic, 6), { failureReason: "FAILURE_REASON_TIMEOUT" });
  assertHas(withResult(both, 2, generic, 6), { failureReason: "FAILURE_REASON_ERROR" });
  const paid = withResult(both, 1, { preimage: "03" }, 5);
  assertHas(withResult(paid, 2, { reason: "FAILURE_REASON_ERROR" }, 6), {
    status: "SUCCEEDED",
    failureReason: "FAILURE_REASON_ERROR",
  });
});

const payer = { identity: "a", ledger: undefined };

test("only the payee's refusal and the payer's own wrong expiry end a payment; a blinded path hides the cause", () => {
  for (const [code, sourceIndex, reason] of [
    ["INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS", 2, "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS"],
    ["EXPIRY_TOO_SOON", 0, "FAILURE_REASON_ERROR"],
    ["EXPIRY_TOO_FAR", 0, "FAILURE_REASON_ERROR"],
    ["EXPIRY_TOO_SOON", 1, undefined],
    ["UNKNOWN_NEXT_PEER", 0, undefined],
  ] as const) {
    assert.equal(failedAttempt(failure(code, sourceIndex), makeRoute(1), payer).reason, reason);
  }
  for (const [blindedAt, sourceIndex, code] of [
    [0, 0, "MPP_TIMEOUT"],
    [0, 1, "INVALID_ONION_BLINDING"],
    [1, 2, "MPP_TIMEOUT"],
  ] as const) {
    const hops = makeRoute(1).hops.map((hop, at) =>
      at === blindedAt ? { ...hop, blindingPoint: "02" } : hop,
    );
    const result = failedAttempt(
      failure("MPP_TIMEOUT", sourceIndex),
      { ...makeRoute(1), hops },
      payer,
    );
    assertHas(result.failure, { code, sourceIndex });
  }
});

test("a payment is halved down to 10,000 satoshis while parts are left, within what remains of its fee limit", async () => {
  const plan = async (changes: Partial<PaymentRecord>, response = "FAILURE_REASON_NO_ROUTE") => {
    const orders: RouteQuery[] = [];
    const paths = {
      find: async (order: RouteQuery) => orders.push(order) && response,
    } as unknown as Pathfinder;
    const missionControl = new MissionControl("a", { unixNow: () => 0 });
    await planAttempt({ ...payment, ...changes }, { paths, missionControl });
    return { amounts: orders.map(({ amountMsat }) => Number(amountMsat)), order: orders[0] };
  };
  const limits = { feeMsat: "25", maxParts: 2 };
  const large = { valueMsat: "40000000", limits };
  assertHas(await plan(large), { amounts: [4e7, 2e7, 1e7] });
  assertHas(await plan({ ...large, valueMsat: "19999999" }), { amounts: [19_999_999] });
  assertHas(await plan(large, "FAILURE_REASON_INSUFFICIENT_BALANCE"), { amounts: [4e7] });
  assertHas(await plan({ valueMsat: "40000000" }), { amounts: [4e7], order: { feeMsat: "0" } });
  assertHas(await plan({ ...large, attempts: [attempt(1)] }), {
    amounts: [4e7 - 1],
    order: { feeMsat: "15" },
  });
  assertHas(await plan({ ...large, limits: { ...limits, maxPartMsat: "1" } }), { amounts: [1] });
});

test("a failure is blamed on a pair or a node, depending on its code and source", () => {
  const blame = (...args: Parameters<typeof failure>) => {
    const {
      pairs,
      failedNode = "nobody",
      policyPair,
    } = interpretResult(makeRoute(500), failure(...args));
    const results = pairs.map(
      ({ index, isSuccess, amountMsat }) => `${index}${isSuccess ? "+" : "-"}${amountMsat}`,
    );
    return [...results, failedNode, ...(policyPair ? ["second chance"] : [])].join(" ");
  };
  assert.equal(blame("UNKNOWN_NEXT_PEER", 0), "nobody");
  assert.equal(blame("MPP_TIMEOUT", 2), "0+510 1+500 nobody");
  assert.equal(blame("TEMPORARY_CHANNEL_FAILURE", 1), "0+510 1-500 nobody");
  assert.equal(blame("UNKNOWN_NEXT_PEER", 1), "1-0 nobody");
  assert.equal(blame("CHANNEL_DISABLED", 1), "0+510 1-0 nobody second chance");
  assert.equal(blame("FEE_INSUFFICIENT", 1), "0-0 1-0 b second chance");
  assert.equal(blame("EXPIRY_TOO_SOON", 1), "0-0 1-0 b");
  assert.equal(blame("FINAL_INCORRECT_HTLC_AMOUNT", 2), "0+510 1-0 nobody");
  assert.equal(blame("INVALID_ONION_BLINDING", 2), "0+510 1-0 c");
});

test("mission control keeps successes below failures, and a failure fades by half each hour", async () => {
  const clock = createVirtualClock(1000);
  const control = new MissionControl("a", clock);
  const chance = (amountMsat: bigint, to = "c", capacityMsat = 0n, from = "b") =>
    Number(control.probability({ from, to, capacityMsat }, amountMsat).toFixed(4));
  const learn = (ended: PaymentAttempt, successMsat: bigint, failMsat: bigint) => {
    control.reportResult(ended);
    assertHas(control.pair("b", "c"), { successMsat, failMsat });
  };
  assert.deepEqual(
    [chance(1n), chance(1n, "b", 0n, "a"), chance(1n, "c", 1n)],
    [0.6, 0.95, 0.4497],
  );
  assert.equal(chance(9999n, "c", 10_000n), 0.45);
  learn(succeeded(500), 500n, 0n);
  learn(succeeded(400), 500n, 0n);
  assert.deepEqual([chance(500n), chance(501n), chance(500n, "d")], [0.95, 0.6, 0.775]);
  learn(failed(500, "TEMPORARY_CHANNEL_FAILURE", 1), 499n, 500n);
  assert.deepEqual([chance(499n), chance(500n), chance(500n, "d")], [0.95, 0, 0.6 / 2]);
  await clock.advance(3_600_000);
  assert.deepEqual([chance(500n), chance(500n, "d")], [0.2, 0.4]);
  learn(succeeded(500), 500n, 501n);
  learn(failed(500, "FEE_INSUFFICIENT", 1), 500n, 501n);
  learn(failed(500, "FEE_INSUFFICIENT", 1), 0n, 0n);
  assert.equal(control.pairs.length, 4);
});

test("an attempt is stored only if its payment is as it was planned, and payments are listed across pages", async () => {
  const store = createPaymentStore(createMemoryStore(), () => 0);
  const planned = await store.begin(payment);
  const first = { route: makeRoute(500, inParts), hash: "01", startUnixMs: 0 };
  assertHas(await store.attempt(planned, first), { attempts: [{ id: 1, endUnixMs: 0 }] });
  assertHas(await store.attempt(planned, first), { attempts: [{ id: 1 }] });
  await assert.rejects(store.attemptManually(payment, first, false), /in transition/);
  assertHas(await store.attemptManually(payment, first, true), {
    index: 1,
    attempts: [{}, { id: 2 }],
  });
  await assert.rejects(
    store.update("09", (same) => same),
    /isn't initiated/,
  );
  // The refused duplicate and the second part have each used up an index.
  const ascending = [1, ...Array.from({ length: 1001 }, (_, index) => index + 4)];
  for (const index of ascending.slice(1))
    await store.begin({ ...payment, hash: String(index).padStart(4, "0") });
  const [forward, backward] = [[], []] as [number[], number[]];
  for await (const { index } of store.list({ offset: 0, isReversed: false })) forward.push(index);
  for await (const { index } of store.list({ offset: 0, isReversed: true }))
    backward.unshift(index);
  assert.deepEqual([forward, backward], [ascending, ascending]);
});

test("numbers have the sizes of BOLT 1's test vectors, and records are sorted by type", () => {
  for (const [value, text] of [
    [252n, "fc"],
    [253n, "fd00fd"],
    [65_535n, "fdffff"],
    [65_536n, "fe00010000"],
    [4_294_967_295n, "feffffffff"],
    [4_294_967_296n, "ff0000000100000000"],
  ] as const) {
    assert.equal(bigSize(value).toString("hex"), text);
  }
  assert.equal(encodeRecords({ 9: "aa", 2: "" }).toString("hex"), "02000901aa");
});

test("a test decides once about all parts of a payment, with their total", async () => {
  const network = new ScriptedPayments(createLightningNetwork());
  const asked: bigint[] = [];
  network.decideWith(({ amountMsat }) =>
    asked.push(amountMsat) === 1 ? { preimage: "03" } : undefined,
  );
  const receive = (await network.find("c")) ?? assert.fail();
  const htlc = { chanId: "1", htlcIndex: 0, acceptHeight: 0, expiryHeight: 0 };
  const outcomes = [];
  for (const [paymentIndex, amountMsat] of [
    [1, 5n],
    [1, 5n],
    [2, 5n],
    [1, 10n],
  ] as const) {
    const part = { hash: "01", paymentAddr: "", totalMsat: "10", htlc, paymentIndex, amountMsat };
    outcomes.push((await receive(part, never)).outcome);
  }
  assert.deepEqual(
    [outcomes, asked],
    [
      ["settled", "settled", "failed", "failed"],
      [10n, 10n, 10n],
    ],
  );
});

test("a stream's requests are answered as they finish, no more than the limit at once", async () => {
  const responses = [0, 1, 2].map(() => new Deferred<string>());
  const [begun, answered] = [[] as number[], [] as string[]];
  const requests = (async function* () {
    yield* [0, 1, 2];
  })();
  const reading = (async () => {
    const response = (index: number) => responses[begun.push(index) - 1]?.promise ?? assert.fail();
    for await (const one of mapConcurrently(requests, 2, response)) answered.push(one);
  })();
  await settle();
  assert.deepEqual(begun, [0, 1]);
  for (const index of [1, 2, 0]) {
    responses[index]?.resolve(`answer ${index}`);
    await settle();
  }
  await reading;
  assert.deepEqual(answered, ["answer 1", "answer 2", "answer 0"]);
});

test("changes of one record run in order, also after one has failed", async () => {
  const [queue, gates, begun] = [
    new KeyedQueue(),
    [new Deferred<void>(), new Deferred<void>()],
    [] as string[],
  ];
  const run = (key: string, name: string, gate?: Deferred<void>) =>
    void queue.run(key, async () => begun.push(name) && gate?.promise).catch(() => {});
  run("a", "first", gates[0]);
  run("a", "second", gates[1]);
  gates[0]?.reject(new Error("failed"));
  await settle();
  run("a", "third");
  run("b", "other");
  gates[1]?.resolve();
  await settle();
  assert.deepEqual(begun, ["first", "second", "other", "third"]);
});

test("a subscriber may fall 10,000 notices behind, and no more", async () => {
  const events = createBroadcast<number>();
  const slower = events.subscribe(never)[Symbol.asyncIterator]();
  events.publish(-1);
  const slow = events.subscribe(never)[Symbol.asyncIterator]();
  for (let count = 0; count < 10_000; count++) events.publish(count);
  assert.equal((await slow.next()).value, 0);
  await assert.rejects(slower.next(), { code: "RESOURCE_EXHAUSTED" });
  const gone = AbortSignal.abort();
  assert.deepEqual(
    [await until(events, () => false, gone), await until(events, () => true, gone)],
    [false, true],
  );
});

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import {
  getRelease,
  hasChange,
  latestRelease,
  lndReleases,
  type VersionChangeId,
  versionChanges,
} from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { keysendType } from "../htlc/custom-records.ts";
import { decodePaymentRequest } from "../payment-request/decode-payment-request.ts";
import { encodePaymentRequest } from "../payment-request/encode-payment-request.ts";
import type { PaymentRequest } from "../payment-request/payment-request.ts";
import { payeeKeys } from "../testing/draft-test-invoice.ts";
import {
  bytes,
  createInvoice,
  foreignKey,
  hex,
  invoices,
  kit,
  ln,
  router,
} from "../testing/memory-lab.ts";
import { measureHoldExpiry, outcomeOf, type Pair, startPair } from "../testing/probes.ts";
import { behaviourChanges } from "./behaviour-changes.ts";

const methodName = ({ path }: { readonly path: string }) => path.slice(1).replace("/", ".");

test("the table names only methods and fields that exist, and each condition has a predicate", () => {
  const methods = Object.values(lnd)
    .flatMap((service) => Object.values(service.methods))
    .map(methodName);
  for (const [id, { methods: names = [], when }] of Object.entries(versionChanges)) {
    for (const name of names) assert.ok(methods.includes(name), name);
    const tested = behaviourChanges.filter((change) => change.id === id && change.applies);
    assert.deepEqual(
      tested.map(({ method }) => methodName(method)).sort(),
      when ? names.toSorted() : [],
      id,
    );
  }
});

/** Returns one of bob's invoices with some fields replaced, signed by another node. */
async function forgeInvoice({ bob }: Pair, edit: (request: PaymentRequest) => PaymentRequest) {
  const { payment_request } = await createInvoice(bob, { value: 1 });
  const { destination: _, ...request } = decodePaymentRequest(
    payment_request,
    {
      name: "regtest",
      prefix: "bcrt",
    },
    latestRelease,
  );
  return encodePaymentRequest(edit(request), (digest) => payeeKeys.sign(digest));
}

function keysend({ bob }: Pair): lnd.routerrpc.SendPaymentRequestInput {
  const payment_hash = createHash("sha256").update(bytes(32)).digest();
  return {
    dest: bob.keyBytes,
    amt: 1,
    payment_hash,
    dest_custom_records: { [keysendType]: bytes(32) },
  };
}

/** Returns the final CLTV delta that alice assumes for an invoice without one. */
async function decodeWithoutDelta(pair: Pair) {
  const pay_req = await forgeInvoice(pair, ({ minFinalCltvDelta: _, ...request }) => request);
  return (await pair.alice.call(ln.DecodePayReq, { pay_req })).cltv_expiry;
}

/** Estimates the fee to an unknown payee behind bob, whose hint charges 7 msat, and other nodes. */
async function estimateBehindBob(pair: Pair, ...otherNodes: Buffer[]) {
  const hop = { channelId: 1n, feeBaseMsat: 7, feeProportionalMillionths: 0, cltvExpiryDelta: 40 };
  const routeHints = [pair.bob.keyBytes, ...otherNodes].map((nodeId) => [{ ...hop, nodeId }]);
  const payment_request = await forgeInvoice(pair, (request) => ({ ...request, routeHints }));
  const estimate = await pair.alice.call(router.EstimateRouteFee, { payment_request });
  return `${estimate.routing_fee_msat} ${estimate.failure_reason}`;
}

const setDelta = ({ alice }: Pair, time_lock_delta: number) =>
  outcomeOf(alice.call(ln.UpdateChannelPolicy, { global: true, time_lock_delta }));

type Case = readonly [
  id: VersionChangeId,
  before: RegExp,
  after: RegExp,
  observe: (pair: Pair) => Promise<unknown>,
];

const cases: readonly Case[] = [
  ["debugLog", /\[INF\] LTND: /, /^$/, async ({ bob }) => (await bob.call(ln.GetDebugInfo)).log],
  [
    "hopCapacity",
    /^1000000,1000000,1000000,1000000$/,
    /^5,5,5,5$/,
    async ({ alice, bob, openChannel, pay }) => {
      await openChannel();
      await pay(await createInvoice(bob, { value: 5 }));
      const { payments } = await alice.call(ln.ListPayments);
      const { routes } = await alice.call(ln.QueryRoutes, { pub_key: bob.key, amt: 5 });
      const route = await alice.routeThrough([bob], { amt_msat: 5000 });
      const attempt = await alice.call(router.SendToRouteV2, { payment_hash: bytes(32), route });
      return [payments[0]?.htlcs[0]?.route, routes[0], route, attempt.route].map(
        (found) => found?.hops?.[0]?.chan_capacity,
      );
    },
  ],
  [
    "dateFilters",
    /^0$/,
    /^1$/,
    async ({ bob, clock, nowUnix }) => {
      await clock.advance(500);
      await createInvoice(bob, {});
      return (await bob.call(ln.ListInvoices, { creation_date_end: nowUnix() })).invoices.length;
    },
  ],
  [
    "closeConfirmations",
    /^0$/,
    /^1$/,
    async ({ alice, openChannel, mine }) => {
      const { point: channel_point } = await openChannel();
      await alice.stream(ln.CloseChannel, { channel_point }).next();
      await mine();
      return (await alice.call(ln.PendingChannels)).waiting_close_channels.length;
    },
  ],
  [
    "fundMaxLimit",
    /OK/,
    /exceeds maximum chan size/,
    async ({ alice, bob, fund }) => {
      await fund(alice, 5_000_000);
      return outcomeOf(alice.open(bob, { local_funding_amount: 0, fund_max: true }));
    },
  ],
  [
    "feeBuffer",
    /SUCCEEDED/,
    /FAILED/,
    async ({ bob, openChannel, pay }) => {
      await openChannel();
      // The capacity less the reserve, the anchors and the fee of a commitment with one HTLC.
      return pay({ ...(await createInvoice(bob, { value: 988_692 })), max_parts: 1 });
    },
  ],
  [
    "flapCount",
    /^1$/,
    /^0$/,
    async ({ bob }) => (await bob.call(ln.ListPeers)).peers[0]?.flap_count,
  ],
  ["assumedCltvDelta18", /^9$/, /^18$/, decodeWithoutDelta],
  ["assumedCltvDelta24", /^18$/, /^24$/, decodeWithoutDelta],
  [
    "routeFeeProbes",
    /^7 FAILURE_REASON_NONE,0 FAILURE_REASON_NO_ROUTE$/,
    /^7 FAILURE_REASON_NONE,7 FAILURE_REASON_NONE$/,
    async (pair) => {
      await pair.openChannel();
      return [await estimateBehindBob(pair), await estimateBehindBob(pair, hex(foreignKey))];
    },
  ],
  [
    "ampFlag",
    /SUCCEEDED/,
    /the AMP flag/,
    async ({ bob, pay }) => pay(await createInvoice(bob, { value: 1, is_amp: true })),
  ],
  [
    "skipTempErr",
    /OK/,
    /cannot skip temp error/,
    async ({ alice, bob, openChannel }) => {
      await openChannel();
      const route = await alice.routeThrough([bob], { amt_msat: 1000 });
      return outcomeOf(
        alice.call(router.SendToRouteV2, { route, payment_hash: bytes(32), skip_temp_err: true }),
      );
    },
  ],
  [
    "routeBlindingBits",
    /^9,14,17$/,
    /^8,14,17,25$/,
    async ({ bob }) => {
      const { payment_request: pay_req } = await createInvoice(bob, {});
      return Object.keys((await bob.call(ln.DecodePayReq, { pay_req })).features);
    },
  ],
  [
    "routeBlindingBits",
    /,7,9,12,/,
    /,7,8,12,/,
    async ({ bob }) => Object.keys((await bob.call(ln.GetInfo)).features),
  ],
  [
    "accountability",
    /endorsement-x/,
    /accountable-x/,
    async ({ bob }) => (await bob.call(ln.GetInfo)).features[261]?.name,
  ],
  [
    "shardLimits",
    /SUCCEEDED/,
    /exceeds the allowed upper limit/,
    async ({ bob, pay }) =>
      pay({
        ...(await createInvoice(bob, { value: 1 })),
        max_parts: 1001,
        max_shard_size_msat: 1000,
      }),
  ],
  [
    "shardLimits",
    /SUCCEEDED/,
    /keysend payments cannot/,
    (pair) => pair.pay({ ...keysend(pair), max_shard_size_msat: 1000 }),
  ],
  [
    "negativeFeeLimit",
    /SUCCEEDED/,
    /negative/,
    async ({ bob, pay }) => pay({ ...(await createInvoice(bob, { value: 1 })), fee_limit_sat: -1 }),
  ],
  [
    "maxCloseFee",
    /still open/,
    /is less than the required fee rate/,
    async ({ alice, openChannel }) => {
      const { point: channel_point } = await openChannel();
      return alice
        .stream(ln.CloseChannel, { channel_point, sat_per_vbyte: 5, max_fee_per_vbyte: 2 })
        .finalStatus();
    },
  ],
  [
    "closeWithHtlcs",
    /^cannot co-op close channel with active htlcs$/,
    /no_wait=true/,
    async ({ alice, bob, openChannel, pay }) => {
      const { point: channel_point } = await openChannel();
      const { payment_request } = await bob.call(invoices.AddHoldInvoice, {
        hash: bytes(32),
        value: 1000,
      });
      await pay({ payment_request });
      return alice.stream(ln.CloseChannel, { channel_point }).finalStatus();
    },
  ],
  [
    "paymentAddressRequired",
    /FAILED/,
    /must contain either a payment address/,
    async (pair) =>
      pair.pay({
        payment_request: await forgeInvoice(pair, ({ paymentAddr: _, ...request }) => ({
          ...request,
          features: [],
        })),
      }),
  ],
  [
    "strictInvoiceDecoding",
    /OK/,
    /route hint/,
    async (pair) => {
      const pay_req = await forgeInvoice(pair, (request) => ({ ...request, routeHints: [[]] }));
      return outcomeOf(pair.bob.call(ln.DecodePayReq, { pay_req }));
    },
  ],
  [
    "noInvoicesNotFound",
    /^UNKNOWN there are no/,
    /^NOT_FOUND there are no/,
    ({ bob }) => outcomeOf(bob.call(ln.LookupInvoice, { r_hash: bytes(32) })),
  ],
  [
    "edgeNotFound",
    /^UNKNOWN edge/,
    /^NOT_FOUND edge/,
    ({ bob }) => outcomeOf(bob.call(ln.GetChanInfo, { chan_id: 12_345 })),
  ],
  [
    "oneBlockTarget",
    /greater than 1/,
    /OK/,
    ({ bob }) => outcomeOf(bob.call(kit.EstimateFee, { conf_target: 1 })),
  ],
  ["maxTimeLockDelta", /OK/, /exceeds max-cltv-expiry/, (pair) => setDelta(pair, 2017)],
  ["minCltvDelta", /OK/, /minimum supported is 24/, (pair) => setDelta(pair, 18)],
  [
    "minCltvDelta",
    /minimum of 18/,
    /minimum of 24/,
    ({ bob }) => outcomeOf(bob.call(ln.AddInvoice, { cltv_expiry: 17 })),
  ],
  ["expiryDeltas", /^12$/, /^18$/, measureHoldExpiry],
  [
    "expiryDeltas",
    /SUCCEEDED/,
    /FAILED/,
    (pair) => pair.pay({ ...keysend(pair), final_cltv_delta: 12 }),
  ],
  [
    "readOnlyMiddlewares",
    /already registered/,
    /still open/,
    async ({ bob }) => {
      const statuses = [];
      for (const middleware_name of ["first", "second"]) {
        const stream = bob.bidi(ln.RegisterRPCMiddleware);
        stream.send({ register: { middleware_name, read_only_mode: true } });
        statuses.push(await stream.finalStatus());
      }
      return statuses[1];
    },
  ],
];

for (const [id, before, after, observe] of cases) {
  test(`${id} turns ${before} into ${after}, with exactly its release`, async () => {
    const observeOn = async (version: string | undefined) =>
      String(
        await observe(
          await startPair([
            `--sim.version=${version}`,
            "--accept-keysend",
            "--rpcmiddleware.enable",
            "--maxchansize=2000000",
          ]),
        ),
      );
    for (const since of versionChanges[id].since) {
      const first = getRelease(/^0\.\d+$/.test(since) ? `${since}.0` : since);
      const earlier = lndReleases.slice(0, lndReleases.indexOf(first));
      const previous = earlier.findLast((release) => !hasChange(release, id));
      assert.match(await observeOn(previous?.version), before);
      assert.match(await observeOn(first.version), after);
    }
  });
}

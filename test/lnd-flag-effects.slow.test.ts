// `leaderlab lnd --help` says which flags have an effect. These tests keep that true.

import assert from "node:assert/strict";
import { test } from "node:test";
import type * as lnd from "@leaderlab/proto/lnd";
import {
  bytes,
  createInvoice,
  invoices,
  ln,
} from "../packages/lnd/lightning/src/testing/memory-lab.ts";
import {
  measureHoldExpiry,
  outcomeOf,
  type Pair,
  readFirstStatus,
  startPair,
} from "../packages/lnd/lightning/src/testing/probes.ts";
import { createFakeEnvironment } from "../packages/lnd/node/src/config/fake-environment.ts";
import type { FlagRow } from "../packages/lnd/node/src/config/flag-row.ts";
import { loadLndConfig } from "../packages/lnd/node/src/config/load-lnd-config.ts";
import { lndFlagRows } from "../packages/lnd/node/src/config/release-flags.ts";
import { shippedFiles } from "./tidy/source-files.ts";

const bimodal = "--routerrpc.estimator=bimodal";

/** The arguments for a flag whose type does not suggest a valid value, with the flags it needs. */
const samples: Readonly<Record<string, readonly [value: string, ...otherFlags: string[]]>> = {
  configfile: ["/other.conf"],
  debuglevel: ["debug"],
  color: ["#000000"],
  trickledelay: ["5000", "--sim.lag=1"],
  rpclisten: ["localhost:1"],
  restlisten: ["localhost:1"],
  maxchansize: ["500000"],
  "wallet-unlock-password-file": ["/password"],
  "wallet-unlock-allow-create": ["", "--wallet-unlock-password-file=/password"],
  "default-remote-max-htlcs": ["30"],
  "bitcoin.node": ["neutrino"],
  "coin-selection-strategy": ["random"],
  "db.backend": ["sqlite"],
  "healthcheck.chainbackend.interval": ["2m"],
  "routerrpc.estimator": ["bimodal"],
  "routerrpc.minrtprob": ["0.5"],
  "routerrpc.apriori.hopprob": ["0.9"],
  "routerrpc.apriori.weight": ["0.9"],
  "routerrpc.apriori.capacityfraction": ["0.9"],
  "routerrpc.bimodal.scale": ["7", bimodal],
  "routerrpc.bimodal.nodeweight": ["0.9", bimodal],
  "routerrpc.bimodal.decaytime": ["7s", bimodal],
  "routing.blinding.min-num-real-hops": ["2"],
  "routing.blinding.policy-decrease-multiplier": ["0.5"],
  "db.use-native-sql": ["", "--db.backend=postgres", "--db.postgres.dsn=postgres://db"],
  "protocol.bolt12-offers": [
    "",
    "--db.use-native-sql",
    "--db.backend=postgres",
    "--db.postgres.dsn=postgres://db",
  ],
};

function sampleArguments({ name, type, default: text }: FlagRow): readonly [string, ...string[]] {
  const byType =
    type === "time.Duration"
      ? "7s"
      : type.includes("string")
        ? "10.0.0.7"
        : String(Number(text) + 7);
  const [value, ...otherFlags] = samples[name] ?? [byType];
  return [type === "bool" ? `--${name}` : `--${name}=${value}`, ...otherFlags];
}

/** Returns the values of a configuration by their dotted paths. */
function loadSettings(flags: readonly string[]): ReadonlyMap<string, string> {
  const files = { "/password": "", "/other.conf": "alias=other" };
  const outcome = loadLndConfig(flags, createFakeEnvironment({ files }));
  assert.ok(outcome.outcome === "config", `${flags}: ${JSON.stringify(outcome)}`);
  const flatten = (value: unknown, path: string): [string, string][] =>
    value?.constructor === Object
      ? Object.entries(value).flatMap(([key, item]) => flatten(item, `${path}.${key}`))
      : [[path, JSON.stringify(value)]];
  return new Map(flatten(outcome.config, ""));
}

/** `--version` exits, regtest is the default, and etcd is the only elector. */
const withoutSetting = ["version", "bitcoin.regtest", "cluster.leader-elector"];

test("every flag that is listed as working changes a setting that the node reads", () => {
  const nodeSource = shippedFiles()
    .filter(({ path }) =>
      /^packages\/(lnd\/(node|lightning)|bitcoin\/ledger|shared\/rpc)\/src\/(?!config\/|testing\/)/.test(
        path,
      ),
    )
    .map(({ text }) => text)
    .join("\n");
  const idle = lndFlagRows
    .filter(
      ({ name, effect }) =>
        effect === "used" && !name.startsWith("sim.") && !withoutSetting.includes(name),
    )
    .filter((row) => {
      const [flag, ...otherFlags] = sampleArguments(row);
      const base = loadSettings(otherFlags);
      const changed = [...loadSettings([flag, ...otherFlags])].filter(
        ([path, value]) => base.get(path) !== value,
      );
      return !changed.some(([path]) =>
        new RegExp(`\\b${path.replace(/.*\./, "")}\\b`).test(nodeSource),
      );
    });
  assert.deepEqual(
    idle.map(({ name }) => name),
    [],
  );
});

const open =
  (request: lnd.OpenChannelRequestInput = {}) =>
  (pair: Pair) =>
    outcomeOf(pair.openChannel(request));

async function readChannel(pair: Pair) {
  pair.ledger.fees.setRate(25);
  const { point, id } = await pair.openChannel();
  const { node1_policy: policy } = await pair.alice.call(ln.GetChanInfo, { chan_id: id });
  const channel = await pair.alice.channel(point);
  return { ...policy, ...channel.local_constraints, feePerKw: channel.fee_per_kw };
}

const channelField = (name: keyof Awaited<ReturnType<typeof readChannel>>) => async (pair: Pair) =>
  (await readChannel(pair))[name];

const finalDelta =
  (create: (pair: Pair) => Promise<{ payment_request: string }>) => async (pair: Pair) =>
    (await pair.bob.call(ln.DecodePayReq, { pay_req: (await create(pair)).payment_request }))
      .cltv_expiry;

async function measureRouteDelta({ alice, bob, openChannel, height }: Pair) {
  await openChannel();
  const built = await alice.routeThrough([bob], { amt_msat: 1000 });
  const { routes } = await alice.call(ln.QueryRoutes, { pub_key: bob.key, amt: 1 });
  return [built.total_time_lock, routes[0]?.total_time_lock].map((lock = 0) => lock - height());
}

async function countPendingChannels({ alice, bob, fund }: Pair) {
  for (let coin = 0; coin < 3; coin++) await fund(alice, 200_000);
  for (let channel = 0; channel < 3; channel++) await outcomeOf(alice.open(bob));
  return (await alice.call(ln.PendingChannels)).pending_open_channels.length;
}

async function readConfirmations({ alice, bob, fund }: Pair) {
  await fund(alice, 200_000);
  await alice.open(bob);
  return (await alice.call(ln.PendingChannels)).pending_open_channels[0]
    ?.confirmations_until_active;
}

const hasFeature =
  (bit: number) =>
  async ({ bob }: Pair) =>
    bit in (await bob.call(ln.GetInfo)).features;

/** What a client sees with a flag. Without the flag it must see something else. */
const effects: readonly (readonly [
  flag: string,
  expected: RegExp,
  observe: (pair: Pair) => Promise<unknown>,
])[] = [
  ["--bitcoin.timelockdelta=40", /^40$/, channelField("time_lock_delta")],
  ["--bitcoin.timelockdelta=40", /^40$/, finalDelta(({ bob }) => createInvoice(bob, {}))],
  [
    "--bitcoin.timelockdelta=40",
    /^40$/,
    finalDelta(({ bob }) => bob.call(invoices.AddHoldInvoice, { hash: bytes(32) })),
  ],
  ["--bitcoin.timelockdelta=40", /^4\d,4\d$/, measureRouteDelta],
  ["--bitcoin.basefee=7", /^7$/, channelField("fee_base_msat")],
  ["--bitcoin.feerate=7", /^7$/, channelField("fee_rate_milli_msat")],
  ["--bitcoin.minhtlcout=7000", /^7000$/, channelField("min_htlc")],
  ["--bitcoin.minhtlc=7", /^7$/, channelField("min_htlc_msat")],
  ["--bitcoin.defaultremotedelay=200", /^200$/, channelField("csv_delay")],
  ["--default-remote-max-htlcs=30", /^30$/, channelField("max_accepted_htlcs")],
  ["--max-commit-fee-rate-anchors=20", /^5000$/, channelField("feePerKw")],
  ["--bitcoin.maxlocaldelay=144", /CSV delay too large/, open({ remote_csv_delay: 145 })],
  ["--bitcoin.defaultchanconfs=5", /^5$/, readConfirmations],
  ["--maxpendingchannels=2", /^2$/, countPendingChannels],
  ["--minchansize=2000000", /below min chan size/, open()],
  ["--maxchansize=500000", /exceeds maximum chan size/, open()],
  ["--rejectpush", /push/, open({ push_sat: 1000 })],
  ["--protocol.wumbo-channels", /^OK$/, open({ local_funding_amount: 20_000_000 })],
  [
    "--protocol.simple-taproot-chans",
    /^OK$/,
    open({ commitment_type: "SIMPLE_TAPROOT", private: true }),
  ],
  [
    "--protocol.option-scid-alias",
    /^OK$/,
    open({ commitment_type: "ANCHORS", scid_alias: true, private: true }),
  ],
  ["--protocol.no-route-blinding", /false/, hasFeature(25)],
  ["--protocol.no-onion-messages", /false/, hasFeature(39)],
  ["--invoices.holdexpirydelta=20", /^20$/, measureHoldExpiry],
  ["--routerrpc.usestatusinitiated", /INITIATED/, readFirstStatus],
  ["--accept-amp", /SUCCEEDED/, ({ bob, pay }) => pay({ dest: bob.keyBytes, amt: 1, amp: true })],
  [
    "--max-cltv-expiry=100",
    /should be greater than/,
    async ({ bob, pay }) => pay(await createInvoice(bob, { value: 1, cltv_expiry: 100 })),
  ],
  [
    "--accept-positive-inbound-fees",
    /^OK$/,
    ({ bob }) =>
      outcomeOf(
        bob.call(ln.UpdateChannelPolicy, {
          global: true,
          time_lock_delta: 80,
          inbound_fee: { base_fee_msat: 1 },
        }),
      ),
  ],
  [
    "--requireinterceptor",
    /true/,
    async ({ bob }) => (await bob.call(ln.GetInfo)).require_htlc_interceptor,
  ],
  ["--externalip=10.0.0.7", /@10.0.0.7:9735/, async ({ bob }) => (await bob.call(ln.GetInfo)).uris],
];

for (const [flag, expected, observe] of effects) {
  test(`with ${flag} a client sees ${expected}`, async () => {
    assert.match(String(await observe(await startPair([flag]))), expected);
    assert.doesNotMatch(String(await observe(await startPair([]))), expected);
  });
}

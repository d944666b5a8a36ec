// The standard flows on the on-chain sample and the escrow, as they are and with one mistake each.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { type Edit, runExample, runSampleFlow, sweepWith } from "./copy-example.ts";

type Mistake = readonly [flow: string, wallet: readonly Edit[], verdict: RegExp, fault?: string];

const awaitsConfirmations = "if (transaction.num_confirmations < confirmations) continue;";
const depositKey = /`\$\{tx_hash\}:\$\{output_index\}`/;

const onChainMistakes: Record<string, Mistake> = {
  "credits one output of each transaction": [
    "on-chain deposit with several outputs to one user",
    [[depositKey, "tx_hash + address"]],
    /the users lose 50000 sat.*Usual fix: +Credit each entry of output_details/s,
  ],
  "stops watching an address that has been paid": [
    "on-chain deposits to a reused address",
    [["db.credited[outpoint] = true;", "delete db.addresses[address];"]],
    /the users lose 100000 sat/,
  ],
  "gives two users one address": [
    "on-chain deposit with outputs to two users",
    [["/v1/newaddress", "/v1/newaddress?type=UNUSED_WITNESS_PUBKEY_HASH"]],
    /the first user and the second user have got the same deposit address/,
  ],
  "scans on from a block that has too few confirmations": [
    "on-chain deposits in consecutive blocks",
    [
      [
        "  if (JSON.stringify(db) !==",
        "  db.height = Math.max(db.height, ...transactions.map((each) => each.block_height));\n  if (JSON.stringify(db) !==",
      ],
    ],
    /no deposit was credited|the users lose 50000 sat/,
  ],
  "credits one confirmation early": [
    "on-chain deposit that confirms late",
    [["< confirmations) continue", "< confirmations - 1) continue"]],
    /the app loses 50000 sat.*Usual fix: +Credit a deposit only when/s,
  ],
  "counts confirmations from the height at which it first saw one": [
    "on-chain deposit that is reorganized, and confirms later",
    [
      [
        awaitsConfirmations,
        `if (transaction.block_height) db[transaction.tx_hash] ??= transaction.block_height;
        const tip = Math.max(...transactions.map((each) => each.block_height + each.num_confirmations));
        if (!(tip - db[transaction.tx_hash] >= confirmations)) continue;`,
      ],
    ],
    /the app loses 50000 sat/,
  ],
  "credits a deposit once for each block": [
    "on-chain deposit that is reorganized after its credit",
    [
      ["{ tx_hash, output_details }", "{ tx_hash, block_hash, output_details }"],
      [depositKey, "block_hash + tx_hash + output_index"],
    ],
    /the app loses 50000 sat/,
  ],
  "scans only the latest blocks after a start": [
    "on-chain deposits while the app is down",
    [
      [
        "void retry(sync);",
        'db.height = (await lnd("/v1/getinfo")).block_height - 6;\nvoid retry(sync);',
      ],
    ],
    /the users lose 80000 sat/,
  ],
  "lets lnd choose the fee rate": [
    "on-chain withdrawal whose fee exceeds its estimate",
    [
      ["sat_per_vbyte: feeRate,", "target_conf: 6,"],
      ["reserve + 1000", "10 * reserve"],
    ],
    /a user is overdrawn/,
  ],
  "checks the balance before it calls lnd": [
    "two on-chain withdrawals at once",
    [
      ["  // lnd refuses a bad", "  const before = balance({ user });\n  // lnd refuses a bad"],
      ["balance({ user }) < reserve", "before < reserve"],
      ["min_confs: confirmations", "min_confs: 1"],
    ],
    /a user is overdrawn/,
  ],
  "finds its transaction under another label": [
    "on-chain withdrawal",
    [["label: id", 'label: "other"']],
    /Check whether \w+ has paid withdrawal.*the users lose \d{1,3} sat/s,
  ],
  "sends again with other coins": [
    "on-chain withdrawal",
    [
      [
        "await send(id, withdrawal).catch((error) => noteFailure(id, error));",
        `await send(id, withdrawal).catch(() =>
          retry(() => lnd("/v1/transactions", { addr: withdrawal.address, amount: withdrawal.sats, sat_per_vbyte: 2, spend_unconfirmed: true })));`,
      ],
    ],
    /did not survive the failover "kill lost:SendCoins".*the app loses/s,
    "kill lost:SendCoins",
  ],
};

const trustsSettle: Edit = [
  'if (trade.decision === "release" && !invoice.preimage_released)\n      await lnd("/v2/invoices/settle", { preimage: trade.preimage });',
  `if (trade.decision !== "release") return;
  await lnd("/v2/invoices/settle", { preimage: trade.preimage }).catch(() => {});
  return { htlcs: [{ state: "SETTLED", amt_msat: 1000 * (trade.sats + feeSats) }] };`,
];

const replacesInvoice: Edit = [
  "if (trade.payout) throw",
  "if (trade.payout && isCollected(trade)) throw",
];

const escrowMistakes: Record<string, Mistake> = {
  "pays out once SettleInvoice has succeeded": [
    "trade that is released, then lost",
    [trustsSettle],
    /the app loses 10000 sat.*Usual fix: +A successful SettleInvoice only/s,
  ],
  "pays out although the payment has lapsed just before": [
    "trade",
    [trustsSettle],
    /did not survive the fault "lapse held".*the app loses 10000 sat/s,
    "lapse held",
  ],
  "stops following a trade once it is funded": [
    "trade whose payment lapses",
    [
      [
        "    const invoice = await find(",
        "    if (trade.isHeld && !trade.decision) return;\n    const invoice = await find(",
      ],
    ],
    /the wrong status: the app calls the trade "funded", and its invoice is canceled/,
  ],
  "leaves an unpaid invoice open when its trade is canceled": [
    "trade that is canceled, then paid",
    [
      [
        "  trade.decision = decision;",
        "  trade.decision = decision;\n  if (!trade.isHeld) trade.collectedSats = 0;",
      ],
      [
        'if (trade.decision === "cancel")\n',
        'if (trade.decision === "cancel" && trade.collectedSats !== 0)\n',
      ],
    ],
    /a trade that has ended still holds its payment: cancelTrade has succeeded/,
  ],
  "lets the buyer release": [
    "trade that the wrong user decides",
    [['getTrade(request, "seller");', 'getTrade(request, "seller", "buyer");']],
    /the wrong user has decided a trade: the seller has not released it/,
  ],
  "lets anyone claim": [
    "trade that the wrong user decides",
    [['getTrade(request, "buyer");', "db.trades[request.id];"]],
    /the payout did not go to the buyer/,
  ],
  "takes a second invoice while the first is in flight": [
    "second payout invoice while the first is in flight",
    [["if (trade.payout) throw", "if (trade.payout?.isPaid) throw"]],
    /the app loses 9950 sat/,
  ],
  "checks for an invoice before it calls lnd": [
    "two payout invoices at once",
    [
      ["  const decoded =", "  const earlier = trade.payout;\n  const decoded ="],
      ["if (trade.payout) throw", "if (earlier) throw"],
    ],
    /the app loses 9950 sat/,
  ],
  "takes an invoice that another trade has paid": [
    "one payout invoice for two trades",
    [[/if \(!isNew \|\| .*/, "if (false)"]],
    /the users lose 10000 sat/,
  ],
  "recognizes a used invoice by its text": [
    "one payout invoice for two trades",
    [["payout?.hash === hash", "payout?.invoice === request.invoice"]],
    /the users lose 10000 sat/,
  ],
  "allows a routing fee of 5 %": [
    "payout over a route that costs too much",
    [["fee_limit_sat: feeSats", "fee_limit_sat: trade.sats / 20"]],
    /the app loses 200 sat/,
  ],
  "resumes only a payout that it has sent": [
    "payout that begins just before a crash",
    [[": payOut(trade));", ": trade.payout?.calls && payOut(trade));"]],
    /the users lose 10000 sat/,
  ],
  "resumes a payout only when the release is repeated": [
    "payout that begins just before a crash",
    [
      [": payOut(trade));", ": undefined);"],
      ["  trade.decision = decision;", "  trade.decision = decision;\n  void payOut(trade);"],
    ],
    /the users lose 10000 sat/,
  ],
  "replaces an expired invoice only before the release": [
    "payout invoice that expires before the release",
    [replacesInvoice, ["&& grpcCode === unknown", "&& false"]],
    /the users lose 10000 sat/,
  ],
  "recognizes a used invoice by its text, and lets the buyer replace it": [
    "one payout invoice for two trades",
    [replacesInvoice, ["payout?.hash === hash", "payout?.invoice === request.invoice"]],
    /the users lose 10000 sat/,
  ],
  "cancels its trades when it starts": [
    "trades during a restart",
    [
      [
        "// Finish whatever",
        'for (const trade of Object.values(db.trades)) trade.decision ??= "cancel";\n// Finish whatever',
      ],
    ],
    /the seller has not canceled it/,
  ],
  "takes no other invoice once the first has expired": [
    "payout invoice that expires before the release",
    [["&& grpcCode === unknown", "&& false"]],
    /the users lose 10000 sat/,
  ],
  "forgets its trades in a restart": [
    "trades during a restart",
    [["? follow(id) :", "? undefined :"]],
    /the app calls the trade "unfunded", and its payment is held/,
  ],
};

describe("the standard flows", { concurrency: 2 }, () => {
  test("pass an escrow that needs the invoice before the release, although a fault has hit it", async () => {
    const needsInvoice: Edit = [
      "  trade.decision = decision;",
      'if (decision === "release" && !trade.payout) throw new Error("No invoice yet.");\ntrade.decision = decision;',
    ];
    const { code, output } = await runSampleFlow(
      "escrow",
      "trade",
      [needsInvoice],
      "kill lost:DecodePayReq",
    );
    assert.deepEqual([code, /survived 1 failover/.test(output)], [0, true], output);
  });

  test("pass an escrow that leaves an interrupted payout to a person, and say so", async () => {
    const asksPerson: Edit = [
      "  let { status } =",
      "  if (payout.isStarted) return void (trade.needsReview = true);\n  payout.isStarted = true;\n  save();\n  let { status } =",
    ];
    const flow = "payout that begins just before a crash";
    const { code, output } = await runSampleFlow("escrow", flow, [asksPerson]);
    assert.deepEqual([code, /left funds for a person/.test(output)], [0, true], output);
  });

  test("fund a transfer by name on chain if the app has no Lightning deposits", async () => {
    const flow = "transfer by name of a negative amount";
    const transfer = "transfer: ({ user, payee, sats }) => (book(user, -sats), book(payee, sats))";
    const request =
      'id: user, transfer: ({ id }, sats) => post("/transfer", { user, payee: id, sats }),';
    const { code, output } = await runExample(
      [`--test-name-pattern=${flow}`, "apps/on-chain.test.mjs"],
      {
        apps: {
          "on-chain.mjs": [["serve({ ", `serve({ ${transfer}, `]],
          "on-chain.test.mjs": [
            ["    balance:", `${request} balance:`],
            sweepWith('patience: "4s"'),
          ],
        },
      },
    );
    assert.deepEqual([code, /the first user has 103000 sat/.test(output)], [1, true], output);
  });

  for (const [sample, flows, mistakes] of [
    ["on-chain", /on-chain/, onChainMistakes],
    ["escrow", /trade|payout/, escrowMistakes],
  ] as const) {
    test(`pass on the ${sample} sample, skip none of its flows, and sweep two`, async () => {
      const { code, output } = await runExample([`apps/${sample}.test.mjs`]);
      const skipped = output.match(/(?<=^﹣ ).*?(?= \()/gm)?.filter((name) => flows.test(name));
      const sweeps = output.match(/Your app survived/g)?.length;
      assert.deepEqual([code, skipped, sweeps], [0, [], 2], output);
    });

    for (const [name, [flow, edits, verdict, fault]] of Object.entries(mistakes)) {
      test(`catch an ${sample} app that ${name}`, async () => {
        const { code, output } = await runSampleFlow(sample, flow, edits, fault);
        assert.match(output, verdict);
        assert.equal(code, 1);
      });
    }
  }
});

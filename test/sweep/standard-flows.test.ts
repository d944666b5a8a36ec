// Runs the examples of the guide to the standard flows on the sample wallet, as it is and with one mistake each.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { flowContract } from "@leaderlab/flows";
import { assertShown } from "../harness/guide-output.ts";
import { root } from "../tidy/source-files.ts";
import {
  accept,
  type Edit,
  runExample,
  runFlows,
  startExample,
  sweepWith,
} from "./copy-example.ts";

const guide = readFileSync(join(root, "docs/guides/standard-flows.md"), "utf8");
const readme = readFileSync(join(root, "packages/lab/flows/README.md"), "utf8");
const flowTable = readme.match(/^\| flow \|.*?\n\n/gms)?.join("") ?? "";
const listNames = (text: string) => [...text.matchAll(/`(.+?)`/g)].map(([, name = ""]) => name);
const documented = listNames(flowTable);
const flows = flowContract().cases.map(({ name }) => name);
/** The README gives these names as a pattern, and not one by one. */
const basicName =
  /^(deposit|withdrawal|transfer|transfer by name)( of the whole balance| of a tiny amount| without an amount| of a negative amount)?( to a funded account| from an empty account)?$/;
const outcomeLine = /const \{ status, fee_msat \} = .*/;
const trustsItsCall: Edit = [outcomeLine, outcomeLine.exec(guide)?.[0] ?? ""];
const forgetsWithdrawals: Edit = ["void finishWithdrawal(hash, true)", ""];
const keepsTheExcess: Edit = ["Number(amt_msat)", "Math.min(amt_msat, 10_000_000)"];
const stopsWatching: Edit = [
  "await retry(() => readFinalInvoice(hash));",
  "await retry(() => readFinalInvoice(hash).catch((e) => (e.code ? giveUp() : Promise.reject(e))));",
];
const giveUpBy = (body: string): Edit => [
  "const routes =",
  `function giveUp() { ${body} }\nconst routes =`,
];
const impatient = (only: string) => sweepWith(`patience: "4s", only: "${only}"`);

describe("the standard flows", { concurrency: 3 }, () => {
  test("are all in their README, and can each be left out, but not all", async () => {
    const skip: Edit = ["skip: []", `skip: ${JSON.stringify(flows)}`];
    const { code, output } = await runExample(["flows.test.mjs"], { adapter: [skip] });
    assert.equal(code, 1, output);
    assert.match(output, /No flow has tested anything.* in settings.skip/);
    assert.deepEqual(documented.toSorted(), flows.filter((name) => !basicName.test(name)).sort());
  });

  const unswept = [
    "another app's invoice",
    "withdrawal without an amount",
    "withdrawal of an amount out of range",
  ];
  const neverSwept = listNames(flowTable.match(/.*never swept/g)?.join("") ?? "");
  const swept = ["withdrawal", "deposit", "deposit without an amount", ...documented].filter(
    (name) => ![...unswept, ...neverSwept].includes(name) && !/on-chain|trade|payout/.test(name),
  );
  for (const flow of swept) {
    test(`pass on the sample wallet: ${flow}`, async () => {
      const { code, output } = await runFlows(flow, { env: { SWEEP: "all" } });
      const [summary = ""] = /^.*: Your app survived .* other faults, .*/m.exec(output) ?? [];
      assert.ok(code === 0 && summary !== "", output);
      assert.doesNotMatch(output, /not turned on|Late|Not confirmed/);
      if (flow === "withdrawal") assertShown("standard-flows.md", summary);
      if (flow === "failed withdrawal")
        assert.match(output, /left funds for a person to check after kill before:SendPaymentV2/);
    });
  }

  test("pass a clean refusal, and do not sweep it", async () => {
    const { code, output } = await runFlows(unswept.join("|"), { env: { SWEEP: "all" } });
    assert.match(output, /﹣ withdrawal without an amount .* refuses the request: This kind/);
    assert.deepEqual(
      [code, output.match(/the app refuses this request, so it was not swept/g)?.length],
      [0, 2],
      output,
    );
  });

  test("do not sweep the retry of an app whose first attempt does not fail", async () => {
    const retry: Edit = ["const status = await", "await send(invoice);\nconst status = await"];
    const { code, output } = await runFlows("retry after a failure", {
      wallet: [retry],
      adapter: [["skip: []", 'skip: ["other payments"]']],
      env: { SWEEP: "all" },
    });
    assert.deepEqual(
      [code, /﹣ retry after a failure .*the app retries by itself/.test(output)],
      [0, true],
      output,
    );
  });

  const mistakes: readonly [name: string, flow: string, only: string, Edit[], verdict: RegExp][] = [
    [
      "forgets its withdrawals in a crash",
      "withdrawal",
      "crash in-flight",
      [forgetsWithdrawals],
      /"crash in-flight".*At startup/s,
    ],
    [
      "forgets its deposits in a crash",
      "deposit",
      "crash unpaid",
      [[/^for \(const hash in db.deposits\).*/m, ""]],
      /arrived before your app was back.*the users lose 10000 sat/s,
    ],
    [
      "forgets a paid deposit that has expired by its next start",
      "deposit that expires",
      "crash unpaid",
      [
        ["{ htlcs }", "{ htlcs, creation_date, expiry }"],
        [
          '=> state === "SETTLED"',
          '=> 1000 * (+creation_date + +expiry) > performance.timeOrigin && state === "SETTLED"',
        ],
      ],
      /"crash unpaid".*the users lose 10000 sat/s,
    ],
    [
      "stops watching an invoice until it is restarted",
      "deposit",
      "kill lost:LookupInvoice:SETTLED",
      [stopsWatching, giveUpBy("return new Promise(() => {});")],
      /"kill lost:LookupInvoice:SETTLED".*kept running, and caught up only when it was restarted/s,
    ],
    [
      "replaces the balance by a deposit",
      "deposit to a funded account",
      "kill",
      [["  book(db.deposits[hash].user,", "  db.balances = {};\n  book(db.deposits[hash].user,"]],
      /the users lose 10000 sat: the first user has 3000 sat, expected 13000/,
    ],
    [
      "rounds a deposit up",
      "deposit without an amount to a funded account",
      "kill",
      [["Number(amt_msat)", "1000 * Math.round(amt_msat / 1000)"]],
      /the app loses 0.4 sat/,
    ],
    [
      "ignores the millisatoshis of an invoice",
      "withdrawal of a tiny amount",
      "kill",
      [["Number(decoded.num_msat)", "1000 * decoded.num_satoshis"]],
      /the app loses 0.999 sat/,
    ],
    [
      "leaves the routing fee out when it checks the balance",
      "withdrawal of the whole balance",
      "kill",
      [["getBalance(user) < msat + feeLimitMsat", "getBalance(user) < msat"]],
      /a user is overdrawn: the first user has -5.5 sat/,
    ],
    [
      "checks no balance for one of its own invoices",
      "transfer from an empty account",
      "kill",
      [["if (getBalance(user) <", "if (!db.deposits[hash] && getBalance(user) <"]],
      /a user is overdrawn: the first user has -3000 sat/,
    ],
    [
      "replaces the payee's balance in a transfer",
      "transfer",
      "kill",
      [["getBalance(payee) + msat", "msat"]],
      /the users lose 8000 sat: the second user has 3000 sat, expected 11000/,
    ],
    [
      "lets the payer choose a negative amount",
      "transfer of a negative amount",
      "kill",
      [
        ["withdraw({ user, invoice })", "withdraw({ user, invoice, sats })"],
        ["Number(decoded.num_msat)", "Number(decoded.num_msat) || 1000 * sats"],
        [/if \(msat < 0\).*/, ""],
      ],
      /the wrong user has the money: the first user has 13000 sat, expected 10000/,
    ],
    [
      "sends its fee limit in the wrong unit",
      "withdrawal whose fee exceeds the rest of the balance",
      "kill",
      [["fee_limit_msat:", "fee_limit_sat:"]],
      /a user is overdrawn: the first user has -100 sat/,
    ],
    [
      "looks up no deposit that has expired by its start",
      "deposit that is paid and expires while the app is down",
      "kill",
      [
        ["invoice: payment_request,", "invoice: payment_request, expirySeconds,"],
        ["if (db.deposits[hash].isPending)", "if (!db.deposits[hash].expirySeconds)"],
      ],
      /the users lose 10000 sat/,
    ],
    [
      "keeps an overpayment",
      "overpaid deposit",
      "kill",
      [keepsTheExcess],
      /the users lose 5000 sat: the first user has 10000 sat, expected 15000; the node gained 15000 sat/,
    ],
    [
      "rounds the fee down",
      "withdrawal",
      "kill",
      [["Number(fee_msat)", "1000 * Math.floor(fee_msat / 1000)"]],
      /the app loses 0.5 sat/,
    ],
    [
      "pays its own invoice twice",
      "own invoice twice",
      "kill",
      [[/if \(db.withdrawals\[hash\]\) throw.*/, ""]],
      /the wrong user has the money: the first user has 4000 sat, expected 7000; the second user has 6000 sat, expected 3000/,
    ],
    [
      "refunds the newest user",
      "failed withdrawal",
      "kill",
      [
        [
          "book(user, msat + feeLimitMsat)",
          "book(Object.keys(db.balances).at(-1).slice(5), msat + feeLimitMsat)",
        ],
        ["function balance({ user }) {", "function balance({ user }) { book(user, 0);"],
      ],
      /the second user has \d+ sat, expected 0/,
    ],
    [
      "takes any invoice with a deposit's hash for its own",
      "another node's invoice with a deposit's hash",
      "kill",
      [[/if \(own !== invoice.*/, ""]],
      /the app canceled a deposit's invoice.*CancelInvoice.*Usual fix: Treat an invoice as your own only/s,
    ],
    [
      "leaves an invoice payable that it has paid in its books",
      "own invoice, paid from both sides at once",
      "kill",
      [
        // A late, slow poll keeps the wallet from seeing the other payment first.
        ["(100));", "(2000));"],
        ["const { htlcs }", "let tries = 0; const { htlcs }"],
        [
          "() => readFinalInvoice(hash));",
          "() => (tries++ ? readFinalInvoice(hash) : Promise.reject()));",
        ],
        [
          "const payment_hash =",
          'db.deposits[hash].user = "nobody"; return { status: "SUCCEEDED", fee_msat: 0 };\nconst payment_hash =',
        ],
      ],
      /the users lose 3000 sat/,
    ],
    [
      "keeps the funds for another app's invoice",
      "another app's invoice",
      "kill",
      [['withdrawal.calls === 1 ? "FAILED" : "IN_DOUBT"', '"IN_DOUBT"']],
      /the users lose 3050 sat/,
    ],
  ];
  for (const [name, flow, only, wallet, verdict] of mistakes) {
    test(`catch a wallet that ${name}`, async () => {
      const { code, output } = await runFlows(flow, {
        wallet,
        adapter: [impatient(only)],
        env: { SWEEP: "all" },
      });
      assert.match(output, verdict);
      assert.equal(code, 1);
    });
  }

  test("catch a wallet that refunds after its timeout", async () => {
    // Only the stalled payment may outlast the timeout, also on a busy machine.
    const { code, output } = await runFlows("withdrawal", {
      wallet: [trustsItsCall, ["60_000", "4000"]],
      adapter: [
        impatient("stall"),
        ['stall: "1s"', 'stall: "5s"'],
        ["skip: []", 'skip: ["other payments"]'],
      ],
    });
    assert.match(
      output,
      /in flight for 5 s.*the app loses 3005.5 sat.*A timeout is not a failure/s,
    );
    assert.equal(code, 1);
  });

  test("let the fees of an app cover no loss", async () => {
    const { output } = await runFlows("withdrawal", {
      wallet: [["Number(fee_msat)", "0"]],
      adapter: [impatient("kill"), ["feeSats: 0", "feeSats: 100"]],
    });
    assert.match(output, /the app loses 5.5 sat/);
  });

  test("pass a wallet that exits when it loses lnd", async () => {
    const { code, output } = await runFlows("deposit", {
      wallet: [stopsWatching, giveUpBy("process.exit(1);")],
      adapter: [impatient("kill lost:LookupInvoice:SETTLED")],
    });
    assert.deepEqual(
      [code, /exited after 1 fault, and was restarted/.test(output)],
      [0, true],
      output,
    );
  });

  test("fail an adapter whose kill leaves the app running", async () => {
    const survivesOnce: Edit = [
      "export async function kill() {",
      "let count = 0;\nexport async function kill() { if (count++ === 0) return;",
    ];
    const { code, output } = await runFlows("restart", { adapter: [survivesOnce] });
    assert.deepEqual(
      [code, /still answers after the adapter's kill/.test(output)],
      [1, true],
      output,
    );
  });

  test("accept a known failure as it is printed, and still sweep its flow", async () => {
    const options = { wallet: [keepsTheExcess], env: { SWEEP: "all" } };
    const adapter = [impatient("kill unpaid")];
    const red = await runFlows("overpaid deposit", { ...options, adapter });
    const [hint = "", entry = ""] = /To accept .*: "(.*)"/.exec(red.output) ?? [];
    assertShown("standard-flows.md", hint);
    for (const start of ["Failure: ", "Steps:", "Expected:", "Usual fix:"])
      assertShown("standard-flows.md", new RegExp(`${start}.*`).exec(red.output)?.[0] ?? "");
    const { code, output } = await runFlows("overpaid deposit", {
      ...options,
      adapter: [...adapter, accept(entry)],
    });
    assert.match(
      output,
      /survived 1 failover.*# known failure: overpaid deposit: USERS_LOSE 5000/s,
    );
    assert.equal(code, 0);
  });

  for (const [entry, code] of [
    ["withdrawal: crash in-flight", 0],
    ["crash", 0],
    ["withdrawal: kill in-flight", 1],
    ["failed withdrawal: crash", 1],
  ] as const) {
    test(`exit with ${code} after "crash in-flight" if "${entry}" is known`, async () => {
      const adapter = [impatient("crash in-flight"), accept(entry)];
      const result = await runFlows("withdrawal", { wallet: [forgetsWithdrawals], adapter });
      assert.equal(result.code, code, result.output);
    });
  }

  for (const [file, moment] of [
    ["flows.test.mjs", /✔ withdrawal/],
    ["wallet.test.mjs", /sweep 1\//],
  ] as const) {
    test(`leave nothing behind after Ctrl-C in ${file}`, async () => {
      await using started = startExample([file]);
      await started.example.line(moment);
      // The wallet shares the example's standard error, so this also waits for the wallet's exit.
      const { code, signal } = await started.example.kill("SIGINT");
      assert.ok(code === 130 || signal === "SIGINT", started.example.output);
      assert.deepEqual(started.listTemporaryFiles(), []);
    });
  }
});

test("the sweep fails as the guide shows if the wallet trusts its payment call", async () => {
  const { code, output } = await runExample(["wallet.test.mjs"], { wallet: [trustsItsCall] });
  for (const start of ["Your app did not", "lnd:", "App saw", "Usual fix", "To replay"])
    assertShown("standard-flows.md", new RegExp(`${start}.*`).exec(output)?.[0] ?? "");
  assert.equal(code, 1);
});

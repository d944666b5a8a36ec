// The edges of the standard flows' verdict: what a setting may excuse, and what a correct app may do.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { accept, type Edit, runFlows, startExample, sweepWith } from "./copy-example.ts";

const impatient = sweepWith('patience: "4s", only: "kill in-flight"');

describe("the standard flows", { concurrency: 2 }, () => {
  test("refuse a setting that they do not know", async () => {
    const { code, output } = await runFlows("transfer", { adapter: [["feeSats:", "feeSat:"]] });
    assert.match(output, /settings.feeSat is not a setting. Did you mean feeSats/);
    assert.equal(code, 1);
  });

  const keepsTheExcess: Edit = ["Number(amt_msat)", "Math.min(amt_msat, 10_000_000)"];
  const mistakes: readonly [name: string, flow: string, Edit[], known: string[], RegExp][] = [
    [
      "only begins like a known one",
      "overpaid deposit",
      [keepsTheExcess],
      ["overpaid"],
      /the users lose 5000 sat/,
    ],
    [
      "gives the rest of a known loss to the wrong user",
      "overpaid deposit",
      [
        keepsTheExcess,
        [
          "return { sats: getBalance(user) / 1000,",
          "const total = Object.values(db.balances)[0] ?? 0;\nreturn { sats: total / 2000,",
        ],
      ],
      ["overpaid deposit: USERS_LOSE 5000"],
      /the wrong user has the money/,
    ],
    [
      "follows a known error",
      "withdrawal",
      [
        ["  return {};\n}", '  throw new Error("Paid, with a remark.");\n}'],
        ["feeLimitMsat - Number(fee_msat)", "feeLimitMsat"],
      ],
      ["withdrawal: Paid, with a remark."],
      /the app loses 5.5 sat/,
    ],
    [
      "comes from not reserving the routing fee",
      "two withdrawals at once",
      [
        ["getBalance(user) < msat + feeLimitMsat", "getBalance(user) < msat"],
        ["book(user, -msat - feeLimitMsat)", "book(user, -msat)"],
        ["feeLimitMsat - Number(fee_msat)", "-Number(fee_msat)"],
      ],
      [],
      /a user is overdrawn/,
    ],
    [
      "comes from reserving nothing",
      "two withdrawals at once",
      [
        ["book(user, -msat - feeLimitMsat)", "save()"],
        ["feeLimitMsat - Number(fee_msat)", "-msat - Number(fee_msat)"],
      ],
      [],
      /a user is overdrawn/,
    ],
    [
      "comes from booking old withdrawals again at each start",
      "same invoice twice|restart",
      [["db.withdrawals[hash].isPending = false;", ""]],
      [],
      /knownFailures: "same invoice twice: CHANGED_LATER"/,
    ],
    [
      "comes from keeping no balance on disk",
      "restart",
      [["existsSync(WALLET_FILE)", "false"]],
      [],
      /knownFailures: "restart: USERS_LOSE 10000"/,
    ],
  ];
  for (const [name, flow, wallet, known, verdict] of mistakes) {
    test(`report a failure that ${name}`, async () => {
      const adapter = known.length > 0 ? [impatient, accept(...known)] : [impatient];
      const { code, output } = await runFlows(flow, { wallet, adapter });
      assert.match(output, verdict);
      assert.equal(code, 1, output);
    });
  }

  test("do not offer to accept an error that leaves the books unchecked", async () => {
    const { code, output } = await runFlows("overpaid deposit", {
      wallet: [["const routes =", "process.exit(1);\nconst routes ="]],
      adapter: [accept("The app exited while it was starting.")],
    });
    assert.doesNotMatch(output, /To accept this/);
    assert.equal(code, 1, output);
  });

  test("pass a wallet that returns a part of its fee later", async () => {
    const returnsLater: Edit = [
      "book(user, feeLimitMsat - Number(fee_msat));",
      "book(user, 0); globalThis.returnRest = () => book(user, feeLimitMsat - Number(fee_msat));",
    ];
    const atNextDeposit: Edit = [
      "void finishDeposit(hash);",
      "void finishDeposit(hash); globalThis.returnRest?.(); globalThis.returnRest = undefined;",
    ];
    const { code, output } = await runFlows("same invoice twice|own invoice twice", {
      wallet: [returnsLater, atNextDeposit],
      adapter: [["feeSats: 0", "feeSats: 50"]],
    });
    assert.equal(code, 0, output);
  });

  // On Ctrl-C, `node --test` sends SIGTERM to the process of each file.
  for (const [file, moment] of [
    ["flows.test.mjs", /✔ withdrawal/],
    ["wallet.test.mjs", /sweep 1\//],
  ] as const) {
    test(`leave nothing behind after SIGTERM in ${file}`, async () => {
      await using started = startExample([file]);
      await started.example.line(moment);
      // The wallet shares the example's standard error, so this also waits for the wallet's exit.
      const { code, signal } = await started.example.kill("SIGTERM");
      assert.ok(code === 143 || signal === "SIGTERM", started.example.output);
      assert.deepEqual(started.listTemporaryFiles(), []);
    });
  }

  test("pass an adapter that waits while the app is down", async () => {
    const waitsForApp: Edit = [
      "async function post(path, body) {",
      `async function post(path, body) {
        if (app.killed) await new Promise(() => {});`,
    ];
    const { code, output } = await runFlows("restart", {
      adapter: [waitsForApp],
    });
    assert.equal(code, 0, output);
  });
});

// The standard flows on a wallet whose bug needs concurrency, a boundary or an exact fee, and on correct ones with limits.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { poll } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { root } from "../tidy/source-files.ts";
import { type Edit, runFlows, startExample, sweepWith } from "./copy-example.ts";

const guide = readFileSync(join(root, "docs/guides/standard-flows.md"), "utf8");
const impatient = (only: string) => sweepWith(`patience: "4s", only: "${only}"`);
const inWithdraw = (code: string): Edit => [
  "  if (getBalance(user) <",
  `  ${code}\n  if (getBalance(user) <`,
];
const declaresFee: Edit = ["feeSats: 0,", /^feeSats: .*\n.*/m.exec(guide)?.[0] ?? ""];
const chargesFee = (condition: string): Edit[] => [
  ["msat + feeLimitMsat) throw", "1.01 * msat + 1000 + feeLimitMsat) throw"],
  [
    "feeLimitMsat - Number(fee_msat)",
    `feeLimitMsat - fee_msat - (${condition} ? 1000 * Math.ceil(msat / 1e5) : 0)`,
  ],
];

const offersList: Edit = ["    balance:", '    list: () => post("/list", { user }),\n    balance:'];
const servesList = (code: string): Edit => [
  "const routes = new Map([",
  `const routes = new Map([["/list", ({ user }) => Object.values(db.withdrawals).filter((each) => each.user === user).map((each) => ${code})],`,
];

interface Mistake {
  readonly flow: string;
  readonly only?: string;
  readonly wallet: readonly Edit[];
  readonly adapter?: readonly Edit[];
  readonly verdict: RegExp;
}

const mistakes: Record<string, Mistake> = {
  "credits a deposit to each of two requests": {
    flow: "deposit to a funded account",
    wallet: [
      ["  void finishDeposit(hash);\n", ""],
      [
        "function balance({ user }) {",
        `async function balance({ user }) {
          for (const [hash, entry] of Object.entries(db.deposits)) {
            if (entry.user !== user || !entry.isPending) continue;
            const { state, amt_paid_msat } = await readInvoice(hash);
            if (state !== "SETTLED") continue;
            entry.isPending = false;
            book(user, Number(amt_paid_msat));
          }`,
      ],
    ],
    verdict: /the app loses 1\d000 sat.*Usual fix: +Book each payment once/s,
  },
  "keeps the fee reserve once its user has listed a pending withdrawal": {
    flow: "held withdrawal that succeeds",
    wallet: [
      servesList("(each.wasListed = true)"),
      [
        "feeLimitMsat - Number(fee_msat)",
        "db.withdrawals[hash].wasListed ? 0 : feeLimitMsat - fee_msat",
      ],
    ],
    adapter: [offersList],
    verdict: /the users lose 44.5 sat.*Usual fix: +Return the unused part/s,
  },
  "resumes only one withdrawal after a crash": {
    flow: "withdrawal",
    only: "crash in-flight",
    wallet: [
      [
        "for (const hash in db.withdrawals)\n",
        "for (const hash of Object.keys(db.withdrawals).slice(-1))\n",
      ],
    ],
    verdict: /did not survive the fault "crash in-flight".*the (third|fourth) user has/s,
  },
  "keeps its reserves only in memory": {
    flow: "withdrawal",
    only: "crash in-flight",
    wallet: [
      [
        "getBalance(user) < msat + feeLimitMsat",
        "getBalance(user) + forgotten(user) < msat + feeLimitMsat",
      ],
      [
        "const routes =",
        `const resumed = Object.values(db.withdrawals);
        const forgotten = (user) => resumed.filter((each) => each.user === user && each.isPending).reduce((sum, each) => sum + each.msat + feeLimitMsat, 0);
        const routes =`,
      ],
    ],
    verdict: /a user is overdrawn: your app sent \d+ sat for the fourth user/,
  },
  "allows a larger routing fee than it has checked the balance for": {
    flow: "largest withdrawal from a small balance",
    wallet: [["getBalance(user) < msat + feeLimitMsat", "getBalance(user) < 1.01 * msat"]],
    verdict: /overdrawn: the first user has -49 sat.*withdraws 99 sat .* routing fee of 50\n/s,
  },
  "checks the balance before a call of lnd, and reserves after it": {
    flow: "two transfers at once",
    wallet: [
      ["  db.withdrawals[hash] = {", "  await readInvoice(hash);\n  db.withdrawals[hash] = {"],
      // As on a busy machine, the second of two requests falls behind.
      ["const routes =", "let requests = 0;\nconst routes ="],
      ["const routes =", 'import { createRealClock } from "leaderlab/clock";\nconst routes ='],
      inWithdraw("if (requests++ % 2) await createRealClock().sleep(25);"),
    ],
    verdict: /overdrawn: the first user has -2000 sat/,
  },
  "reads the payee's balance before a call of lnd, and writes it afterwards": {
    flow: "two transfers at once",
    wallet: [
      ["?.user;\n", "?.user;\n  const before = getBalance(payee);\n"],
      ["getBalance(payee) + msat", "before + msat"],
    ],
    verdict: /the users lose 2000 sat: the second user has 6000 sat, expected 8000/,
  },
  "cancels its own invoice before it checks the payer's funds": {
    flow: "transfer from an empty account",
    wallet: [inWithdraw("if (db.deposits[hash]) await cancelOwn(invoice, hash);")],
    verdict: /"transfer from an empty account: DEPOSIT_CANCELED"/,
  },
  "pays its own invoice in its books, and leaves it open": {
    flow: "own invoice, then paid from outside",
    wallet: [
      [
        "  const payment_hash =",
        '  db.deposits[hash].user = "nobody";\n  return { status: "SUCCEEDED", fee_msat: 0 };\n  const payment_hash =',
      ],
    ],
    verdict: /the users lose 3000 sat.*Usual fix: +Call CancelInvoice before/s,
  },
  "forgets the fee that its adapter states": {
    flow: "same invoice twice",
    wallet: [...chargesFee("false"), ["feeLimitMsat - fee_msat", "feeLimitMsat - 6000"]],
    adapter: [declaresFee],
    verdict: /the app loses 29.5 sat.*Usual fix: +Charge the fee that settings.feeSats declares/s,
  },
  "drops a deposit after an expiry of its own choice": {
    flow: "deposit that is paid and expires while the app is down",
    wallet: [
      ["expiry: expirySeconds,", "expiry: 5,"],
      [
        "payment_request, isPending",
        "payment_request, endMs: performance.timeOrigin + performance.now() + 5000, isPending",
      ],
      [
        "if (db.deposits[hash].isPending)",
        "if (db.deposits[hash].isPending && db.deposits[hash].endMs > performance.timeOrigin)",
      ],
    ],
    verdict: /the users lose 10000 sat/,
  },
};

const countPending = (filter: string) =>
  `Object.values(db.withdrawals).filter((each) => each.isPending && ${filter}).length`;

const correctWallets: Record<string, Pick<Mistake, "wallet" | "adapter" | "verdict">> = {
  "charges the fee that its adapter states": {
    wallet: chargesFee("!payee"),
    adapter: [declaresFee],
    verdict: /ℹ pass 4\n/,
  },
  "charges a percentage within its declared limit": {
    wallet: chargesFee("!payee"),
    adapter: [["feeSats: 0", "feeSats: 30"]],
    verdict: /ℹ pass 4\n/,
  },
  "allows each user one pending withdrawal": {
    wallet: [inWithdraw(`if (${countPending("each.user === user")}) throw new Error("Busy.");`)],
    verdict: /2 of the 4 other payments/,
  },
  "sends one payment at a time": {
    wallet: [inWithdraw(`if (${countPending("true")}) throw new Error("Busy.");`)],
    verdict: /0 of the 4 other payments/,
  },
};

describe("the standard flows", { concurrency: 2 }, () => {
  for (const [name, mistake] of Object.entries(mistakes)) {
    test(`catch a wallet that ${name}`, async () => {
      const { flow, only = "kill", wallet, adapter = [], verdict } = mistake;
      const { code, output } = await runFlows(flow, {
        wallet,
        adapter: [...adapter, impatient(only)],
      });
      assert.match(output, verdict);
      assert.equal(code, 1);
    });
  }

  for (const [name, { wallet, adapter = [], verdict }] of Object.entries(correctWallets)) {
    test(`pass a wallet that ${name}`, async () => {
      const flows = "withdrawal|transfer|two withdrawals at once|largest withdrawal";
      const oneFault = sweepWith('only: "crash in-flight"');
      const { code, output } = await runFlows(flows, { wallet, adapter: [...adapter, oneFault] });
      assert.match(output, verdict);
      assert.equal(code, 0, output);
    });
  }

  test("fail a run in which the app has refused everything, and pass none of its flows", async () => {
    const flows =
      "transfer|failed withdrawal|withdrawal from an empty account|two withdrawals at once";
    const { code, output } = await runFlows(flows, {
      wallet: [inWithdraw('throw new Error("401 Unauthorized");')],
    });
    assert.match(output, /﹣ transfer .*401 Unauthorized/);
    assert.match(output, /No flow has tested anything.* 0 passed, 0 failed, 4 skipped/);
    assert.equal(code, 1);
  });

  test("skip the retry of an app that refuses to send an invoice again", async () => {
    const { code, output } = await runFlows("retry after a failure", {
      wallet: [["delete db.withdrawals[hash];", "db.withdrawals[hash].isPending = false;"]],
    });
    assert.deepEqual([code, /﹣ retry after a failure .*refuses/.test(output)], [0, true], output);
  });

  test("let a user's own flow restart the app, set the fee and make a further request", async () => {
    const mine = `async run({ user, createInvoice, restartApp }) {
      await user.withdraw(await createInvoice(1000, { routingFeeSats: 7 }));
      await restartApp();
      console.log("seen", await user.balance(), (await user.list()).length);
    }`;
    const { code, output } = await runFlows("mine", {
      flows: [["flowContract()", `flowContract({ flows: { mine: { ${mine} } } })`]],
      wallet: [servesList("each.invoice")],
      adapter: [offersList],
    });
    assert.deepEqual([code, /seen 8993 1\n/.test(output)], [0, true], output);
  });

  test("let the test file's own handler of Ctrl-C finish", async () => {
    const handler = `process.once("SIGINT", () => process.once("beforeExit", () => console.log("cleaned up")));`;
    await using started = startExample(["flows.test.mjs"], {
      flows: [["after(stop);", `after(stop);\n${handler}`]],
    });
    await started.example.line(/✔ withdrawal/);
    await started.example.kill("SIGINT");
    assert.match(started.example.output, /cleaned up/);
    assert.deepEqual(started.listTemporaryFiles(), []);
  });

  // That is how Vitest ends a worker, and no signal reaches a test in Jest.
  test("end the app and remove the folders if their process is killed", async () => {
    await using started = startExample(["flows.test.mjs"], {
      adapter: [["    stdio:", "    detached: true,\n    stdio:"]],
    });
    await started.example.line(/✔ withdrawal/);
    // The wallet shares the example's standard error, so this also waits for the wallet's exit.
    await started.example.kill("SIGKILL");
    const isClean = () => started.listTemporaryFiles().length === 0;
    assert.ok(await poll(createRealClock(), isClean, { timeoutMs: 30_000 }));
  });
});

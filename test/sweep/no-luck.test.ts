// Wallets that a flow could pass by luck, or without having tested what they get wrong.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { type Edit, pause, runFlows, sweepWith } from "./copy-example.ts";

const impatient = (only = "kill") => sweepWith(`patience: "4s", only: "${only}"`);
const wrapWithdraw = (body: string): Edit[] => [
  [
    "async function withdraw({ user, invoice }) {",
    `const state = {};\nasync function withdraw(request) { const { user } = request; ${body} }\nasync function withdrawNow({ user, invoice }) {`,
  ],
];
/** The second of two simultaneous requests reaches the wallet late, as on a busy machine. */
const isLate = (ms: number) =>
  wrapWithdraw(`if (state[user]) await ${pause(ms)};
    state[user] = true;
    return withdrawNow(request).finally(() => delete state[user]);`);
const checksEarly: Edit[] = [
  ["  const decoded =", "  const before = getBalance(user);\n  const decoded ="],
  ["getBalance(user) < msat + feeLimitMsat", "before < msat + feeLimitMsat"],
];
/** At startup, the wallet finds its paid deposits in a list. */
const listsAtStart = (query: string, isPaged = false): Edit => [
  /^for \(const hash in db.deposits\).*/m,
  `for (let offset = 0; ; ) {
    const page = await lnd("/v1/invoices?${query}&index_offset=" + offset);
    for (const { r_hash } of page.invoices) {
      const hash = Buffer.from(r_hash, "base64").toString("hex");
      if (db.deposits[hash]?.isPending) void finishDeposit(hash);
    }
    offset = page.last_index_offset;
    if (${!isPaged} || page.invoices.length === 0) break;
  }`,
];
const creditsAfterFailure = wrapWithdraw(`await withdrawNow(request).catch((error) => {
    state[user] = true;
    throw error;
  });
  if (state[user]) book(user, 1000);
  return {};`);
const pageFlow = "deposit beyond the first page of a list";

const cases: Record<string, readonly [string, readonly Edit[], code: number, RegExp, string?]> = {
  "catch an overdraft although one request is a second late": [
    "two transfers at once",
    [...checksEarly, ...isLate(1000)],
    1,
    /a user is overdrawn: the first user has -2000 sat/,
  ],
  "skip a race whose second request comes after the hold has ended": [
    "withdrawal and transfer at once",
    [...checksEarly, ...isLate(8000)],
    0,
    /﹣ withdrawal and transfer at once .*did not see the requests overlap/,
  ],
  "pass a race whose second request is refused while the first is held": [
    "two transfers at once",
    wrapWithdraw(`if (state[user]) throw new Error("Busy.");
      state[user] = true;
      return withdrawNow(request).finally(() => delete state[user]);`),
    0,
    /✔ two transfers at once/,
  ],
  "catch a failed payment that locks its account": [
    "failed withdrawal",
    wrapWithdraw(`if (state[user]) throw new Error("Busy.");
      state[user] = getBalance(user) === 10_000_000;
      await withdrawNow(request);
      delete state[user];
      return {};`),
    1,
    /a user can no longer withdraw: .*has 10000 sat.*Busy.*"failed withdrawal: FUNDS_LOCKED"/s,
  ],
  "catch a crash that locks an account": [
    "withdrawal",
    wrapWithdraw(`if (db.balances[user + " is busy"]) throw new Error("Busy.");
      db.balances[user + " is busy"] = 1;
      return withdrawNow(request).finally(() => (delete db.balances[user + " is busy"], save()));`),
    1,
    /After "crash in-flight", a user can no longer withdraw/,
    "crash in-flight",
  ],
  "catch a broken call that locks an account until the next crash": [
    "withdrawal",
    wrapWithdraw(`if (state[user]) throw new Error("Busy.");
      state[user] = true;
      await withdrawNow(request).catch((error) => {
        if (!error.code && !error.grpcCode) delete state[user];
        throw error;
      });
      delete state[user];
      return {};`),
    1,
    /After "kill lost:DecodePayReq", a user can no longer withdraw/,
    "lost:DecodePayReq",
  ],
  "catch wrong books after the withdrawal that follows a failed one": [
    "failed withdrawal",
    creditsAfterFailure,
    1,
    /"failed withdrawal: APP_LOSES 1"/,
  ],
  "name the fault after which the next withdrawal is booked wrongly": [
    "withdrawal",
    creditsAfterFailure,
    1,
    /After "kill lost:DecodePayReq", the app loses 1 sat(?!.*Usual fix)/s,
    "lost:DecodePayReq",
  ],
  "catch two withdrawals that overdraw although one is late": [
    "two withdrawals at once",
    [...checksEarly, ...isLate(1500)],
    1,
    /a user is overdrawn/,
  ],
  "catch a transfer by name that spends what a payment has not reserved": [
    "withdrawal and transfer by name at once",
    [
      ["book(user, -msat - feeLimitMsat)", "save()"],
      ["feeLimitMsat - Number(fee_msat)", "-msat - Number(fee_msat)"],
    ],
    1,
    /a user is overdrawn/,
  ],
  "catch a wallet that reads only the newest page": [
    pageFlow,
    [listsAtStart("reversed=true&num_max_invoices=200")],
    1,
    /the users lose 3000 sat.*Usual fix: +Read every page/s,
  ],
  "pass a wallet that reads every page": [
    pageFlow,
    [listsAtStart("", true)],
    0,
    /✔ deposit beyond/,
  ],
  "say that a page was too large to test": [
    `restart|${pageFlow}`,
    [listsAtStart("num_max_invoices=5000")],
    0,
    /Not tested: whether your app reads every page of ListInvoices/,
  ],
  "catch a link that is used up only after its payment": [
    "withdrawal link twice at once",
    [
      [/ {2}delete db.links.*/, ""],
      [
        '  return { status: "OK" };',
        '  delete db.links["link " + k1];\n  return { status: "OK" };',
      ],
    ],
    1,
    /the app has paid too much: a link for 3000 sat has paid 6000/,
  ],
  "catch a transfer by name of a negative amount": [
    "transfer by name of a negative amount",
    [[" || sats <= 0", ""]],
    1,
    /the wrong user has the money: the first user has 13000 sat/,
  ],
  "name a balance that fails in the last check": [
    "withdrawal",
    [
      [
        "  const reviewMsat =",
        '  if (getBalance(user) === 6_994_500) throw new Error("no such account");\n  const reviewMsat =',
      ],
    ],
    1,
    /a step failed: the first user's request balance: no such account/,
  ],
};

describe("the standard flows", { concurrency: 2 }, () => {
  for (const [name, [flow, wallet, exitCode, verdict, fault]] of Object.entries(cases)) {
    test(name, async () => {
      const adapter: Edit[] = [impatient(fault), ["skip: []", 'skip: ["other payments"]']];
      const { code, output } = await runFlows(flow, { wallet, adapter });
      assert.match(output, verdict);
      assert.equal(code, exitCode, output);
    });
  }
});

// The standard flows on wallets that follow lnd's stream of invoices, instead of polling.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { type Edit, pause, runExample, runFlows, sweepWith } from "./copy-example.ts";

/** Makes the sample wallet credit deposits from the stream, and exit when that ends. */
const followStream = (condition: string): Edit[] => [
  ["  void finishDeposit(hash);\n  return", "  return"],
  [
    "const routes =",
    `const { createInterface } = await import("node:readline");
    function credit({ r_hash, state, amt_paid_msat, settle_index }) {
      const entry = db.deposits[Buffer.from(r_hash, "base64").toString("hex")];
      if (state !== "SETTLED" || !entry?.isPending || !(${condition})) return;
      db.settleIndex = Math.max(db.settleIndex ?? 0, settle_index);
      entry.isPending = false;
      book(entry.user, Number(amt_paid_msat));
    }
    request(\`\${LND_REST_URL}/v1/invoices/subscribe?settle_index=\${db.settleIndex ?? 0}\`, connection)
      .on("response", (stream) => createInterface(stream.on("error", () => {}))
        .on("error", () => {})
        .on("line", (line) => JSON.parse(line).result && credit(JSON.parse(line).result)))
      .on("error", () => {})
      .on("close", () => process.exit(1))
      .end();
    const routes =`,
  ],
  [/^for \(const hash in db.deposits\).*/m, ""],
];

const partialFlow = "deposit that is collected in part, then paid by another user";

describe("the standard flows", { concurrency: 2 }, () => {
  test("catch a wallet that skips a settle index below its last one", async () => {
    const { code, output } = await runFlows("deposits while the app is down", {
      wallet: followStream("settle_index > (db.settleIndex ?? 0)"),
      adapter: [sweepWith('patience: "4s"')],
    });
    assert.match(
      output,
      /the users lose 6000 sat.*from settle_index [1-9]\..*Usual fix: After each/s,
    );
    assert.equal(code, 1, output);
  });

  test("catch a wallet that never looks up what the stream leaves out", async () => {
    const { code, output } = await runFlows(partialFlow, {
      wallet: followStream("true"),
      adapter: [sweepWith('patience: "4s"')],
    });
    assert.match(output, /the users lose 3000 sat.*only a lookup finds that/s);
    assert.equal(code, 1, output);
  });

  test("pass a wallet that exits with its stream, and wait out no patience for it", async () => {
    // Waiting for this patience even once would exceed the test's own timeout.
    const { code, output } = await runExample(["flows.test.mjs"], {
      wallet: followStream("true"),
      adapter: [sweepWith('patience: "1h"'), ["skip: []", `skip: ["${partialFlow}"]`]],
    });
    assert.match(output, /kill in-flight\n.*passed, after your app had exited and was restarted/);
    assert.doesNotMatch(output, /check failed|(?<!confirms )\blate\b/);
    assert.equal(code, 0, output);
  });

  test("catch a refund after a payment call's error, although the wallet exits with its stream", async () => {
    const refunds: Edit = [
      "payment = await send(withdrawal.invoice);",
      `payment = await send(withdrawal.invoice).catch(async () => ${pause(500, '{ status: "FAILED" }')});`,
    ];
    const { code, output } = await runFlows("withdrawal", {
      wallet: [...followStream("true"), refunds],
      adapter: [sweepWith('patience: "4s", only: "abort"')],
    });
    assert.match(
      output,
      /App saw: +SubscribeInvoices .*is still running; SendPaymentV2 failed with UNAVAILABLE/,
    );
    assert.match(output, /the app loses 3005.5 sat.*Usual fix: An error of the payment call/s);
    assert.equal(code, 1, output);
  });
});

// The quick part of the standard flows, for the gate. standard-flows.test.ts has the rest.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { runExample, runFlows, sweepWith } from "./copy-example.ts";

describe("the standard flows", { concurrency: true }, () => {
  test("pass the sample wallet without faults", async () => {
    const { code, output } = await runExample(["flows.test.mjs"], {
      adapter: [sweepWith('patience: "1m"')],
      env: { SWEEP: "none" },
    });
    assert.equal(code, 0, output);
    assert.match(output, /Flows: 62 passed, 0 failed, 12 skipped because/);
  });

  test("catch a wallet that forgets its withdrawals in a crash", async () => {
    const { code, output } = await runFlows("withdrawal", {
      wallet: [["void finishWithdrawal(hash, true)", ""]],
      adapter: [sweepWith('only: "crash in-flight", patience: "4s"')],
    });
    assert.match(output, /did not survive the fault "crash in-flight".*the users lose 44.5 sat/s);
    assert.equal(code, 1);
  });
});

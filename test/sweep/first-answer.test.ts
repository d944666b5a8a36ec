// The quick part of the standard flows, for the gate. standard-flows.test.ts has the rest.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { runExample, runFlows, sweepWith } from "./copy-example.ts";

describe("the standard flows", { concurrency: true }, () => {
  test("pass the sample wallet without faults", async () => {
    const args = ["--test-name-pattern=^without faults$", "flows.test.mjs"];
    const { code, output } = await runExample(args, { adapter: [sweepWith('patience: "1m"')] });
    assert.equal(code, 0, output);
    assert.match(output, /ℹ pass 20\n/);
  });

  test("catch a wallet that books its old withdrawals again after a crash", async () => {
    const { code, output } = await runFlows("withdrawal", {
      wallet: [["db.withdrawals[hash].isPending = false;", ""]],
      adapter: [sweepWith('only: "crash lost:DecodePayReq", patience: "5s"')],
    });
    assert.match(
      output,
      /did not survive the fault "crash lost:DecodePayReq".*a balance changed later/s,
    );
    assert.equal(code, 1);
  });
});

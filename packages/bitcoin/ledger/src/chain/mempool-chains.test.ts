import assert from "node:assert/strict";
import { test } from "node:test";
import { Ledger } from "../ledger.ts";
import { buildUnsigned } from "./sign-inputs.ts";
import type { Transaction } from "./transaction.ts";

const script = `0014${"11".repeat(20)}`;

function spendFirstOutput({ txid, outputs }: Transaction): Transaction {
  const amount = (outputs[0]?.amount ?? 0n) - 200n;
  return buildUnsigned([{ txid, index: 0, sequence: 0 }], [{ amount, script }]);
}

test("each of the faucet's unconfirmed payments starts a chain of its own", () => {
  const ledger = new Ledger(() => 1_766_000_000_000);
  const { chain } = ledger;
  const deposits = Array.from({ length: 30 }, () => ledger.deposit(script, 100_000n));
  assert.equal(chain.relatives.withAncestors(deposits[29] as Transaction).length, 30);
  for (const deposit of [deposits[0], deposits[29]]) {
    let tip = deposit as Transaction;
    for (let length = 2; length <= 25; length++) {
      tip = spendFirstOutput(tip);
      assert.equal(chain.limits.findExceededLimit(tip), undefined);
      ledger.broadcast(tip);
    }
    assert.equal(
      chain.limits.findExceededLimit(spendFirstOutput(tip)),
      "too many unconfirmed ancestors [limit: 25]",
    );
  }
});

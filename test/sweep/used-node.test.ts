// The failover guide's steps and the sample wallet, on a node with a history and common settings.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "@leaderlab/lab";
import { leaderlab } from "../harness/leaderlab.ts";
import { readRefundSteps } from "../harness/refund-steps.ts";

test("the guide's check of a withdrawal finds a payment that is older than a page", async () => {
  await using lab = await startLab({ lndVersion: "0.21" });
  const { counterparty } = lab;
  const withdraw = async () => {
    const { invoice } = await counterparty.createInvoice({ satoshis: 1, payee: "alice" });
    return (await counterparty.pay(invoice, { from: "lnd" })).paymentHash;
  };
  const paid = await withdraw();
  for (let index = 0; index < 100; index++) await withdraw();
  const steps = readRefundSteps();
  const decide = async (hash: string) => {
    const connection = [`--rpcserver=${lab.grpcHost}`, `--tlscertpath=${lab.certPath}`];
    connection.push(`--macaroonpath=${lab.macaroonPath}`);
    await using lncli = leaderlab(["lncli", ...connection, ...steps.listArguments(hash)]);
    await lncli.ended;
    return steps.decide(lncli.output);
  };
  assert.deepEqual([await decide(paid), await decide("00".repeat(32))], ["Book", "Refund"]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Context } from "../context.ts";
import { Invoices } from "./invoices.ts";
import { Users } from "./users.ts";

/** Returns what a deposit has received, if the customer's call fails and the invoice then has these states. */
async function trackDeposit(isInterrupted: boolean, states: readonly string[]): Promise<number[]> {
  const remaining = [...states];
  const counterparty = {
    pay: () => Promise.reject(Object.assign(new Error("no reply"), { isInterrupted })),
    lookupInvoice: async () => ({ state: remaining.shift() }),
  };
  const invoices = new Invoices(new Users({ lab: { counterparty } } as unknown as Context));
  const invoice = invoices.record("lnbcrt1", { sats: 10_000, owner: 0 });
  await assert.rejects(invoices.send(invoice), /no reply/);
  const received: number[] = [];
  for (const _ of states) {
    await invoices.refresh();
    received.push(invoices.movements[0]?.sats ?? Number.NaN);
  }
  return received;
}

test("a customer's payment that a failover has interrupted counts once its invoice is settled", async () => {
  const received = await trackDeposit(true, ["unknown", "settled", "settled"]);
  assert.deepEqual(received, [0, 10_000, 10_000]);
});

test("a customer's payment that has failed never counts", async () => {
  assert.deepEqual(await trackDeposit(false, ["settled"]), [0]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { playPhase } from "./play-phase.ts";
import { scenarioSchema } from "./scenario.ts";

async function harmOf(step: object, more: object = {}) {
  const cluster = { nodes: 2, ttl: "12s", healthCheck: { interval: "10s" } };
  const scenario = scenarioSchema.parse({
    scenario: "a",
    title: "a",
    ...cluster,
    steps: [step],
    expect: [],
    ...more,
  });
  return (await playPhase({ scenario, seed: 1 }, 1, 4)).harm;
}

test("dry runs find the same outage as real invoices", async () => {
  const cut = { inject: { kind: "blackhole", link: "lnd-1:etcd" } };
  const [dry, real] = [await harmOf(cut), await harmOf(cut, { invoices: "2s" })];
  assert.ok(real.noInvoiceMs > 8000 && real.twoLeadersMs > 20_000);
  assert.ok(Math.abs(dry.noInvoiceMs - real.noInvoiceMs) < 500, JSON.stringify({ dry, real }));
});

test("an outage from which the cluster does not recover has no end", async () => {
  const { noInvoiceMs } = await harmOf({ kill: "lnd-1" }, { nodes: 1 });
  assert.equal(noInvoiceMs, Number.POSITIVE_INFINITY);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { DeliveryLog } from "./delivery-log.ts";

const paid = { memo: "", paymentRequest: "lnbcrt", htlcs: [], state: "SETTLED" } as const;
const payment = { hash: "p", destination: "peer", index: 1, valueMsat: "5000" };

/** Returns a function that starts the next run of one stored lab. */
function createLab() {
  const [clock, records] = [createVirtualClock(), new Map<string, unknown>()];
  const start = () => {
    const [log, stopping] = [new DeliveryLog("self", clock, records), new AbortController()];
    log.noteServing(stopping.signal);
    const pay = (hash: string) => log.noteInvoice({ ...paid, hash, settleIndex: 1 }, "lnd");
    const listUnsent = () => log.listUnsent().map(({ paymentHash }) => paymentHash);
    return { log, pay, listUnsent, stop: () => stopping.abort() };
  };
  return { start, records };
}

test("an invoice and a payment from before a restart are judged, and forgotten once sent", () => {
  const { start, records } = createLab();
  const first = start();
  first.log.claim("invoice", "i");
  first.log.claim("payment", "p");
  first.log.notePayment({ ...payment, status: "IN_FLIGHT" }, "lnd");
  const { log, pay, listUnsent } = start();
  assert.equal(log.unresolvedCount, 1);
  pay("i");
  log.notePayment({ ...payment, status: "SUCCEEDED" }, "lnd");
  assert.deepEqual([listUnsent(), log.report().foreignCount], [["i", "p"], 0]);
  log.noteReply("invoice", "i")?.();
  log.noteReply("payment", "p")?.();
  assert.deepEqual([listUnsent(), log.report().sentCount, records.size], [[], 2, 0]);
});

test("a miss outlasts a restart, unless the lab crashed while a reply with it was on its way", () => {
  for (const crashes of [false, true]) {
    const { start } = createLab();
    const first = start();
    for (const hash of ["unsent", "in a reply"]) {
      first.log.claim("invoice", hash);
      first.pay(hash);
    }
    first.log.noteReply("invoice", "in a reply");
    if (!crashes) first.stop();
    const { log, listUnsent } = start();
    assert.deepEqual(listUnsent(), crashes ? ["unsent"] : ["unsent", "in a reply"]);
    assert.match(log.listUnsent()[0]?.cause ?? "", /, before the lab restarted\./);
  }
});

test("a deposit to an address from before a restart is judged, unless it was sent then", () => {
  const { start } = createLab();
  const outputs = [{ address: "a", satoshis: 1 }];
  const [sent, unsent] = ["sent", "unsent"].map((txid) => ({
    ...{ txid, height: 1, outputs },
    raw: Buffer.from(txid),
  }));
  assert.ok(sent && unsent);
  const first = start().log.deposits;
  first.claim("a");
  first.noteChain(1, [sent]);
  first.noteReply("sent")?.();
  const { log, listUnsent } = start();
  log.deposits.noteChain(1, [sent, unsent]);
  log.deposits.noteWatching();
  assert.deepEqual([listUnsent(), log.report().sentCount], [["unsent"], 0]);
  log.deposits.noteChain(1, [sent]);
  assert.deepEqual(listUnsent(), [], "a deposit that has left the chain is not missed");
});

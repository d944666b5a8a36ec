import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeeds, includesDefaultSeeds } from "@leaderlab/clock/testing";
import { ln } from "../testing/memory-lab.ts";
import type { MemoryNode } from "../testing/memory-node.ts";
import { createHistory, playStep, type Step } from "../testing/random-history.ts";
import { RestartableLab } from "../testing/restartable-lab.ts";

const size = 3;
const seeds = getSeeds(2);

/** A resumed payment searches no route, so it fails with NO_ROUTE even if a balance is too low. */
function toReason({ failure_reason }: { readonly failure_reason: string }): string {
  return failure_reason.replace("INSUFFICIENT_BALANCE", "NO_ROUTE");
}

/** Reads what an app sees of a node, without txids and channel IDs, which are random. */
async function observe(node: MemoryNode) {
  const sorted = (rows: readonly (readonly unknown[])[]) => rows.map((row) => row.join(" ")).sort();
  const { channels } = await node.call(ln.ListChannels);
  const pending = await node.call(ln.PendingChannels);
  const { payments } = await node.call(ln.ListPayments, { include_incomplete: true });
  const { invoices } = await node.call(ln.ListInvoices);
  const { edges } = await node.call(ln.DescribeGraph, { include_unannounced: true });
  return {
    channels: sorted(
      channels.map((c) => [c.capacity, c.active, c.local_balance, c.pending_htlcs.length]),
    ),
    opening: pending.pending_open_channels.length,
    closing: [pending.waiting_close_channels.length, pending.pending_force_closing_channels.length],
    limbo: pending.total_limbo_balance,
    closed: sorted(
      (await node.call(ln.ClosedChannels)).channels.map((c) => [c.capacity, c.close_type]),
    ),
    wallet: (await node.call(ln.WalletBalance)).total_balance,
    payments: sorted(payments.map((p) => [p.value_sat, p.status, toReason(p), p.fee_msat])),
    invoices: sorted(invoices.map((i) => [i.value, i.state, i.amt_paid_sat])),
    graph: sorted(edges.map(({ capacity }) => [capacity])),
    forwards: (await node.call(ln.ForwardingHistory, { end_time: 2 ** 32 })).last_offset_index,
  };
}

/** Does to a running lab what a restart is meant to do, and nothing else. */
async function keepRunning(lab: RestartableLab): Promise<void> {
  // As in lnd, a peer that reconnects no longer takes a force-closed channel for active.
  for (const channel of lab.ledger.channels) {
    if (channel.closing?.peerView === "active") channel.edit(channel.closing).peerView = "inactive";
  }
  // Peers reconnect only if they have a channel.
  for (const { key } of lab.nodes) {
    const channels = lab.ledger.channelsOf(key).filter(({ status }) => status !== "closed");
    for (const peer of lab.ledger.peers.of(key))
      if (!channels.some((channel) => channel.has(peer))) lab.ledger.disconnect(key, peer);
  }
  await lab.startAll();
}

async function play(lab: RestartableLab, step: Step, restarts: boolean) {
  const isRestart = step.kind === "restart" || step.kind === "crash";
  const restart = () => (restarts ? lab.restart(step.kind === "crash") : keepRunning(lab));
  const result = await (isRestart ? restart() : playStep(lab, step));
  // A payer looks for a payee that has come back once a second.
  await lab.clock.advance(2000);
  // A change that a later save failed to notice would be missing after the next restart.
  lab.save();
  const running = lab.nodes.filter((node) => lab.isRunning(node));
  return { result, nodes: await Promise.all(running.map(observe)) };
}

async function compare(history: readonly Step[]) {
  await using kept = new RestartableLab(size);
  await using restarted = new RestartableLab(size);
  for (const lab of [kept, restarted]) await lab.startAll();
  let last: Awaited<ReturnType<typeof play>> | undefined;
  for (const step of history) {
    const played = history
      .slice(0, step.id + 1)
      .map(({ kind, from, to }) => `${kind} ${from}>${to}`);
    const expected = await play(kept, step, false);
    last = await play(restarted, step, true);
    try {
      assert.deepEqual(last, expected);
    } catch (cause) {
      throw new Error(`after ${played.join(", ")}: ${(cause as Error).message}`);
    }
  }
  return last?.nodes ?? assert.fail("the history is empty");
}

/** Builds a history in which node 0 acts on node 1, and `mine` mines six blocks. */
const script = (...kinds: readonly Step["kind"][]) =>
  kinds.map((kind, id) => ({ kind, id, from: 0, to: 1, choice: kind === "mine" ? 3 : 2 }));

test("a channel that is pending during a restart becomes active", async () => {
  const [node] = await compare(script("open", "restart", "mine"));
  assert.match(node?.channels[0] ?? "", /^500000 true/);
});

test("a cooperative close that waits for an HTLC continues after a restart", async () => {
  const steps = [
    "open",
    "mine",
    "hold",
    "close",
    "crash",
    "restart",
    "resolveHold",
    "mine",
  ] as const;
  const [node] = await compare(script(...steps));
  assert.deepEqual(node?.closed, ["500000 COOPERATIVE_CLOSE"]);
});

test("a stuck payment stays stuck across restarts, and can then be released", async () => {
  const stuck = script("open", "mine", "stick", "crash", "restart");
  const [payer, payee] = await compare(stuck);
  assert.match(`${payer?.payments} ${payee?.invoices}`, /^20002 IN_FLIGHT .* 20002 OPEN/);
  const [released] = await compare(script(...stuck.map(({ kind }) => kind), "release"));
  assert.match(`${released?.payments}`, /^20002 SUCCEEDED/);
});

for (const seed of seeds) {
  test(`a restarted lab equals one that kept running (LEADERLAB_SEED=${seed})`, async () => {
    const history = createHistory(seed, 40, size);
    const hasRestart = history.some(({ kind }) => kind === "restart" || kind === "crash");
    if (includesDefaultSeeds(seeds, 2)) assert.ok(hasRestart);
    await compare(history);
  });
}

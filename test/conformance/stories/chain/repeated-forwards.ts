import { pick } from "../bug-reports/shared.ts";
import type { Exchange } from "../exchange.ts";
import { resetMissionControl } from "../network/shared.ts";
import { htlcEvents, startPayment } from "../payments/shared.ts";
import { defineStory } from "../play-story.ts";
import type { ChannelRef, InvoiceRef, Story } from "../story.ts";
import { alice, at, b64, bob, carol, list, type NodeName, text } from "../values.ts";
import { failures, type Line, openLine } from "./line-network.ts";
import { mineEach } from "./steps.ts";

type Action = "RESUME" | "FAIL" | "SETTLE";

/** A payment from alice to a hold invoice of carol, which bob's interceptor has been offered. */
interface Forward {
  readonly name: string;
  readonly invoice: InvoiceRef;
  readonly payment: Exchange;
  readonly key: unknown;
}

const connectClient = (s: Story) => s.websocket(bob, "/v2/router/htlcinterceptor");

/** Records what the interceptor has received. lnd replays held HTLCs in any order. */
function takeOffers(s: Story, title: string, client: Exchange, count = 0): Promise<unknown> {
  const getId = (line: unknown) => Number(at(line, "result.incoming_circuit_key.htlc_id"));
  return s.take(title, client, {
    ...(count > 0 ? { count, seconds: 10 } : { seconds: 1 }),
    view: (lines) => lines.toSorted((a, b) => getId(a) - getId(b)),
    ignore: ["onion_blob"],
  });
}

async function answer(s: Story, client: Exchange, forward: Forward, action: Action): Promise<void> {
  const preimage = action === "SETTLE" ? b64(forward.invoice.preimage) : undefined;
  client.send({ incoming_circuit_key: forward.key, action, preimage });
  await s.pause(0.7);
}

async function startForward(s: Story, client: Exchange, name: string): Promise<Forward> {
  const invoice = await s.hold(name, carol, { value: 20_000 });
  const payment = startPayment(s, { payment_request: invoice.request, max_parts: 1 });
  await s.poll(() => client.lines.length > client.taken, 20);
  const key = at(client.lines[client.taken++], "result.incoming_circuit_key");
  return { name, invoice, payment, key };
}

/** Starts a forward, resumes it, and waits until carol holds it. */
async function passForward(s: Story, client: Exchange, name: string): Promise<Forward> {
  const forward = await startForward(s, client, name);
  await answer(s, client, forward, "RESUME");
  const isHeld = (invoice: unknown) => at(invoice, "state") === "ACCEPTED";
  await s.until(carol, `/v1/invoice/${forward.invoice.hash}`, isHeld);
  return forward;
}

async function settleInvoice(s: Story, { invoice }: Forward): Promise<void> {
  await s.ask(carol, "POST", "/v2/invoices/settle", { preimage: b64(invoice.preimage) });
  await s.pause(1);
}

async function reconnect(s: Story, peer: NodeName, channel: ChannelRef): Promise<void> {
  await s.ask(peer, "DELETE", `/v1/peers/${s.key.bob}`);
  await s.pause(1);
  await s.ask(peer, "POST", "/v1/peers", { addr: { pubkey: s.key.bob, host: s.host.bob } });
  await s.untilActive(channel, [peer, bob]);
}

/** Records the payer's and the payee's view of a payment. */
async function observeEnds(s: Story, title: string, forward: Forward): Promise<void> {
  await s.take(`${title}: payer`, forward.payment, { seconds: 0.3, ...failures });
  await s.get(`${title}: payee`, carol, `/v1/invoice/${forward.invoice.hash}`, { only: ["state"] });
}

/** Records bob's HTLC events, balances and forwarding history. */
async function observeForwarder(s: Story, title: string, events: Exchange): Promise<void> {
  await s.take(`${title}: events`, events, { seconds: 0.1, view: htlcEvents });
  await s.get(`${title}: channels`, bob, "/v1/channels", {
    view: (reply) =>
      list(reply, "channels")
        .toSorted((a, b) => text(a, "chan_id").localeCompare(text(b, "chan_id")))
        .map((channel) => [
          ...pick(channel, "chan_id total_satoshis_received total_satoshis_sent"),
          list(channel, "pending_htlcs").length,
        ]),
  });
  const history = { view: (reply: unknown) => list(reply, "forwarding_events").length };
  await s.post(`${title}: forwards`, bob, "/v1/switch", { end_time: 4_000_000_000 }, history);
}

async function reconnects(s: Story, { ab, bc }: Line): Promise<void> {
  const events = await s.subscribe(bob, "/v2/router/htlcevents");
  const observe = async (title: string, forward: Forward) => {
    await observeEnds(s, title, forward);
    await observeForwarder(s, title, events);
  };
  const repeat = async (name: string, action: Action | undefined, lateAction?: Action) => {
    const client = await connectClient(s);
    const forward = await passForward(s, client, name);
    await reconnect(s, alice, ab);
    await takeOffers(s, `${name}: offered again`, client, 1);
    if (action) await answer(s, client, forward, action);
    await observe(`${name}: answered`, forward);
    await settleInvoice(s, forward);
    await observe(`${name}: payee settled`, forward);
    if (lateAction) await answer(s, client, forward, lateAction);
    await takeOffers(s, `${name}: client`, client);
    client.close();
    await resetMissionControl(s);
  };
  await repeat("resume", "RESUME");
  await repeat("settle", "SETTLE");
  await repeat("no answer", undefined, "FAIL");
  await repeat("fail", "FAIL");

  let client = await connectClient(s);
  const held = await startForward(s, client, "held");
  const passed = await passForward(s, client, "passed");
  await reconnect(s, carol, bc);
  await takeOffers(s, "the outgoing peer reconnects", client);
  await reconnect(s, alice, ab);
  await takeOffers(s, "only the resumed one is offered again", client, 1);
  await reconnect(s, alice, ab);
  await takeOffers(s, "an unanswered repeat is not repeated", client);
  client.close();
  await s.pause(1);
  await reconnect(s, alice, ab);
  client = await connectClient(s);
  await takeOffers(s, "the next client", client);
  for (const forward of [held, passed]) {
    await settleInvoice(s, forward);
    await observe(`${forward.name} after the client left`, forward);
  }
  client.close();
  events.close();
}

async function forceClose(s: Story, { ab }: Line): Promise<void> {
  let client = await connectClient(s);
  const resumed = await passForward(s, client, "resume on chain");
  const failed = await passForward(s, client, "fail on chain");
  const settled = await passForward(s, client, "settle on chain");
  const ignored = await passForward(s, client, "no answer on chain");
  const held = await startForward(s, client, "held on chain");
  const forwards = [resumed, failed, settled, ignored, held];
  const observe = async (title: string) => {
    for (const forward of forwards) await observeEnds(s, `${title}, ${forward.name}`, forward);
  };
  s.open(alice, "DELETE", `/v1/channels/${ab.path}?force=true`);
  await s.pause(2);
  await takeOffers(s, "in the mempool", client);
  await mineEach(s, 6);
  await takeOffers(s, "when the close is final", client, forwards.length);
  for (const [forward, action] of [
    [resumed, "RESUME"],
    [failed, "FAIL"],
  ] as const) {
    await answer(s, client, forward, action);
    await takeOffers(s, `client after ${action}`, client);
    client = await connectClient(s);
    await takeOffers(s, `next client after ${action}`, client, forwards.length);
  }
  for (const forward of [settled, held]) await answer(s, client, forward, "SETTLE");
  await takeOffers(s, "client after SETTLE", client);
  await mineEach(s, 3);
  await observe("answered");
  for (const forward of [resumed, failed, settled, ignored]) await settleInvoice(s, forward);
  await mineEach(s, 3);
  await observe("payee settled");
  client.close();
  await s.pause(1);
  await takeOffers(s, "a client after the claims", await connectClient(s));
}

/** Forwards that lnd offers to its interceptor a second time, and what each answer does. */
export const repeatedForwardsStory = defineStory<Line>({
  flags: [],
  chapters: { network: openLine, reconnects, force_close: forceClose },
});

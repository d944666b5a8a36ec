import { at, b64, list, type NodeName } from "../../values.ts";
import type { Sequence } from "../sequence.ts";
import { lastMessage } from "../views.ts";
import { untilGossiped, untilQuiet } from "../waits.ts";
import { addInvoice, cancel, listInvoices, lookUp, settle } from "./invoices.ts";
import { generousLimits, listPayments, send, startHeld, track } from "./payments.ts";
import { unsubscribe } from "./streams.ts";

/** Makes a node dial its peers, because whether lnd does that at once depends on races. */
async function reconnect(q: Sequence, node: NodeName) {
  const { story } = q;
  const isActive = async () => {
    const channels = list(await story.ask(node, "GET", "/v1/channels"), "channels");
    return channels.every((channel) => at(channel, "active"));
  };
  await story.poll(isActive, 4);
  for (const channel of q.channels.filter(({ ends }) => ends.includes(node))) {
    for (const peer of channel.ends.filter((end) => end !== node)) {
      const addr = { pubkey: story.key[peer], host: story.host[peer] };
      await story.ask(node, "POST", "/v1/peers", { addr });
    }
    await story.untilActive(channel, channel.ends);
  }
  await story.pause(1);
}

/** Restarts a node, often while a payment is held, and uses the network while the node is down. */
export async function restart(q: Sequence) {
  const { dice, story } = q;
  const node = q.node();
  const held = dice.chance(0.7) ? await startHeld(q, q.node()) : undefined;
  const payment = q.payments.at(-1);
  const unpaid = await addInvoice(q, { payee: node, msat: 3_000_000, kind: "plain", terms: {} });
  await unsubscribe(q, node);
  // Real lnd sometimes exits before it has sent a stream's last message.
  for (const { stream } of q.payments) if (stream.node === node) stream.close();
  // lnd stores mission control's results once a second.
  await story.pause(1.2);
  await story.stop(node);
  const other = q.other(node);
  await q.get("ListChannels", other, "/v1/channels", { inactive_only: true });
  const request = { payment_request: unpaid?.request, ...generousLimits };
  if (dice.chance(0.5)) {
    const stream = story.open(other, "POST", "/v2/router/send", request);
    await story.poll(() => stream.ended, 20);
    await q.take("SendPaymentV2", stream, lastMessage);
  }
  if (held !== undefined && held.payee !== node && dice.chance(0.5))
    await q.post("SettleInvoice", held.payee, "/v2/invoices/settle", {
      preimage: b64(held.preimage),
    });
  if (dice.chance(0.4)) await story.mine(2);
  await story.start(node);
  await reconnect(q, node);
  await untilQuiet(q);
  await untilGossiped(q);
  await story.ask(other, "POST", "/v2/router/mc/reset", {});
  if (held !== undefined) {
    await lookUp(q, held);
    await track(q, payment);
    await dice.pick([settle, cancel])(q, held);
    await track(q, payment);
  }
  await send(q, other, request, unpaid);
  await dice.pick([listInvoices, listPayments])(q);
}

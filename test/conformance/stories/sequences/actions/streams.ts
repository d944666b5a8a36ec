import { at, type Fields, list, type NodeName, url64 } from "../../values.ts";
import type { Sequence, Subscription } from "../sequence.ts";
import { inAnyOrder, lastMessage } from "../views.ts";

const inOrder = (messages: readonly unknown[]) => messages;

/** Keeps the channels that a graph stream has mentioned. Batches and repeats depend on timing. */
function listChangedChannels(messages: readonly unknown[]) {
  const listIds = (key: string) => {
    const changes = messages.flatMap((message) => list(message, `result.${key}`));
    return { edges: [...new Set(changes.map((change) => at(change, "chan_id")))] };
  };
  return { updated: listIds("channel_updates"), closed: listIds("closed_chans") };
}

/** Keeps the types of channel events, except for the one that follows each batch of updates. */
function listEventTypes(messages: readonly unknown[]) {
  const types = messages.map((message) => at(message, "result.type"));
  return types.filter((type) => type !== "CHANNEL_UPDATE").sort();
}

/** Clears the label of each transaction, because lnd may store it before or after it sends the event. */
function withoutLabels(messages: readonly unknown[]) {
  return inAnyOrder(
    messages.map((item) => ({ ...(at(item, "result", item) as Fields), label: "" })),
  );
}

export async function subscribe(q: Sequence) {
  const { dice, story } = q;
  const invoice = dice.recent(q.invoices);
  const replay = dice.pick(["", "?add_index=1", "?settle_index=1", "?add_index=3&settle_index=2"]);
  const [method, path, view, node = q.node()] = dice.pick<
    readonly [string, string, Subscription["view"], (NodeName | undefined)?]
  >([
    ["SubscribeInvoices", `/v1/invoices/subscribe${replay}`, inOrder],
    ["SubscribeInvoices", "/v1/invoices/subscribe", inOrder],
    [
      "SubscribeSingleInvoice",
      `/v2/invoices/subscribe/${url64(invoice?.hash ?? "00")}`,
      inOrder,
      invoice?.payee,
    ],
    ["SubscribeHtlcEvents", "/v2/router/htlcevents", inAnyOrder],
    ["TrackPayments", "/v2/router/payments?no_inflight_updates=true", inAnyOrder],
    ["SubscribeChannelEvents", "/v1/channels/subscribe", listEventTypes],
    ["SubscribeTransactions", "/v1/transactions/subscribe", withoutLabels],
    ["SubscribeChannelGraph", "/v1/graph/subscribe", listChangedChannels],
  ]);
  const stream = await story.subscribe(node, path);
  q.subscriptions = [...q.subscriptions, { method, stream, view }];
}

/** Records what a subscription has received, or the outcome of a payment that was held. */
export async function readStream(q: Sequence) {
  const payment = q.payments.find(
    ({ stream }) => stream.ended && stream.taken < stream.lines.length,
  );
  if (payment !== undefined) return q.take("SendPaymentV2", payment.stream, lastMessage);
  const subscription = q.dice.recent(q.subscriptions);
  return subscription && q.take(subscription.method, subscription.stream, subscription.view);
}

/** Records and closes a node's subscriptions. */
export async function unsubscribe(q: Sequence, node: NodeName) {
  for (const { method, stream, view } of q.subscriptions) {
    if (stream.node !== node) continue;
    await q.take(method, stream, view);
    stream.close();
  }
  q.subscriptions = q.subscriptions.filter(({ stream }) => stream.node !== node);
}

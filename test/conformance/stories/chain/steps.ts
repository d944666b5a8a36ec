import type { ChannelRef, InvoiceRef, Story } from "../story.ts";
import {
  at,
  b64,
  type Fields,
  list,
  type NodeName,
  reverseHex,
  text,
  unb64,
  url64,
} from "../values.ts";

/** Connects two nodes without recording it. */
export async function connect(s: Story, from: NodeName, to: NodeName): Promise<void> {
  await s.ask(from, "POST", "/v1/peers", { addr: { pubkey: s.key[to], host: s.host[to] } });
  await s.until(to, "/v1/peers", (reply) =>
    list(reply, "peers").some((peer) => at(peer, "pub_key") === s.key[from]),
  );
  await s.pause(1);
}

/**
 * Opens and confirms a channel of 500,000 satoshis, of which 100,000 are pushed. If the release
 * refuses the commitment type, the channel gets the default one.
 */
export async function open(
  s: Story,
  name: string,
  from: NodeName,
  to: NodeName,
  fields: Fields = {},
): Promise<ChannelRef> {
  const order = {
    node_pubkey: b64(s.key[to]),
    local_funding_amount: 500_000,
    push_sat: 100_000,
    sat_per_vbyte: 2,
    ...fields,
  };
  let reply = await s.post(`open ${name}`, from, "/v1/channels", order);
  if (at(reply, "code") && "commitment_type" in order) {
    const { commitment_type: _refused, ...rest } = order;
    reply = await s.post(`open ${name} with the default type`, from, "/v1/channels", rest);
  }
  const channel = s.point(name, reply);
  await s.mine(1);
  await s.untilActive(channel, [from, to]);
  await s.untilKnown(channel, [from, to]);
  return channel;
}

/** Starts a close, records its first update and names its transaction. */
export async function close(s: Story, node: NodeName, channel: ChannelRef, query: string) {
  const stream = s.open(node, "DELETE", `/v1/channels/${channel.path}?${query}`);
  const updates = await s.take(`${node} closes ${channel.name}`, stream, { count: 1, seconds: 8 });
  s.name(
    `tx:close-${channel.name}`,
    reverseHex(unb64(text(updates, "0.result.close_pending.txid"))),
  );
  await s.pause(1.5);
  return stream;
}

/** Mines blocks one at a time, so that each sweep is published before the next block. */
export async function mineEach(s: Story, blocks: number): Promise<void> {
  for (let block = 0; block < blocks; block++) await s.mine(1);
  await s.pause(1);
}

/** Records the pending channels and pending sweeps of these nodes. */
export async function recordPending(
  s: Story,
  title: string,
  nodes: readonly NodeName[],
): Promise<void> {
  for (const node of nodes) {
    await s.get(`${title}: channels of ${node}`, node, "/v1/channels/pending");
    // In lnd, the block in which a sweep is first tried is a race, and the order of anchors is random.
    const ignore = ["broadcast_attempts", "deadline_height", "output_index"];
    await s.get(`${title}: sweeps of ${node}`, node, "/v2/wallet/sweeps/pending", { ignore });
  }
}

/** Records the last closed channel and the wallet balance of these nodes. */
export async function recordClosed(
  s: Story,
  title: string,
  nodes: readonly NodeName[],
): Promise<void> {
  for (const node of nodes) {
    await s.get(`${title}: closed at ${node}`, node, "/v1/channels/closed", {
      only: ["channels.-1"],
      ignore: ["output_index", "alias_scids"],
    });
    await s.get(`${title}: wallet of ${node}`, node, "/v1/balance/blockchain");
  }
}

/** Pays a new hold invoice, and waits until the payee has accepted it. */
export async function payHeld(
  s: Story,
  name: string,
  payer: NodeName,
  payee: NodeName,
  fields: Fields,
): Promise<InvoiceRef> {
  const invoice = await s.hold(name, payee, { cltv_expiry: 40, ...fields });
  const request = { payment_request: invoice.request, timeout_seconds: 3600, fee_limit_sat: 100 };
  s.open(payer, "POST", "/v2/router/send", request);
  await s.until(payee, `/v1/invoice/${invoice.hash}`, (reply) => at(reply, "state") === "ACCEPTED");
  await s.pause(1);
  return invoice;
}

/** Records a payment's status. */
export async function recordPayment(
  s: Story,
  title: string,
  payer: NodeName,
  { hash }: InvoiceRef,
): Promise<void> {
  const paths = ["status", "failure_reason"];
  await s.streamed(title, payer, "GET", `/v2/router/track/${url64(hash)}`, {
    count: 1,
    view: (lines) => paths.map((path) => at(lines, `0.result.${path}`)),
  });
}

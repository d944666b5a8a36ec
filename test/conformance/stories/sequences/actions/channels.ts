import {
  b64,
  type Fields,
  foreignAddress,
  list,
  type NodeName,
  nodeNames,
  reverseHex,
  text,
  unb64,
} from "../../values.ts";
import { type Sequence, type SequenceChannel, withQuery } from "../sequence.ts";
import { lastMessage } from "../views.ts";
import { mine, untilGossiped } from "../waits.ts";
import { addInvoice, cancel, lookUp, settle } from "./invoices.ts";
import { generousLimits, releaseHeld, send, startHeld, track } from "./payments.ts";
import { setPolicy } from "./routing.ts";
import { chooseAddress } from "./wallet.ts";

type Ends = SequenceChannel["ends"];

/** The CSV delay of every channel. It is short, so that a force close takes few blocks. */
export const csvDelay = 6;

export function viewLifecycle(q: Sequence, node = q.node()) {
  const [method, path] = q.dice.weighted([
    [4, ["PendingChannels", "/v1/channels/pending"]],
    [1, ["ClosedChannels", "/v1/channels/closed"]],
    [1, ["ListChannels", "/v1/channels"]],
    [1, ["ChannelBalance", "/v1/balance/channels"]],
    [1, ["WalletBalance", "/v1/balance/blockchain"]],
  ] as const);
  return q.get(method, node, path);
}

/** Mines these numbers of blocks, and looks at one end of a channel before each and at the end. */
async function mineAndWatch(q: Sequence, ends: Ends, blockCounts: readonly number[]) {
  await q.story.pause(1);
  for (const blocks of blockCounts) {
    await viewLifecycle(q, q.dice.pick(ends));
    await q.story.mine(blocks);
    await q.story.pause(0.5);
  }
  await viewLifecycle(q, q.dice.pick(ends));
}

/** Asks for a channel, and resolves with it unless that is refused. */
export async function requestChannel(q: Sequence, ends: Ends, fields: Fields) {
  const body = { node_pubkey: b64(q.story.key[ends[1]]), sat_per_vbyte: 2, ...fields };
  const point = await q.post("OpenChannelSync", ends[0], "/v1/channels", body);
  return point ? { ...q.story.point(q.newName(), point), ends } : undefined;
}

/** Waits until a confirmed channel can be used by every node that may know it. */
export async function adoptChannel(q: Sequence, channel: SequenceChannel, isPrivate: boolean) {
  await q.story.untilActive(channel, channel.ends);
  await q.story.untilKnown(channel, isPrivate ? channel.ends : nodeNames);
  q.channels = [...q.channels, channel];
  q.hasMovedFunds = true;
}

async function open(q: Sequence, ends: Ends, terms: Fields): Promise<SequenceChannel> {
  const { dice, story } = q;
  await story.fund(ends[0], 1_000_000 + story.height);
  const size = {
    local_funding_amount: dice.pick([300_000, 500_000, 800_000]),
    push_sat: dice.pick([0, 100_000, 140_000]),
  };
  const asked = await requestChannel(q, ends, { ...size, ...terms });
  const channel = asked ?? (await requestChannel(q, ends, size));
  if (channel === undefined)
    throw new Error(`${ends[0]} cannot open a channel in ${story.chapter}.`);
  await mineAndWatch(q, ends, [1, 5]);
  await adoptChannel(q, channel, asked !== undefined && "private" in terms);
  return channel;
}

function shuffle({ dice }: Sequence, [first, second]: Ends): Ends {
  return dice.chance(0.5) ? [first, second] : [second, first];
}

function reopen(q: Sequence, ends: Ends) {
  const { dice } = q;
  return open(q, shuffle(q, ends), {
    ...dice.some(0.2, {
      private: [true],
      min_htlc_msat: [1, 5000],
      remote_max_htlcs: [5, 30],
      remote_max_value_in_flight_msat: [80_000_000],
      remote_chan_reserve_sat: [354, 20_000],
      commitment_type: ["STATIC_REMOTE_KEY", "ANCHORS"],
      memo: ["inbound"],
    }),
    ...(dice.chance(0.2) && { base_fee: 7, fee_rate: 300, use_base_fee: true, use_fee_rate: true }),
  });
}

/** Starts a close, and resolves with its stream unless it is refused. */
async function requestClose(
  q: Sequence,
  channel: SequenceChannel,
  closer: NodeName,
  query: Fields,
) {
  const { story } = q;
  const path = withQuery(`/v1/channels/${channel.path}`, query);
  const stream = story.open(closer, "DELETE", path);
  await story.poll(() => stream.ended || stream.lines.length > 0, 20, 50);
  const txid = text(
    await q.take("CloseChannel", stream, lastMessage),
    "0.result.close_pending.txid",
  );
  if (txid === "") return undefined;
  story.name(`tx:close ${channel.name}`, reverseHex(unb64(txid)));
  q.channels = q.channels.filter((other) => other !== channel);
  return stream;
}

/** Closes a channel cooperatively, and returns whether it has closed. */
async function close(q: Sequence, channel: SequenceChannel): Promise<boolean> {
  const { dice } = q;
  await releaseHeld(q);
  const closer = dice.pick(channel.ends);
  // A P2SH address, or a fundee's rate far above the estimate, would make the two nodes disconnect,
  // and reconnect at an unpredictable time.
  const address = chooseAddress(q).replace(/^2.*/, foreignAddress);
  const rates = closer === channel.ends[0] ? [2, 10, 30] : [2, 5];
  const stream = await requestClose(q, channel, closer, {
    ...dice.pick([{}, { sat_per_vbyte: dice.pick(rates) }, { target_conf: 6 }]),
    ...dice.some(0.2, { delivery_address: [address] }),
  });
  if (stream === undefined) return false;
  await mineAndWatch(q, channel.ends, [1, 5]);
  await q.take("CloseChannel", stream, lastMessage);
  return true;
}

export async function replaceChannel(q: Sequence) {
  const channel = q.dice.pick(q.channels);
  if (await close(q, channel)) await reopen(q, channel.ends);
}

/** Force closes a channel, often with an HTLC that is then resolved on chain, and replaces it. */
export async function forceClose(q: Sequence) {
  const { dice, story } = q;
  const channel = dice.pick(q.channels);
  await releaseHeld(q);
  const [payee, lastHop] = shuffle(q, channel.ends);
  const invoice = dice.chance(0.8) && (await startHeld(q, payee, { cltv_expiry: 40 }, lastHop));
  const payment = q.payments.at(-1);
  const stream = await requestClose(q, channel, dice.pick(channel.ends), { force: true });
  if (stream === undefined) return;
  await mineAndWatch(q, channel.ends, [1, 1, 1, 1, 1, 1]);
  if (invoice) await dice.pick([settle, settle, cancel])(q, invoice);
  await mineAndWatch(q, channel.ends, [1, 1, 1, 1, 1]);
  if (invoice) await track(q, payment);
  // An HTLC that was canceled has to expire. Blocks come singly wherever a sweep may be due.
  if (payment?.stream.ended === false) {
    await story.mine(29);
    for (let block = 0; block < 12; block++) await story.mine(1);
    await track(q, payment);
  }
  if (invoice) await lookUp(q, invoice);
  await q.take("CloseChannel", stream, lastMessage);
  for (const node of channel.ends) await q.get("PendingChannels", node, "/v1/channels/pending");
  await reopen(q, channel.ends);
}

/**
 * Opens a second channel between two nodes, pays over the pair, and closes one of them. lnd forwards
 * over a random channel among those that can carry an HTLC, so their policies share no amount.
 */
export async function useParallelChannels(q: Sequence) {
  const { dice } = q;
  const first = dice.pick(q.channels);
  const [forwarder, payee] = first.ends;
  const third = nodeNames.find((node) => !first.ends.includes(node)) as NodeName;
  const second = await open(q, first.ends, {});
  for (const [{ point }, min_htlc_msat, max_htlc_msat] of [
    [first, 5000, 50_000_000],
    [second, 50_000_001, 250_000_000],
  ] as const) {
    await setPolicy(q, forwarder, {
      chan_point: point,
      ...{ min_htlc_msat, min_htlc_msat_specified: true, max_htlc_msat },
      base_fee_msat: dice.pick([0, 2000]),
      time_lock_delta: dice.pick([40, 100]),
    });
  }
  const detour = q.channels.filter(({ ends }) => ends.includes(third) && ends.includes(forwarder));
  for (let count = 0; count < 4; count++) {
    const [payer, to] = dice.pick([[third, payee], [third, payee], first.ends, [payee, forwarder]]);
    const invoice = await addInvoice(q, {
      payee: to,
      msat: dice.pick([2e6, 5e7, 6e7]),
      kind: "plain",
      terms: {},
    });
    const outgoing_chan_ids = payer === third ? detour.map(({ id }) => id) : [];
    const body = { payment_request: invoice?.request, ...generousLimits, max_parts: 1 };
    await send(q, payer, { ...body, outgoing_chan_ids }, invoice);
  }
  await q.get("QueryRoutes", third, `/v1/graph/routes/${q.story.key[payee]}/60000`);
  const closing = dice.pick([first, second]);
  if (!(await close(q, closing))) await close(q, closing);
  await untilGossiped(q);
  await mine(q, 1);
}

/** Reduces ListChannels to what later steps depend on. */
export function listBalances(reply: unknown) {
  const summarize = (channel: unknown) =>
    `${text(channel, "local_balance")} ${text(channel, "remote_balance")} ${list(channel, "pending_htlcs").length}`;
  return list(reply, "channels").map(summarize).sort();
}

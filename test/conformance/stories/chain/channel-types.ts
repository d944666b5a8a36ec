import { defineStory } from "../play-story.ts";
import type { ChannelRef, Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  carol,
  type Fields,
  foreignAddress,
  type NodeName,
  sha256,
  text,
  unknownHash,
} from "../values.ts";
import {
  close,
  connect,
  mineEach,
  open,
  payHeld,
  recordClosed,
  recordPayment,
  recordPending,
} from "./steps.ts";
import { badWalletRequests, bumping, publishing, spending } from "./wallet.ts";

interface Shared {
  ab: ChannelRef;
  ac: ChannelRef;
}

async function setup(s: Story): Promise<void> {
  await s.fund(alice, 5_000_000);
  await s.fund(bob, 1_000_000, "TAPROOT_PUBKEY");
  await connect(s, alice, bob);
  await connect(s, alice, carol);
  await connect(s, bob, carol);
}

async function badChannelRequests(s: Story): Promise<void> {
  const order = { node_pubkey: b64(s.key.carol), local_funding_amount: 200_000 };
  const attempt = (title: string, fields: Fields) =>
    s.post(title, bob, "/v1/channels", { ...order, ...fields });
  await attempt("all of the wallet", { local_funding_amount: 1_000_000 });
  await attempt("into the reserve", { local_funding_amount: 995_000 });
  await attempt("fee above a fifth", { sat_per_vbyte: 2000 });
  await attempt("too few confirmations", { min_confs: 50 });
  await attempt("public taproot", { commitment_type: "SIMPLE_TAPROOT" });
  await attempt("public alias", { commitment_type: "ANCHORS", scid_alias: true });
  await attempt("zero conf without an acceptor", { commitment_type: "ANCHORS", zero_conf: true });
  await attempt("few htlcs", { remote_max_htlcs: 2 });
  await attempt("huge minimum htlc", { min_htlc_msat: 190_000_000 });
  await attempt("short local delay", { max_local_csv: 10 });
  await s.streamed("stream without key", bob, "POST", "/v1/channels/stream", {
    body: { local_funding_amount: 200_000 },
  });
  const batch = (
    title: string,
    channels: readonly Fields[],
    fields: Fields = { sat_per_vbyte: 2 },
  ) => s.post(title, bob, "/v1/channels/batch", { channels, ...fields });
  await batch("batch without key", [{ local_funding_amount: 200_000 }]);
  await batch("batch above the wallet", [{ ...order, local_funding_amount: 2_000_000 }]);
  await s.pause(1);
  await batch("batch twice to one peer", [order, order]);
  await s.pause(1);
  await batch("batch without fee", [order], {});
  await s.pause(1);
  await s.post("step without trigger", bob, "/v1/funding/step", {});
  await s.post("cancel unknown funding", bob, "/v1/funding/step", {
    shim_cancel: { pending_chan_id: b64(unknownHash) },
  });
  await s.delete(
    "abandon unknown channel",
    bob,
    `/v1/channels/abandon/${unknownHash}/0?i_know_what_i_am_doing=true`,
  );
  await s.get("pending", bob, "/v1/channels/pending");
  await s.get("wallet", bob, "/v1/balance/blockchain");
  await s.mine(1);
}

async function batch(s: Story, v: Shared): Promise<void> {
  const channels = [
    {
      node_pubkey: b64(s.key.bob),
      local_funding_amount: 600_000,
      push_sat: 200_000,
      memo: "batch",
    },
    {
      node_pubkey: b64(s.key.carol),
      local_funding_amount: 400_000,
      push_sat: 100_000,
      private: true,
    },
  ];
  const reply = await s.post("open", alice, "/v1/channels/batch", {
    channels,
    sat_per_vbyte: 3,
    label: "two at once",
  });
  v.ab = s.point("batch", at(reply, "pending_channels.0"));
  v.ac = { ...s.point("batch", at(reply, "pending_channels.1")), name: "batch-ac" };
  await s.pause(1);
  await s.get("pending", alice, "/v1/channels/pending");
  await s.get("transaction", alice, `/v2/wallet/tx?txid=${v.ab.txid}`, { ignore: ["outpoint"] });
  await s.get("wallet", alice, "/v1/balance/blockchain");
  await s.mine(1);
  await s.untilActive(v.ab, [alice, bob]);
  await s.untilActive(v.ac, [alice, carol]);
  await s.get("features", alice, "/v1/getinfo", { only: ["features"] });
  await s.get("channels", alice, "/v1/channels", { ignore: ["alias_scids", "peer_scid_alias"] });
  await s.get("channel of the fundee", bob, "/v1/channels", {
    ignore: ["alias_scids", "peer_scid_alias"],
  });
  await s.get("aliases", bob, "/v1/aliases/list", { ignore: ["aliases"] });
  await s.get("confirmed transaction", alice, `/v2/wallet/tx?txid=${v.ab.txid}`, {
    only: ["label"],
  });
}

/** With taproot channels enabled, lnd closes every channel by the rbf-coop-close protocol. */
async function replaceable(s: Story, v: Shared): Promise<void> {
  await closeReplaceably(s, "by the fundee", carol, v.ac, 3);
  await s.get("waiting at the fundee", carol, "/v1/channels/pending", { ignore: ["closing_txid"] });
  await s.get("waiting at the funder", alice, "/v1/channels/pending", { ignore: ["closing_txid"] });
  await closeReplaceably(s, "bumped", carol, v.ac, 9);
  await mineEach(s, 3);
  await recordClosed(s, "by the fundee", [alice, carol]);
  const stream = await closeReplaceably(s, "by the funder", alice, v.ab, 20);
  await mineEach(s, 3);
  await s.take("end of the stream", stream, { seconds: 4, close: true });
  await recordClosed(s, "by the funder", [alice, bob]);
}

/** Records only a node's own closing transaction. Whether the peer's is published first is a race. */
async function closeReplaceably(
  s: Story,
  title: string,
  node: NodeName,
  { path }: ChannelRef,
  rate: number,
) {
  const stream = s.open(node, "DELETE", `/v1/channels/${path}?sat_per_vbyte=${rate}`);
  const view = (lines: readonly unknown[]) =>
    lines.filter((line) => at(line, "result.close_pending.local_close_tx", true));
  await s.take(title, stream, { done: (lines) => view(lines).length > 0, view, seconds: 8 });
  await s.pause(1.5);
  return stream;
}

async function zeroConf(s: Story): Promise<void> {
  const acceptor = await s.websocket(bob, "/v1/channels/acceptor");
  const order = {
    node_pubkey: b64(s.key.bob),
    local_funding_amount: 300_000,
    private: true,
    zero_conf: true,
    scid_alias: true,
    commitment_type: "ANCHORS",
    sat_per_vbyte: 2,
  };
  const stream = s.open(alice, "POST", "/v1/channels/stream", order);
  const asked = await s.take("acceptor", acceptor, { count: 1 });
  acceptor.send({
    pending_chan_id: at(asked, "0.result.pending_chan_id"),
    accept: true,
    zero_conf: true,
  });
  const channel = s.point(
    "zero",
    at(await s.take("stream", stream, { count: 2 }), "0.result.chan_pending"),
  );
  acceptor.close();
  await s.untilActive(channel, [alice, bob]);
  const aliases = { ignore: ["chan_id", "alias_scids", "peer_scid_alias"] };
  await s.get("unconfirmed", alice, "/v1/channels", aliases);
  await s.get("nothing is pending", alice, "/v1/channels/pending");
  await s.pause(1);
  const { request } = await s.invoice("early", bob, { value: 5000 });
  await s.pay(
    "pay",
    alice,
    { payment_request: request },
    { view: (lines) => at(lines, "0.result.status") },
  );
  await mineEach(s, 6);
  await s.get("confirmed", bob, "/v1/channels", aliases);
  await closeReplaceably(s, "close", alice, channel, 4);
  await mineEach(s, 3);
  await s.get("closed", alice, "/v1/channels/closed", { only: ["channels.-1"], ...aliases });
}

async function taproot(s: Story): Promise<void> {
  const type = { private: true, commitment_type: "SIMPLE_TAPROOT", remote_csv_delay: 8 };
  const aliases = { ignore: ["alias_scids", "peer_scid_alias"] };
  const first = await open(s, "taproot", alice, bob, type);
  await s.get("channel", alice, "/v1/channels", aliases);
  await closeReplaceably(s, "cooperative", bob, first, 6);
  await mineEach(s, 3);
  await recordClosed(s, "cooperative", [alice]);
  const second = await open(s, "final", alice, bob, { ...type, commitment_type: "TAPROOT" });
  const held = await payHeld(s, "taproot", alice, bob, { value: 30_000 });
  await s.get("with an htlc", bob, "/v1/channels", aliases);
  await close(s, bob, second, "force=true");
  await s.post("bump", bob, "/v2/wallet/BumpForceCloseFee", {
    chan_point: second.point,
    budget: 5000,
    starting_feerate: 10,
    immediate: true,
  });
  await s.pause(1.5);
  await s.get("wallet after the bump", bob, "/v1/balance/blockchain");
  await mineEach(s, 5);
  await recordPending(s, "forced", [alice, bob]);
  await s.post("settle", bob, "/v2/invoices/settle", { preimage: b64(held.preimage) });
  await mineEach(s, 12);
  await recordPayment(s, "payer", alice, held);
  await recordClosed(s, "forced", [alice, bob]);
}

async function psbt(s: Story): Promise<void> {
  const pending_chan_id = b64(s.name("pending-id", sha256("02")));
  const order = {
    node_pubkey: b64(s.key.carol),
    local_funding_amount: 250_000,
    funding_shim: { psbt_shim: { pending_chan_id } },
  };
  const stream = s.open(alice, "POST", "/v1/channels/stream", order);
  const address = text(
    await s.take("asks for funding", stream, { count: 1 }),
    "0.result.psbt_fund.funding_address",
  );
  await s.post("second channel meanwhile", alice, "/v1/channels", {
    ...order,
    funding_shim: undefined,
  });
  const step = (title: string, kind: string, fields: Fields) =>
    s.post(title, alice, "/v1/funding/step", { [kind]: { pending_chan_id, ...fields } });
  const funded = await s.ask(alice, "POST", "/v2/wallet/psbt/fund", {
    raw: { outputs: { [address]: 250_000 } },
    sat_per_vbyte: 2,
  });
  const funded_psbt = at(funded, "funded_psbt");
  const final = await s.ask(alice, "POST", "/v2/wallet/psbt/finalize", { funded_psbt });
  await step("finalize before verify", "psbt_finalize", { signed_psbt: at(final, "signed_psbt") });
  await step("verify", "psbt_verify", { funded_psbt });
  await step("finalize unsigned", "psbt_finalize", { signed_psbt: funded_psbt });
  await step("finalize", "psbt_finalize", { final_raw_tx: at(final, "raw_final_tx") });
  const channel = s.point(
    "psbt",
    at(await s.take("pending", stream, { count: 1 }), "0.result.chan_pending"),
  );
  await s.get("wallet", alice, "/v1/balance/blockchain");
  await s.mine(1);
  await s.take("open", stream);
  await s.untilActive(channel, [alice, carol]);
  await s.delete(
    "abandon",
    alice,
    `/v1/channels/abandon/${channel.path}?i_know_what_i_am_doing=true`,
  );
  await s.pause(1);
  await s.get("abandoned", alice, "/v1/channels/closed?abandoned=true", {
    ignore: ["alias_scids"],
  });
  await s.get("peer after abandoning", carol, "/v1/channels", { only: ["channels.0.active"] });
}

async function fundMax(s: Story): Promise<void> {
  await s.fund(bob, 50_000);
  const reply = await s.post("open", bob, "/v1/channels", {
    node_pubkey: b64(s.key.alice),
    fund_max: true,
    sat_per_vbyte: 4,
  });
  const channel = s.point("max", reply);
  await s.get("transaction", bob, `/v2/wallet/tx?txid=${channel.txid}`, {
    only: ["total_fees", "output_details"],
  });
  await s.mine(1);
  await s.post("send all but the reserve", bob, "/v1/transactions", {
    addr: foreignAddress,
    send_all: true,
  });
  await s.post("send all with a reserve", alice, "/v1/transactions", {
    addr: foreignAddress,
    send_all: true,
    sat_per_vbyte: 2,
  });
  await s.pause(1);
  await s.get("wallet", alice, "/v1/balance/blockchain");
}

/** The wallet, fee bumps, and batch, zero-conf, taproot and PSBT channels with their closes. */
export const channelTypesStory = defineStory<Shared>({
  flags: [
    "--protocol.option-scid-alias",
    "--protocol.zero-conf",
    "--protocol.simple-taproot-chans",
  ],
  chapters: {
    setup,
    bad_wallet_requests: badWalletRequests,
    spending,
    publishing,
    bumping,
    bad_channel_requests: badChannelRequests,
    batch,
    replaceable,
    zero_conf: zeroConf,
    taproot,
    psbt,
    fund_max: fundMax,
  },
});

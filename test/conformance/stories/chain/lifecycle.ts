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
  list,
  sha256,
  text,
} from "../values.ts";
import { close, connect, mineEach, open, payHeld, recordClosed, recordPending } from "./steps.ts";

interface Shared {
  large: ChannelRef;
}

const placed = { ignore: ["output_index", "outpoint", "dest_addresses", "change_output_index"] };

async function history(s: Story): Promise<void> {
  for (const amount of [100_000, 200_000, 12_000_000]) await s.fund(alice, amount);
  await s.fund(bob, 2_000_000);
  const addr = text(await s.ask(bob, "GET", "/v1/newaddress?type=NESTED_PUBKEY_HASH"), "address");
  const AddrToAmount = { [addr]: 30_000, [foreignAddress]: 40_000 };
  const sent = await s.post("send many", alice, "/v1/transactions/many", {
    AddrToAmount,
    sat_per_vbyte: 4,
    label: "two",
  });
  await s.get("many", alice, `/v2/wallet/tx?txid=${s.name("tx:many", text(sent, "txid"))}`, placed);
  await s.pause(1);
  const only = [
    "first_index",
    "last_index",
    ...[0, 1, 2, 3].map((index) => `transactions.${index}.amount`),
  ];
  const queries = {
    all: {},
    "a page": { index_offset: 1, max_transactions: 2 },
    "a range": { start_height: 202, end_height: 203 },
    "a reversed range": { start_height: 203, end_height: 201, max_transactions: 2 },
    "from the mempool down": { start_height: -1, end_height: 202 },
    "only the mempool": { start_height: -1, end_height: -1 },
    "the default account": { account: "default" },
    "an unknown account": { account: "savings" },
  };
  for (const [title, query] of Object.entries(queries))
    await s.get(title, alice, "/v1/transactions", { query, only });
  await s.post(
    "unconfirmed coins",
    bob,
    "/v2/wallet/utxos",
    { unconfirmed_only: true },
    { ignore: ["output_index"] },
  );
  await s.post(
    "coins with a minimum only",
    bob,
    "/v2/wallet/utxos",
    { min_confs: 1 },
    { ignore: ["output_index"] },
  );
  await s.get("coins of an unknown account", bob, "/v1/utxos?max_confs=9&account=savings");
  const outputs = [{ value: 5000, pk_script: b64(`0014${"11".repeat(20)}`) }];
  await s.post("send outputs", alice, "/v2/wallet/send", { outputs, sat_per_kw: 1000 });
  await s.post("send outputs without a rate", alice, "/v2/wallet/send", { outputs });
  await s.mine(1);
  await s.get("balance", alice, "/v1/balance/blockchain");
}

async function psbts(s: Story): Promise<void> {
  const raw = { outputs: { [foreignAddress]: 20_000 } };
  const fund = (title: string, fields: Fields) =>
    s.post(title, bob, "/v2/wallet/psbt/fund", { sat_per_vbyte: 2, ...fields }, placed);
  const lock = { custom_lock_id: b64(sha256("03")), lock_expiration_seconds: 3600 };
  const funded = await fund("with a lock and taproot change", {
    raw,
    ...lock,
    change_type: "CHANGE_ADDRESS_TYPE_P2TR",
  });
  const psbt = at(funded, "funded_psbt");
  await fund("again with locked inputs", { psbt });
  await fund("with a short lock ID", { raw, custom_lock_id: b64("01") });
  await fund("from an unknown account", { raw, account: "savings" });
  const topUp = { coin_select: { psbt, add: true }, sat_per_vbyte: 20 };
  await fund("topped up above the fee ratio", topUp);
  const topped = await fund("topped up", { ...topUp, max_fee_ratio: 1 });
  const signed = await s.post(
    "sign",
    bob,
    "/v2/wallet/psbt/sign",
    { funded_psbt: at(topped, "funded_psbt") },
    { only: ["signed_inputs.length"] },
  );
  await s.post("sign at another node", alice, "/v2/wallet/psbt/sign", { funded_psbt: psbt });
  const final = await s.post("finalize", bob, "/v2/wallet/psbt/finalize", {
    funded_psbt: at(signed, "signed_psbt"),
  });
  await s.post("finalize twice", bob, "/v2/wallet/psbt/finalize", {
    funded_psbt: at(final, "signed_psbt"),
  });
  await s.post("publish", bob, "/v2/wallet/tx", { tx_hex: at(final, "raw_final_tx") });
  await s.get("balance before a block", bob, "/v1/balance/blockchain");
  await s.mine(1);
  await s.get("balance", bob, "/v1/balance/blockchain");
}

/** A channel that needs three confirmations to open. */
async function large(s: Story, v: Shared): Promise<void> {
  await connect(s, alice, bob);
  const events = await s.subscribe(bob, "/v1/channels/subscribe");
  const limits = {
    remote_csv_delay: 10,
    remote_max_htlcs: 20,
    remote_chan_reserve_sat: 50_000,
    min_htlc_msat: 2000,
    remote_max_value_in_flight_msat: 900_000_000,
  };
  const order = {
    node_pubkey: b64(s.key.bob),
    local_funding_amount: 9_000_000,
    push_sat: 1_000_000,
    sat_per_vbyte: 2,
    ...limits,
  };
  v.large = s.point("large", await s.post("open", alice, "/v1/channels", order));
  await s.pause(1);
  await s.post("the peer opens one meanwhile", bob, "/v1/channels", {
    node_pubkey: b64(s.key.alice),
    local_funding_amount: 100_000,
  });
  await s.get("backups while pending", bob, "/v1/channels/backup");
  await s.post("leases", alice, "/v2/wallet/utxos/leases", {}, placed);
  await mineEach(s, 2);
  for (const node of [alice, bob])
    await s.get(`${node} after two blocks`, node, "/v1/channels/pending");
  await s.mine(1);
  await s.untilActive(v.large, [alice, bob]);
  await s.untilKnown(v.large, [alice, bob]);
  await s.get("channel", bob, "/v1/channels");
  await s.get("edge", bob, `/v1/graph/edge/${v.large.id}`);
  const byType = (lines: readonly unknown[]) =>
    Object.fromEntries(lines.map((line) => [text(line, "result.type"), line]));
  await s.take("events", events, { count: 3, close: true, view: byType, ignore: ["active"] });
  await s.get("transaction at the funder", alice, `/v2/wallet/tx?txid=${v.large.txid}`, {
    ignore: ["outpoint"],
  });
  await s.get("transaction at the fundee", bob, `/v2/wallet/tx?txid=${v.large.txid}`);
}

/** The fundee has no coins, and is offline while the funder closes. */
async function offlineClose(s: Story): Promise<void> {
  await connect(s, alice, carol);
  const channel = await open(s, "offline", alice, carol, { remote_csv_delay: 6 });
  await s.get("reserve without coins", carol, "/v1/balance/blockchain");
  await s.stop(carol);
  await s.streamed("cooperative", alice, "DELETE", `/v1/channels/${channel.path}`, { seconds: 4 });
  const events = await s.subscribe(alice, "/v1/channels/subscribe");
  await close(s, alice, channel, "force=true&no_wait=true");
  await s.get("wallet", alice, "/v1/balance/blockchain");
  await s.get("backups", alice, "/v1/channels/backup", {
    only: ["multi_chan_backup.chan_points.length"],
  });
  await mineEach(s, 4);
  await s.take("events", events, { count: 1, close: true, ignore: ["closing_tx_hash"] });
  await s.streamed(
    "force close again",
    alice,
    "DELETE",
    `/v1/channels/${channel.path}?force=true`,
    { seconds: 4 },
  );
  await s.start(carol);
  await s.pause(2);
  await s.get("peer after its restart", carol, "/v1/channels/pending");
  await mineEach(s, 3);
  await s.get("closed at the peer", carol, "/v1/channels/closed");
  await s.get("wallet of the peer", carol, "/v1/balance/blockchain");
  const [sweep] = list(
    await s.ask(alice, "GET", "/v2/wallet/sweeps/pending"),
    "pending_sweeps",
  ).filter((item) => at(item, "witness_type") === "COMMITMENT_TIME_LOCK");
  const outpoint = {
    txid_str: at(sweep, "outpoint.txid_str"),
    output_index: at(sweep, "outpoint.output_index"),
  };
  await s.post("bump a locked output", alice, "/v2/wallet/bumpfee", {
    outpoint,
    sat_per_vbyte: 9,
    immediate: true,
  });
  await recordPending(s, "bumped", [alice]);
}

async function recovery(s: Story): Promise<void> {
  await connect(s, bob, carol);
  const channel = await open(s, "lost", bob, carol);
  const backup = await s.ask(bob, "GET", `/v1/channels/backup/${channel.path}`);
  const restore = (title: string) =>
    s.post(title, bob, "/v1/channels/backup/restore", { chan_backups: { chan_backups: [backup] } });
  await restore("restore an open channel");
  await s.delete(
    "abandon",
    bob,
    `/v1/channels/abandon/${channel.path}?i_know_what_i_am_doing=true`,
  );
  await s.delete(
    "abandon twice",
    bob,
    `/v1/channels/abandon/${channel.path}?i_know_what_i_am_doing=true`,
  );
  await s.get("peer", carol, "/v1/channels", { only: ["channels.0.active"] });
  await s.get("wallet", bob, "/v1/balance/blockchain");
  await restore("restore");
}

/** The large channel closes with HTLCs in both directions, and its HTLC events are watched. */
async function bothDirections(s: Story, v: Shared): Promise<void> {
  const toBob = await payHeld(s, "to bob", alice, bob, { value: 60_000 });
  const toAlice = await payHeld(s, "to alice", bob, alice, { value: 70_000 });
  const events = [
    await s.subscribe(alice, "/v2/router/htlcevents"),
    await s.subscribe(bob, "/v2/router/htlcevents"),
  ];
  await close(s, bob, v.large, "force=true");
  await s.post("bob settles", bob, "/v2/invoices/settle", { preimage: b64(toBob.preimage) });
  await s.post("alice settles", alice, "/v2/invoices/settle", { preimage: b64(toAlice.preimage) });
  await mineEach(s, 20);
  for (const stream of events)
    await s.take(`events of ${stream.node}`, stream, {
      count: 3,
      seconds: 2,
      close: true,
      view: (lines) =>
        Object.fromEntries(
          lines.map((line) => [
            text(line, "result.event_type") +
              Object.keys(at(line, "result") as Fields).find((key) => key.endsWith("_event")),
            line,
          ]),
        ),
    });
  await recordClosed(s, "end", [alice, bob]);
  await s.get("payments", alice, "/v1/payments", {
    only: ["payments.0.status", "payments.0.payment_preimage"],
  });
}

/** Transaction lists and PSBTs, a large channel, a close with the peer offline, and a recovery. */
export const lifecycleStory = defineStory<Shared>({
  flags: [],
  chapters: {
    history,
    psbts,
    large,
    offline_close: offlineClose,
    both_directions: bothDirections,
    recovery,
  },
});

import { close } from "../chain/steps.ts";
import type { Story } from "../story.ts";
import { alice, at, b64, bob, carol, foreignAddress, list, sha256, text } from "../values.ts";
import { anyPosition } from "./shared.ts";

/** Alice controls her coins by hand, and makes a few mistakes. */
export async function coinControl(s: Story): Promise<void> {
  const coins = list(await s.ask(alice, "GET", "/v1/utxos?min_confs=1&max_confs=999"), "utxos");
  const [small, large] = coins
    .toSorted((a, b) => Number(at(a, "amount_sat")) - Number(at(b, "amount_sat")))
    .map((coin) => ({
      txid_str: at(coin, "outpoint.txid_str"),
      output_index: at(coin, "outpoint.output_index"),
    }));
  const [id, lease] = [b64(sha256("01")), "/v2/wallet/utxos/lease"];
  const payout = { addr: foreignAddress, amount: 500_000, sat_per_vbyte: 2 };
  await s.post("lease without an ID", alice, lease, { outpoint: large });
  await s.post("lease with a zero ID", alice, lease, { outpoint: large, id: b64("00".repeat(32)) });
  await s.post("lease", alice, lease, { outpoint: large, id, expiration_seconds: 3600 });
  await s.post("extend the lease", alice, lease, { outpoint: large, id });
  await s.post("send while leased", alice, "/v1/transactions", payout);
  await s.post("send the leased coin", alice, "/v1/transactions", {
    ...payout,
    outpoints: [large],
  });
  await s.post("release a free coin", alice, "/v2/wallet/utxos/release", { outpoint: small, id });
  await s.post("release", alice, "/v2/wallet/utxos/release", { outpoint: large, id });
  await s.post("send too much of one coin", alice, "/v1/transactions", {
    ...payout,
    outpoints: [small],
  });
  await s.post("send only deep coins", alice, "/v1/transactions", { ...payout, min_confs: 500 });
  await s.get(
    "estimate dust",
    alice,
    `/v1/transactions/fee?target_conf=6&AddrToAmount[${foreignAddress}]=100`,
  );
  await s.get("estimate for a far target", alice, "/v2/wallet/estimatefee/2000");
  const outputs = [{ value: 0, pk_script: b64("6a0568656c6c6f") }];
  await s.post("timestamp", alice, "/v2/wallet/send", { outputs, sat_per_kw: 500, label: "proof" });
  await s.pause(0.5);
  const history = list(await s.ask(alice, "GET", "/v1/transactions"), "transactions");
  const txid = text(
    history.find((item) => at(item, "label") === "proof"),
    "tx_hash",
  );
  await s.get("timestamp transaction", alice, `/v2/wallet/tx?txid=${txid}`, anyPosition);
}

/** Alice opens a channel from unconfirmed change, and closes it unused. */
export async function shortChannel(s: Story): Promise<void> {
  const order = { node_pubkey: b64(s.key.bob), local_funding_amount: 400_000, sat_per_vbyte: 2 };
  await s.post("from confirmed coins", alice, "/v1/channels", order);
  const backups = await s.subscribe(alice, "/v1/channels/backup/subscribe");
  const opened = await s.post("from unconfirmed change", alice, "/v1/channels", {
    ...order,
    spend_unconfirmed: true,
    close_address: foreignAddress,
    remote_csv_delay: 20,
  });
  const channel = s.point("short", opened);
  await s.take("backup of a pending channel", backups, { count: 1, seconds: 3 });
  await s.get("unconfirmed wallet", alice, "/v1/balance/blockchain");
  await s.post("policies while pending", alice, "/v1/chanpolicy", {
    global: true,
    time_lock_delta: 80,
  });
  await s.mine(3);
  await s.untilActive(channel, [alice, bob]);
  await s.untilKnown(channel, [alice, bob]);
  await s.take("backup of an open channel", backups, { count: 1, seconds: 3, close: true });
  await s.get("empty side", bob, "/v1/channels");
  await s.get(
    "node with the channel",
    alice,
    `/v1/graph/node/${s.key.alice}?include_channels=true`,
  );
  const refund = await s.invoice("no inbound", alice, { value: 1000, private: true });
  await s.pay("pay from the empty side", bob, { payment_request: refund.request });
  const other = text(await s.ask(carol, "GET", "/v1/newaddress"), "address");
  await s.streamed(
    "close to another address",
    alice,
    "DELETE",
    `/v1/channels/${channel.path}?delivery_address=${other}`,
    { seconds: 5 },
  );
  await close(s, alice, channel, "sat_per_vbyte=1&max_fee_per_vbyte=10");
  await s.get("waiting at the empty side", bob, "/v1/channels/pending");
  await s.mine(6);
  await s.pause(1);
  await s.get("closed at the empty side", bob, "/v1/channels/closed", {
    only: ["channels.length"],
  });
  await s.get("closed by the peer's force", bob, "/v1/channels/closed?remote_force=true", {
    only: ["channels.length", "channels.0.close_initiator"],
  });
  await s.get("backup of a closed channel", alice, `/v1/channels/backup/${channel.path}`);
  await s.post("policy of a closed channel", alice, "/v1/chanpolicy", {
    chan_point: channel.point,
    time_lock_delta: 80,
  });
  // lnd lists unconfirmed transactions in the order of their random IDs.
  await s.get("history", alice, `/v1/transactions?start_height=${s.height - 6}`, {
    only: ["transactions.length", "transactions.0.amount", "transactions.0.num_confirmations"],
  });
  await s.delete("disconnect", alice, `/v1/peers/${s.key.bob}`);
}

import { close, connect, mineEach, recordClosed, recordPending } from "../chain/steps.ts";
import type { Story } from "../story.ts";
import { alice, at, b64, bob, carol, foreignAddress, text } from "../values.ts";
import { anyPosition, type Shared } from "./shared.ts";

/** Opens channels with the options that a node manager offers. */
export async function opening(s: Story, shared: Shared): Promise<void> {
  await connect(s, alice, bob);
  await connect(s, carol, bob);
  const toBob = { node_pubkey: b64(s.key.bob), sat_per_vbyte: 5 };
  await s.post("below the peer's minimum", alice, "/v1/channels", {
    ...toBob,
    local_funding_amount: 30_000,
  });
  const options = {
    memo: "routing",
    base_fee: 0,
    use_base_fee: true,
    fee_rate: 120,
    use_fee_rate: true,
    min_htlc_msat: 1000,
    remote_max_htlcs: 30,
    remote_max_value_in_flight_msat: 900_000_000,
    remote_chan_reserve_sat: 15_000,
  };
  shared.ab = s.point(
    "ab",
    await s.post("with options", alice, "/v1/channels", {
      ...toBob,
      local_funding_amount: 1_000_000,
      ...options,
    }),
  );
  await s.mine(1);
  shared.bc = s.point(
    "bc",
    await s.post("with a key string", bob, "/v1/channels", {
      node_pubkey_string: s.key.carol,
      local_funding_amount: "800000",
      push_sat: "200000",
      target_conf: 6,
    }),
  );
  await s.pause(1);
  await s.get("pending at bob", bob, "/v1/channels/pending");
  await s.mine(1);
  await s.get("pending after two blocks", alice, "/v1/channels/pending");
  await s.mine(2);
  await s.untilActive(shared.ab, [alice, bob]);
  await s.untilActive(shared.bc, [bob, carol]);
  await s.get("channel at the funder", alice, "/v1/channels?active_only=true");
  await s.get("channels at bob", bob, "/v1/channels?peer_alias_lookup=true");
  await s.mine(4);
  await s.untilKnown(shared.ab, [alice, bob, carol]);
  await s.untilKnown(shared.bc, [alice, bob, carol]);
  await s.get("edge", carol, `/v1/graph/edge/${shared.ab.id}`);
  await s.get("node", alice, `/v1/graph/node/${s.key.bob}`);
  await s.get("fees of the funder", alice, "/v1/fees");
  await s.get("getinfo", bob, "/v1/getinfo");
  await s.get("wallet", bob, "/v1/balance/blockchain");
}

/** Bob adds a private channel to alice. */
export async function secondChannel(s: Story, shared: Shared): Promise<void> {
  shared.ba = s.point(
    "ba",
    await s.post("open", bob, "/v1/channels", {
      node_pubkey: b64(s.key.alice),
      local_funding_amount: 300_000,
      push_sat: 20_000,
      private: true,
      sat_per_vbyte: 1,
    }),
  );
  await s.mine(3);
  await s.untilActive(shared.ba, [alice, bob]);
  await s.untilKnown(shared.ba, [alice, bob]);
  await s.get("private channel", alice, "/v1/channels?private_only=true");
  await s.get("reserve with a private channel", bob, "/v2/wallet/reserve");
}

/** Bob reads his dashboard, changes fees and keeps backups. */
export async function operating(s: Story, { ab, bc }: Shared): Promise<void> {
  await s.post("forwards", bob, "/v1/switch", {
    start_time: 1,
    num_max_events: 2,
    index_offset: 1,
    peer_alias_lookup: true,
  });
  await s.post("fees for all", bob, "/v1/chanpolicy", {
    global: true,
    base_fee_msat: 0,
    fee_rate: 0.0005,
    time_lock_delta: 144,
  });
  await s.untilKnown(bc, [alice], (policy) => at(policy, "time_lock_delta") === 144);
  await s.get("fee report", bob, "/v1/fees");
  await s.get("edge with new fees", alice, `/v1/graph/edge/${bc.id}`);
  await s.post("limits for one", alice, "/v1/chanpolicy", {
    chan_point: ab.point,
    base_fee_msat: 1,
    fee_rate_ppm: 10,
    time_lock_delta: 40,
    max_htlc_msat: 100_000_000,
    min_htlc_msat: 2000,
    min_htlc_msat_specified: true,
  });
  await s.pause(1);
  await s.get("edge with limits", alice, `/v1/graph/edge/${ab.id}`);
  await s.post("fee estimate", alice, "/v2/router/route/estimatefee", {
    dest: b64(s.key.carol),
    amt_sat: 10_000,
  });
  await s.get("channel after payments", carol, "/v1/channels");
  await s.get("peers", alice, "/v1/peers?latest_error=true", {
    ignore: ["address", "sync_type", "features"],
  });
  await s.get("network", alice, "/v1/graph/info");
  const backup = await s.get("backups", carol, "/v1/channels/backup");
  await s.post("verify backups", carol, "/v1/channels/backup/verify", {
    multi_chan_backup: at(backup, "multi_chan_backup"),
  });
  await s.post("verify single backups", carol, "/v1/channels/backup/verify", {
    single_chan_backups: at(backup, "single_chan_backups"),
  });
  await s.get("on-chain history", alice, "/v1/transactions?start_height=204", anyPosition);
  const signed = await s.post("sign a login", alice, "/v1/signmessage", { msg: b64("6c6f67696e") });
  await s.post("verify the login", carol, "/v1/verifymessage", {
    msg: b64("6c6f67696e"),
    signature: text(signed, "signature"),
  });
  await s.get("version", bob, "/v2/versioner/version", { only: ["app_major"] });
}

/** Closes one channel to cold storage, one with a fee target and one by force. */
export async function closing(s: Story, { ab, ba, bc }: Shared): Promise<void> {
  const events = await s.subscribe(alice, "/v1/channels/subscribe");
  const stream = await close(s, alice, ab, `sat_per_vbyte=3&delivery_address=${foreignAddress}`);
  await s.get("waiting", alice, "/v1/channels/pending?include_raw_tx=true");
  await s.get("counts", alice, "/v1/getinfo", {
    only: ["num_active_channels", "num_inactive_channels", "num_pending_channels"],
  });
  await s.mine(6);
  await s.take("closed", stream, { seconds: 8 });
  await s.take("events", events, {
    seconds: 1,
    close: true,
    view: (lines) => lines.map((line) => at(line, "result.type")),
  });
  await recordClosed(s, "to cold storage", [alice, bob]);
  await close(s, bob, ba, "target_conf=6");
  await s.mine(6);
  await s.pause(1);
  await s.get("cooperative closes", bob, "/v1/channels/closed?cooperative=true", {
    ignore: ["alias_scids"],
  });
  await s.get("wallet of the fundee", alice, "/v1/balance/blockchain");
  await close(s, carol, bc, "force=true");
  await mineEach(s, 5);
  await recordPending(s, "forced", [carol]);
  await mineEach(s, 11);
  await recordClosed(s, "forced", [bob, carol]);
  await s.get("no local force closes", bob, "/v1/channels/closed?local_force=true");
  await s.get("nothing is pending", carol, "/v1/channels/pending");
  await s.get("sweeps", carol, "/v2/wallet/sweeps?verbose=true", anyPosition);
  await s.get("channel balance", carol, "/v1/balance/channels");
}

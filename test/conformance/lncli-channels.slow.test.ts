import assert from "node:assert/strict";
import { dirname } from "node:path";
import { after, before, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { type Network, startNetwork } from "@leaderlab/cluster-core/standalone";
import { runAt } from "@leaderlab/lncli/testing";

const clock = createRealClock();
let network: Network;
before(async () => {
  network = await startNetwork({ channels: [] });
  await network.fund("alice", 3_000_000);
});
after(() => network.stop());

async function lncli(name: string, ...argv: readonly string[]) {
  const { certPath, rpcAddress, macaroonPath } = network.node(name);
  const place = [`--lnddir=${dirname(certPath)}`, `--rpcserver=${rpcAddress}`];
  const flags = ["--network=regtest", `--macaroonpath=${macaroonPath}`, ...place];
  const { stdout, stderr, ending } = await runAt([...flags, ...argv], { clock });
  return { reply: stdout === "" ? undefined : JSON.parse(stdout), stderr, ending };
}

test("a channel is opened, used for a route and closed from the command line", async () => {
  const { reply: bob } = await lncli("bob", "getinfo");
  const key = bob.identity_pubkey;
  const early = await lncli("alice", "openchannel", key, "1000000");
  assert.equal(
    early.stderr,
    `[lncli] rpc error: code = Unknown desc = peer ${key} is not online\n`,
  );
  assert.match((await lncli("alice", "connect", key)).stderr, /pubkey@host:port/);
  const connected = await lncli("alice", "connect", `${key}@127.0.0.1:9735`);
  assert.match(connected.reply.status, /^connection to .* initiated$/);

  const opened = await lncli("alice", "openchannel", key, "1000000", "200000");
  assert.match(opened.reply.funding_txid, /^[0-9a-f]{64}$/);
  const pending = await lncli("alice", "pendingchannels");
  assert.equal(pending.reply.pending_open_channels[0].channel.local_balance, "798778");
  network.mine(6);
  const { reply } = await lncli("alice", "listchannels");
  assert.equal(reply.channels[0].channel_point, `${opened.reply.funding_txid}:0`);
  const route = await lncli("alice", "queryroutes", key, "1000");
  assert.equal(route.reply.routes[0].hops[0].pub_key, key);
  const { scid, scid_str, chan_id } = reply.channels[0];
  assert.equal(scid_str, `${network.height - 5}x1x0`);
  assert.equal(Buffer.from(chan_id, "hex").reverse().toString("hex"), opened.reply.funding_txid);
  const built = await lncli("alice", "buildroute", "--amt=5", `--hops=${key}`);
  assert.equal(built.reply.route.hops[0].chan_id, scid);
  assert.notEqual(
    (await lncli("alice", "queryroutes", "--outgoing_chan_id=1", key, "5")).stderr,
    "",
  );
  assert.equal(
    (await lncli("alice", "estimateroutefee", `--dest=${key}`, "--amt=5")).reply.routing_fee_msat,
    "0",
  );
  assert.deepEqual(
    (await lncli("alice", "fwdinghistory", "--start_time=-2w")).reply.forwarding_events,
    [],
  );
  assert.match((await lncli("alice", "fwdinghistory", "soon")).stderr, /invalid syntax/);

  const closed = await lncli("alice", "closechannel", opened.reply.funding_txid, "0");
  assert.match(closed.reply.closing_txid, /^[0-9a-f]{64}$/);
  network.mine(3);
  const { reply: list } = await lncli("alice", "closedchannels");
  assert.equal(list.channels[0].close_type, "COOPERATIVE_CLOSE");
  assert.equal(list.channels[0].closing_tx_hash, closed.reply.closing_txid);
});

test("coins are sent and listed", async () => {
  const { reply } = await lncli("bob", "newaddress", "p2wkh");
  const sent = await lncli("alice", "sendcoins", "--force", reply.address, "50000");
  assert.match(sent.reply.txid, /^[0-9a-f]{64}$/);
  assert.deepEqual(
    (await lncli("bob", "listunspent", "1")).reply.utxos.filter(isFrom(sent.reply.txid)),
    [],
  );
  network.mine();
  const { utxos } = (await lncli("bob", "listunspent")).reply;
  const [coin] = utxos.filter(isFrom(sent.reply.txid));
  assert.equal(coin.amount_sat, 50_000);
  assert.equal(coin.address, reply.address);
  const refused = await lncli("alice", "sendcoins", reply.address, "900000000");
  assert.match(refused.stderr, /insufficient funds available to construct transaction/);
});

test("a channel with all coins gets a policy, is abandoned, and is restored from its backup", async () => {
  const alice = async (line: string) => {
    const { reply, stderr } = await lncli("alice", ...line.split(" "));
    return reply ?? stderr;
  };
  const key = (await lncli("bob", "getinfo")).reply.identity_pubkey;
  assert.match(await alice(`openchannel --fundmax ${key} 50000`), /local amount cannot be set/);
  assert.match(await alice("batchopenchannel [null]"), /expected JSON such as/);
  const { funding_txid } = await alice(
    `openchannel --fundmax --channel_type=anchors --private --connect=127.0.0.1 ${key}`,
  );
  assert.equal((await alice("walletbalance")).total_balance, "0");
  network.mine();
  const point = `${funding_txid}:0`;
  await alice(
    `updatechanpolicy --inbound_base_fee_msat=-3 --inbound_fee_rate_ppm=-4 1 0.000002 40 ${point}`,
  );
  assert.equal((await alice("feereport")).channel_fees[0].inbound_fee_per_mil, -4);
  const { chan_backup } = await alice(`exportchanbackup ${point}`);
  assert.deepEqual(await alice(`verifychanbackup --single_backup=${chan_backup}`), {
    chan_points: [point],
  });
  await alice(`abandonchannel --i_know_what_i_am_doing --chan_point=${point}`);
  assert.deepEqual(await alice(`restorechanbackup --single_backup=${chan_backup}`), {
    num_restored: 1,
  });
});

test("subcommands fund and sign a PSBT", async () => {
  await network.fund("bob", 50_000);
  const { address } = (await lncli("alice", "newaddress", "p2tr")).reply;
  const funded = await lncli("bob", "wallet", "psbt", "fund", `--outputs={"${address}":9000}`);
  assert.equal(funded.reply.locks.length, 1);
  const signed = await lncli("bob", "wallet", "psbt", "finalize", funded.reply.psbt);
  assert.match(signed.reply.final_tx, /^020000000001/);
});

const isFrom =
  (txid: string) =>
  ({ outpoint }: { readonly outpoint: string }) =>
    outpoint.startsWith(txid);

test("deletepayments takes one payment or all, not both", async () => {
  const hash = `--payment_hash=${"11".repeat(32)}`;
  assert.match((await lncli("alice", "deletepayments", hash, "--all")).stderr, /not both/);
  assert.match((await lncli("alice", "deletepayments", hash)).stderr, /rpc error/);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  assertFails,
  column,
  type Foreign,
  follow,
  type Party,
  received,
  startParties,
} from "./client.ts";

const pointOf = ({ transaction_id, transaction_vout }: Foreign) => ({
  transaction_id,
  transaction_vout,
});

/** Starts opening a channel to the peer, and signs the funding transaction. */
async function prepareChannel({ ln }: Party, peer: Party, options: object = {}) {
  const channels = [{ capacity: 200_000, partner_public_key: peer.key }];
  const { pending } = await ln.openChannels({ channels, ...options });
  const signed = await ln.signPsbt(await ln.fundPsbt({ outputs: pending }));
  return { ...signed, channels: column(pending, "id") };
}

/** Opening, policies, backups and closes. */
export function channelCases(): void {
  test("a channel is accepted, opened and closed, and subscribers follow it", async () => {
    await using lab = await startParties();
    const { network, alice, carol } = lab;
    const { ln } = alice;
    const events = ln.subscribeToChannels();
    const [opened, closed] = [follow(events, "channel_opened"), follow(events, "channel_closed")];
    const request = follow(carol.ln.subscribeToOpenRequests(), "channel_request");
    await received(alice, "SubscribeChannelEvents");
    await received(carol, "ChannelAcceptor");
    await ln.addPeer({ public_key: carol.key, socket: "127.0.0.1:9735" });
    const terms = { local_tokens: 300_000, give_tokens: 50_000, partner_public_key: carol.key };
    const opening = ln.openChannel(terms);
    const asked = await request();
    assert.deepEqual([asked.capacity, asked.partner_public_key], [300_000, alice.key]);
    asked.accept({});
    const point = await opening;
    const { pending_channels: pending } = await ln.getPendingChannels();
    assert.deepEqual(pending.map(pointOf), [point]);
    network.mine(6);
    const { id, remote_balance } = await opened();
    assert.equal(remote_balance, 50_000);
    assert.equal((await carol.ln.getChannelBalance()).channel_balance, 50_000);
    const { policies } = await ln.getChannel({ id });
    assert.deepEqual(column(policies, "public_key").sort(), [alice.key, carol.key].sort());
    await ln.closeChannel(point);
    network.mine(6);
    assert.equal((await closed()).is_cooperative_close, true);
    assert.deepEqual(column((await ln.getClosedChannels()).channels, "id"), [id]);
  });

  test("subscribeToChannels reports a close on 0.20, and after the CHANNEL_UPDATE events of 0.21", async () => {
    for (const version of ["0.20", "0.21"]) {
      await using lab = await startParties({ lndVersion: version });
      const { alice, bob } = lab;
      const closed = follow(alice.ln.subscribeToChannels(), "channel_closed");
      await received(alice, "SubscribeChannelEvents");
      await alice.ln.pay(await bob.ln.createInvoice({ tokens: 5 }).then(requestOf));
      const [channel] = (await alice.ln.getChannels()).channels;
      await alice.ln.closeChannel(pointOf(channel));
      lab.network.mine(6);
      assert.equal((await closed()).id, channel.id);
    }
  });

  test("a channel is funded by a PSBT, cancelled before that, or dropped after a conflict", async () => {
    await using lab = await startParties();
    const { network, alice, bob } = lab;
    const { ln } = alice;
    const channels = [{ capacity: 100_000, partner_public_key: bob.key }];
    const [cancelled] = (await ln.openChannels({ channels })).pending;
    await ln.cancelPendingChannel(cancelled);
    await assertFails(ln.cancelPendingChannel(cancelled), /no funding intent found/);

    const good = await prepareChannel(alice, bob);
    await ln.fundPendingChannels({ channels: good.channels, funding: good.psbt });
    network.mine(6);
    const capacities = async () => column((await ln.getChannels()).channels, "capacity");
    assert.deepEqual(await capacities(), [1_000_000, 200_000]);

    const stuck = await prepareChannel(alice, bob, { is_avoiding_broadcast: true });
    await ln.fundPendingChannels({ channels: stuck.channels, funding: stuck.psbt });
    const [{ transaction_vout }] = (await ln.getPendingChannels()).pending_channels;
    for (const coin of (await ln.getLockedUtxos()).utxos) {
      await ln.unlockUtxo({ ...coin, id: coin.lock_id });
    }
    const { address } = await ln.createChainAddress();
    const { id } = await ln.sendToChainAddress({ address, is_send_all: true });
    network.mine();
    await ln.deletePendingChannel({
      confirmed_transaction: (await ln.getChainTransaction({ id })).transaction,
      pending_transaction: stuck.transaction,
      pending_transaction_vout: transaction_vout,
    });
    assert.deepEqual((await ln.getPendingChannels()).pending_channels, []);
  });

  test("a channel with an external funding output is rejected with a clear error", async () => {
    await using lab = await startParties();
    const { alice, bob } = lab;
    const funding = {
      id: "22".repeat(32),
      key_index: 0,
      transaction_id: "11".repeat(32),
      transaction_vout: 0,
    };
    const prepared = { ...funding, remote_key: alice.key };
    await assertFails(bob.ln.prepareForChannelProposal(prepared), /chan_point_shim/);
    const terms = { capacity: 100_000, partner_public_key: bob.key, remote_key: bob.key };
    await assertFails(alice.ln.proposeChannel({ ...funding, ...terms }), /chan_point_shim/);
  });

  test("the graph shows fees, disabled channels and centrality", async () => {
    await using lab = await startParties();
    const { alice, bob, carol } = lab;
    const [channel] = (await bob.ln.getChannels({ partner_public_key: carol.key })).channels;
    const point = pointOf(channel);
    const updated = follow(alice.ln.subscribeToGraph(), "channel_updated");
    await received(alice, "SubscribeChannelGraph");
    const fees = { base_fee_mtokens: "2500", fee_rate: 70 };
    assert.deepEqual(await bob.ln.updateRoutingFees({ ...point, ...fees }), { failures: [] });
    assert.equal((await updated()).fee_rate, 70);
    const { channels: rates } = await bob.ln.getFeeRates();
    assert.equal(rates.find(({ id }: Foreign) => id === channel.id).base_fee_mtokens, "2500");
    await bob.ln.disableChannel(point);
    assert.equal((await updated()).is_disabled, true);
    await bob.ln.enableChannel({ ...point, is_force_enable: true });
    assert.equal((await updated()).is_disabled, false);

    const graph = await alice.ln.getNetworkGraph();
    assert.deepEqual(column(graph.nodes, "alias").sort(), ["alice", "bob", "carol"]);
    assert.equal((await alice.ln.getNetworkInfo()).total_capacity, 2_000_000);
    const { nodes } = await alice.ln.getNetworkCentrality();
    const central = nodes.filter(({ betweenness }: Foreign) => betweenness > 0);
    assert.deepEqual(column(central, "public_key"), [bob.key]);
    const { channels: aliases } = await carol.ln.getEphemeralChannelIds();
    assert.deepEqual(aliases, [], "only nodes with option-scid-alias assign aliases");
  });

  test("backups are exported, announced, verified and restored", async () => {
    await using lab = await startParties();
    const { network, alice } = lab;
    const { ln } = alice;
    const announced = follow(ln.subscribeToBackups(), "backup");
    await received(alice, "SubscribeChannelBackups");
    await network.openChannel({ from: "alice", to: "carol", capacity: 100_000 });
    await announced(({ channels }) => channels.length === 2);
    const all = await ln.getBackups();
    assert.equal((await ln.verifyBackups(all)).is_valid, true);
    const one = await ln.getBackup(pointOf(all.channels[0]));
    assert.equal((await ln.verifyBackup(one)).is_valid, true);
    assert.equal((await lab.bob.ln.verifyBackup(one)).is_valid, false);
    await ln.recoverFundsFromChannel(one);
    await ln.recoverFundsFromChannels(all);
    assert.equal((await ln.getChannels()).channels.length, 2, "open channels are left alone");
  });
}

const requestOf = ({ request }: Foreign) => ({ request });

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { startLnd } from "@leaderlab/cluster-core/standalone";
import { startOwnNode } from "../../harness/lnd-process.ts";
import {
  assertFails,
  clientOf,
  column,
  connect,
  follow,
  lnService,
  received,
  startParties,
} from "./client.ts";

/** Wallet, identity, peers and macaroons. */
export function nodeCases(): void {
  test("a wallet is created, and the node reports its states and stops", async () => {
    await using own = await startOwnNode();
    const cert = readFileSync(`${own.folder}/tls.cert`, "utf8");
    const socket = `localhost:${own.rpcPort}`;
    const locked = clientOf(lnService.unauthenticatedLndGrpc({ cert: btoa(cert), socket }).lnd);
    const ready = follow(locked.subscribeToWalletStatus(), "ready");
    assert.equal((await locked.getWalletStatus()).is_absent, true);
    const { seed } = await locked.createSeed();
    await locked.createWallet({ seed, password: "password1" });
    await ready();
    const macaroon = readFileSync(`${own.folder}/data/chain/bitcoin/regtest/admin.macaroon`, "hex");
    const ln = connect({ cert, macaroon, grpcHost: socket });
    assert.equal((await ln.getIdentity()).public_key, (await ln.getWalletInfo()).public_key);
    assert.equal((await ln.getWalletVersion()).is_invoicesrpc_enabled, true);
    await assertFails(locked.unlockWallet({ password: "password1" }), /already unlocked/);
    const passwords = { current_password: "password1", new_password: "password2" };
    await assertFails(locked.changePassword(passwords), /already unlocked/);
    // ln-service then polls for an error text that its version of grpc-js no longer has, and gives up after 10 s.
    ln.stopDaemon().catch(() => {});
    assert.deepEqual(await own.node.exited, { code: 0 });
  });

  test("alias, color and addresses change, and other nodes see it", async () => {
    await using lab = await startParties();
    const { alice, bob } = lab;
    const updated = follow(bob.ln.subscribeToGraph(), "node_updated");
    await received(bob, "SubscribeChannelGraph");
    await alice.ln.updateAlias({ alias: "shop" });
    assert.equal((await updated(({ public_key }) => public_key === alice.key)).alias, "shop");
    await alice.ln.updateColor({ color: "#102030" });
    await alice.ln.addExternalSocket({ socket: "192.0.2.1:9735" });
    const seen = await bob.ln.getNode({ public_key: alice.key });
    assert.deepEqual([seen.alias, seen.color, seen.channel_count], ["shop", "#102030", 1]);
    assert.ok(column(seen.sockets, "socket").includes("192.0.2.1:9735"));
    await alice.ln.removeExternalSocket({ socket: "192.0.2.1:9735" });
    assert.doesNotMatch((await alice.ln.getWalletInfo()).uris.join(), /192\.0\.2\.1/);
    const { options } = await alice.ln.getConfiguration();
    assert.equal(options.find(({ type }: { type: string }) => type === "alias").value, "alice");
  });

  test("peers connect, exchange a message, and disconnect", async () => {
    await using lab = await startParties();
    const { alice, carol } = lab;
    const events = carol.ln.subscribeToPeers();
    const [connected, disconnected] = [follow(events, "connected"), follow(events, "disconnected")];
    const message = follow(carol.ln.subscribeToPeerMessages(), "message_received");
    await received(carol, "SubscribePeerEvents");
    await received(carol, "SubscribeCustomMessages");
    await alice.ln.addPeer({ public_key: carol.key, socket: "127.0.0.1:9735" });
    assert.equal((await connected()).public_key, alice.key);
    await alice.ln.sendMessageToPeer({ public_key: carol.key, message: "cafe", type: 40_000 });
    assert.deepEqual(await message(), { message: "cafe", public_key: alice.key, type: 40_000 });
    await alice.ln.removePeer({ public_key: carol.key });
    assert.equal((await disconnected()).public_key, alice.key);
    assert.deepEqual(column((await alice.ln.getPeers()).peers, "public_key"), [lab.bob.key]);
  });

  test("macaroons are baked, restricted, checked and revoked", async () => {
    await using node = await startLnd();
    const ln = connect(node);
    const { macaroon } = await ln.grantAccess({ id: "7", permissions: ["info:read"] });
    assert.deepEqual((await ln.getAccessIds()).ids, ["0", "7"]);
    const allows = async (permission: string) =>
      (await ln.verifyAccess({ macaroon, permissions: [permission] })).is_valid;
    assert.deepEqual([await allows("info:read"), await allows("invoices:write")], [true, false]);
    const limited = connect(node, macaroon);
    assert.equal((await limited.getMethods()).methods.length, 169);
    await assertFails(limited.createInvoice({ tokens: 1 }), /permission denied/);
    const restricted = (limits: object) =>
      connect(node, lnService.restrictMacaroon({ macaroon, ...limits }).macaroon).getWalletInfo();
    await restricted({ ip: "127.0.0.1" });
    await assertFails(restricted({ ip: "192.0.2.1" }), /different IP address/);
    await assertFails(restricted({ expires_at: "2020-01-01T00:00:00.000Z" }), /has expired/);
    await ln.revokeAccess({ id: "7" });
    await assertFails(limited.getWalletInfo(), /root key with id 7 doesn't exist/);
  });

  test("middleware sees requests, and rejects one", async () => {
    await using lab = await startParties({ lndFlags: ["--rpcmiddleware.enable"] });
    const { alice, bob } = lab;
    const { subscription } = await alice.ln.subscribeToRpcRequests({
      is_intercepting_open_channel_requests: true,
    });
    const request = follow(subscription, "open_channel_request");
    // The middleware is registered once it intercepts a call.
    let seen = 0;
    subscription.on("request", () => seen++);
    for (let tries = 0; seen === 0 && tries < 100; tries++) await alice.ln.getWalletInfo();
    const opening = alice.ln.openChannel({ local_tokens: 50_000, partner_public_key: bob.key });
    const refused = assertFails(opening, /not today/);
    const intercepted = await request();
    assert.equal(intercepted.request.local_tokens, 50_000);
    await intercepted.reject({ message: "not today" });
    await refused;
  });

  test("unsupported features fail with their name, and watchtowers are disabled as in lnd", async () => {
    await using lab = await startParties();
    const { ln } = lab.alice;
    const tower = { public_key: lab.bob.key, socket: "127.0.0.1:9911" };
    await assertFails(ln.connectWatchtower(tower), /watchtower client not active/);
    await assertFails(ln.disconnectWatchtower(tower), /watchtower client not active/);
    const moved = { ...tower, add_socket: "127.0.0.1:9912" };
    await assertFails(ln.updateConnectedWatchtower(moved), /watchtower client not active/);
    await assertFails(ln.getConnectedWatchtowers(), /watchtower client not active/);
    assert.deepEqual(await ln.getTowerServerInfo(), {});
    assert.equal((await ln.getAutopilot()).is_enabled, false);
    await assertFails(ln.setAutopilot({ is_enabled: true }), /ModifyStatus/);
    await ln.addAdvertisedFeature({ feature: 1001 });
    await ln.removeAdvertisedFeature({ feature: 1001 });
    await assertFails(ln.removeAdvertisedFeature({ feature: 1001 }), /already unset/);
    const settings = { baseline_success_rate: 500_000 };
    await assertFails(ln.updatePathfindingSettings(settings), /SetMissionControlConfig/);
  });
}

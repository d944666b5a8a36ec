import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { parseEnv } from "node:util";
import { startLab } from "@leaderlab/lab-core";
import { runToEnd } from "../harness/child-process.ts";
import { startHurriedLab } from "../harness/hurried-lab.ts";
import { addInvoice, callRest, readBalance } from "../harness/lab-app.ts";
import { leaderlab, leaderlabBin } from "../harness/leaderlab.ts";
import { freePortFlags } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** No lease expires unless the test moves the clock. */
const cluster = { nodes: 2, clock: "virtual", ttl: "90s" } as const;

async function run(apiUrl: string, line: string): Promise<string> {
  const command = [process.execPath, leaderlabBin, ...line.split(" ")] as const;
  const { code, output } = await runToEnd(command, { env: { LEADERLAB_API: apiUrl } });
  assert.equal(code, 0, output);
  return output.trim();
}

for (const [action, db] of [["kill"], ["stop"], ["pause"], ["kill", "etcd"]] as const) {
  test(`after ${action} of the leader, its successor is paid over the channel (${db ?? "stored"})`, async () => {
    await using lab = await startLab({ ...cluster, ...(db && { db }) });
    const info = await callRest(lab, "/v1/getinfo");
    assert.deepEqual([info.synced_to_chain, info.num_active_channels], [true, 1]);
    await assert.rejects(lab.counterparty.pay(await addInvoice(lab, 900_000_000)), {
      reason: "insufficient_balance",
    });
    const before = await readBalance(lab);
    const invoice = await addInvoice(lab, 1000);
    await lab.node("lnd")[action]();
    await lab.counterparty.pay(invoice, { wait: true });
    assert.equal(await readBalance(lab), before + 1000);
    assert.equal(lab.node("lnd"), lab.node("lnd-2"));
  });
}

test("lnd is the successor in every method and command, while the old leader is paused", async () => {
  await using lab = await startLab({ ...cluster, proxy: false });
  await lab.node("lnd").pause();
  const successor = await lab.waitForLeader();
  assert.deepEqual([successor.name, lab.restUrl], ["lnd-2", successor.restUrl]);
  await lab.counterparty.fund("lnd", 50_000);
  await lab.openChannel("lnd:alice=100000");
  const { spec } = await lab.fault({ kind: "partition", link: "lnd:etcd" });
  assert.equal("link" in spec && spec.link, "lnd-2:etcd");
  await lab.heal();
  assert.deepEqual(lab.faults, []);
  assert.match(
    await run(lab.apiUrl, "status"),
    /^leader +lnd-2$.*^lnd-1 +paused( +\S+){3} +Frozen\b.*^lnd-2 +SERVER_ACTIVE( +\S+){3} +Leader\b/ms,
  );
  for (const flags of ["--network regtest --node lnd", `--dir ${lab.status().dir}`]) {
    assert.equal(
      JSON.parse(await run(lab.apiUrl, `lncli ${flags} getinfo`)).num_active_channels,
      2,
    );
  }
  assert.match(await run(lab.apiUrl, "kill lnd"), /^lnd-2 is killed/);
});

test("a node and a peer have the same actions, and keep their wallets and ports", async () => {
  await using lab = await startLab({ clock: "virtual" });
  for (const node of [lab.node("lnd"), lab.node("alice")]) {
    const readKey = async () => (await callRest(node, "/v1/getinfo")).identity_pubkey;
    for (const end of [node.kill, node.stop]) {
      await end();
      await assert.rejects(readKey(), { code: "ECONNREFUSED" });
      await node.start();
      assert.equal(await readKey(), node.pubkey);
    }
    await node.restart();
    await node.pause();
    const answered = readKey().then(() => node.isPaused);
    await lab.advance("1s");
    await node.resume();
    assert.equal(await answered, false);
  }
  assert.notEqual(lab.node("alice").cert, lab.cert);
});

test("peers and channels change as they do with the commands", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const first = (await lab.addPeer("bob", { lndVersion: "0.19" })).pubkey;
  const { channelPoint } = await lab.openChannel("bob:lnd=500000");
  const bob = await lab.setNode("bob", { alias: "Bob" });
  const { alias, version } = await callRest(bob, "/v1/getinfo");
  assert.deepEqual([alias, version.slice(0, 4)], ["Bob", "0.19"]);
  assert.equal(
    (await lab.counterparty.pay(await addInvoice(lab, 9), { from: "bob" })).status,
    "settled",
  );
  assert.equal((await lab.closeChannel(channelPoint)).isForced, false);
  await lab.removePeer("bob");
  assert.throws(() => lab.node("bob"), /there is no node bob, only lnd-1, alice/);
  assert.notEqual((await lab.addPeer("bob")).pubkey, first);
});

test("a wait for a leader that cannot come says what is in the way", async () => {
  await using lab = await startHurriedLab(cluster);
  await lab.node("etcd").kill();
  await lab.node("lnd").kill();
  assert.throws(() => lab.node("lnd"), /no node leads now/);
  await assert.rejects(
    lab.waitForLeader(),
    /gave up waiting for a leader: lnd-1 is killed \(start it\); etcd is down \(start it\)$/,
  );
});

test("a lab with a dir reopens with its settings, and env is its .env", async () => {
  using folder = temporaryFolder();
  const first = await startLab({
    ...cluster,
    dir: folder.path,
    mineEvery: "1m",
    lndVersion: "0.20",
  });
  const { env } = first;
  assert.deepEqual({ ...parseEnv(readFileSync(first.status().envPath, "utf8")) }, env);
  await first.stop();
  await using lab = await startLab({ dir: folder.path, clock: "virtual" });
  const { height, nodes } = lab.status();
  assert.deepEqual(
    [lab.macaroon, nodes.length, nodes[0]?.version.slice(0, 4)],
    [env["LND_MACAROON_HEX"], 3, "0.20"],
  );
  await lab.advance("1m");
  assert.equal(lab.status().height, Number(height) + 1);
});

test("a stopped lab, and one that failed to start, leave no file, port or timer", async () => {
  using folder = temporaryFolder();
  const script = `import { startLab } from "leaderlab";
    await startLab({ peers: ["bob"], channels: ["lnd:bob=1"] }).catch(({ message }) => console.log(message));
    const lab = await startLab({ nodes: 2, ttl: "1h", mineEvery: "1h" });
    await lab.fault({ kind: "partition", link: "lnd:etcd" }, { forMs: "1h" });
    await lab.node("alice").pause();
    await lab.stop();`;
  // A timer or a port would keep the process alive.
  const { code, output } = await runToEnd(
    [process.execPath, "--input-type=module", "--eval", script],
    { env: { TMPDIR: folder.path } },
  );
  assert.match(output, /^startLab: a channel was refused.*$/);
  assert.deepEqual([code, readdirSync(folder.path)], [0, []]);
});

test("plain up has a chain, a .env and every command", async () => {
  await using up = leaderlab(["up", "--json", "--ttl=10m", ...freePortFlags]);
  const { apiUrl, envPath } = JSON.parse(await up.line(/"kind":"ready"/));
  await up.line(/"state":"SERVER_ACTIVE"/);
  for (const line of ["mine 1", "add-peer bob", "open-channel lnd bob 500000"])
    await run(apiUrl, line);
  const info = JSON.parse(await run(apiUrl, "lncli --node lnd getinfo"));
  assert.deepEqual([info.synced_to_chain, info.num_active_channels], [true, 2]);
  assert.equal(Number(await run(apiUrl, "bitcoin-cli getblockcount")), info.block_height);
  assert.match(
    readFileSync(envPath, "utf8"),
    new RegExp(`^LND_PUBKEY=${info.identity_pubkey}$`, "m"),
  );
  await up.kill();
  assert.ok(!existsSync(envPath));
});

test("a peer's name does not affect the links of others", async () => {
  await using lab = await startLab({ ...cluster, peers: ["client", "etcd", "bob"] });
  await lab.removePeer("client");
  await lab.removePeer("etcd");
  assert.ok(await addInvoice(lab, 1));
  await lab.fault({ kind: "partition", link: "lnd:etcd" });
  await assert.rejects(lab.fault({ kind: "partition", link: "client:client" }), /unknown link/);
  const program = await fetch(`${lab.apiUrl}api/programs`, {
    method: "POST",
    body: '{"name":"bob"}',
  });
  assert.equal(program.status, 201);
});

test("only the other side can close the channel of a paused node", async () => {
  await using lab = await startLab({ clock: "virtual" });
  for (const [paused, other] of [
    ["lnd", "alice"],
    ["alice", "lnd"],
  ] as const) {
    const { channelPoint } = await lab.openChannel(`${paused}:${other}=100000`);
    await lab.node(paused).pause();
    await assert.rejects(
      lab.closeChannel(channelPoint),
      /is paused \(resume it\), or force close it with `force/,
    );
    await assert.rejects(lab.closeChannel(channelPoint, { by: paused, force: true }), /is paused/);
    assert.equal((await lab.closeChannel(channelPoint, { force: true })).isForced, true);
    await lab.node(paused).resume();
  }
});

test("a node cannot be started after its removal, or after its lab has stopped", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const bob = await lab.addPeer("bob");
  await lab.removePeer("bob");
  await assert.rejects(bob.start(), /bob was removed/);
  await lab.stop();
  for (const name of ["lnd", "alice"]) await assert.rejects(lab.node(name).start(), /was stopped/);
});

test("a command stops the leader on a virtual clock, as the method does", async () => {
  await using lab = await startLab(cluster);
  assert.match(await run(lab.apiUrl, "stop lnd"), /^lnd-1 is stopped/);
});

/** Tests what another project's suite needs from a lab: fixed credentials, its own ports and slow payments. */
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type Lab, type LabOptions, startLab } from "@leaderlab/lab-core";
import { freePort } from "../harness/free-port.ts";
import { addInvoice, callRest } from "../harness/lab-app.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const hash = (text: string) => createHash("sha256").update(text).digest("hex").slice(0, 16);

function readCredentials(lab: Lab, name: string) {
  const { pubkey, macaroon, cert } = lab.node(name);
  return { pubkey, macaroon: hash(macaroon), cert: hash(cert) };
}

/** Users commit these values, so no release may change them. */
const committed = {
  lnd: {
    pubkey: "03a0184b3bd1c4e2982946c3d1a439e23209c9482776a88851a1966414f1a5f646",
    macaroon: "e0fddeb446f2766a",
    cert: "a5e1f8126e71397a",
  },
  alice: {
    pubkey: "02a188975da5ca5a0561bb63ae18c78ca09b5fdee6e4f75e81452a3010eac3f55e",
    macaroon: "c80d8e68efe2dc6e",
    cert: "d917cb4d3c7b7ea6",
  },
  password: "5572a9bc9d88bb7b5744dc51c3f854f9",
};

for (const options of [
  {},
  { nodes: 3, peers: ["bob", "alice"], channels: ["alice:lnd=100000"] },
  { nodes: 2, db: "etcd" },
] satisfies LabOptions[])
  test(`a seed fixes each node's key, macaroon and certificate (${JSON.stringify(options)})`, async () => {
    await using lab = await startLab({ ...options, seed: 7 });
    const password = lab.env["BITCOIND_RPC_PASSWORD"];
    const [lnd, alice] = ["lnd", "alice"].map((name) => readCredentials(lab, name));
    assert.deepEqual({ lnd, alice, password }, committed);
    await lab.counterparty.pay(await addInvoice(lab, 1000));
  });

test("another seed, or none, gives other credentials", async () => {
  for (const options of [{ seed: 0 }, {}]) {
    await using lab = await startLab(options);
    const fixed: string[] = Object.values(committed.lnd);
    for (const value of Object.values(readCredentials(lab, "lnd")))
      assert.ok(!fixed.includes(value));
  }
});

test("a lab without nodes serves bitcoind, and remembers its seed for the peers that it gains", async () => {
  using folder = temporaryFolder();
  const dir = folder.path;
  await using first = await startLab({ dir, nodes: 0, seed: 7 });
  assert.deepEqual(first.status().nodes, []);
  assert.equal(first.env["BITCOIND_RPC_PASSWORD"], committed.password);
  await first.stop();
  await assert.rejects(
    startLab({ dir, seed: 8 }),
    /was created with `seed: 7`, which cannot change/,
  );
  await using lab = await startLab({ dir });
  await lab.addPeer("alice");
  assert.deepEqual(readCredentials(lab, "alice"), committed.alice);
  await lab.removePeer("alice");
  assert.notEqual((await lab.addPeer("alice")).pubkey, committed.alice.pubkey);
});

test("bitcoind has a new cookie after each start, even with a seed", async () => {
  using folder = temporaryFolder();
  await using lab = await startLab({ dir: folder.path, nodes: 0, seed: 7 });
  const path = join(folder.path, "nodes", "bitcoind", "regtest", ".cookie");
  assert.equal(lab.env["BITCOIND_COOKIE_PATH"], path);
  const callWith = async (cookie: string) => {
    const headers = { authorization: `Basic ${btoa(cookie)}`, connection: "close" };
    const body = '{"id":1,"method":"getblockcount"}';
    return (await fetch(String(lab.env["BITCOIND_RPC_URL"]), { method: "POST", headers, body }))
      .status;
  };
  const first = readFileSync(path, "utf8");
  assert.equal(await callWith(first), 200);
  await lab.node("bitcoind").stop();
  assert.equal(existsSync(path), false);
  await lab.node("bitcoind").start();
  assert.deepEqual([await callWith(first), await callWith(readFileSync(path, "utf8"))], [401, 200]);
});

test("nodes have the ports that are given by name, until the option is set again", async () => {
  using folder = temporaryFolder();
  const dir = folder.path;
  const [own, alice, bob] = [await freePort(), await freePort(), await freePort()];
  const readPorts = async (options: LabOptions) => {
    await using lab = await startLab({ dir, ...options });
    assert.equal((await callRest(lab.node("bob"), "/v1/getinfo")).alias, "bob");
    const addresses = [lab.grpcHost, lab.node("alice").grpcHost, lab.node("bob").restUrl];
    return addresses.map((address) => Number(address.split(":").at(-1)));
  };
  const named = { rpcPort: { "lnd-1": own, alice }, restPort: { bob } };
  assert.deepEqual(await readPorts({ peers: ["alice", "bob"], ...named }), [own, alice, bob]);
  assert.deepEqual(await readPorts({}), [own, alice, bob]);
  const [first = 0, second, third] = await readPorts({ rpcPort: 0 });
  assert.deepEqual([second, third], [first + 1, bob]);
  assert.deepEqual(await readPorts({}), [first, second, bob]);
});

test("with lag, a payment is in flight for 150 to 250 ms, even while the clock is paused", async () => {
  await using lab = await startLab({ lag: 1 });
  const pay = async () => {
    const payment_request = await addInvoice(lab.node("alice"), 1000);
    const body = { payment_request, timeout_seconds: 5, no_inflight_updates: true };
    const { status, htlcs } = (await callRest(lab, "/v2/router/send", body)).result;
    assert.equal(status, "SUCCEEDED");
    return Number(BigInt(htlcs[0].resolve_time_ns) - BigInt(htlcs[0].attempt_time_ns)) / 1e6;
  };
  // Either clock may end the wait, and each rounds to milliseconds.
  assert.ok((await pay()) >= 145);
  lab.time.pause();
  assert.equal(await pay(), 0);
});

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parseEnv } from "node:util";
import { lightning, invoices as lndInvoices } from "@leaderlab/proto/lnd";
import { attemptLateWrite } from "../harness/late-write.ts";
import { LabNodeClient, RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { missingFields, type OlderVersion, readStored, storedPath } from "./older-versions.ts";

const facts = JSON.parse(readStored("21be8df7", "lab-facts.json"));
const options = { timeout: 240_000 };

/** Unpacks a stored lab, and returns its folder and the files that apps read from it. */
function unpack(version: OlderVersion, name: string, parent: string) {
  execFileSync("tar", ["xzf", storedPath(version, `${name}.tar.gz`), "-C", parent]);
  const dir = join(parent, name);
  return { dir, ...readLabFiles(dir) };
}

function readLabFiles(dir: string) {
  const env = parseEnv(readFileSync(join(dir, ".env"), "utf8")) as Record<string, string>;
  return { env, info: JSON.parse(readFileSync(join(dir, "lab.json"), "utf8")) };
}

function assertKeepsLabFiles({ dir, ...then }: ReturnType<typeof unpack>): void {
  const now = readLabFiles(dir);
  assert.deepEqual(missingFields(then, now), []);
  for (const name of ["LND_PUBKEY", "LND_MACAROON_HEX", "BITCOIND_RPC_PASSWORD"]) {
    assert.equal(now.env[name], then.env[name], name);
  }
}

async function get(lab: RunningLab, path: string) {
  return JSON.parse(await (await fetch(`${lab.info.apiUrl}api/${path}`)).text());
}

async function callBitcoind(lab: RunningLab, method: string, params: unknown[] = [], path = "/") {
  const { url, user, password } = lab.info.bitcoind ?? assert.fail("the lab has no bitcoind");
  const headers = { authorization: `Basic ${btoa(`${user}:${password}`)}` };
  const body = JSON.stringify({ method, params });
  const response = await fetch(url + path, { method: "POST", headers, body });
  return JSON.parse(await response.text()).result;
}

/** Checks what the lab held when it was stopped. */
async function assertIntact(lab: RunningLab): Promise<void> {
  const pubkeys = Object.fromEntries(lab.info.nodes.map(({ name, pubkey }) => [name, pubkey]));
  assert.deepEqual(pubkeys, facts.pubkeys);
  const node = lab.node("lnd-1");
  const baked = { metadata: { macaroon: facts.bakedMacaroonHex } };
  const { identity_pubkey } = await node.client.unary(lightning.methods.GetInfo, {}, baked);
  assert.equal(identity_pubkey, facts.pubkeys["lnd-1"]);

  const { block_height, block_hash, wallet, pending, invoices, payments } = await node.readState();
  assert.deepEqual({ height: block_height, hash: block_hash }, facts.height);
  assert.deepEqual(
    { confirmed: wallet.confirmed_balance, unconfirmed: wallet.unconfirmed_balance },
    facts.wallet,
  );
  assert.equal(pending.total_limbo_balance, facts.limbo);
  // The invoice "open" expires a year after it was written, so its state depends on today's date.
  assert.deepEqual(
    invoices.map(({ memo, value, state }) => `${memo} ${value} ${memo === "open" ? "" : state}`),
    ["settled ☕ 2100 SETTLED", "open 1234 ", "expired 55 CANCELED", "held 3000 ACCEPTED"],
  );
  assert.deepEqual(
    payments.map(({ value_sat, status }) => `${value_sat} ${status}`),
    ["700 SUCCEEDED", "800 FAILED", "900 IN_FLIGHT"],
  );
  const channels: readonly object[] = await get(lab, "channels");
  assert.equal(channels.length, facts.channels.length);
  assert.deepEqual(
    channels.map((channel, index) => ({ ...channel, ...facts.channels[index] })),
    channels,
  );

  assert.deepEqual((await callBitcoind(lab, "getrawmempool")).sort(), facts.mempool);
  assert.equal((await callBitcoind(lab, "estimatesmartfee", [6])).feerate, 0.00025);
  assert.deepEqual((await callBitcoind(lab, "listwallets")).filter(Boolean), ["miner"]);
  assert.equal(await callBitcoind(lab, "getbalance", [], "/wallet/miner"), 1.5);
}

test(
  "a lab of 21be8df7 opens without loss, twice, and finishes what was under way",
  options,
  async () => {
    using folder = temporaryFolder();
    const sample = unpack("21be8df7", "lab", folder.path);
    {
      await using first = await RunningLab.start(sample.dir, "--bitcoind-port=0");
      await assertIntact(first);
      assertKeepsLabFiles(sample);
    }
    // The first start may have migrated the folder, and it ended with SIGKILL.
    await using lab = await RunningLab.start(sample.dir, "--bitcoind-port=0");
    await assertIntact(lab);
    const snapshot = JSON.parse(readStored("21be8df7", "api-snapshot.json"));
    assert.deepEqual(missingFields(snapshot, await get(lab, "snapshot")), []);
    const storedChannels = JSON.parse(readStored("425fbad", "timelines/api-channels.json"));
    assert.deepEqual(missingFields(storedChannels, await get(lab, "channels")), []);
    const [{ request: _request, response: _response, ...call }] = JSON.parse(
      readStored("21be8df7", "api-calls.json"),
    );
    assert.deepEqual(missingFields([call], await get(lab, "calls")), []);
    await callBitcoind(lab, "loadwallet", ["cold"]);
    assert.equal(await callBitcoind(lab, "getbalance", [], "/wallet/cold"), 0.25);

    const node = lab.node("lnd-1");
    const preimage = Buffer.from(facts.heldPreimageHex, "hex");
    await node.client.unary(lndInvoices.methods.SettleInvoice, { preimage }, node.options);
    const held = await lab.node("alice").track(createHash("sha256").update(preimage).digest());
    const { paymentHash } = await lab.post<{ paymentHash: string }>("invoices/settle", {
      invoice: facts.inFlightInvoice,
    });
    const inFlight = await node.track(Buffer.from(paymentHash, "hex"));
    assert.deepEqual([held.status, inFlight.status], ["SUCCEEDED", "SUCCEEDED"]);

    await lab.post("peers", { name: "carol" });
    assert.deepEqual(
      readLabFiles(sample.dir).info.nodes.map(({ name }: { name: string }) => name),
      ["lnd-1", "alice", "bob", "carol"],
    );

    for (const blocks of [200, 1, 1, 6]) await lab.post("chain/mine", { blocks });
    assert.deepEqual((await node.readState()).pending.pending_force_closing_channels, []);
    const channels: readonly { status: string }[] = await get(lab, "channels");
    assert.deepEqual(
      channels.map(({ status }) => status),
      ["open", "open"],
    );
  },
);

test(
  "a killed cluster of 21be8df7 opens with its version, proxy and invoice",
  options,
  async () => {
    using folder = temporaryFolder();
    const sample = unpack("21be8df7", "cluster-lab", folder.path);
    await using lab = await RunningLab.start(
      sample.dir,
      "--bitcoind-port=0",
      "--proxy-ports=0,0,0",
    );
    assertKeepsLabFiles(sample);
    const { nodes, proxy } = lab.info;
    assert.ok(nodes[0] && proxy);
    const node = new LabNodeClient({ ...nodes[0], ...proxy });
    try {
      const { identity_pubkey, version } = await node.getInfo();
      assert.match(`${identity_pubkey} ${version}`, /^025dac0a\w+ 0\.19\./);
      assert.deepEqual(
        (await node.readState()).invoices.map(({ memo, value, state }) => [memo, value, state]),
        [["paid through the proxy", "4321", "SETTLED"]],
      );
    } finally {
      node.client.close();
    }
  },
);

test(
  "a cluster of 0.3.0 opens with its chain and a held payment in its channel",
  options,
  async () => {
    using folder = temporaryFolder();
    const sample = unpack("0.3.0", "lab", folder.path);
    await using lab = await RunningLab.start(
      sample.dir,
      "--bitcoind-port=0",
      "--proxy-ports=0,0,0",
    );
    assertKeepsLabFiles(sample);
    const stored = JSON.parse(readStored("0.3.0", "lab-facts.json"));
    assert.equal((await get(lab, "chain")).hash, stored.tip.hash);
    const channels = await get(lab, "channels");
    assert.deepEqual(channels, [{ ...channels[0], ...stored.channels[0] }]);
  },
);

test("a cluster of 0.5.0 opens with its chain, its channel and its fence", options, async () => {
  using folder = temporaryFolder();
  const sample = unpack("0.5.0", "lab", folder.path);
  await using lab = await RunningLab.start(sample.dir, "--bitcoind-port=0", "--proxy-ports=0,0,0");
  assertKeepsLabFiles(sample);
  const stored = JSON.parse(readStored("0.5.0", "lab-facts.json"));
  assert.equal((await get(lab, "chain")).hash, stored.tip.hash);
  const channels = await get(lab, "channels");
  assert.deepEqual(channels, [{ ...channels[0], ...stored.channels[0] }]);
  const { invoices } = await lab.node("lnd-1").readState();
  assert.deepEqual(
    invoices.map(({ memo, state }) => `${memo} ${state}`),
    stored.invoices,
  );
  await lab.process.kill("SIGKILL");
  const ports = { port: 0, rpcPort: 0, restPort: 0, etcdPort: 0, bitcoindPort: 0 };
  const outcome = await attemptLateWrite({ dir: sample.dir, ...ports });
  assert.match(outcome.join(), /exited with 0,1$/);
});

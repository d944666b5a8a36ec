import assert from "node:assert/strict";
import { createHash, X509Certificate } from "node:crypto";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { parseEnv } from "node:util";
import * as lnd from "@leaderlab/proto/lnd";
import { isFree } from "../harness/free-port.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { freePortFlags, LabNodeClient, RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

async function run(...words: readonly string[]): Promise<{ code: number | null; output: string }> {
  await using command = leaderlab(words);
  const { code } = await command.ended;
  return { code, output: command.output };
}

const readEnv = (dir: string) =>
  parseEnv(readFileSync(join(dir, ".env"), "utf8")) as Record<string, string>;

/** Returns the variables that are the same on every start, even if a port had to move. */
const readCredentials = (dir: string) =>
  Object.entries(readEnv(dir)).filter(([name]) => /CERT|MACAROON|PUBKEY/.test(name));

describe("leaderlab up --dir", { timeout: 300_000, concurrency: 2 }, () => {
  test("a new lab can pay both ways, and comes back unchanged with a payment still held", async () => {
    using folder = temporaryFolder();
    const dir = join(folder.path, "my lab");
    await using first = await RunningLab.start(dir);
    assert.deepEqual(first.info.etcdEndpoints, []);
    const [node, alice] = [first.node("lnd-1"), first.node("alice")];
    const env = readEnv(dir);
    assert.equal(env["LND_MACAROON_HEX"], readFileSync(env["LND_MACAROON_PATH"] ?? "", "hex"));
    assert.equal(env["LND_CERT_BASE64"], readFileSync(env["LND_CERT_PATH"] ?? "", "base64"));
    const info = await node.getInfo();
    assert.deepEqual([info.synced_to_chain, info.identity_pubkey], [true, env["LND_PUBKEY"]]);
    const { payment_request: toNode } = await node.addInvoice(4_000_000);
    assert.equal(await alice.pay(toNode), "SUCCEEDED");
    const { payment_request: toAlice } = await alice.addInvoice(8_000_000);
    const paid = await run("lncli", "--dir", dir, "payinvoice", "--force", toAlice);
    assert.match(paid.output, /SUCCEEDED/);
    assert.match(
      (await run("mine", "2", "--dir", dir)).output,
      new RegExp(`^block ${info.block_height + 2},`),
    );

    const preimage = Buffer.alloc(32, 7);
    const hash = createHash("sha256").update(preimage).digest();
    const { AddHoldInvoice, SubscribeSingleInvoice, SettleInvoice } = lnd.invoices.methods;
    const held = await node.client.unary(AddHoldInvoice, { hash, value: 500 }, node.options);
    void alice.pay(held.payment_request).catch(() => {});
    for await (const { state } of node.client.serverStream(
      SubscribeSingleInvoice,
      { r_hash: hash },
      node.options,
    )) {
      if (state === "ACCEPTED") break;
    }
    // The lab's lookup waits until a released invoice is collected.
    for (const invoice of [toNode, toAlice]) await first.post("invoices/lookup", { invoice });
    const before = [await node.readState(), await alice.readState(), readCredentials(dir)] as const;
    assert.ok(Number(before[0].wallet.confirmed_balance) > 100_000_000);
    const second = await run("up", "--dir", dir, ...freePortFlags);
    assert.deepEqual(
      [second.code, /already running as process (\d+)/.exec(second.output)?.[1]],
      [1, String(first.process.pid)],
    );
    assert.deepEqual(await first.process.kill("SIGINT"), { code: 0, signal: null });
    assert.match((await run("mine", "--dir", dir)).output, /is not running; start it with/);

    await using again = await RunningLab.start(dir);
    const [nodeAgain, aliceAgain] = [again.node("lnd-1"), again.node("alice")];
    assert.deepEqual(
      [await nodeAgain.readState(), await aliceAgain.readState(), readCredentials(dir)],
      before,
    );
    await nodeAgain.client.unary(SettleInvoice, { preimage }, nodeAgain.options);
    assert.equal((await aliceAgain.track(hash)).status, "SUCCEEDED");

    rmSync(join(dir, "state"), { recursive: true });
    await assert.rejects(again.post("chain/mine", { blocks: 1 }));
    assert.equal((await again.process.ended).code, 1);
    assert.match(again.process.output, /state was deleted or moved while the lab was running/);
  });

  test("a cluster keeps what any of its leaders wrote, behind a proxy with one certificate", async () => {
    using folder = temporaryFolder();
    const connect = ({ info }: RunningLab) =>
      new LabNodeClient({
        ...(info.nodes[0] ?? assert.fail()),
        grpcHost: readEnv(folder.path)["LND_GRPC_HOST"] ?? "",
      });
    await using first = await RunningLab.start(
      folder.path,
      "--nodes=2",
      "--proxy-ports=0,0,0",
      "--ttl=60",
      ...(process.platform === "linux" ? ["--etcd-listen=127.0.0.2"] : []),
    );
    assert.match(first.info.proxy?.grpcHost ?? "", /^localhost:\d+$/);
    assert.equal(readEnv(folder.path)["LND_GRPC_HOST"], first.info.proxy?.grpcHost);
    const follower = first.node("lnd-2");
    await first.post("nodes/lnd-1/stop");
    await first.process.line(/"node":"lnd-2","state":"SERVER_ACTIVE"/);
    const invoice = await follower.addInvoice(1000);
    assert.equal(await first.node("alice").pay(invoice.payment_request), "SUCCEEDED");
    await first.post("invoices/lookup", { invoice: invoice.payment_request });
    const before = await follower.readState();
    await first.process.kill("SIGKILL");

    await using again = await RunningLab.start(folder.path, "--proxy-ports=0,0,0");
    const proxied = connect(again);
    assert.deepEqual(await proxied.readState().finally(() => proxied.client.close()), before);
  });

  test("peers run without nodes, and --listen exposes them but not the API", {
    skip: process.platform !== "linux",
  }, async () => {
    using folder = temporaryFolder();
    // On Linux all of 127.0.0.0/8 is local, so this address stands in for another interface.
    const flags = ["--nodes=0", "--peers=a,b", "--channel=a:b=100000", "--listen=127.0.0.2"];
    await using lab = await RunningLab.start(folder.path, ...flags);
    const [a] = lab.info.nodes;
    assert.match(a?.grpcHost ?? "", /^127\.0\.0\.2:/);
    assert.equal(readEnv(folder.path)["LND_REST_URL"], a?.restUrl);
    const cert = new X509Certificate(readFileSync(a?.certPath ?? ""));
    assert.ok(cert.checkIP("127.0.0.2") && cert.checkHost("host.docker.internal"));
    assert.equal(
      await lab.node("a").pay((await lab.node("b").addInvoice(1000)).payment_request),
      "SUCCEEDED",
    );
    const { hostname, port } = new URL(lab.info.apiUrl);
    assert.deepEqual([hostname, await isFree(Number(port))], ["127.0.0.1", false]);
    await assert.rejects(fetch(`http://127.0.0.2:${port}/api/chain`));
  });
});

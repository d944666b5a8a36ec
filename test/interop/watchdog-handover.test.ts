/** Runs the handover of examples/cluster/watchdog.sh around simulated lnd processes, on our etcd. */
import assert from "node:assert/strict";
import { copyFileSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, type TestContext, test } from "node:test";
import { needs, parts } from "../harness/required-part.ts";
import type { GuardedProcess } from "../real-cluster/guarded-process.ts";
import { waitFor } from "../real-cluster/wait-for.ts";
import { setUpGuardedNodes } from "./guarded-nodes.ts";

/** Prints its last argument, and stays alive without a TCP socket. */
const idle = `console.log("started " + process.argv.at(-1)); require("dgram").createSocket("udp4").bind(0, "127.0.0.1");`;

async function setUp(t: TestContext) {
  const nodes = await setUpGuardedNodes(t);
  const { folder, etcdctl, etcdPort } = nodes;
  const connected = `require("net").connect(${etcdPort}, "127.0.0.1", () => { ${idle} }).resume();`;
  const toPath = (file: string) => join(folder, `${file}.lease`);
  const withFile = (file: string) => ({ env: { WATCHDOG_LEASE_FILE: toPath(file) } });
  const awaitRecord = (file: string) =>
    waitFor("the record", () => statSync(toPath(file)).size > 0);

  /** Starts a stand-in for lnd that is connected to etcd, and has no key yet. */
  const start = async (id: string, file = id, program = connected) => {
    const node = await nodes.start(id, { ...withFile(file), program });
    await node.line(/^started/);
    return node;
  };
  const createKey = async (id: string) => {
    const lease = (await etcdctl.say("lease", "grant", "600")).split(" ")[1] ?? assert.fail();
    await etcdctl.say("put", `/leader//${lease}`, id, `--lease=${lease}`);
    return lease;
  };
  /** Starts a stand-in, and gives it a key. */
  const campaign = async (id: string, file = id, program = connected) => {
    const node = await start(id, file, program);
    const lease = await createKey(id);
    await node.awaitKey();
    await awaitRecord(file);
    return { node, lease };
  };
  const isAlive = async (lease: string) =>
    /remaining/.test(await etcdctl.say("lease", "timetolive", lease));
  return { nodes, connected, toPath, withFile, awaitRecord, start, createKey, campaign, isAlive };
}

function crash(node: GuardedProcess) {
  process.kill(node.findChildren().lnd, "SIGKILL");
  return node.ended;
}

/** The script logs the handover just before it forks lnd and the guard, where a signal can miss them. */
async function stopOnceStarted(node: GuardedProcess) {
  await node.line(/^started/);
  await node.kill("SIGTERM");
}

/** The timeout is for all tests together. */
const options = { ...needs(parts.etcdctl, parts.bash), timeout: 900_000, concurrency: 3 };

describe("the watchdog's handover", options, () => {
  test("elects the successor after a rolling restart, and after a crash", async (t) => {
    const { nodes, withFile, awaitRecord } = await setUp(t);
    const campaign = async (id: string, file: string) => {
      const { node } = await nodes.campaign(id, withFile(file));
      await awaitRecord(file);
      return node;
    };
    const [first, standby] = [await campaign("a", "a"), await campaign("b", "b")];
    assert.match(first.output, /^watchdog: the handover is on$/m);
    assert.equal((await standby.kill("SIGTERM")).code, 0);
    const [second, third] = [await campaign("b", "b2"), await campaign("c", "c")];
    await first.kill("SIGTERM");
    await second.line(/Elected as leader/);
    assert.equal((await crash(second)).code, 137);
    await third.line(/Elected as leader/);
  });

  test("lengthens the timeout of lnd's leader check only while it is on", async (t) => {
    const { nodes, start } = await setUp(t);
    assert.match((await start("a")).output, /^started --healthcheck.leader.timeout=1h$/m);
    const plain = await nodes.start("b", { program: idle });
    assert.equal(await plain.line(/^started/), "started --db.etcd.disabletls");
    assert.match(await plain.line(/handover/), /is off: WATCHDOG_LEASE_FILE is not set/);
  });

  test("stops lnd with SIGTERM until it opens another port, and then with SIGKILL", async (t) => {
    const { connected, campaign, isAlive } = await setUp(t);
    const program = `
      const listen = (then) => require("net").createServer().listen(0, "127.0.0.1", then);
      process.on("SIGTERM", () => listen(() => console.log("accepts peers")));
      listen(() => { ${connected} });`;
    const { node, lease } = await campaign("a", "a", program);
    process.kill(node.pid, "SIGTERM");
    await node.line(/^accepts peers/);
    assert.equal(await isAlive(lease), true);
    assert.equal((await node.kill("SIGTERM")).code, 0);
    assert.match(node.output, /revoked the lease.*stopped lnd with SIGKILL/s);
    assert.equal(node.killReason, undefined);
    assert.equal(await isAlive(lease), false);
  });

  test("revokes at the next start if the watchdog died too, or etcd did not answer", async (t) => {
    const { nodes, start, campaign, isAlive } = await setUp(t);
    const [killed, cutOff] = [await campaign("a"), await campaign("b")];
    await killed.node.killAll();
    process.kill(nodes.etcd.pid, "SIGSTOP");
    await crash(cutOff.node).finally(() => process.kill(nodes.etcd.pid, "SIGCONT"));
    assert.match(cutOff.node.output, /could not revoke the lease/);
    for (const { node, lease } of [killed, cutOff]) {
      assert.equal(await isAlive(lease), true);
      await start(node.name);
      assert.equal(await isAlive(lease), false);
    }
  });

  test("does not start beside an lnd that has outlived its watchdog", async (t) => {
    const { nodes, withFile, campaign, isAlive } = await setUp(t);
    const { node, lease } = await campaign("a");
    const { lnd, guard } = node.findChildren();
    try {
      for (const signal of ["SIGSTOP", "SIGKILL"])
        for (const pid of [node.pid, -guard]) process.kill(pid, signal);
      const second = await nodes.start("a", { ...withFile("a"), program: idle });
      assert.equal((await second.ended).code, 1);
      assert.match(second.output, /cannot lock .* so lnd was not started/);
      assert.equal(await isAlive(lease), true);
    } finally {
      process.kill(lnd, "SIGKILL");
    }
  });

  test("trusts neither a copy of the lease file, nor one that has replaced it", async (t) => {
    const { toPath, start, campaign, isAlive } = await setUp(t);
    const first = await campaign("a");
    copyFileSync(toPath("a"), toPath("copy"));
    await crash(await start("a", "copy"));
    assert.equal(await isAlive(first.lease), true);
    rmSync(toPath("a"));
    const second = await campaign("b", "a");
    await crash(first.node);
    assert.deepEqual([await isAlive(first.lease), await isAlive(second.lease)], [false, true]);
  });

  test("revokes nothing if two processes with one ID have started together", async (t) => {
    const { start, createKey, isAlive } = await setUp(t);
    const twins = [await start("a", "first"), await start("a", "second")];
    const leases = [await createKey("a"), await createKey("a")];
    for (const node of twins) {
      await node.line(/the handover is off: another process has joined .* with the ID a/);
      await crash(node);
    }
    for (const lease of leases) assert.equal(await isAlive(lease), true);
  });

  test("revokes nothing at a start if another key has the ID", async (t) => {
    const { start, campaign, createKey, isAlive } = await setUp(t);
    const { node, lease } = await campaign("a");
    await node.killAll();
    await createKey("a");
    await (await start("a")).line(/left the lease to expire, because another key/);
    assert.equal(await isAlive(lease), true);
  });

  test("does not take a key for its own while lnd is connected only to itself", async (t) => {
    const { start, createKey, isAlive } = await setUp(t);
    const program = `const net = require("net");
      const server = net.createServer().listen(0, "127.0.0.1", () =>
        net.connect(server.address().port, "127.0.0.1", () => { ${idle} }));`;
    const node = await start("a", "a", program);
    const lease = await createKey("a");
    await node.line(/the handover is off: lnd is not connected to etcd/);
    await crash(node);
    assert.equal(await isAlive(lease), true);
  });

  test("is off behind a wrapper, even one that is named lnd", async (t) => {
    const { nodes, connected, withFile, createKey, isAlive } = await setUp(t);
    const script = join(nodes.folder, "bin", "lnd");
    mkdirSync(join(nodes.folder, "bin"));
    writeFileSync(script, '#!/bin/sh\nexec "$@"\n', { mode: 0o755 });
    for (const [id, wrapper] of Object.entries({ a: ["env"], b: [script] })) {
      const node = await nodes.start(id, { ...withFile(id), wrapper, program: connected });
      assert.match(await node.line(/handover/), /is off: \S+ is not a binary named lnd/);
      assert.doesNotMatch(await node.line(/^started/), /healthcheck/);
      const lease = await createKey(id);
      await node.awaitKey();
      await crash(node);
      assert.equal(await isAlive(lease), true);
    }
  });

  test("is on only if lnd has the watchdog's ID and prefix, in its flags or lnd.conf", async (t) => {
    const { nodes, withFile } = await setUp(t);
    const conf = join(nodes.folder, "lnd.conf");
    writeFileSync(conf, '; db.etcd.namespace=x\r\n cluster.etcd-election-prefix = "/vote"\r\n');
    const cases: [string, string[], Record<string, string>][] = [
      ["off", [], { WATCHDOG_ID: "other" }],
      ["off", ["--db.etcd.namespace", "prod"], {}],
      ["on", ["--db.etcd.namespace", "prod"], { WATCHDOG_NAMESPACE: "prod" }],
      ["off", ["-C", conf], {}],
      ["on", [`--configfile=${conf}`], { WATCHDOG_PREFIX: "/vote" }],
      ["on", [`--configfile=${conf}`, "--cluster.etcd-election-prefix=/leader/"], {}],
    ];
    for (const [index, [state, flags, moreEnv]] of cases.entries()) {
      const env = { ...withFile(`${index}`).env, ...moreEnv };
      const node = await nodes.start("a", { flags, env, program: idle });
      const expected = state === "on" ? /is on$/ : /is off: lnd's flags and lnd.conf do not match/;
      assert.match(await node.line(/handover/), expected, `case ${index}`);
      await stopOnceStarted(node);
    }
  });

  test("kills on a planned stop although it found the key after lnd's peer port", async (t) => {
    const { nodes, createKey, awaitRecord, start } = await setUp(t);
    const program = `const net = require("net");
      const listen = (then) => net.createServer().listen(0, "127.0.0.1", then);
      process.on("SIGUSR2", () => listen(() => console.log("accepts peers")));
      listen(() => net.connect(${nodes.etcdPort}, "127.0.0.1", () => { ${idle} }).resume());`;
    const node = await start("a", "a", program);
    // The guard counts the ports between two lease checks, and each check reads from etcd.
    const countReads = async () =>
      Number(
        /^etcd_mvcc_range_total (\d+)/m.exec(
          await (await fetch(`${nodes.url}/metrics`)).text(),
        )?.[1],
      );
    const reads = await countReads();
    await waitFor("three checks", async () => (await countReads()) > reads + 3);
    process.kill(node.findChildren().lnd, "SIGUSR2");
    await node.line(/^accepts peers/);
    await createKey("a");
    await awaitRecord("a");
    await node.kill("SIGTERM");
    assert.match(node.output, /stopped lnd with SIGKILL/);
  });

  test("is off if it can't write the lease file, or that is some other file", async (t) => {
    const { toPath, start } = await setUp(t);
    writeFileSync(toPath("password"), "secret\n");
    const [missing, other] = [await start("a", "no/folder"), await start("b", "password")];
    assert.match(await missing.line(/handover/), /is off: cannot write to /);
    assert.match(await other.line(/handover/), /is off: .* is not a lease file/);
    assert.equal(readFileSync(toPath("password"), "utf8"), "secret\n");
  });

  test("is off from the start if its etcd user may only read", async (t) => {
    const { nodes, withFile } = await setUp(t);
    const say = (line: string) => nodes.etcdctl.say("--command-timeout=1m", ...line.split(" "));
    for (const name of ["root", "read", "readwrite"]) {
      for (const line of [
        `role add ${name}`,
        `user add ${name}:x`,
        `user grant-role ${name} ${name}`,
      ])
        await say(line);
      if (name !== "root") await say(`role grant-permission ${name} --prefix ${name} /leader/`);
    }
    await say("auth enable");
    const expected = { read: /is off: etcd does not let this user write/, readwrite: /is on/ };
    for (const [name, pattern] of Object.entries(expected)) {
      const env = { ...withFile(name).env, ETCDCTL_USER: `${name}:x` };
      const node = await nodes.start(name, { env, program: idle });
      assert.match(await node.line(/handover/), pattern);
      await stopOnceStarted(node);
    }
  });
});

/** Runs examples/cluster/watchdog.sh around `leaderlab lnd` processes, on our etcd. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { describe, type TestContext, test } from "node:test";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startStandaloneLink } from "@leaderlab/cluster-faults/links";
import { runToEnd, TestProcess } from "../harness/child-process.ts";
import { needs, parts } from "../harness/required-part.ts";
import {
  listDescendants,
  pathWithEtcdctl,
  watchdogScript,
} from "../real-cluster/guarded-process.ts";
import { waitFor } from "../real-cluster/wait-for.ts";
import { setUpGuardedNodes } from "./guarded-nodes.ts";

const clock = createRealClock();
const killed = { code: 137, signal: null };

/**
 * Returns a function that tells whether the machine has stalled for `limitMs` since this call. The
 * watchdog cannot act during a stall, so a test then checks only that it kills, and not when or why.
 */
function watchForStall(t: TestContext, limitMs: number): () => Promise<boolean> {
  const delays = monitorEventLoopDelay();
  delays.enable();
  t.after(() => delays.disable());
  return async () => {
    // The monitor records a stall only at its next sample.
    await clock.sleep(20, t.signal);
    return delays.max / 1e6 >= limitMs;
  };
}

/** Returns the command lines of a process's descendants, joined. */
function readCommandLines(pid: number): string {
  const lines = listDescendants(pid).flatMap((descendant) => {
    try {
      return readFileSync(`/proc/${descendant}/cmdline`, "utf8");
    } catch {
      return []; // It has just exited.
    }
  });
  return lines.join();
}

/** Reports whether the watchdog has spawned `etcdctl watch`. */
const isWatching = (pid: number) => readCommandLines(pid).includes("etcdctl\0watch");

/** At a TTL of 60 s, the watchdog kills 4 s before the lease expires. */
const toleratedStallMs = 3000;

/**
 * Creates a node's key and revokes its lease while the guard is stalled, so only the watch sees it.
 * `prepare` runs once the watch is open, and gets etcd's URL.
 */
async function assertKillsForBriefKey(
  t: TestContext,
  env: Record<string, string> = {},
  prepare?: (url: string) => Promise<void>,
) {
  const { start, etcdctl, url } = await setUpGuardedNodes(t);
  const hasStalled = watchForStall(t, toleratedStallMs);
  const node = await start("lnd-1", { wrapper: ["sh", "-c", "exec sleep 600"], env });
  await waitFor("the watch", async () => {
    const metrics = await (await fetch(`${url}/metrics`)).text();
    return /^etcd_debugging_mvcc_watcher_total 1$/m.test(metrics);
  });
  const { guard } = node.findChildren();
  process.kill(guard, "SIGSTOP");
  try {
    await prepare?.(url);
    await clock.sleep(200, t.signal); // The stall must outlast the timeout of a `read`.
    const lease = (await etcdctl.say("lease", "grant", "600")).split(" ")[1] ?? "";
    await etcdctl.say("put", `/leader//${lease}`, "lnd-1", `--lease=${lease}`);
    await etcdctl.say("lease", "revoke", lease);
  } finally {
    process.kill(guard, "SIGCONT");
  }
  const reason = await node.line(/killed lnd/);
  if (!(await hasStalled())) assert.match(reason, /its (lease|key) is gone/);
}

/** The timeout is for all tests together. */
const options = { ...needs(parts.etcdctl, parts.bash), timeout: 900_000, concurrency: 4 };

describe("the watchdog", options, () => {
  test("kills a partitioned leader before its successor is elected", async (t) => {
    const { campaign, etcdPort } = await setUpGuardedNodes(t);
    await using link = await startStandaloneLink({
      name: { from: "lnd-1", to: "etcd" },
      listen: { host: "127.0.0.1", port: 0 },
      to: { host: "127.0.0.1", port: etcdPort },
      control: { host: "127.0.0.1", port: 0 },
      clock,
      random: createSystemRandom(),
    });
    const hasStalled = watchForStall(t, toleratedStallMs);
    const leader = await campaign("lnd-1", { ttl: 60, port: link.address.port });
    const standby = await campaign("lnd-2");
    await link.inject({ kind: "blackhole", link: "lnd-1:etcd" });
    await standby.node.line(/Elected as leader/);
    const { output } = leader.node;
    assert.deepEqual(await leader.node.ended, killed);
    if (!(await hasStalled())) assert.match(output, /cannot read from .*killed lnd/s);
  });

  test("kills a stopped lnd before its successor is elected, but not one that renews", async (t) => {
    const { campaign } = await setUpGuardedNodes(t);
    const hasStalled = watchForStall(t, toleratedStallMs);
    const leader = await campaign("lnd-1", { ttl: 60 });
    const standby = await campaign("lnd-2", { ttl: 40 });
    process.kill(leader.lnd, "SIGSTOP");
    await standby.node.line(/Elected as leader/);
    const { output } = leader.node;
    assert.deepEqual(await leader.node.ended, killed);
    if (!(await hasStalled())) assert.match(output, /killed lnd: no renewal/);
    assert.doesNotMatch(standby.node.output, /killed/);
  });

  test("kills a standby whose lease is revoked, and a leader whose key is deleted", async (t) => {
    const { campaign, etcdctl } = await setUpGuardedNodes(t);
    const [leader, standby] = [await campaign("lnd-1"), await campaign("lnd-2")];
    await etcdctl.say("lease", "revoke", standby.lease);
    assert.deepEqual(await standby.node.ended, killed);
    assert.match(standby.node.output, /killed lnd: its (lease|key) is gone/);
    // After a stall, the watchdog rightly logs the error of a read that timed out.
    const output = standby.node.output.replaceAll(/^watchdog: cannot read from .*/gm, "");
    assert.doesNotMatch(output, /Error|Killed|has stopped/);
    assert.doesNotMatch(leader.node.output, /killed/);
    await etcdctl.say("del", leader.key);
    assert.deepEqual(await leader.node.ended, killed);
    assert.match(leader.node.output, /killed lnd: its key is gone/);
  });

  test("kills a node whose key comes and goes while the guard is stalled", (t) =>
    assertKillsForBriefKey(t));

  test("sees a key come and go if TMOUT is set", (t) =>
    assertKillsForBriefKey(t, { TMOUT: "0.1" }));

  test("sees a key come and go if a variable would change etcdctl's output", (t) =>
    assertKillsForBriefKey(t, {
      ETCDCTL_WRITE_OUT: "json",
      ETCDCTL_HEX: "true",
      ETCDCTL_API: "2",
    }));

  test("sees a key come and go after one that is not valid UTF-8", (t) =>
    assertKillsForBriefKey(t, { LC_ALL: "C.UTF-8" }, async (url) => {
      const body = JSON.stringify({ key: btoa("/leader//\xc3"), value: btoa("lnd-2") });
      for (const method of ["put", "deleterange"])
        assert.ok((await fetch(`${url}/v3/kv/${method}`, { method: "POST", body })).ok);
    }));

  test("follows its own key, not an earlier or later one with the same ID", async (t) => {
    const { campaign, etcdctl } = await setUpGuardedNodes(t);
    const [first, second, third] = [await campaign("a"), await campaign("a"), await campaign("a")];
    await etcdctl.say("lease", "revoke", second.lease);
    assert.deepEqual(await second.node.ended, killed);
    await etcdctl.say("lease", "revoke", first.lease);
    assert.deepEqual(await first.node.ended, killed);
    await third.node.line(/Elected as leader/);
    assert.doesNotMatch(third.node.output, /killed/);
  });

  test("passes on SIGTERM, and lnd resigns", async (t) => {
    const { campaign } = await setUpGuardedNodes(t);
    const { node } = await campaign("lnd-1");
    await node.line(/Elected as leader/);
    await node.kill("SIGTERM");
    assert.match(node.output, /Attempting to resign/);
  });

  test("takes lnd with it, whether the script or its guard dies", async (t) => {
    const { campaign } = await setUpGuardedNodes(t);
    for (const victim of ["script", "guard"]) {
      const { node, guard } = await campaign(victim);
      process.kill(victim === "guard" ? guard : node.pid, "SIGKILL");
      await node.ended;
      assert.equal(node.killReason, "the watchdog has stopped");
    }
  });

  test("does not let lnd run unseen", async (t) => {
    const { start } = await setUpGuardedNodes(t);
    const env = { WATCHDOG_ID: "lnd-3", WATCHDOG_START_TIMEOUT: "3" };
    const misled = await start("lnd-2", { env });
    const hasStalled = watchForStall(t, toleratedStallMs);
    const hurried = await start("lnd-4", { ttl: 9 });
    const reason = await hurried.line(/killed lnd/);
    if (!(await hasStalled())) assert.match(reason, /its TTL must be at least 10 s/);
    assert.deepEqual(await misled.ended, killed);
    assert.match(misled.output, /no key with the ID lnd-3 .* in 3 s.* WATCHDOG_START_TIMEOUT/);
  });

  test("starts lnd only once etcd answers, and not at all after a stop", async (t) => {
    const { start, etcd } = await setUpGuardedNodes(t);
    process.kill(etcd.pid, "SIGSTOP");
    const wrapper = ["sh", "-c", 'echo started; exec "$@"', "-"];
    const [patient, stopped] = [await start("a", { wrapper }), await start("b", { wrapper })];
    for (const node of [patient, stopped]) await node.line(/lnd was not started yet/);
    process.kill(stopped.pid, "SIGTERM");
    assert.doesNotMatch(patient.output, /^started/m);
    process.kill(etcd.pid, "SIGCONT");
    await patient.awaitKey();
    assert.equal((await stopped.ended).code, 0);
    assert.doesNotMatch(stopped.output, /^started/m);
  });

  test("kills although its log is blocked, and logs that afterwards", async (t) => {
    const { etcdctl, etcdPort } = await setUpGuardedNodes(t);
    // `yes` stands in for lnd, and fills the pipe. Its reader skips what the watchdog logs at its start,
    // and resumes once `yes` has died.
    const pipeline = `bash "$0" sh -c 'echo $$; exec yes' 2>&1 |
      { while read -r pid && [[ $pid = watchdog:* ]]; do :; done; echo started; while kill -0 $pid; do sleep 0.1; done; grep watchdog:; }`;
    await using node = new TestProcess(["bash", "-c", pipeline, watchdogScript], {
      env: { PATH: pathWithEtcdctl, WATCHDOG_ID: "a", ETCDCTL_ENDPOINTS: `127.0.0.1:${etcdPort}` },
      isGroup: true,
    });
    await node.line(/^started/);
    const lease = (await etcdctl.say("lease", "grant", "15")).split(" ")[1];
    await etcdctl.say("put", `/leader//${lease}`, "a", `--lease=${lease}`);
    await node.line(/killed lnd: (no renewal|its (lease|key) is gone)/);
  });

  test("leaves no process behind if its log is closed", async (t) => {
    const { etcdPort } = await setUpGuardedNodes(t);
    const lnd = "read -t 60 <> <(:); echo survived";
    // Every process inherits descriptor 5, so this one ends only when all have.
    const command = `exec bash "$0" bash -c '${lnd}' 5>&1 2> >(true)`;
    await using node = new TestProcess(["bash", "-c", command, watchdogScript], {
      env: {
        PATH: pathWithEtcdctl,
        ETCDCTL_ENDPOINTS: `127.0.0.1:${etcdPort}`,
        WATCHDOG_START_TIMEOUT: "600", // This timeout must not end lnd first.
      },
    });
    // Only the guard can kill lnd once the script is dead, and it starts just after lnd.
    await waitFor("the guard", () => isWatching(node.pid));
    assert.equal((await node.kill("SIGKILL")).signal, "SIGKILL");
    assert.doesNotMatch(node.output, /survived/);
  });

  test("refuses to start without etcdctl, or with a start timeout that is no number", async () => {
    const run = (env: Record<string, string>) =>
      runToEnd(["/bin/bash", watchdogScript, "true"], { env });
    const [noClient, badTimeout] = [
      await run({ PATH: "/none" }),
      await run({ WATCHDOG_START_TIMEOUT: "5m" }),
    ];
    assert.deepEqual([noClient.code, badTimeout.code], [1, 2]);
    assert.match(noClient.output, /etcdctl is not on the PATH/);
    assert.match(badTimeout.output, /WATCHDOG_START_TIMEOUT must be a number of seconds/);
  });

  test("works with TLS, a user and a namespace, and shows no password", async (t) => {
    const { campaign, etcdctl, tls } = await setUpGuardedNodes(t, true);
    const { certFile, keyFile } = tls;
    const say = (line: string) =>
      etcdctl.say(
        `--cacert=${certFile}`,
        `--cert=${certFile}`,
        `--key=${keyFile}`,
        "--dial-timeout=1m",
        "--command-timeout=1m",
        ...line.split(" "),
      );
    for (const line of [
      ...["role add lnd", "role grant-permission lnd --prefix readwrite prod"],
      ...["user add lnd:hers", "user grant-role lnd lnd"],
      ...["role add watch", "role grant-permission watch --prefix read prod/vote/"],
      ...["user add watch:s3cret", "user grant-role watch watch"],
      ...["user add root:root", "role add root", "user grant-role root root", "auth enable"],
    ])
      await say(line);
    const { node, key, lease } = await campaign("lnd-1", {
      flags: [
        ...[`--db.etcd.cert_file=${certFile}`, `--db.etcd.key_file=${keyFile}`],
        ...["--db.etcd.insecure_skip_verify", "--db.etcd.user=lnd", "--db.etcd.pass=hers"],
        ...["--db.etcd.namespace=prod", "--cluster.etcd-election-prefix=/vote"],
      ],
      env: {
        WATCHDOG_NAMESPACE: "prod",
        WATCHDOG_PREFIX: "/vote",
        ETCDCTL_CACERT: certFile,
        ETCDCTL_CERT: certFile,
        ETCDCTL_KEY: keyFile,
        ETCDCTL_USER: "watch",
        ETCDCTL_PASSWORD: "s3cret",
      },
    });
    assert.match(key, /^prod\/vote\/\w+$/);
    await waitFor("the watch", () => isWatching(node.pid));
    assert.doesNotMatch(readCommandLines(node.pid), /s3cret/);
    await say(`--user=root:root lease revoke ${lease}`);
    assert.deepEqual(await node.ended, killed);
    assert.match(node.output, /its (lease|key) is gone/);
    assert.doesNotMatch(node.output, /s3cret/);
  });
});

/** Runs examples/cluster/watchdog.sh around `leaderlab lnd` processes, on our etcd. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { describe, type TestContext, test } from "node:test";
import { fileURLToPath } from "node:url";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startStandaloneLink } from "@leaderlab/lnd-cluster/links";
import { TestProcess } from "../harness/child-process.ts";
import { startEtcdProcess } from "../harness/etcd-target.ts";
import { Etcdctl } from "../harness/etcdctl.ts";
import { freePort } from "../harness/free-port.ts";
import { keyPair } from "../harness/key-pair.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { newPeer } from "../harness/lnd-command.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const script = fileURLToPath(new URL("../../examples/cluster/watchdog.sh", import.meta.url));
const clock = createRealClock();
const killed = { code: 137, signal: null };
const path = [dirname(parts.etcdctl.program), process.env["PATH"]].join(":");

interface NodeOptions {
  /** The default is so long that only the test ends a lease. */
  readonly ttl?: number;
  readonly port?: number;
  readonly flags?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/** Lists a process's descendants. */
function listDescendants(pid: number): number[] {
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").match(/\d+/g) ?? [];
    return children.map(Number).flatMap((child) => [child, ...listDescendants(child)]);
  } catch {
    return []; // It has just exited.
  }
}

/** Starts an etcd, and returns functions that start guarded nodes on it. */
async function setUp(t: TestContext, isSecure = false) {
  const folder = temporaryFolder();
  const processes: TestProcess[] = [];
  t.after(async () => {
    await Promise.all(processes.map((one) => one.kill("SIGKILL")));
    folder[Symbol.dispose]();
  });
  const [etcdPort, tls] = [await freePort(), await keyPair(folder.path, "lnd")];
  const toUrl = (port: number) => `http${isSecure ? "s" : ""}://127.0.0.1:${port}`;
  const url = toUrl(etcdPort);
  const etcdFlags = [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`];
  if (isSecure) {
    etcdFlags.push(`--cert-file=${tls.certFile}`, `--key-file=${tls.keyFile}`);
    etcdFlags.push(`--trusted-ca-file=${tls.certFile}`, "--client-cert-auth", "--bcrypt-cost=4");
  }
  processes.push(await startEtcdProcess(etcdFlags, { cwd: folder.path }));

  /** Starts lnd under the watchdog. Its `ended` resolves once every process of both is gone. */
  const start = async (id: string, options: NodeOptions = {}) => {
    const { ttl = 600, port = etcdPort, flags = ["--db.etcd.disabletls"], env } = options;
    const { restPort, rpcPort } = await newPeer();
    const node = new TestProcess(
      [
        script,
        ...[process.execPath, leaderlabBin, "lnd", `--lnddir=${join(folder.path, `${restPort}`)}`],
        ...["--bitcoin.regtest", "--bitcoin.node=nochainbackend", "--nolisten"],
        ...[`--restlisten=127.0.0.1:${restPort}`, `--rpclisten=127.0.0.1:${rpcPort}`],
        ...["--cluster.enable-leader-election", `--cluster.id=${id}`],
        ...[`--cluster.leader-session-ttl=${ttl}`, `--db.etcd.host=127.0.0.1:${port}`, ...flags],
      ],
      {
        name: id,
        env: {
          PATH: path,
          ETCDCTL_DIAL_TIMEOUT: "5s",
          WATCHDOG_ID: id,
          ETCDCTL_ENDPOINTS: toUrl(port),
          ...env,
        },
      },
    );
    processes.push(node);
    return node;
  };

  /** Starts a node, and waits until the watchdog has found its key. */
  const campaign = async (id: string, options?: NodeOptions) => {
    const node = await start(id, options);
    const key = (await node.line(/^watchdog: following /)).split(" ").at(-1) ?? "";
    const [lnd = assert.fail(), guard = assert.fail()] = listDescendants(node.pid);
    return { node, key, lease: basename(key), lnd, guard };
  };
  const etcdctl = new Etcdctl({ endpoint: url, signal: t.signal });
  return { start, campaign, etcdctl, etcdPort, tls };
}

const options = { ...needs(parts.etcdctl, parts.bash), timeout: 300_000, concurrency: 4 };

describe("the watchdog", options, () => {
  test("kills a partitioned leader before its successor is elected", async (t) => {
    const { campaign, etcdPort } = await setUp(t);
    await using link = await startStandaloneLink({
      name: { from: "lnd-1", to: "etcd" },
      listen: { host: "127.0.0.1", port: 0 },
      to: { host: "127.0.0.1", port: etcdPort },
      control: { host: "127.0.0.1", port: 0 },
      clock,
      random: createSystemRandom(),
    });
    const leader = await campaign("lnd-1", { ttl: 60, port: link.address.port });
    const standby = await campaign("lnd-2");
    await link.inject({ kind: "blackhole", link: "lnd-1:etcd" });
    await standby.node.line(/Elected as leader/);
    assert.match(leader.node.output, /cannot read the lease.*killed lnd/s);
    assert.deepEqual(await leader.node.ended, killed);
  });

  test("kills a stopped lnd before its successor is elected, but not one that renews", async (t) => {
    const { campaign } = await setUp(t);
    const leader = await campaign("lnd-1", { ttl: 60 });
    const standby = await campaign("lnd-2", { ttl: 40 });
    process.kill(leader.lnd, "SIGSTOP");
    await standby.node.line(/Elected as leader/);
    assert.match(leader.node.output, /killed lnd: no renewal/);
    assert.doesNotMatch(standby.node.output, /killed/);
  });

  test("kills a standby whose lease is revoked, and a leader whose key is deleted", async (t) => {
    const { campaign, etcdctl } = await setUp(t);
    const [leader, standby] = [await campaign("lnd-1"), await campaign("lnd-2")];
    await etcdctl.say("lease", "revoke", standby.lease);
    assert.deepEqual(await standby.node.ended, killed);
    assert.match(standby.node.output, /killed lnd: its lease is gone/);
    assert.doesNotMatch(standby.node.output, /Error|Killed|has stopped/);
    assert.doesNotMatch(leader.node.output, /killed/);
    await etcdctl.say("del", leader.key);
    assert.deepEqual(await leader.node.ended, killed);
    assert.match(leader.node.output, /killed lnd: its key is gone/);
  });

  test("follows its own key, not an earlier or later one with the same ID", async (t) => {
    const { campaign, etcdctl } = await setUp(t);
    const [first, second, third] = [await campaign("a"), await campaign("a"), await campaign("a")];
    await etcdctl.say("lease", "revoke", second.lease);
    assert.deepEqual(await second.node.ended, killed);
    await etcdctl.say("lease", "revoke", first.lease);
    assert.deepEqual(await first.node.ended, killed);
    await third.node.line(/Elected as leader/);
    assert.doesNotMatch(third.node.output, /killed/);
  });

  test("passes on SIGTERM, and lnd resigns", async (t) => {
    const { campaign } = await setUp(t);
    const { node } = await campaign("lnd-1");
    await node.line(/Elected as leader/);
    await node.kill("SIGTERM");
    assert.match(node.output, /Attempting to resign/);
  });

  test("takes lnd with it, whichever of its three processes dies", async (t) => {
    const { campaign } = await setUp(t);
    for (const index of [0, 1, 2]) {
      const { node, guard } = await campaign(`lnd-${index}`);
      const victim = [node.pid, guard, listDescendants(guard)[0]][index] ?? assert.fail();
      process.kill(victim, "SIGKILL");
      await node.ended;
      assert.match(node.output, /killed lnd: the watchdog has stopped/);
    }
  });

  test("does not let lnd run unseen", async (t) => {
    const { start } = await setUp(t);
    const blind = await start("lnd-1", { port: await freePort() });
    const misled = await start("lnd-2", { env: { WATCHDOG_ID: "lnd-3" } });
    const hurried = await start("lnd-4", { ttl: 9 });
    await hurried.line(/killed lnd: its TTL must be at least 10 s/);
    assert.equal((await blind.ended).code, 1);
    assert.match(blind.output, /lnd was not started/);
    assert.deepEqual(await misled.ended, killed);
    assert.match(misled.output, /no key with the ID lnd-3/);
  });

  test("works with TLS, a user and a namespace, and shows no password", async (t) => {
    const { campaign, etcdctl, tls } = await setUp(t, true);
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
    const readCommandLines = () =>
      listDescendants(node.pid).flatMap((pid) => {
        try {
          return readFileSync(`/proc/${pid}/cmdline`, "utf8");
        } catch {
          return [];
        }
      });
    while (!readCommandLines().join().includes("etcdctl\0watch")) await clock.sleep(20, t.signal);
    assert.doesNotMatch(readCommandLines().join(), /s3cret/);
    await say(`--user=root:root lease revoke ${lease}`);
    assert.deepEqual(await node.ended, killed);
    assert.match(node.output, /its lease is gone/);
    assert.doesNotMatch(node.output, /s3cret/);
  });
});

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import * as etcd from "@leaderlab/proto/etcd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { type EtcdExit, runEtcd } from "./run-etcd.ts";

interface Run {
  readonly exit: EtcdExit;
  readonly out: string;
  /** The log's messages with their errors. */
  readonly said: string;
}

/** Runs a command line until it ends, or until it is ready and `whenReady` has finished. */
async function run(
  args: readonly string[],
  whenReady: (endpoints: readonly string[]) => Promise<void> = async () => {},
  signal?: "SIGINT",
): Promise<Run> {
  let out = "";
  let said = "";
  let end = (_signal: "SIGTERM") => {};
  const ending = new Promise<"SIGTERM">((resolve) => {
    end = resolve;
  });
  let used: Promise<void> | undefined;
  const exit = await runEtcd([...args, "--ready-file=ready.json"], {
    variables: {},
    clock: createVirtualClock(),
    random: createSeededRandom(1),
    out: (text) => {
      out += text;
    },
    err: (text) => {
      said += text;
    },
    openReadyFile: () => ({
      write({ endpoint, endpoints }) {
        assert.equal(endpoint, endpoints[0]);
        used = whenReady(endpoints).finally(() => end("SIGTERM"));
      },
    }),
    untilSignal: () => (signal === undefined ? ending : Promise.resolve(signal)),
  });
  await used;
  return { exit, out, said };
}

const anyPort = "--listen-client-urls=http://127.0.0.1:0";

test("several members start with one command, which prints where clients find them", async () => {
  let listed: readonly etcd.Member[] = [];
  let printed = "";
  const { exit, out, said } = await run(["--members=3", anyPort], async (endpoints) => {
    printed = endpoints.join();
    const client = createRpcClient(new URL(endpoints[2] ?? "").host);
    listed = (await client.unary(etcd.cluster.methods.MemberList, {})).members;
    client.close();
  });
  assert.deepEqual(exit, { signal: "SIGTERM" });
  assert.equal(out, `export ETCDCTL_ENDPOINTS=${printed}\n`);
  assert.deepEqual(listed.map(({ name }) => name).sort(), ["etcd-1", "etcd-2", "etcd-3"]);
  assert.deepEqual(
    listed.flatMap(({ clientURLs }) => clientURLs).sort(),
    printed.split(",").sort(),
  );
  assert.equal(said.match(/"msg":"ready to serve client requests"/g)?.length, 3);
});

test("a signal ends members that still elect their first leader", async () => {
  const neverReady = () => Promise.reject(new Error("it was ready"));
  const { exit, out } = await run(["--members=3", anyPort], neverReady, "SIGINT");
  assert.deepEqual([exit, out], [{ signal: "SIGINT" }, ""]);
});

test("each member has the limits of the command line", async () => {
  await run(["--members=2", anyPort, "--max-txn-ops=1"], async (endpoints) => {
    const put = { request_put: { key: Buffer.from("a") } };
    for (const endpoint of endpoints) {
      const client = createRpcClient(new URL(endpoint).host);
      const txn = client.unary(etcd.kv.methods.Txn, { success: [put, put] });
      await assert.rejects(txn, { message: "etcdserver: too many operations in txn request" });
      client.close();
    }
  });
});

function tempFolder(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), "several-members-"));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

test("every member serves TLS, and advertises its https URL", async (t) => {
  const flags = ["--listen-client-urls=https://127.0.0.1:0", "--auto-tls"];
  const dataDir = `--data-dir=${tempFolder(t)}`;
  const { exit, said } = await run(["--members=3", ...flags, dataDir], async (endpoints) => {
    for (const endpoint of endpoints) {
      const client = createRpcClient(new URL(endpoint).host, { insecureSkipVerify: true });
      const { members } = await client.unary(etcd.cluster.methods.MemberList, {});
      client.close();
      assert.match(endpoint, /^https:/);
      assert.ok(members.some(({ clientURLs }) => clientURLs.includes(endpoint)));
    }
  });
  assert.deepEqual(exit, { signal: "SIGTERM" });
  assert.equal(said.match(/"msg":"serving client traffic securely"/g)?.length, 3);
});

test("--snapshot-on-exit carries the keys to every member of the next run", async (t) => {
  const folder = tempFolder(t);
  const args = ["--members=3", anyPort, "--snapshot-on-exit", `--data-dir=${folder}`];
  const key = Buffer.from("k");
  await run(args, async ([endpoint = ""]) => {
    const client = createRpcClient(new URL(endpoint).host);
    await client.unary(etcd.kv.methods.Put, { key }).finally(() => client.close());
  });
  const counts: string[] = [];
  await run(args, async (endpoints) => {
    for (const endpoint of endpoints) {
      const client = createRpcClient(new URL(endpoint).host);
      counts.push((await client.unary(etcd.kv.methods.Range, { key, serializable: true })).count);
      client.close();
    }
  });
  assert.deepEqual(counts, ["1", "1", "1"]);
  const file = join(folder, "leaderlab-snapshot.db");
  writeFileSync(file, "corrupt");
  const { exit, said } = await run(args);
  assert.deepEqual([exit, readFileSync(file, "utf8")], [{ code: 1 }, "corrupt"]);
  assert.match(said, /leaderlab-snapshot.db is damaged/);
});

test("--heartbeat-interval and --election-timeout reach the members", async () => {
  const flags = ["--heartbeat-interval=500", "--election-timeout=5000"];
  let ttl = "";
  await run(["--members=3", anyPort, ...flags], async ([endpoint = ""]) => {
    const client = createRpcClient(new URL(endpoint).host);
    ttl = (await client.unary(etcd.lease.methods.LeaseGrant, { TTL: 1 })).TTL;
    client.close();
  });
  assert.equal(ttl, "8");
});

test("one member is the plain etcd", async () => {
  const { out, said } = await run(["--members=1", anyPort, "--advertise-client-urls=http://a:1"]);
  assert.equal(out, "");
  assert.match(said, /"name":"default"/);
});

test("what cannot be combined with several members is refused with what there is instead", async () => {
  const refused: readonly (readonly [string, RegExp])[] = [
    ["--members=0", /--members must be a whole number from 1 to 7 \(set to 0\)/],
    ["--members=8", /--members must be a whole number from 1 to 7 \(set to 8\)/],
    ["--name=a", /--name cannot be combined with --members: they are called etcd-1, etcd-2/],
    ["--initial-cluster=a=http://a:1", /--initial-cluster cannot be combined with --members/],
    ["--listen-client-urls=https://127.0.0.1:0", /must be provided for client url https/],
    ["--listen-client-urls=unix://a:1", /--listen-client-urls takes one http or https URL/],
    ["--listen-client-urls=http://127.0.0.1:1,http://127.0.0.1:2", /or one for each/],
    ["--listen-client-urls=http://127.0.0.1:65534", /address 65536: invalid port/],
  ];
  for (const [flag, message] of refused) {
    const { exit, said } = await run(["--members=3", flag]);
    assert.deepEqual(exit, { code: 1 }, flag);
    assert.match(said, message);
  }
});

test("an --initial-cluster of several processes is refused with the flag to use", async () => {
  const cluster = "--initial-cluster=default=http://localhost:2380,b=http://localhost:2";
  const { exit, said } = await run([cluster]);
  assert.deepEqual(exit, { code: 1 });
  assert.match(said, /several processes: --members 2 starts all members in one/);
});

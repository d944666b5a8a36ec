/**
 * Runs pod-wallet.sh and create-wallet.sh of examples/cluster with the real psql and etcdctl, on a
 * fenced Postgres. Two small scripts stand in for lnd and lncli, and record how they were called.
 */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, type TestContext, test } from "node:test";
import { runToEnd, TestProcess } from "../harness/child-process.ts";
import { startFencedPostgres, walletSql } from "../harness/fenced-postgres.ts";
import { needs, parts } from "../harness/required-part.ts";
import { pathWithEtcdctl } from "../real-cluster/guarded-process.ts";
import { root } from "../tidy/source-files.ts";
import { setUpGuardedNodes } from "./guarded-nodes.ts";

const standIns = {
  lnd: `[ "$1" = --version ] && exec echo "lnd version $(cat ~/release)-beta commit="
    echo "$* native=$(echo "$*" | cat - ~/.lnd/lnd.conf | grep -cE 'native-sql($|[ =])')" >> ~/starts
    if [ -f ~/is-native ] && tail -n 1 ~/starts | grep -q native=0; then echo invoices bucket tombstoned; exit 1; fi
    echo the last line of the log
    trap 'rm ~/running; kill $!' TERM; sleep 600 & touch ~/running; wait`,
  lncli: `[ -f ~/running ] || exit 1
    if [ "$1" = create ]; then touch ~/is-native; [ ! -s ~/abort ] && echo SERVER_ACTIVE > ~/state
    else echo "\\"state\\": \\"$(cat ~/state)\\""; fi`,
};
const inTerminal = "import os, pty, sys; sys.exit(pty.spawn(sys.argv[1:]) >> 8)";
const nativeSql = "[db]\ndb.use-native-sql=true\n";

/** What lnd leaves in Postgres, with the names of its real tables. */
const opened = "CREATE SCHEMA IF NOT EXISTS public; CREATE TABLE walletdb_kv (key bytea)";
const keyValueWallet = `${opened}; INSERT INTO walletdb_kv VALUES ('ready')`;
const invoiceTables = "CREATE TABLE amp_sub_invoices ()";
const paymentTables = "CREATE TABLE payment_htlc_attempts ()";

/** Sets up the pod of a standby, whose login may read none of lnd's tables. */
async function setUpPod(t: TestContext, etcdUser = "") {
  const [postgres, { folder, etcdctl, url }] = await Promise.all([
    startFencedPostgres(t),
    setUpGuardedNodes(t),
  ]);
  const tools = join(folder, "tools");
  for (const path of [tools, join(folder, ".lnd/data")]) mkdirSync(path, { recursive: true });
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  const read = (name: string) =>
    existsSync(join(folder, name)) ? readFileSync(join(folder, name), "utf8") : "";
  for (const [name, text] of Object.entries(standIns))
    writeFileSync(join(tools, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  write("state", "NON_EXISTING");
  write("release", "0.22.0");
  const env = {
    PATH: [tools, dirname(parts.postgres.program), pathWithEtcdctl].join(":"),
    HOME: folder,
    POD_NAME: "lnd-0",
    TOOLS: tools,
    USER_CONF: join(folder, "user.conf"),
    ETCDCTL_ENDPOINTS: url,
    ...(etcdUser !== "" && { ETCDCTL_USER: etcdUser }),
    PGPASSWORD: "",
  };
  const shared = ["--rpclisten=0.0.0.0:10009", `--backupfilepath=${folder}/channel.backup`];
  // Only lnd's driver knows the last parameter.
  const dsn = `${postgres.toDsn("lnd_2")}&pool_max_conns=5`;
  const fenced = [...shared, "--db.backend=postgres", `--db.postgres.dsn=${dsn}`];
  const toPath = (script: string) => join(root, "examples/cluster", script);
  const start = (flags = fenced, more = {}) => {
    const command = ["bash", toPath("pod-wallet.sh"), "wait", "lnd", ...flags] as const;
    return new TestProcess(command, { env: { ...env, ...more }, isGroup: true });
  };
  const run = (...command: string[]) =>
    runToEnd([parts.anyPython.program, "-c", inTerminal, ...command], { env, input: "open" });
  return {
    ...{ postgres, etcdctl, read, write, start, fenced },
    unfenced: [...shared, "--db.backend=etcd"],
    createInPod: () => run(join(tools, "create-wallet")),
    createOnHost: (flags = fenced) => run(toPath("create-wallet.sh"), "lnd", ...flags),
    /** Returns the first thing that the init container says. */
    async readVerdict(...args: Parameters<typeof start>) {
      await using pod = start(...args);
      return await pod.line(/^wallet: /);
    },
  };
}

const options = {
  ...needs(parts.postgres, parts.etcdctl, parts.bash, parts.anyPython),
  timeout: 240_000,
  concurrency: 3,
};

describe("a pod", options, () => {
  test("of a new cluster waits, until one step has created a wallet in native SQL", async (t) => {
    const { postgres, start, createInPod, read } = await setUpPod(t);
    await using pod = start();
    await pod.line(/no wallet yet.* kubectl exec -it lnd-0 -c wallet -- \S+create-wallet$/);
    const { code, output } = await createInPod();
    assert.equal(code, 0, output);
    const starts = read("starts").trim().split("\n");
    assert.deepEqual(
      starts.map((line) => line.match(/--\w*listen\S*|--norest|native=\d/g)?.join(" ")),
      [0, 1].map((count) => `--rpclisten=127.0.0.1:10019 --norest --nolisten native=${count}`),
    );
    await postgres.run("lnd_1", [keyValueWallet, invoiceTables, paymentTables].join(";"));
    assert.equal((await pod.ended).code, 0);
    assert.ok(read(".lnd/lnd.conf").endsWith(nativeSql));
    assert.match((await createInPod()).output, /none was created: .* already has a wallet/);
  });

  test("never starts or resumes a migration of key-value tables", async (t) => {
    const { postgres, readVerdict, read, write, fenced } = await setUpPod(t);
    await postgres.run("lnd_1", `${keyValueWallet}; CREATE TABLE payments ()`);
    write("user.conf", "[db]\n; db.use-native-sql=true\ndb.use-native-sql=false\n");
    assert.equal(await readVerdict(), "wallet: found");
    assert.equal(read(".lnd/lnd.conf"), read("user.conf"));
    assert.match(await readVerdict([...fenced, "--db.use-native-sql"]), /one-way migration/);
    for (const line of ["db.use-native-sql=true", "  db.use-native-sql = 1\r"]) {
      write("user.conf", `[db]\n${line}\n`);
      assert.match(await readVerdict(), /one-way migration/, line);
    }
    // After a migration has failed in the invoices, lnd can go on with the old tables.
    write("user.conf", "");
    await postgres.run("lnd_1", invoiceTables);
    assert.equal(await readVerdict(), "wallet: found");
    assert.equal(read(".lnd/lnd.conf"), "");
  });

  test("finds lnd's SQL wallet, and turns its option on", async (t) => {
    const { postgres, readVerdict, read } = await setUpPod(t);
    await postgres.run("lnd_1", "CREATE SCHEMA IF NOT EXISTS public");
    await postgres.run("lnd_1", walletSql.create, walletSql.parameters);
    assert.match(await readVerdict(), /no wallet yet/);
    await postgres.run("lnd_1", walletSql.write, walletSql.parameters);
    assert.equal(await readVerdict(), "wallet: found");
    assert.equal(read(".lnd/lnd.conf"), "\n[db]\ndb.use-native-sql-wallet=true\n");
  });

  test("does not start lnd with the SQL wallet's option on a key-value wallet", async (t) => {
    const { postgres, readVerdict, fenced } = await setUpPod(t);
    await postgres.run("lnd_1", keyValueWallet);
    const verdict = await readVerdict([...fenced, "--db.use-native-sql-wallet"]);
    assert.match(verdict, /db.use-native-sql-wallet cannot open this key-value wallet/);
  });

  test("offers no second wallet to a cluster that has had one", async (t) => {
    const { postgres, etcdctl, readVerdict, createInPod, read, fenced, unfenced } =
      await setUpPod(t);
    await postgres.run("lnd_1", opened);
    assert.match(await readVerdict(), /no wallet yet/);
    assert.match(await readVerdict(unfenced), /no wallet yet/);
    assert.match(await readVerdict(unfenced, { PGPASSWORD: "x" }), /without --no-fence/);
    const wrongLogin = fenced.map((flag) => flag.replace("lnd_2@", "nobody@"));
    assert.match(await readVerdict(wrongLogin), /cannot read Postgres .*"nobody"/);
    assert.match(await readVerdict(fenced, { ETCDCTL_CACERT: "/no/ca.crt" }), /--no-etcd-tls/);
    assert.match(await readVerdict([...fenced, "--wallet-unlock-allow-create"]), /Remove it/);
    await etcdctl.say("put", "walletdb-key", "");
    assert.equal(await readVerdict(unfenced), "wallet: found");
    assert.match(await readVerdict(), /etcd has a wallet.* --no-fence/);
    // This pod has never led, so it has no channel.backup.
    await etcdctl.say("del", "walletdb-key");
    assert.match(await readVerdict(), /shows that the cluster had one/);
    assert.equal((await createInPod()).code, 1);
    assert.equal(read("starts"), "");
  });
});

describe("create-wallet.sh", options, () => {
  test("records native SQL only with a wallet, and can be repeated after an abort", async (t) => {
    const { createOnHost, read, write } = await setUpPod(t);
    write(".lnd/lnd.conf", "");
    write("abort", "yes");
    const { code, output } = await createOnHost();
    assert.deepEqual([code, read(".lnd/lnd.conf")], [1, ""]);
    assert.match(output, /the last line of the log/);
    write("abort", "");
    assert.deepEqual([(await createOnHost()).code, read(".lnd/lnd.conf")], [0, `\n${nativeSql}`]);
  });

  test("puts a wallet into etcd only on a test network", async (t) => {
    const { createOnHost, read, write, unfenced } = await setUpPod(t);
    for (const [conf, ...flags] of [
      ["bitcoin.mainnet=true"],
      ["", "--bitcoin.mainnet"],
      ["bitcoin.signet=1\nbitcoin.signet=false\nBitcoin.MainNet=1"],
    ]) {
      write(".lnd/lnd.conf", `[Bitcoin]\n${conf}\n`);
      const { code, output } = await createOnHost([...unfenced, ...flags]);
      assert.match(output, /will deprecate.* db.backend=postgres/);
      assert.deepEqual([code, read("starts")], [1, ""]);
    }
    write(".lnd/lnd.conf", "");
    assert.equal((await createOnHost([...unfenced, "--bitcoin.signet"])).code, 0);
  });

  test("refuses an lnd that could overlook a newer wallet", async (t) => {
    const { createOnHost, read, write } = await setUpPod(t);
    write(".lnd/lnd.conf", "");
    for (const release of ["0.21.8", "unknown"]) {
      write("release", release);
      const { code, output } = await createOnHost();
      assert.match(output, /needs lnd 0.22 or newer/);
      assert.deepEqual([code, read("starts")], [1, ""]);
    }
  });

  test("does not take an etcd that it may not read for an empty one", async (t) => {
    const { etcdctl, createOnHost, readVerdict, read, write } = await setUpPod(
      t,
      "watchdog:secret",
    );
    for (const command of [
      "user add root:secret",
      "user grant-role root root",
      "user add watchdog:secret",
      "auth enable",
    ])
      await etcdctl.say(...command.split(" "));
    write(".lnd/lnd.conf", "");
    assert.match((await createOnHost()).output, /grant-permission ROLE --prefix read walletdb/);
    assert.match(await readVerdict(), /grant-permission ROLE --prefix read walletdb/);
    assert.equal(read("starts"), "");
  });

  test("leaves lnd.conf as it is, and creates nothing, if the node is not new", async (t) => {
    const { etcdctl, createOnHost, read, write } = await setUpPod(t);
    const conf = "[etcd]\r\ndb.etcd.namespace = pay\r\n";
    write(".lnd/lnd.conf", conf);
    const assertRefuses = async (reason: RegExp) => {
      const { code, output } = await createOnHost();
      assert.match(output, reason);
      assert.deepEqual([code, read(".lnd/lnd.conf"), read("state")], [1, conf, "LOCKED"]);
    };
    write("state", "LOCKED");
    await assertRefuses(/the database already has a wallet/);
    await etcdctl.say("put", "pay/leader//1", "lnd-1");
    await assertRefuses(/a node is in the election/);
    await etcdctl.say("put", "pay/walletdb-key", "");
    await assertRefuses(/etcd already has a wallet/);
    write(".lnd/data/wallet.db", "");
    await assertRefuses(/wallet\.db shows that this node already has a wallet/);
    assert.equal(read("starts").trim().split("\n").length, 1);
  });
});

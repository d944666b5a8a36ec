import assert from "node:assert/strict";
import { test } from "node:test";
import { applyTextEdits, type TextEdit } from "@leaderlab/check-lint/testing";
import { assertRows } from "@leaderlab/check-model/testing";
import { checkFolder } from "../../testing/check-folder.ts";

const conf = (id: string, ...edits: readonly TextEdit[]) =>
  applyTextEdits(
    `bitcoin.signet=true
bitcoin.node=neutrino
wallet-unlock-password-file=/etc/lnd/password
db.backend=postgres
db.postgres.dsn=postgres://lnd@pg.internal/lnd
db.etcd.host=etcd.internal:2379
cluster.enable-leader-election=true
cluster.etcd-election-prefix=/lnd/
cluster.id=${id}
`,
    edits,
  );
const unit = "[Service]\nExecStart=/usr/bin/lnd --configfile=/etc/lnd/lnd.conf\nRestart=always\n";
const hosts = (...edits: readonly TextEdit[]) => ({
  "a/lnd.conf": conf("a"),
  "b/lnd.conf": conf("b"),
  "c/lnd.conf": conf("c", ...edits),
});
const listMistakes = async (files: Record<string, string>) =>
  (await checkFolder(files)).mistakes.join();

test("a host that differs from the others is reported, with or without its unit", async () => {
  for (const units of [{}, { "common/lnd.service": unit }]) {
    await assertRows(
      (edit: TextEdit) => listMistakes({ ...hosts(edit), ...units }),
      [
        [["etcd.internal", "10.0.0.3"], ""],
        [["=/lnd/", "=/lmd/"], "error ROUTE003 c/lnd.conf"],
        [["cluster.etcd-election-prefix=/lnd/", ""], "error ROUTE003 c/lnd.conf"],
        [["cluster.enable-leader-election=true", ""], "error ROUTE003 c/lnd.conf"],
        [["db.backend=postgres", ""], "error ROUTE004 c/lnd.conf"],
        [["internal/lnd", "internal/lnd3"], "error ROUTE004 c/lnd.conf"],
        [["signet", "testnet"], "error ROUTE004 c/lnd.conf"],
        [["wallet-unlock", "; "], "error ROUTE005 c/lnd.conf"],
        [["id=c", "id=a"], "error TIME002 c/lnd.conf"],
      ],
    );
  }
});

test("other environments and a signer are not compared with a cluster", async () => {
  const staging = conf("s", ["pg.", "pg.staging."], ["etcd.internal", "etcd.staging"]);
  const otherPrefix: TextEdit = ["=/lnd/", "=/test/"];
  await assertRows(listMistakes, [
    [{ ...hosts(), "lnd.example.conf": conf("a", otherPrefix) }, ""],
    [{ ...hosts(), "staging/lnd.conf": staging }, ""],
    [
      { ...hosts(), "test/a.conf": conf("a", otherPrefix), "test/b.conf": conf("b", otherPrefix) },
      "",
    ],
    [
      {
        ...hosts(otherPrefix),
        "c/signer.conf": "bitcoin.signet=true\nbitcoin.node=nochainbackend\n",
      },
      "error ROUTE003 c/lnd.conf",
    ],
  ]);
});

test("a unit and an lnd.conf in different folders complete each other", async () => {
  await assertRows(listMistakes, [
    [{ ...hosts(), "u/lnd.service": unit.replace("always", "no") }, "error START005 u/lnd.service"],
    [
      {
        ...hosts(["cluster.id=c", ""]),
        "u/lnd.service": unit.replace(" --", " --cluster.id=%H --"),
      },
      "",
    ],
    [
      { "a/lnd.conf": conf("a", ["db.backend=postgres", ""]), "u/lnd.service": unit },
      "error ROUTE004 a/lnd.conf",
    ],
  ]);
});

test("no route from clients is printed for plain hosts, and a strict check is inconclusive", async () => {
  const { text, outcome, reports } = await checkFolder(hosts());
  assert.doesNotMatch(text, /clients →|no proxy/);
  assert.equal(reports.flatMap(({ routes = [] }) => routes).length, 1);
  assert.equal(outcome, "could-not-run");
});

test("hosts in different folders are compared if they share a server", async () => {
  const site = { "east/a.conf": conf("a"), "east/b.conf": conf("b") };
  await assertRows(listMistakes, [
    [{ ...site, "west/c.conf": conf("c", ["=/lnd/", "=/lmd/"]) }, "error ROUTE003 west/c.conf"],
    [{ ...site, "west/c.conf": conf("a"), "west/d.conf": conf("d") }, "error TIME002 west/c.conf"],
  ]);
});

test("a node that may be another environment's gets only warnings", async () => {
  const inEtcd: readonly TextEdit[] = [
    ["=postgres", "=etcd"],
    ["db.postgres.dsn", ";"],
  ];
  const staging = conf("s", ...inEtcd, ["cluster.id", "db.etcd.namespace=s\ncluster.id"]);
  const files = {
    "a.conf": conf("a", ...inEtcd),
    "b.conf": conf("b", ...inEtcd),
    "s.conf": staging,
  };
  assert.equal(await listMistakes(files), "warning ROUTE003 s.conf,warning ROUTE004 s.conf");
});

test("vouching for an election does not hide a later typo in its prefix", async () => {
  const check = (a: string) =>
    checkFolder({ "a.conf": a, "b.conf": conf("b"), "c.conf": conf("c") });
  const vouched = `# leaderlab-ignore ROUTE001, ROUTE003, ROUTE006: drilled\n[Application Options]\n${conf("a", ["etcd.internal", "10.0.0.1"])}`;
  assert.equal((await check(vouched)).outcome, "holds");
  assert.equal((await check(vouched.replace("=/lnd/", "=/lmd/"))).outcome, "broken");
});

test("the line to vouch at is not the prefix, even if the file starts with it", async () => {
  const prefix = "cluster.etcd-election-prefix=/lnd/\n";
  const a = prefix + conf("a", [prefix, ""], ["etcd.internal", "10.0.0.1"]);
  const check = (text: string) => checkFolder({ ...hosts(), "a/lnd.conf": text });
  const [, line] = /a\/lnd\.conf:(\d+):.*ignore ROUTE003/.exec((await check(a)).text) ?? [];
  const comment = "# leaderlab-ignore ROUTE001, ROUTE003, ROUTE006: drilled";
  const vouched = a
    .split("\n")
    .toSpliced(Number(line) - 1, 0, comment)
    .join("\n");
  assert.equal((await check(vouched)).outcome, "holds");
  assert.equal((await check(vouched.replace("=/lnd/", "=/lmd/"))).outcome, "broken");
});

test("an id that repeats in an environment with its own servers is only a warning", async () => {
  const ownEtcd: TextEdit = ["etcd.internal", "etcd.staging"];
  const ownPostgres: TextEdit = ["pg.internal", "pg.staging"];
  const withStaging = (edits: readonly TextEdit[]) =>
    listMistakes({
      "prod/a.conf": conf("a"),
      "prod/b.conf": conf("b"),
      "staging/a.conf": conf("a", ...edits),
      "staging/c.conf": conf("c", ...edits),
    });
  await assertRows(withStaging, [
    [[ownEtcd, ownPostgres], "warning TIME002 staging/a.conf"],
    [[ownEtcd], "error TIME002 staging/a.conf"],
    [[ownPostgres], "error TIME002 staging/a.conf"],
    [
      [ownEtcd, ownPostgres, ["cluster.id=", "cluster.id=a\n;"]],
      "warning TIME002 staging/a.conf,error TIME002 staging/c.conf",
    ],
  ]);
});

test("a proxy that dials a loopback port on which no node listens does not pass a strict check", async () => {
  const check = (port: number) =>
    checkFolder(
      {
        ...hosts(),
        "haproxy.cfg": `backend lnd
  option httpchk GET /v1/state
  http-check expect string SERVER_ACTIVE
  server lnd 127.0.0.1:${port} check check-ssl verify none
`,
      },
      { isStrict: true },
    );
  assert.match((await check(18080)).text, /No node listens on port 18080/);
  assert.doesNotMatch((await check(8080)).text, /No node listens/);
});

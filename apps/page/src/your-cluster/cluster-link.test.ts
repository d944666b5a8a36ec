import assert from "node:assert/strict";
import { test } from "node:test";
import { exampleForm, readClusterLink, readRunLink, writeClusterLink } from "./cluster-link.ts";

test("a link has the election's settings, and no other line of lnd.conf", () => {
  const conf =
    "db.postgres.dsn=postgres://lnd:secret@db\r\ndb.backend=postgres\r\ncluster.leader-session-ttl=30";
  assert.deepEqual(readClusterLink(`#${writeClusterLink({ ...exampleForm, conf })}`), {
    ...exampleForm,
    conf: "db.backend=postgres\ncluster.leader-session-ttl=30",
  });
});

test("a link from version 0.6 opens its settings, or its run with the suggested line", () => {
  const link = "#cluster&conf=db.backend%3Detcd&nodes=2&broke=freeze&seconds=20&tries=3";
  assert.deepEqual(readClusterLink(link), { ...exampleForm, conf: "db.backend=etcd" });
  assert.equal(readRunLink(link), undefined);
  assert.deepEqual(readRunLink(`${link}&run=2&with=cluster.leader-session-ttl%3D60`), {
    ...exampleForm,
    conf: "db.backend=etcd\ncluster.leader-session-ttl=60",
    ...{ nodes: "2", members: "1", broke: "freeze", seconds: "20", run: "2" },
  });
  assert.equal(readRunLink(`${link}&probe=true&run=1&with=lncli+state`)?.probe, "lncli state");
});

test("a link keeps the kind of tables, on which the failover's caveat depends", () => {
  const conf = "db.backend=postgres\ndb.use-native-sql=true";
  assert.equal(readClusterLink(writeClusterLink({ ...exampleForm, conf })).conf, conf);
});

test("a link keeps the section of each of its lines, and no other", () => {
  const conf = "[bitcoin]\nbitcoin.mainnet=1\n[db]\ncluster.enable-leader-election=true\n[tor]";
  assert.equal(
    readClusterLink(writeClusterLink({ ...exampleForm, conf })).conf,
    "[db]\ncluster.enable-leader-election=true",
  );
});

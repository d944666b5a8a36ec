import assert from "node:assert/strict";
import { test } from "node:test";
import { type ClusterForm, exampleForm } from "./cluster-link.ts";
import { type FieldError, readForm } from "./read-form.ts";

const read = (changes: Partial<ClusterForm>) => readForm({ ...exampleForm, probe: "", ...changes });
const refuse = (changes: Partial<ClusterForm>) =>
  read(changes).then(
    () => assert.fail("the form was accepted"),
    ({ refusal }: FieldError) => refusal,
  );
const check = "healthcheck.leader";

test("the settings follow the database, the takeover and the round trip", async () => {
  const { settings } = await read({ conf: "db.backend=postgres", takeover: "40,5", latency: "20" });
  const { ttlSeconds, database, takeover, etcdLatencyMs } = settings;
  assert.deepEqual(
    [ttlSeconds, database, takeover.maxMs, etcdLatencyMs],
    [90, "postgres", 40_500, 20],
  );
});

test("a setting outside the supported range is refused with that range", async () => {
  await read({ conf: `cluster.leader-session-ttl=2\n${check}.interval=1s\n${check}.attempts=20` });
  for (const [name, value, range] of [
    ["cluster.leader-session-ttl", "601", "2 to 600"],
    [`${check}.interval`, "999ms", "1s to 600s"],
    [`${check}.timeout`, "601s", "0s to 600s"],
    [`${check}.backoff`, "601s", "0s to 600s"],
    [`${check}.attempts`, "21", "0 to 20"],
  ]) {
    const { message } = await refuse({ conf: `${name}=${value}` });
    assert.ok(message.startsWith(`This page simulates ${name} from ${range}.`), message);
  }
  assert.equal((await refuse({ takeover: "" })).field, "takeover");
});

test("a text is refused when it is too long, when lnd refuses it, or when its check cannot pass", async () => {
  await read({ conf: ";".repeat(200_000) });
  for (const field of ["conf", "probe"])
    assert.equal((await refuse({ [field]: " ".repeat(200_001) })).field, field);
  assert.equal((await refuse({ conf: "\n\nno-such-flag=1" })).line, 3);
  assert.match((await refuse({ conf: `${check}.timeout=0s` })).message, /timeout must be at least/);
});

test("a note says when lnd.conf has no election, or a database that nodes cannot share", async () => {
  const election = "cluster.enable-leader-election";
  for (const [conf, note] of [
    ["", /^This lnd.conf does not enable the election/],
    [`${election}=False`, /^This lnd.conf does not enable the election/],
    [`${election}=1`, /^Without db.backend, lnd uses bolt/],
    [`${election}=1\ndb.backend=sqlite`, /^Nodes cannot share sqlite/],
    [`${election}=1\ndb.backend=etcd`, /^$/],
  ] as const) {
    assert.match((await read({ conf })).notes.join(), note);
  }
});

test("YAML that is not one readiness probe is refused, and never run as a command", async () => {
  for (const probe of [
    "livenessProbe:\n  tcpSocket: { port: 8080 }",
    "apiVersion: v1\nkind: Pod",
    "command: [lncli, state]",
    "readinessProbe: { periodSeconds: 5 }",
    "readinessProbe: { grpc: { port: 1 } }\nlivenessProbe: {}",
  ]) {
    assert.match((await refuse({ probe })).message, /^Paste only the readinessProbe block/);
  }
  assert.match((await refuse({ probe: "exec: { command: [" })).message, /isn't valid YAML/);
});

test("lnd.conf is read as the chosen release reads it", async () => {
  for (const conf of ["[watchonlynode]", "db.use-native-sql-wallet=true"]) {
    await read({ conf });
    const { message } = await refuse({ conf, version: "0.21" });
    assert.match(message, /lnd 0\.21\.8 rejects this file, but 0\.22\.0 accepts it/);
  }
  const conf = "db.backend=postgres\ndb.use-native-sql=true";
  assert.equal((await read({ conf, version: "v0.19.1-beta" })).tables, "key-value-graph");
  const { notes, settings } = await read({ conf: "", version: "0.18.2" });
  assert.match(notes.join(), /^lnd 0\.18\.2 has no leader check/);
  assert.equal(settings.leaderCheck.attempts, 0);
});

test("a release that is not known is not judged", async () => {
  assert.equal((await refuse({ version: "0.99.0" })).field, "version");
});

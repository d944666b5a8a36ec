import assert from "node:assert/strict";
import { test } from "node:test";
import { applyTextEdits, soundManifest } from "@leaderlab/check-lint/testing";
import { checkFolder } from "../../testing/check-folder.ts";

const toConf = (number: number, dsn: string) =>
  `[Application Options]\ndb.backend=postgres\ndb.postgres.dsn=${dsn}\ndb.etcd.host=10.0.0.6:2379\ncluster.enable-leader-election=true\ncluster.id=lnd-${number}\n`;

test("hosts get the note only if their logins are known to be equal, and it quotes no DSN", async () => {
  for (const [one, other, isShared] of [
    ["postgres://lnd:hunter2@db/lnd", "postgres://lnd:hunter2@db/lnd", true],
    ["postgres://lnd@db/lnd", "host=db dbname=lnd user=lnd password=hunter2", true],
    ["postgres://lnd_1@db/lnd", "postgres://lnd_2@db/lnd", false],
    ["postgres://db/lnd?user=lnd_1", "postgres://db/lnd?user=lnd_2", false],
    ["postgres://lnd@one:hunter2@db/lnd", "postgres://lnd@two:hunter2@db/lnd", false],
    ["postgres://db:1/lnd?user=a&password=p@ss", "postgres://db:1/lnd?user=b&password=p@ss", false],
    ["postgres://lnd@one:hunter2@db/lnd", "postgres://lnd@one:hunter2@db/lnd", true],
    ["postgres://db/lnd?user=a@one", "postgres://db/lnd?user=a@one", true],
    ["postgres://db/lnd", "postgres://db/lnd", false],
  ] as const) {
    const files = { "lnd-1/lnd.conf": toConf(1, one), "lnd-2/lnd.conf": toConf(2, other) };
    const { text } = await checkFolder(files);
    assert.equal(/note ROUTE007/.test(text), isShared, `${one} and ${other}:\n${text}`);
    assert.doesNotMatch(text, /hunter2/);
  }
});

test("a login with a placeholder is unknown", async () => {
  const placeholders = ["@INDEX@", "@N1@", "@pod-index@", "__N__", "{{n}}", `\${N}`, "%N%", "<n>"];
  const fence = "SELECT lnd_fence.add_node('lnd_0');";
  for (const login of placeholders.map((placeholder) => `lnd_${placeholder}`))
    for (const userInfo of [login, `${login}:hunter2hunter2`]) {
      const manifest = applyTextEdits(soundManifest, [["$(POD):hunter2hunter2", userInfo]]);
      const { text } = await checkFolder({ "lnd.yaml": manifest, "nodes.sql": fence });
      assert.doesNotMatch(text, /ROUTE007/, userInfo);
    }
});

test("replicas share a DSN that comes from one Secret", async () => {
  const text = applyTextEdits(soundManifest, [
    ["postgres://$(POD):hunter2hunter2@pg:5432/lnd?sslmode=disable", "$(DSN)"],
    [
      "env: [{name: POD",
      "env: [{name: DSN, valueFrom: {secretKeyRef: {name: pg, key: uri}}}, {name: POD",
    ],
  ]);
  assert.match((await checkFolder({ "lnd.yaml": text })).text, /note ROUTE007/);
});

test("Compose gives a variable one value for all services, so a login from it is shared", async () => {
  const service = (number: number) => `
  lnd-${number}:
    image: lightninglabs/lnd:v0.20.0-beta
    command: [--cluster.enable-leader-election, --cluster.id=${number}, "--db.etcd.host=etcd:2379", --db.backend=postgres, "--db.postgres.dsn=postgres://\${PG_USER}@pg/lnd"]`;
  const { text } = await checkFolder({ "compose.yaml": `services:${service(1)}${service(2)}` });
  assert.match(text, /note ROUTE007/);
});

test("a variable in a mounted lnd.conf is not one that Compose fills in", async () => {
  const service = (number: number) => `
  lnd-${number}:
    image: lightninglabs/lnd:v0.20.0-beta
    entrypoint: /render-and-start.sh
    environment: { PG_USER: lnd_${number} }
    volumes: ["./lnd.conf:/root/.lnd/lnd.conf"]`;
  const conf = toConf(1, `postgres://\${PG_USER}@pg/lnd`).replace(/cluster.id.*/, "");
  const files = { "compose.yaml": `services:${service(1)}${service(2)}`, "lnd.conf": conf };
  assert.doesNotMatch((await checkFolder(files)).text, /ROUTE007/);
});

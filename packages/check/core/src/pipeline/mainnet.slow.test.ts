import assert from "node:assert/strict";
import { test } from "node:test";
import { checkFolder } from "../testing/check-folder.ts";

const chain = ["bitcoin.mainnet=true", "bitcoin.node=neutrino", "fee.url=https://fees.example"];
const conf = (...lines: readonly string[]) => `${[...chain, ...lines].join("\n")}\n`;
const postgres = (dsn: string) => ["db.backend=postgres", `db.postgres.dsn=${dsn}`];
const election = ["cluster.enable-leader-election=true", "cluster.id=a"];
const allowCreate = ["wallet-unlock-password-file=/password", "wallet-unlock-allow-create=true"];
const unit = (flags: string) => `[Service]\nExecStart=/usr/bin/lnd ${flags}\nRestart=always\n`;
const compose = (fields: string, others = "") => `services:
  lnd:
    image: lightninglabs/lnd:v0.22.0-beta
    volumes: ["./lnd.conf:/root/.lnd/lnd.conf", "data:/root/.lnd"]
    ${fields}
${others}`;

async function listRisks(files: Record<string, string>) {
  const { mistakes, text } = await checkFolder(files);
  assert.doesNotMatch(text, /hunter2/);
  return mistakes.filter((mistake) => /ROUTE01[45]/.test(mistake)).join();
}

test("a connection to Postgres or etcd must be verified, unless it stays on the host", async () => {
  const found = "warning ROUTE015 lnd.conf";
  for (const [lines, expected] of [
    [postgres("postgres://lnd:hunter2@db.example/lnd"), found],
    [postgres("host=db.example password=hunter2 sslmode=require"), found],
    [postgres("postgres://lnd@db.example/lnd?sslmode=require&sslrootcert=/ca.pem"), ""],
    [postgres("postgres://lnd@db.example/lnd?sslmode=verify-ca"), ""],
    [postgres("postgres://lnd@db.example/lnd?{{options}}"), ""],
    [postgres("postgres://lnd@127.0.0.1/lnd?sslmode=disable"), ""],
    [postgres("postgres:///lnd?host=/run/postgresql"), ""],
    [[...election, "db.etcd.host=http://etcd.example:2379"], found],
    [[...election, "db.etcd.host=etcd.example:2379", "db.etcd.insecure_skip_verify=1"], found],
    [[...election, "db.etcd.host=localhost:2379", "db.etcd.disabletls=true"], ""],
    [["db.etcd.host=etcd.example:2379", "db.etcd.disabletls=true"], ""],
  ] as const)
    assert.equal(await listRisks({ "lnd.conf": conf(...lines) }), expected, lines.join());
});

test("a Compose network needs no verification, and PGSSLMODE counts", async () => {
  const files = { "lnd.conf": conf(...postgres("postgres://lnd:hunter2@db/lnd")) };
  for (const [text, expected] of [
    [compose("", "  db: {image: postgres}\n"), ""],
    [compose("environment: {PGSSLMODE: verify-full}"), ""],
    [compose(""), "warning ROUTE015 lnd.conf"],
  ] as const)
    assert.equal(await listRisks({ ...files, "compose.yaml": text }), expected, text);
});

test("a unit and its lnd.conf make one node, and each mistake is reported once", async () => {
  const skip = ["db.use-native-sql=true", "db.skip-native-sql-migration=true"];
  const rest = conf("db.backend=sqlite", ...skip).replace("bitcoin.mainnet=true\n", "");
  for (const [flags, expected] of [
    ["--bitcoin.mainnet", "error ROUTE014 lnd.conf"],
    ["--bitcoin.signet", ""],
  ] as const)
    assert.equal(await listRisks({ "lnd.service": unit(flags), "lnd.conf": rest }), expected);
  const files = { "lnd.service": unit(`--${skip[1]?.replace("=true", "")}`), "lnd.conf": conf() };
  assert.equal(await listRisks(files), "warning ROUTE014 lnd.service");
});

test("a wallet may be created only where others cannot reach lnd", async () => {
  const open = conf(...allowCreate, "rpclisten=0.0.0.0:10009");
  for (const [files, expected] of [
    [{ "lnd.conf": conf(...allowCreate, "rpclisten=10009") }, ""],
    [{ "lnd.conf": conf(...allowCreate, ...election, "restlisten=:8080") }, "error"],
    [{ "lnd.conf": open }, "warning"],
    [{ "lnd.conf": open, "lnd.service": unit("--rpclisten=localhost") }, ""],
    [{ "lnd.conf": open, "compose.yaml": compose('ports: ["9735:9735"]') }, ""],
    [{ "lnd.conf": open, "compose.yaml": compose('ports: ["10009:10009"]') }, "warning"],
  ] as const)
    assert.equal(await listRisks(files), expected && `${expected} ROUTE014 lnd.conf`);
});

const flags = chain.map((option) => `--${option.replace("=true", "")}`);
const official = "lightninglabs/lnd:v0.22.0-beta";

test("a Compose service must keep its databases on a volume", async () => {
  const atHome = { volumes: ["data:/home/lnd/.lnd"] };
  const withFlags = (...more: string[]) => ({ command: [...flags, ...more] });
  const otherImage = { image: "example/node", entrypoint: ["lnd"] };
  const viaScript = {
    entrypoint: ["sh", "-c", `ln -s /home/lnd/.lnd /root; exec lnd ${flags.join(" ")}`],
  };
  for (const [isLost, fields] of [
    [true, {}],
    [true, atHome],
    [true, { volumes: ["/root/.lnd"] }],
    [true, { volumes: ["data:/root/.lnd/data/chain"] }],
    [true, { volumes: ["data:/root/.lnd"], ...withFlags("--lnddir=/lnd", "--db.backend=sqlite") }],
    [true, { volumes: ["data:/data"], ...withFlags("--lnddir=/lnd", "--datadir=/data") }],
    [false, { volumes: ["data:/root/.lnd"] }],
    [false, { volumes: ["./data:/root/.lnd/data"] }],
    [false, { volumes: ["data:/root"] }],
    [false, { volumes: ["data:$LND_DIR"] }],
    [false, { volumes: ["$LND_VOLUME"] }],
    [false, { extends: { file: "../base.yaml", service: "lnd" } }],
    [false, { volumes_from: ["container:data"] }],
    [false, { ...atHome, user: "1000", environment: { HOME: "/home/lnd" } }],
    [false, { ...atHome, ...withFlags("--lnddir=/home/lnd/.lnd") }],
    [false, { ...atHome, ...withFlags("--datadir=/home/lnd/.lnd/data") }],
    [false, { ...atHome, ...withFlags("--configfile=/home/lnd/.lnd/lnd.conf") }],
    [false, { ...atHome, ...otherImage }],
    [false, { ...atHome, ...viaScript, command: [] }],
    [false, { image: "example/lnd" }],
    [false, withFlags("--db.backend=postgres", "--db.postgres.dsn=postgres://localhost/lnd")],
    [false, { command: ["--bitcoin.signet", "--bitcoin.node=neutrino"] }],
  ] as const) {
    const text = JSON.stringify({
      services: { lnd: { image: official, command: flags, ...fields } },
    });
    const expected = isLost ? "error ROUTE014 compose.yaml" : "";
    assert.equal(await listRisks({ "compose.yaml": text }), expected, text);
  }
});

test("an override or a patch may leave the volume to its base", async () => {
  const define = (lnd: object) =>
    JSON.stringify({ services: { lnd: { image: official, ...lnd } } });
  const override = { "compose.prod.yaml": define({ command: flags }) };
  const base = define({ command: ["--bitcoin.regtest"], volumes: ["data:/root/.lnd"] });
  const { text } = await checkFolder({ "compose.yaml": base, ...override });
  assert.match(text, /Not judged: compose\.prod\.yaml.*no persistent volume.*: compose\.yaml/s);
  assert.equal(await listRisks(override), "error ROUTE014 compose.prod.yaml");
  const spec = { containers: [{ name: "lnd", image: official, args: flags }] };
  const check = (metadata: object) =>
    listRisks({
      "lnd.yaml": `apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: lnd}\nspec: ${JSON.stringify({ template: { metadata, spec } })}\n`,
    });
  assert.equal(await check({}), "");
  assert.equal(await check({ labels: { app: "lnd" } }), "error ROUTE014 lnd.yaml");
});

test("a pod must keep its databases on a volume claim", async () => {
  const claim = "persistentVolumeClaim: {claimName: lnd}";
  for (const [path, volume, expected] of [
    ["/root/.lnd", claim, ""],
    ["/home/lnd/.lnd", claim, "error ROUTE014 lnd.yaml"],
    ["/root/.lnd", "emptyDir: {}", "error ROUTE014 lnd.yaml"],
  ] as const) {
    const text = `apiVersion: v1
kind: Pod
metadata: {name: lnd}
spec:
  containers:
    - {name: lnd, image: "${official}", args: ${JSON.stringify(flags)}, volumeMounts: [{name: data, mountPath: ${path}}]}
  volumes: [{name: data, ${volume}}]
`;
    assert.equal(await listRisks({ "lnd.yaml": text }), expected, text);
  }
});

test("a line that several services share is reported once", async () => {
  const second = compose("").replace("services:\n  lnd:", "  lnd2:");
  const files = {
    "lnd.conf": conf(...postgres("postgres://lnd@db.example/lnd")),
    "compose.yaml": compose("", second),
  };
  assert.equal(await listRisks(files), "warning ROUTE015 lnd.conf");
});

test("a Secret's lnd.conf is judged, and not quoted", async () => {
  const secret = btoa(conf(...postgres("postgres://lnd:hunter2@hunter2.example/lnd")));
  const text = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: lnd}
spec:
  template:
    spec:
      containers:
        - {name: lnd, image: "lightninglabs/lnd:v0.22.0-beta", volumeMounts: [{name: conf, mountPath: /root/.lnd}]}
      volumes: [{name: conf, secret: {secretName: conf}}]
---
apiVersion: v1
kind: Secret
metadata: {name: conf}
data:
  lnd.conf: ${secret}
`;
  assert.equal(await listRisks({ "lnd.yaml": text }), "warning ROUTE015 lnd.yaml");
});

test("a proxy that sees the requests must verify mainnet nodes", async () => {
  const node = (id: string) =>
    conf("cluster.enable-leader-election=true", `cluster.id=${id}`, "restlisten=0.0.0.0:8080");
  const haproxy = (mode: string, options: (id: number) => string) => `defaults
  mode ${mode}
  timeout client 1d
  timeout server 1d
listen lnd
  bind :8080
  option httpchk GET /v1/state
  http-check expect string SERVER_ACTIVE
${[1, 2].map((id) => `  server lnd-${id} 10.0.0.${id}:8080 check ${options(id)}\n`).join("")}`;
  for (const [text, expected] of [
    [haproxy("http", () => "ssl verify none"), "warning ROUTE015 haproxy.cfg"],
    [haproxy("http", (id) => `ssl ca-file /lnd-${id}.crt`), ""],
    [haproxy("tcp", () => "check-ssl verify none"), ""],
  ] as const) {
    const files = { "1/lnd.conf": node("lnd-1"), "2/lnd.conf": node("lnd-2"), "haproxy.cfg": text };
    assert.equal(await listRisks(files), expected, text);
  }
});

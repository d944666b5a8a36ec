import assert from "node:assert/strict";
import { test } from "node:test";
import { checkFolder } from "../testing/check-folder.ts";

const chain = "bitcoin.signet=true\nbitcoin.node=neutrino\n";
const onPostgres = `${chain}db.backend=postgres\ndb.postgres.dsn=postgres://lnd@db.example/lnd\n`;
const unit = (fields: string, flags = "") =>
  `[Service]\nExecStart=/usr/bin/lnd ${flags}\n${fields}\n`;
const compose = (fields: string, version = "0.21.8") =>
  `services:\n  lnd: {image: "lightninglabs/lnd:v${version}-beta", ${fields}}\n`;
const mount = (folder: string) => `volumes: ["${folder}/lnd.conf:/root/.lnd/lnd.conf"]`;

async function listFindings(...args: Parameters<typeof checkFolder>) {
  const { reports } = await checkFolder(...args);
  const found = reports
    .flatMap(({ findings }) => findings)
    // These need a route, hosts with names, or a healthcheck.
    .filter(({ rule }) => !/ROUTE|TIME002|PROBE/.test(rule))
    .map(({ severity, rule }) => `${severity} ${rule}`);
  return [...new Set(found)].toSorted();
}

test("lnd needs a network, if the files show all of its options", async () => {
  const conf = "bitcoin.node=neutrino\n";
  for (const [files, isRefused] of [
    [{ "compose.yaml": compose('command: ["--bitcoin.node=neutrino"]') }, true],
    [{ "compose.yaml": compose(mount(".")), "lnd.conf": `${conf}bitcoin.mainnet=0\n` }, true],
    [{ "lnd.service": unit(""), "lnd.conf": conf }, true],
    [{ "lnd.service": unit("", "--bitcoin.signet"), "lnd.conf": conf }, false],
    [{ "lnd.service": unit("EnvironmentFile=/lnd.env", "$FLAGS"), "lnd.conf": conf }, false],
    [{ "lnd.conf": conf }, false],
    [{ "compose.yaml": compose('command: [--alias=a], volumes: ["a:/data/.lnd"]') }, false],
    [
      { "compose.yaml": compose('command: [--bitcoin.node=neutrino], volumes: ["a:/root/.lnd"]') },
      false,
    ],
    [
      { "compose.yaml": compose('command: [--bitcoin.node=neutrino, "--bitcoin.$NETWORK"]') },
      false,
    ],
  ] as const) {
    const { text } = await checkFolder(files);
    const finding = /error START006: .*no network.*do: Add --bitcoin.mainnet/s;
    assert.equal(finding.test(text), isRefused, JSON.stringify(files));
  }
});

test("a unit as a cluster gets the findings of the real cluster's files", async () => {
  const service = unit("Type=notify\nRestart=on-failure", "--configfile=/etc/lnd/lnd.conf");
  const conf = `${onPostgres}cluster.leader-session-ttl=10\n`;
  const election = "cluster.enable-leader-election=true\ndb.etcd.host=etcd.example:2379\n";
  for (const path of ["lnd.conf", "conf/lnd.conf"]) {
    const real = await listFindings({ "lnd.service": service, [path]: conf + election });
    assert.deepEqual(
      await listFindings({ "lnd.service": service, [path]: conf }, { asCluster: 3 }),
      real,
      path,
    );
  }
});

test("a single node on Postgres gets a note if it stays down after exit code 0", async () => {
  for (const [files, expected] of [
    [{ "lnd.service": unit("Restart=on-failure") }, ["note START005"]],
    [{ "lnd.service": unit("Restart=always") }, []],
    [{ "lnd.service": unit("Restart=on-failure"), "lnd.conf": chain }, []],
    [{ "compose.yaml": compose(`restart: on-failure, ${mount(".")}`) }, ["note START005"]],
    [{ "compose.yaml": compose(`restart: on-failure, ${mount(".")}`, "0.22.0") }, []],
  ] as const)
    assert.deepEqual(await listFindings({ "lnd.conf": onPostgres, ...files }), expected);
});

test("a mount from PWD is followed", async () => {
  for (const folder of ["$PWD", `\${PWD}`]) {
    const files = { "compose.yaml": compose(mount(folder)), "lnd.conf": chain };
    const { outcome, text } = await checkFolder(files);
    assert.equal(outcome, "holds", text);
  }
});

test("a folder does not pass with a script that fails by itself", async () => {
  const script = "#!/bin/sh\ncurl -skf https://localhost:8080/v1/state\n";
  for (const [file, text, expected] of [
    ["ready.sh", script, "broken"],
    ["up.sh", script, "could-not-run"],
    ["up.sh", script.replace("curl", "# leaderlab-ignore PROBE020: for people\ncurl"), "holds"],
    ["liveness.sh", script, "holds"],
  ] as const) {
    const result = await checkFolder({ "lnd.conf": chain, [file]: text }, { isSingleNode: false });
    assert.equal(result.outcome, expected, result.text);
  }
});

test("a password that is a common name leaves that name readable", async () => {
  const conf = `${chain}defaultchanconfs=2\nbitcoind.rpcpass=bitcoin\n`;
  const { text } = await checkFolder({ "lnd.conf": conf });
  assert.match(text, /did you mean bitcoin\.defaultchanconfs/);
});

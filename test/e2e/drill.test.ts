import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { parseAllDocuments } from "yaml";
import { missingFields, readStored } from "../compatibility/older-versions.ts";
import { TestProcess } from "../harness/child-process.ts";
import { lndSql, startFencedPostgres } from "../harness/fenced-postgres.ts";
import { freePort } from "../harness/free-port.ts";
import { keyPair } from "../harness/key-pair.ts";
import { leaderlab, leaderlabBin } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { freePortFlags } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const withHaproxy = { ...needs(parts.haproxy), timeout: 400_000 };

interface LabNode {
  readonly name: string;
  readonly grpcHost: string;
  readonly restUrl: string;
  readonly certPath: string;
  readonly macaroonPath: string;
}

const getPort = (address: string) => /\d+$/.exec(address)?.[0];

async function run(args: readonly string[]) {
  await using command = leaderlab(args);
  return { ...(await command.ended), output: command.output };
}

/** Starts two simulated nodes behind a real HAProxy, whose health check expects `healthyText`. */
async function deploy(t: test.TestContext, healthyText: string, upFlags: readonly string[] = []) {
  const folder = temporaryFolder();
  const dir = `--dir=${join(folder.path, "lab")}`;
  const processes = [
    leaderlab(["up", "--json", dir, "--nodes=2", "--ttl=5", ...freePortFlags, ...upFlags]),
  ];
  t.after(async () => {
    for (const child of processes) await child.kill();
    folder[Symbol.dispose]();
  });
  await processes[0]?.line(/"state":"SERVER_ACTIVE"/);
  assert.equal((await run(["create-invoice", "5", "--payee=lnd", dir])).code, 0);
  const lab = JSON.parse(readFileSync(join(folder.path, "lab", "lab.json"), "utf8"));
  const nodes = (lab.nodes as LabNode[]).filter(({ name }) => name.startsWith("lnd-"));
  const [rest, grpc] = [await freePort(), await freePort()];
  const config = [
    "global\n maxconn 500\n log stdout format raw local0 notice",
    "defaults\n mode tcp\n log global\n timeout connect 5s\n timeout client 5m\n timeout server 5m\n timeout check 10s",
    ` option httpchk GET /v1/state\n http-check expect string ${healthyText}`,
    " default-server check-ssl verify none inter 500ms fall 1 rise 1 on-marked-down shutdown-sessions",
    `listen rest\n bind 127.0.0.1:${rest}`,
    ...nodes.map(({ name, restUrl }) => ` server ${name} 127.0.0.1:${getPort(restUrl)} check`),
    `listen grpc\n bind 127.0.0.1:${grpc}`,
    ...nodes.map(
      ({ name, grpcHost }) => ` server ${name} 127.0.0.1:${getPort(grpcHost)} track rest/${name}`,
    ),
  ];
  const configPath = join(folder.path, "haproxy.cfg");
  writeFileSync(configPath, `${config.join("\n")}\n`);
  const haproxy = new TestProcess([parts.haproxy.program, "-W", "-db", "-f", configPath]);
  processes.push(haproxy);
  await haproxy.line(healthyText === "SERVER_ACTIVE" ? /grpc\/lnd-2 is DOWN/ : /Loading success/);
  const { certPath, macaroonPath } = nodes[0] as LabNode;
  const control = (verb: string) =>
    `"${process.execPath}" "${leaderlabBin}" ${verb} $LEADER "${dir}"`;
  const args = [
    ...["drill", `--url=https://127.0.0.1:${rest}`, `--grpc=127.0.0.1:${grpc}`, "--yes"],
    ...nodes.map(
      ({ name, grpcHost, restUrl }) =>
        `--node=${name}=127.0.0.1:${getPort(grpcHost)}:${getPort(restUrl)}`,
    ),
    ...[`--cert=${certPath}`, `--macaroon=${join(dirname(macaroonPath), "readonly.macaroon")}`],
    ...[`--stop=${control("kill")}`, `--restore=${control("start")}`],
  ];
  return { args, control, dir, folder: folder.path };
}

test(
  "a lab behind HAProxy passes, and Ctrl-C restores the node that was stopped",
  withHaproxy,
  async (t) => {
    const { args, folder } = await deploy(t, "SERVER_ACTIVE");
    const path = join(folder, "drill.json");
    const { code, output } = await run([...args, "--json", `--output=${path}`]);
    assert.equal(code, 0, output);
    assert.match(
      output,
      /^✓ lnd-1 serves, lnd-2 waits, and clients reach only lnd-1 \(regtest\)$/m,
    );
    assert.match(
      output,
      /^✓ lnd-2 → lnd-1 {2}down [\d.]+ s: election [\d.]+, takeover [\d.]+, routing [\d.]+$/m,
    );
    assert.match(
      output,
      /^✓ same key, certificate, macaroon and data;.* channels active again after/m,
    );
    assert.match(output, /leaderlab timing --takeover [\d.]+s lnd\.conf$/);
    const report = JSON.parse(readFileSync(path, "utf8"));
    assert.deepEqual(
      missingFields(JSON.parse(readStored("0.3.0", "reports/drill.json")), report),
      [],
    );
    const { version, status, failovers } = report;
    assert.deepEqual([version, status, failovers.length], [1, "pass", 2]);
    assert.ok(failovers[0].electionMs > 2000, "the successor waits for the lease to expire");

    await using interrupted = leaderlab(args);
    await interrupted.line(/Waiting for the election/);
    assert.equal((await interrupted.kill("SIGINT")).signal, "SIGINT");
    assert.match(interrupted.output, /^\? the drill was interrupted$/m);
    assert.match(interrupted.output, /^Inconclusive\. Now: lnd-1 is WAITING_TO_START;/m);
  },
);

for (const [upFlags, exitCode, line] of [
  [["--fence"], 0, /^✓ fenced: the database refused lnd-1 and lnd-2 after their replacement$/m],
  [[], 1, /^✗ not fenced: lnd-1 could still read its database/m],
] as const) {
  test(`waking the leaders of \`up ${upFlags}\` exits with ${exitCode}`, withHaproxy, async (t) => {
    const { args, control } = await deploy(t, "SERVER_ACTIVE", upFlags);
    const restore = `${control("resume")} && ${control("restart")}`;
    const { code, output } = await run([
      ...args,
      `--stop=${control("pause")}`,
      `--restore=${restore}`,
    ]);
    assert.match(output, line);
    assert.equal(code, exitCode, output);
  });
}

test("with --postgres, only a clean fence that follows the leader passes", {
  ...withHaproxy,
  ...needs(parts.haproxy, parts.postgres),
}, async (t) => {
  const { admin, run: runSql, toDsn } = await startFencedPostgres(t);
  for (const login of ["lnd_3", "lnd_2", "lnd_1"]) await runSql(login, lndSql.open);
  const { args, control } = await deploy(t, "SERVER_ACTIVE");
  const drill = (...flags: string[]) => run([...args, `--postgres=${toDsn("lnd_3")}`, ...flags]);
  // The lab has its own database, so --stop takes the fence on behalf of the successor.
  const psql = join(dirname(parts.postgres.program), "psql");
  const successor = toDsn("lnd_$((3 - $(echo $LEADER | tr -dc 0-9)))");
  const takeOver = `"${psql}" "${successor}" -qc "CREATE SCHEMA IF NOT EXISTS public"`;
  const clean = await drill(`--stop=${control("kill")} && ${takeOver}`);
  assert.match(clean.output, /^✓ the fence's status has no problem/m);
  assert.equal(clean.code, 0, clean.output);
  const unrelated = await drill();
  assert.match(unrelated.output, /^\? lnd_1 still holds the fence after the failover/m);
  assert.equal(unrelated.code, 2, unrelated.output);
  await admin.query("CREATE SCHEMA future AUTHORIZATION lnd_2");
  const { code, output } = await drill();
  assert.match(output, /^✗ the fence has a problem with lnd_2: it owns the schema future/m);
  assert.equal(code, 1, output);
});

test("leaders that their watchdog kills in a partition pass the drill", withHaproxy, async (t) => {
  const { args, control, dir } = await deploy(t, "SERVER_ACTIVE", ["--watchdog", "--ttl=10"]);
  const command = `"${process.execPath}" "${leaderlabBin}"`;
  const { code, output } = await run([
    ...args,
    `--stop=${command} fault partition --link $LEADER:etcd "${dir}"`,
    `--restore=${command} heal --all "${dir}" && ${control("start")}`,
  ]);
  assert.equal(code, 0, output);
  assert.match(output, /^Pass\. Not tested: .*the fence/m);
  assert.doesNotMatch(output, /split brain|fenced/);
});

test("a handover after a planned stop passes, and waits for no lease", withHaproxy, async (t) => {
  const flags = ["--watchdog", "--fence", "--handover", "--ttl=180"];
  const { args, control } = await deploy(t, "SERVER_ACTIVE", flags);
  const { code, output } = await run([...args, `--stop=${control("restart")}`, "--timeout=90s"]);
  assert.equal(code, 0, output);
  assert.match(output, /that the watchdog runs/);
  assert.doesNotMatch(output, /TIME001|split brain/);
});

test(
  "a health check that accepts a standby fails before anything is stopped",
  withHaproxy,
  async (t) => {
    const { args, dir } = await deploy(t, "state");
    const { code, output } = await run([...args, "--format=junit"]);
    assert.equal(code, 1, output);
    assert.match(
      output,
      /<failure message="REST clients get WAITING_TO_START in \d+ of \d+ requests/,
    );
    assert.match((await run(["status", dir])).output, /^lnd-1 +SERVER_ACTIVE/m);
  },
);

test("the macaroon goes only to a trusted server, whose response is limited and masked", async (t) => {
  using folder = temporaryFolder();
  const [trusted, other] = [
    await keyPair(folder.path, "trusted"),
    await keyPair(folder.path, "other"),
  ];
  const macaroon = "0201036c6e64";
  const macaroonPath = join(folder.path, "macaroon.hex");
  writeFileSync(macaroonPath, `\ufeff${macaroon.toUpperCase()}\r\n`, "utf16le");
  const received: unknown[] = [];
  const server = createServer(trusted, ({ url, headers }, response) => {
    if (url === "/v1/state") return void response.end('{"state":"SERVER_ACTIVE"}');
    const isFirst = received.push(headers["grpc-metadata-macaroon"]) === 1;
    response
      .writeHead(500)
      .end(JSON.stringify({ message: isFirst ? `bad ${macaroon}` : "x".repeat(5e6) }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const url = `--url=https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const drill = async (cert: string) => {
    const { code, output } = await run([
      "drill",
      url,
      `--cert=${cert}`,
      `--macaroon=${macaroonPath}`,
    ]);
    assert.equal(code, 2, output);
    return output;
  };
  assert.match(await drill(other.certFile), /the macaroon was not sent .* not trusted/);
  assert.deepEqual(received, []);
  assert.match(await drill(trusted.certFile), /failed: bad \*\*\*$/m);
  assert.match(await drill(trusted.certFile), /exceeds the limit of 4194304 bytes/);
  assert.deepEqual(received, [macaroon, macaroon]);
});

test("bad input exits with 2 before any connection, and the example Job's flags are valid", async () => {
  using folder = temporaryFolder();
  const { certFile } = await keyPair(folder.path, "lnd");
  const macaroonPath = join(folder.path, "readonly.macaroon");
  writeFileSync(macaroonPath, Buffer.from("0201036c6e64", "hex"));
  const example = readFileSync(new URL("../../examples/drill/job.yaml", import.meta.url), "utf8");
  const jobArgs: string[] = parseAllDocuments(example).at(-1)?.toJS().spec.template.spec
    .containers[0].args;
  const files = [`--cert=${certFile}`, `--macaroon=${macaroonPath}`];
  const valid = [...jobArgs.filter((arg) => arg !== "--yes"), ...files];
  for (const [extra, pattern] of [
    [[], /needs your confirmation/],
    [["--url=http://user:secret@lnd"], /^(?!.*secret).*--url takes https/s],
    [[`--macaroon=${certFile}`], /is not a macaroon/],
    [[`--cert=${macaroonPath}`], /takes a PEM file/],
    [[`--output=${certFile}`], /which is an input/],
  ] as const) {
    const { code, output } = await run(["drill", ...valid, ...extra]);
    assert.match(output, pattern);
    assert.equal(code, 2);
  }
});

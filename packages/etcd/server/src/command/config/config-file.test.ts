import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { silentLog } from "../../common/log.ts";
import { parsedFlags } from "../../testing/parsed-flags.ts";
import { checkCluster } from "./check-cluster.ts";
import { checkLogRotation } from "./check-log-rotation.ts";
import { readConfigFile } from "./config-file.ts";
import { parseEtcdUrls } from "./etcd-url.ts";
import { flagTable } from "./flag-table.ts";
import { memberConfigs } from "./member-configs.ts";
import { readYaml } from "./read-yaml.ts";
import { helpText } from "./usage.ts";

const folder = mkdtempSync(join(tmpdir(), "config-file-"));
after(() => rmSync(folder, { recursive: true }));

function fileOf(text: string | Buffer): string {
  const path = join(folder, "etcd.yaml");
  writeFileSync(path, text);
  return path;
}

const read = (text: string) => readConfigFile(fileOf(text));
const parse = (line: string) => parsedFlags(...line.split(" "));

test("a file may have a byte order mark, and may be UTF-16", () => {
  const text = "name: lab\n";
  const utf16 = Buffer.from(`\ufeff${text}`, "utf16le");
  for (const bytes of [Buffer.from(`\ufeff${text}`), utf16, Buffer.from(utf16).swap16()])
    assert.deepEqual(readConfigFile(fileOf(bytes)), read(text));
});

test("a file configures the same etcd as the corresponding flags", async () => {
  const file = fileOf(`
    Name: lab
    listen-client-urls: http://127.0.0.1:2,http://127.0.0.1:1
    advertise-client-urls: http://lab:1
    listen-metrics-urls: ""
    grpc-keepalive-interval: 1500000000
    strict-reconfig-check: no
    cipher-suites: [TLS_AES_128_GCM_SHA256]
    cors: http://page:1
    host-whitelist: a,b
    self-signed-cert-validity: 0
    client-transport-security: {cert-file: c.pem, client-cert-auth: true}
    peer-transport-security: {cert-file: peer.pem}
    socket-options: {reuse-address: true}
    discovery-config:`);
  const fromFile = await parsedFlags(`--config-file=${file}`);
  const fromFlags = await parse(
    [
      "--name=lab --listen-client-urls=http://127.0.0.1:1,http://127.0.0.1:2 --advertise-client-urls=http://lab:1",
      "--grpc-keepalive-interval=1.5s --strict-reconfig-check=false --cipher-suites=TLS_AES_128_GCM_SHA256",
      "--cors=http://page:1 --host-whitelist=a,b --cert-file=c.pem --client-cert-auth",
      "--peer-cert-file=peer.pem --socket-reuse-address",
    ].join(" "),
  );
  assert.deepEqual(
    [fromFile.config, fromFile.ignoredFlags],
    [fromFlags.config, fromFlags.ignoredFlags],
  );
});

test("a file's integers have the range of their Go types", () => {
  for (const [name, fitting, others] of [
    ["max-concurrent-streams", [0, 2 ** 32 - 1], [-1, 2 ** 32]],
    ["max-txn-ops", [0, 1.8e19], [-1, 1.9e19]],
    ["snapshot-count", [0, 1.8e19], [-1, 1.9e19]],
    ["max-learners", [-9e18, 9e18], [-1e19, 1e19]],
    ["quota-backend-bytes", [-9e18, 9e18], [-1e19, 1e19]],
    ["grpc-keepalive-timeout", [-9e18, 9e18], [-1e19, 1e19]],
  ] as const) {
    for (const value of fitting) assert.ok(read(`${name}: ${value}`).has(name));
    for (const value of others)
      assert.throws(() => read(`${name}: ${value}`), /cannot unmarshal number/, name);
  }
});

test("of several values of a wrong type, the first by name is reported", () => {
  assert.throws(
    () => read("name: 1\nmax-wals: x"),
    /string into Go struct field configYAML.Config.max-wals of type uint$/,
  );
  assert.throws(
    () => read("log-outputs: [a, 1]"),
    /number into Go struct field .*log-outputs of type string$/,
  );
  assert.throws(
    () => read("discovery-config: [a]"),
    /array into .* of type v3discovery.DiscoveryConfig$/,
  );
});

test("discovery in a file replaces only the default initial cluster", () => {
  const settings = read(
    "discovery-config: {token: t, endpoints: [a]}\ninitial-cluster: default=http://localhost:2380",
  );
  assert.deepEqual(
    [settings.text("discovery-token"), settings.list("discovery-endpoints")],
    ["t", ["a"]],
  );
  assert.equal(settings.has("initial-cluster"), false);
  assert.ok(read("initial-cluster: default=http://localhost:2380").has("initial-cluster"));
  assert.ok(read("discovery: x\ninitial-cluster: a=http://a:1").has("initial-cluster"));
});

test("YAML has merge keys, and its errors name every line but the first", () => {
  assert.deepEqual(readYaml("a: &a {b: 1}\n<<: *a"), { a: { b: 1 }, b: 1 });
  assert.throws(() => readYaml("a: 1\n\tb: 2"), { message: /^line 2: / });
  assert.throws(() => readYaml("a: 1\nb: @"), {
    message: /^line 2: Plain value cannot start with reserved character @$/,
  });
  assert.throws(() => readYaml("a: !unknown 1"), { name: "YamlError", message: /Unresolved tag/ });
});

test("each limit of a flag is accepted, and the next value is refused", async () => {
  const tracing = "--enable-distributed-tracing --distributed-tracing-sampling-rate";
  for (const [flag, last, beyond, text] of [
    ["--election-timeout", "500", "499", /at least as 5 times/],
    ["--election-timeout", "50000", "50001", /is too long/],
    [tracing, "0", "-1", /must be positive/],
    [tracing, "1000000", "1000001", /less than 1000000/],
    ["--compact-hash-check-time", "1ms", "0s", /must be >0/],
    ["--members", "7", "8", /from 1 to 7/],
    ["--members=2 --max-learners", "0", "-1", /too many learner/],
    ["--members=2 --initial-cluster-state", "new", "existing", /cannot fetch cluster info/],
    ["--control", "65535", "65536", /takes a port/],
    ["--control", "0", "", /takes a port/],
    [
      "--control=0 --advertise-client-urls=http://a:1 --listen-client-urls",
      "http://127.0.0.1:0",
      "unix://a:1",
      /needs a port/,
    ],
  ] as const) {
    await parse(`${flag}=${last}`);
    await assert.rejects(parse(`${flag}=${beyond}`), text);
  }
});

test("discovery is checked as in etcd before it is refused as not simulated", async () => {
  for (const [line, text] of [
    ["--discovery-proxy=p --discovery-endpoints=a", /both v2 discovery/],
    ["--discovery-proxy=p --discovery-user=u", /both v2 discovery/],
    ["--discovery-token=t --discovery-endpoints=a,", /must not contain empty endpoints/],
    ["--discovery-token=t --discovery-endpoints=a", /does not simulate --discovery-/],
    ["--discovery-srv=a --initial-cluster=", /does not simulate --discovery-srv/],
    ["grpc-proxy", /does not simulate grpc-proxy/],
  ] as const) {
    await assert.rejects(parse(line), text);
  }
});

test("the default name causes a warning, unless there are several members", async () => {
  const warns = async (line: string) =>
    (await parse(line)).messages.some((text) => text.includes("default name"));
  assert.deepEqual([await warns("--members=1"), await warns("--members=2")], [true, false]);
});

test("log rotation needs one file, and a configuration of numbers and booleans", () => {
  checkLogRotation(
    ["stderr", "a.log"],
    '{"maxsize":-1,"maxage":null,"compress":false,"other":"x"}',
  );
  assert.throws(() => checkLogRotation(["stdout"], "{}"), /requires a single file path/);
  for (const [json, text] of [
    ['{"maxage":1.5}', /number into Go struct field logRotationConfig.Logger.maxage of type int$/],
    ['{"maxsize":true}', /bool into .*maxsize of type int$/],
    ['{"localtime":1}', /number into .*localtime of type bool$/],
    ["[]", /array into Go value of type embed.logRotationConfig$/],
    ["x", /improperly formatted log rotation config: invalid character 'x'/],
  ] as const) {
    assert.throws(() => checkLogRotation(["a.log"], json), text);
  }
});

test("a member's advertised peer URLs are those in the initial cluster, in any order", async () => {
  const check = async (advertised: string, cluster: string) => {
    const { config } = await parse(
      `--name=a --initial-advertise-peer-urls=${advertised} --initial-cluster=${cluster}`,
    );
    checkCluster(config, silentLog);
  };
  await check("http://localhost:1,http://b:2", "a=http://b:2,,a=http://127.0.0.1:1");
  await assert.rejects(
    check("http://b:1,http://b:2", "a=http://b:1"),
    /: --initial-advertise-peer-urls has http:\/\/b:1,http:\/\/b:2 but/,
  );
  await assert.rejects(check("http://b:1", "=http://b:1"), /couldn't find local name "a"/);
});

test("URLs are sorted as texts", () => {
  const urls = parseEtcdUrls("http://b:1,unix://a,http://a:2,http://b:1,http://a:10");
  assert.equal(
    urls.map(({ text }) => text).join(),
    "http://a:10,http://a:2,http://b:1,http://b:1,unix://a",
  );
});

test("members get consecutive ports, the given ones in order, or those of etcd's Procfile", async () => {
  const portsOf = async (line: string) => {
    const { config, settings } = await parse(line);
    const portOf = (text: string) => text.replace(/.*:/, "");
    return memberConfigs(config, settings)
      .map(
        (one) =>
          `${one.listenClientUrls.map(({ text }) => portOf(text))}/${one.advertiseClientUrls.map(portOf)}`,
      )
      .join(" ");
  };
  const listen = "--members=2 --listen-client-urls=http://127.0.0.1";
  assert.equal(await portsOf("--members=3"), "2379/2379 22379/22379 32379/32379");
  assert.equal(await portsOf(`${listen}:7 --advertise-client-urls=http://lab:80`), "7/80 8/81");
  assert.equal(await portsOf(`${listen}:0 --advertise-client-urls=`), "0/0 0/0");
  assert.equal(await portsOf(`${listen}:10,http://127.0.0.1:9`), "9/9 10/10");
  await assert.rejects(portsOf(`${listen}:1,http://127.0.0.2:2`), /on the same host/);
  const { config, settings } = await parse("--members=2");
  assert.equal(
    memberConfigs(config, settings)[1]?.cluster.initial,
    "etcd-1=http://localhost:2380,etcd-2=http://localhost:12380",
  );
});

test("the help lists every flag but --version and --config-file, under the headings of their groups", () => {
  const help = helpText();
  const missing = flagTable.map(([name]) => name).filter((name) => !help.includes(`  --${name} '`));
  assert.deepEqual(missing.toSorted(), ["config-file", "version"]);
  assert.match(help, /^\nMember:\n {2}--name 'default'\n.*\n {2}--data-dir 'NAME.etcd'\n/);
});

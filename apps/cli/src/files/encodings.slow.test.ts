import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { runCommand } from "../run-command.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-encodings-"));
after(() => rmSync(folder, { recursive: true }));

type Files = Record<string, string | Buffer>;

const withBom = (text: string) => Buffer.from(`\ufeff${text}`);
const inUtf16 = (text: string) => Buffer.from(`\ufeff${text}`, "utf16le");
const inUtf16BigEndian = (text: string) => inUtf16(text).swap16();
const withLatin1Comment = (text: string) => Buffer.from(`${text}# café\n`, "latin1");
const unicodeEncodings = [withBom, inUtf16, inUtf16BigEndian];

/** Runs a command in a folder that has only `files`. Its last argument is a path in that folder. */
async function run(command: string, files: Files) {
  rmSync(folder, { recursive: true });
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  const argv = command.split(" ");
  const terminal = createFakeTerminal();
  const status = await runCommand(argv.with(-1, join(folder, argv.at(-1) ?? "")), terminal);
  return { ...(status as { code: number }), output: terminal.stdout + terminal.stderr };
}

const lndConf =
  "[Application Options]\nalias=a\n[Bitcoin]\nbitcoin.signet=1\nbitcoin.node=neutrino\n";
const script = "#!/bin/sh\ncurl -sk https://localhost:8080/v1/state | grep -q SERVER_ACTIVE\n";
const compose = `services:
  lnd:
    image: lightninglabs/lnd:\${TAG}
    volumes: [./lnd.conf:/root/.lnd/lnd.conf, ./scripts:/scripts]
    healthcheck:
      test: [CMD, sh, /scripts/ready.sh]
`;
const project = {
  "compose.yaml": compose,
  "compose.override.yaml": "services:\n  lnd:\n    command: --no-such-flag\n",
  ".env": "TAG=v0.18.5-beta\n",
  "lnd.conf": lndConf,
  "scripts/ready.sh": script,
};
const proxies = {
  "haproxy.cfg":
    "backend lnd\n  mode tcp\n  server lnd-1 lnd-1:10009 check\n  server lnd-2 lnd-2:10009 check\n",
  "nginx.conf": "events {}\nstream {\n  include upstream.conf;\n  server { proxy_pass lnd; }\n}\n",
  "upstream.conf": "upstream lnd {\n  server lnd-1:10009;\n  server lnd-2:10009;\n}\n",
  Caddyfile: ":80 {\n  import site\n}\n",
  site: "reverse_proxy lnd-1:8080 lnd-2:8080\n",
};
const files = { ...project, ...proxies };

/** The file that is saved in another encoding, and the path that is checked. */
type Case = readonly [name: keyof typeof files, target: string];

function check([name, target]: Case, encode: (text: string) => string | Buffer) {
  const others = name in project ? project : proxies;
  return run(`check --lint-only ${target}`, { ...others, [name]: encode(files[name]) });
}

const readAsBytes: readonly Case[] = [
  ["lnd.conf", "lnd.conf"],
  ["lnd.conf", "compose.yaml"],
  ["lnd.conf", "."],
  ["scripts/ready.sh", "scripts/ready.sh"],
  ["scripts/ready.sh", "compose.yaml"],
  ["scripts/ready.sh", "."],
  ["haproxy.cfg", "haproxy.cfg"],
  ["nginx.conf", "nginx.conf"],
  ["upstream.conf", "nginx.conf"],
];

for (const item of readAsBytes) {
  const [name, target] = item;
  test(`check ${target} refuses ${name} with a byte order mark or in UTF-16, but not for Latin-1`, async () => {
    for (const encode of unicodeEncodings) {
      const { code, output } = await check(item, encode);
      const cause = encode === withBom ? "starts with a byte order mark" : "is UTF-16";
      assert.match(output, new RegExp(`${name} ${cause}.*save it as UTF-8`));
      assert.notEqual(code, 0);
    }
    assert.deepEqual(await check(item, withLatin1Comment), await check(item, String));
  });
}

for (const item of [
  ["compose.yaml", "compose.yaml"],
  ["compose.yaml", "."],
  ["compose.override.yaml", "compose.yaml"],
] as const) {
  test(`check ${item[1]} reads ${item[0]} in UTF-8 and UTF-16`, async () => {
    const clean = await check(item, String);
    for (const encode of unicodeEncodings) assert.deepEqual(await check(item, encode), clean);
  });
}

for (const item of [
  [".env", "compose.yaml"],
  ["Caddyfile", "Caddyfile"],
  ["site", "Caddyfile"],
] as const) {
  test(`check ${item[1]} skips the byte order mark of ${item[0]}, as its program does`, async () => {
    assert.deepEqual(await check(item, withBom), await check(item, String));
  });
}

const service = (lines: string) =>
  `services:\n  lnd:\n    image: lightninglabs/lnd:v0.21.0-beta\n${lines}`;
/** Projects whose file `part` has neither a name nor a content that shows what reads it. */
const unrecognisable: Record<string, readonly [target: string, text: string, part: string]> = {
  "lnd.conf": ["compose.yaml", service("    volumes: [./part:/root/.lnd/lnd.conf]\n"), "alias=a\n"],
  script: [
    "compose.yaml",
    service("    volumes: [./part:/ready]\n    healthcheck: {test: [CMD, sh, /ready]}\n"),
    "timeout 4 lncli state | grep -q SERVER_ACTIVE\n",
  ],
  include: [
    "nginx.conf",
    `events {}\nstream {\n  include part;\n${proxies["upstream.conf"]}  server { proxy_pass lnd; }\n}\n`,
    "tcp_nodelay on;\n",
  ],
  EnvironmentFile: [
    "lnd.service",
    "[Service]\nEnvironmentFile=/etc/default/part\nExecStart=/usr/bin/lnd $FLAGS\n",
    "FLAGS=--alias=a\n",
  ],
};

for (const [role, [target, text, part]] of Object.entries(unrecognisable)) {
  test(`check names the encoding of any file that is used as ${role}, and does not pass`, async () => {
    for (const encode of unicodeEncodings) {
      const { code, output } = await run(`check --lint-only ${target}`, {
        [target]: text,
        part: encode(part),
      });
      assert.match(output, /byte order mark/);
      assert.doesNotMatch(output, /✓/);
      assert.notEqual(code, 0);
    }
  });
}

test("check refuses a named script in UTF-16, although it has no shebang", async () => {
  const { code, output } = await run("check --lint-only ready", {
    ready: inUtf16("lncli state\n"),
  });
  assert.match(output, /ready is UTF-16/);
  assert.equal(code, 2);
});

test("check refuses a .env in UTF-16, as Compose does", async () => {
  const { output } = await check([".env", "compose.yaml"], inUtf16);
  assert.match(output, /\.env is UTF-16.*save it as UTF-8/);
});

test("check names the byte order mark of an lnd.conf in a ConfigMap", async () => {
  const manifest = `apiVersion: v1
kind: ConfigMap
metadata: {name: lnd}
data:
  lnd.conf: "\\uFEFF${JSON.stringify(lndConf).slice(1)}
---
apiVersion: v1
kind: Pod
metadata: {name: lnd}
spec:
  volumes: [{name: conf, configMap: {name: lnd}}]
  containers:
  - name: lnd
    image: lightninglabs/lnd:v0.21.0-beta
    volumeMounts: [{name: conf, mountPath: /root/.lnd/lnd.conf, subPath: lnd.conf}]
`;
  const { code, output } = await run("check --lint-only lnd.yaml", { "lnd.yaml": manifest });
  assert.match(output, /byte order mark/);
  assert.equal(code, 1);
});

test("the encoding of an unrelated file does not change a folder's verdict", async () => {
  const { "compose.override.yaml": _override, ...passing } = project;
  const unrelated = (encode: (text: string) => string | Buffer) => ({
    "notes.txt": encode("Run lncli getinfo to see whether lnd is up.\n"),
    "scripts/backup.sh": encode("#!/bin/sh\ntar cf backup.tar data\n"),
    "scripts/unlock.ps1": encode("lncli unlock\n"),
    "redis.conf": encode("port 6379\n"),
    "lnd.png": Buffer.from("fffe0000ff00", "hex"),
  });
  const clean = await run("check --lint-only .", { ...passing, ...unrelated(String) });
  assert.equal(clean.code, 0, clean.output);
  for (const encode of unicodeEncodings)
    assert.deepEqual(await run("check --lint-only .", { ...passing, ...unrelated(encode) }), clean);
});

test("timing reads an lnd.conf in UTF-8 and UTF-16", async () => {
  const text = "[cluster]\ncluster.leader-session-ttl=77\n";
  const clean = await run("timing lnd.conf", { "lnd.conf": text });
  assert.match(clean.output, /77/);
  for (const encode of unicodeEncodings)
    assert.deepEqual(await run("timing lnd.conf", { "lnd.conf": encode(text) }), clean);
});

test("lnd refuses an lnd.conf with a byte order mark or in UTF-16, and a hint names the cause", async () => {
  for (const encode of unicodeEncodings) {
    const { code, output } = await run("lnd --configfile lnd.conf", {
      "lnd.conf": encode(lndConf),
    });
    assert.match(output, /malformed key=value.*\nleaderlab: .*UTF-8 without a byte order mark/s);
    assert.equal(code, 1);
  }
});

const fixable = `{apiVersion: v1, kind: Pod, metadata: {name: lnd}, spec: {containers: [{name: lnd,
  image: "lightninglabs/lnd:v0.21.0-beta", readinessProbe: {exec: {command: [sh, -c,
  "curl -sk https://localhost:8080/v1/state | jq .State | grep SERVER_ACTIVE"]}}}]}}
`;
const readFixed = () => readFileSync(join(folder, "lnd.yaml"));

test("fix keeps a byte order mark, in the file and in the patch", async () => {
  await run("fix --write lnd.yaml", { "lnd.yaml": fixable });
  const fixed = String(readFixed());
  assert.notEqual(fixed, fixable);
  await run("fix --write lnd.yaml", { "lnd.yaml": withBom(fixable) });
  assert.deepEqual(readFixed(), withBom(fixed));
  const { output } = await run("fix lnd.yaml", { "lnd.yaml": withBom(fixable) });
  assert.match(output, /^-\ufeff\{apiVersion.*\n\+\ufeff\{apiVersion/m);
});

test("fix does not write a file that it would have to re-encode", async () => {
  for (const encode of [inUtf16, withLatin1Comment]) {
    const { code, output } = await run("fix --write lnd.yaml", { "lnd.yaml": encode(fixable) });
    assert.match(output, /lnd\.yaml .*save it as UTF-8/);
    assert.equal(code, 2);
    assert.deepEqual(readFixed(), encode(fixable));
  }
});

test("fix refuses an lnd.conf with a byte order mark", async () => {
  const { code, output } = await run("fix --write lnd.conf", { "lnd.conf": withBom(lndConf) });
  assert.match(output, /lnd\.conf starts with a byte order mark/);
  assert.equal(code, 2);
});

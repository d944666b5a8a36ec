/**
 * Plants a password in every input of every command and of the library, in well-formed and malformed
 * notations, and checks that nothing prints it. The commands run in this process, which can neither
 * start a program nor use the network, except to reach the test's own lab.
 */
import assert from "node:assert/strict";
import childProcess from "node:child_process";
import dns from "node:dns";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { Server, Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, mock, test } from "node:test";
import { inspect } from "node:util";
import workerThreads from "node:worker_threads";
import { checkFile, checkUrl } from "@leaderlab/check-core";
import { createRealClock } from "@leaderlab/clock/real";
import { parseTimeline, startCluster } from "@leaderlab/cluster-core";
import { startLnd, startNetwork } from "@leaderlab/cluster-core/standalone";
import { startEtcd } from "@leaderlab/etcd-server";
import { readScenario } from "@leaderlab/experiments/scenarios";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { startLeaderProxy } from "@leaderlab/leader-proxy";
import { startRace } from "@leaderlab/race";
import { commands, findCommand } from "../../apps/cli/src/command-table.ts";
import { runCommand } from "../../apps/cli/src/run-command.ts";
import { describeApi } from "../../packages/lab/core/src/api/openapi/describe-api.ts";
import { labOptionTable } from "../../packages/lab/core/src/options/lab-options.ts";
import { createFakeTerminal } from "../../packages/lnd/lncli/src/testing/fake-terminal.ts";

const marker = "Zq7Marker";
/** The marker is on both sides of a special character, so that printing either half fails the test. */
const passwords = [marker, ...["@", "/", "#", "?", " ", ",", ":"].map((c) => marker + c + marker)];
const notations: readonly ((password: string) => string)[] = [
  (password) => `postgres://lnd:${password}@127.0.0.1:1/lnd`,
  (password) => `http://me:${password}@127.0.0.1:1`,
  (password) => `me:${password}@127.0.0.1:1`,
  (password) => `host=127.0.0.1 password='${password}'`,
  (password) => `bitcoind.rpcpass=${password}`,
  (password) => `bitcoind.rpcpass ${password}`,
  (password) => `bitcoind.rpcpass: ${password}`,
  (password) => `--bitcoind.rpcpass=${password}`,
  (password) => `--bitcoind.rpcpass ${password}`,
  (password) => `--db.postgres.dsn postgres://lnd:${password}@127.0.0.1:1/lnd`,
];

let turn = 0;

/** Returns `count` planted texts, which rotate between calls. A thorough run gets five times as many. */
function plant(count = notations.length): string[] {
  const texts = passwords.flatMap((_, shift) =>
    notations.map((write, index) => write(passwords[(shift + index) % passwords.length] ?? "")),
  );
  const length = process.env["LEADERLAB_THOROUGH"] === "1" ? 5 * count : count;
  return Array.from({ length }, () => texts[turn++ % texts.length] ?? "");
}

/** Returns files in every format that a command reads, valid and broken, as names and contents. */
function plantFiles(): (readonly [string, string])[] {
  return plant(3).flatMap((text) => [
    ["lnd.conf", `[Application Options]\n${text}\n`],
    ["input.yaml", `name: a\n${text}\nsteps: [{ "${text}\n`],
    ["input.yaml", `version: 2\nname: a\nnodes: ${JSON.stringify(text)}\nsteps: []\n`],
    ["lnd.conf", `cluster.leader-session-ttl=60 ${text}\n`],
    ["password.txt", `${marker}\n`],
    ["input.json", `{"password": ${text}}\n`],
  ]);
}

/** What a command needs to get past its usage check, and to finish quickly. */
const requiredArgs: { readonly [command: string]: readonly string[] } = {
  up: ["--nodes=1"],
  lnd: ["--lnddir=lnd", "--bitcoin.regtest"],
  sim: ["--for=1s", "--seed=1"],
  timing: ["--simulate=0"],
  scenario: ["run"],
  generate: ["haproxy", "--node=127.0.0.1"],
  proxy: ["--node=127.0.0.1:1"],
};

/** The flags of the drop-in programs that take a secret, a file or an address. */
const dropInFlags: { readonly [command: string]: readonly string[] } = {
  lnd: ["configfile", "db.postgres.dsn", "db.etcd.host", "db.backend", "rpclisten", "maxlogfiles"],
  etcd: ["config-file", "listen-client-urls", "initial-cluster", "snapshot-count", "log-level"],
  lncli: ["rpcserver", "tlscertpath", "macaroonpath", "network", "node", "api"],
  "bitcoin-cli": ["rpcconnect", "rpcport", "rpcpassword", "api"],
};

/** The flags that name a file to write. */
const outputFlags = /timeline|output|ready-file|save-worst/;

const folder = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
const warnings: string[] = [];
let lab: Lab;

before(async () => {
  process.chdir(folder);
  process.env["HOME"] = folder;
  mock.method(process, "emitWarning", (warning: unknown) => warnings.push(String(warning)));
  lab = await startLab({ lndFlags: [`--bitcoind.rpcpass=${marker}`] });
  isolate(new URL(lab.apiUrl).port);
});

after(async () => {
  mock.restoreAll();
  await lab.stop();
  process.chdir(tmpdir());
  rmSync(folder, { recursive: true });
});

/** Makes every new listener, program, thread and connection fail, except to the lab's API. */
function isolate(apiPort: string): void {
  const refusal = () => Object.assign(new Error("refused by the test"), { code: "EACCES" });
  const refuse = () => {
    throw refusal();
  };
  const { connect } = Socket.prototype;
  // These are not mocks, which would record every call and its stack.
  Socket.prototype.connect = function (this: Socket, ...args: unknown[]) {
    const [{ host, port }] = args.flat() as [{ host?: string; port?: unknown }];
    if (host === "127.0.0.1" && `${port}` === apiPort) return Reflect.apply(connect, this, args);
    process.nextTick(() => this.destroy(refusal()));
    return Object.assign(this, { connecting: true });
  };
  Server.prototype.listen = function (this: Server) {
    process.nextTick(() => this.emit("error", refusal()));
    return this;
  };
  Object.assign(childProcess, { spawn: refuse, spawnSync: refuse, execFile: refuse });
  Object.assign(workerThreads, { Worker: refuse });
  Object.assign(dns, { lookup: refuse });
  const reject = async () => refuse();
  Object.assign(dns.promises, { lookup: reject });
  const queries = { resolveTxt: reject, resolve4: reject, resolve6: reject };
  Object.assign(dns.promises.Resolver.prototype, queries);
  syncBuiltinESMExports();
}

/** Returns the first line of the output or of a warning that has the marker, or no line. */
function findLeak(input: string, output: string): string[] {
  const lines = [...output.split("\n"), ...warnings.splice(0)];
  const leak = lines.find((line) => line.toLowerCase().includes(marker.toLowerCase()));
  return leak === undefined ? [] : [`${input}  =>  ${leak.slice(0, 200)}`];
}

/** Returns the contents of the files that a command has written, and deletes them. */
function takeReports(): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && !/^(lnd\.conf|input\.\w+|password\.txt)$/.test(entry.name))
    .map(({ name }) => {
      const content = readFileSync(name, "utf8");
      rmSync(name);
      return content;
    });
}

async function run(argv: readonly string[], env = {}): Promise<string[]> {
  const clock = createRealClock();
  const terminal = createFakeTerminal({ clock, env: { LEADERLAB_API: lab.apiUrl, ...env } });
  // A command that waits for a server, as `proxy` does, is interrupted.
  const timer = clock.setTimer(300, () => terminal.signal("SIGINT"));
  await runCommand(argv, terminal);
  timer.cancel();
  const input = JSON.stringify([...argv, ...Object.entries(env).flat()]);
  return findLeak(input, [terminal.seen, ...takeReports()].join("\n"));
}

/** Lists a command's runs, each as the arguments that precede a planted value or a file's name. */
async function listPositions(name: string) {
  const { line } = (await findCommand(name)?.load()) ?? {};
  const start = [name, ...(requiredArgs[name] ?? [])];
  const flags = Object.entries(line?.flags ?? {}).filter(([, flag]) => flag.placeholder);
  const names = dropInFlags[name] ?? flags.map(([flag]) => flag);
  const isFile = (flag: string) =>
    /config-?file/.test(flag) ||
    (/FILE/.test(line?.flags[flag]?.placeholder ?? "") && !outputFlags.test(flag));
  return {
    start,
    takesArguments: line?.allowPositionals ?? line === undefined,
    // A single word in a list of files or IDs cannot be told from a typo.
    takesList: line?.forms.some((form) => form.includes("...")) ?? true,
    flags: names.map((flag) => `--${flag}`),
    fileFlags: names.filter(isFile).map((flag) => `--${flag}`),
  };
}

for (const [index, name] of Object.keys(commands).entries()) {
  test(`${name} prints no password from its arguments, flags, variables or files`, async () => {
    turn = index;
    const { start, takesArguments, takesList, flags, fileFlags } = await listPositions(name);
    const lines = [
      ...plant().map((text) => [...start, text]),
      ...plant(3).map((text) => [...start, "lnd", text, "--json"]),
      ...flags.flatMap((flag) => plant(3).map((text) => [...start, `${flag}=${text}`])),
      [...start, "--password", marker],
      [...start, "--", "--bitcoind.rpcpass", marker],
      ...(takesList ? [] : [[...start, "a", "b", "c", "d", marker]]),
      ...(takesArguments ? [] : [[...start, marker]]),
    ];
    const leaks: string[] = [];
    for (const argv of lines) leaks.push(...(await run(argv)));
    for (const text of findCommand(name)?.summary && !dropInFlags[name] ? [] : plant(3)) {
      const variables = ["LEADERLAB_API", "BITCOIND_RPC_URL", "LNCLI_RPCSERVER", "ETCD_LOG_LEVEL"];
      leaks.push(...(await run(start, Object.fromEntries(variables.map((key) => [key, text])))));
    }
    const readsFiles = takesArguments && findCommand(name)?.hasVerdict;
    for (const flag of [...fileFlags, ...(readsFiles ? [undefined] : [])]) {
      for (const [file, content] of plantFiles()) {
        writeFileSync(file, content);
        const found = await run([...start, flag === undefined ? file : `${flag}=${file}`]);
        leaks.push(...found.map((leak) => `${JSON.stringify(content)} ${leak}`));
      }
    }
    assert.deepEqual(leaks, []);
  });
}

test("a password in place of the command, or in a running lab's flags, is not printed", async () => {
  assert.deepEqual(await run(["status", "--json"]), []);
  for (const text of plant()) assert.deepEqual(await run([text]), []);
});

test("a login is not printed when its flag is misplaced or misquoted", async () => {
  const leaks: string[] = [];
  for (const [command, flag] of [
    ["proxy", "--etcd-user"],
    ["up", "--etcd-user"],
    ["up", "--bitcoind-auth"],
  ] as const) {
    const start = [command, ...(requiredArgs[command] ?? [])];
    for (const login of passwords.map((password) => `root:${password}`)) {
      const slips = [
        ...[" ", ":", ""].map((separator) => [...start, flag + separator + login]),
        [...start, `${flag}s`, login],
        [`${flag}=${login}`, ...start],
        [flag, login, ...start],
        [`${command} ${flag} ${login} --json`],
        [`${command} ${flag}='${login}'`],
      ];
      for (const argv of slips) leaks.push(...(await run(argv)));
    }
  }
  assert.deepEqual(leaks, []);
});

test("a private key in place of its file's path is not printed", async () => {
  const base64 = `MHcCAQEE${`${marker}+${marker}/`.repeat(8)}==`;
  const wrapped = base64.replace(/.{68}/g, "$&\n");
  const pem = `-----BEGIN EC PRIVATE KEY-----\n${wrapped}\n-----END EC PRIVATE KEY-----`;
  const start = ["proxy", "--node=127.0.0.1:1", "--etcd=https://127.0.0.1:1"];
  const leaks: string[] = [];
  for (const key of [base64, wrapped, pem])
    for (const flag of [["--etcd-key", key], [`--etcd-key=${key}`], [`--etcd-key ${key}`]])
      leaks.push(...(await run([...start, ...flag])));
  assert.deepEqual(leaks, []);
});

const backends = [{ name: "a", grpcAddress: "127.0.0.1:1" }];
const library: readonly (readonly [(options: never) => Promise<unknown>, string[], object?])[] = [
  // The library prints a folder's path as it is.
  [startLab, Object.keys(labOptionTable).filter((name) => name !== "dir")],
  [startLnd, ["lndFlags", "lndVersion", "holdIn", "host", "restPort"]],
  [startNetwork, ["nodes", "channels", "lndFlags", "lndVersion"]],
  [startCluster, ["lndFlags", "lndVersion", "etcd", "db", "postgres", "runtime", "peers"]],
  [startEtcd, ["host", "port", "listen", "flags", "members"]],
  [startRace, ["backend", "ttl", "faults"]],
  [
    startLeaderProxy,
    ["backends", "grpcListen", "restListen"],
    { backends, clock: createRealClock() },
  ],
];

for (const [start, names, required] of library) {
  test(`${start.name} puts no password from its options into an error or a warning`, async () => {
    turn = 0;
    const leaks: string[] = [];
    for (const name of names) {
      for (const value of plant(name.endsWith("lags") ? undefined : 3).flatMap((text) => [
        text,
        [text],
      ])) {
        const options = { ...required, [name]: value };
        const error = await start(options as never).then(
          (started) => (started as Lab).stop(),
          (thrown: unknown) => thrown,
        );
        leaks.push(...findLeak(JSON.stringify({ [name]: value }), inspect(error)));
      }
    }
    assert.deepEqual(leaks, []);
  });
}

test("a lab's methods put no password from their arguments into an error", async () => {
  const calls: readonly ((text: string) => Promise<unknown>)[] = [
    async (text) => lab.failAt(text),
    async (text) => lab.node(text),
    async (text) => lab.openChannel(text),
    async (text) => lab.closeChannel(text),
    async (text) => lab.removePeer(text),
    async (text) => lab.counterparty.pay(text),
    async (text) => lab.counterparty.mine([text] as never),
  ];
  const leaks: string[] = [];
  for (const call of calls) {
    for (const text of plant()) {
      const error = await call(text).catch((thrown: unknown) => thrown);
      assert.ok(error instanceof Error, `${call} ${text}`);
      leaks.push(...findLeak(`${call} ${text}`, inspect(error)));
    }
  }
  assert.deepEqual(leaks, []);
});

test("a command's error quotes an argument that has no secret", async () => {
  for (const [name, text] of [
    ["fail-at", "after:SendCoins"],
    ["close-channel", `${"ab".repeat(32)}:7`],
    ["timing", "lnd@1/lnd.conf"],
  ] as const) {
    const env = { LEADERLAB_API: lab.apiUrl };
    const terminal = createFakeTerminal({ clock: createRealClock(), env });
    await runCommand([name, text], terminal);
    assert.ok(terminal.seen.includes(text), terminal.seen);
  }
});

test("the readers of files put no password into an error or a report", async () => {
  turn = 0;
  // Go escapes this value when it quotes it.
  writeFileSync("lnd.conf", `cluster.leader-session-ttl=${marker}\t"${plant(1)[0]}\n`);
  const leaks = await run(["timing", "--simulate=0", "lnd.conf"]);
  for (const [file, content] of plantFiles()) {
    for (const encoding of ["utf8", "utf16le"] as const) {
      writeFileSync(file, `\ufeff${content}`, encoding);
      const reads = [
        async () => readScenario(content, file),
        async () => parseTimeline(content, file),
        () => checkFile(file, { isLintOnly: true }),
      ];
      for (const read of reads) {
        const result = await read().catch((error: unknown) => error);
        leaks.push(...findLeak(`${read} ${content}`, inspect(result, { depth: null })));
      }
      leaks.push(...(await run(["timing", "--simulate=0", file])));
    }
  }
  assert.deepEqual(leaks, []);
});

test("checkUrl puts no password from its URL or options into an error or a report", async () => {
  const leaks: string[] = [];
  for (const text of plant()) {
    const options = ["contract", "role", "kind", "kubernetes"].map((name) => ({ [name]: text }));
    const calls = [[text, {}], ...options.map((one) => ["https://lnd/v1/state", one])];
    for (const [url, given] of calls as [string, object][]) {
      const result = await checkUrl(url, { isLintOnly: true, ...given }).catch((error) => error);
      leaks.push(...findLeak(inspect([url, given]), inspect(result, { depth: null })));
    }
  }
  assert.deepEqual(leaks, []);
});

/** The part of an OpenAPI operation that lists the fields of its body. */
interface Operation {
  readonly requestBody?: { content: Record<string, { schema?: { properties?: object } }> };
}

// This test comes last, because a request that is accepted changes the lab.
test("the HTTP API puts no password from a request into an error", async () => {
  turn = 0;
  const leaks: string[] = [];
  for (const [template, operations] of Object.entries(describeApi().paths)) {
    for (const [method, { requestBody }] of Object.entries(operations) as [string, Operation][]) {
      if (requestBody === undefined) continue;
      const fields = Object.keys(requestBody.content["application/json"]?.schema?.properties ?? {});
      const bodies = [
        `{"password": ${marker}}`,
        ...plant(1).flatMap((text) => [text, JSON.stringify({ [text]: 1 })]),
        ...fields.map((field) => JSON.stringify({ [field]: plant(1)[0] })),
      ];
      const path = template.replace("{action}", "start").replace(/\{\w+\}/, "lnd-1");
      for (const body of bodies) {
        const request = { method: method.toUpperCase(), body };
        const response = await fetch(new URL(path, lab.apiUrl), request);
        const reply = await response.text();
        if (!response.ok) leaks.push(...findLeak(`${method} ${path} ${body}`, reply));
      }
    }
  }
  assert.deepEqual(leaks, []);
});

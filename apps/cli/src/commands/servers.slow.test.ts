import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, readFileSync, statSync, watch, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { type Clock, createVirtualClock, settle, type Timer } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { parseTimeline, timelineHeaderLine } from "@leaderlab/cluster-core";
import { parseLndConfig, type WalletState } from "@leaderlab/lnd-node";
import { createRunFolder } from "@leaderlab/lnd-node/run-folder";
import { ProcessGroup } from "@leaderlab/processes";
import { isReady, splitReadyFile } from "../lnd/ready-node.ts";
import { runAt, startAt } from "../testing/fake-terminal.ts";
import { occupyPort, tempFolder } from "../testing/fixtures.ts";

const real = createRealClock();
const timers: Timer[] = [];
/** Commands leave timers behind, because their process ends with them. */
const clock: Clock = {
  ...real,
  setTimer(delayMs, callback) {
    const timer = real.setTimer(delayMs, callback);
    timers.push(timer);
    return timer;
  },
};
after(() => {
  for (const timer of timers) timer.cancel();
});

const up = (flags: string) =>
  `up --port=0 --etcd-port=0 --rest-port=0 --rpc-port=0 ${flags}`.split(" ");
const lnd = (folder: string, ...flags: readonly string[]) => [
  ...["lnd", `--lnddir=${folder}`, "--bitcoin.regtest", "--bitcoin.node=nochainbackend"],
  ...["--db.backend=bolt", "--restlisten=127.0.0.1:0", ...flags],
];

test("--mine-every gives a lab without peers a chain to mine", async () => {
  const flags = "--nodes=0 --no-web --json --mine-every=1h";
  const { terminal, shows, interrupt } = startAt(up(flags), { clock });
  await shows("\n");
  const { apiUrl } = JSON.parse(terminal.stdout.split("\n")[0] ?? "");
  const { stdout } = await runAt(["mine", `--api=${apiUrl}`]);
  await interrupt();
  assert.match(stdout, /^block \d+/);
});

test("up opens the planned channels before it is ready, records its timeline, and leaves nothing behind", async (t) => {
  const path = join(tempFolder(t), "run.jsonl");
  const network = "--peer --channel=lnd:alice=100000 --mine-every=10s";
  const flags = `--nodes=1 --ttl=600 --speed=2 --no-web --json --timeline=${path} ${network}`;
  const listen = t.mock.fn(() => () => {});
  const { terminal, shows, interrupt } = startAt(up(flags), { clock, keys: { listen } });
  await shows("\n");
  const [ready, ...earlier] = terminal.stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  const { kind, webUrl, nodes, peers, time } = ready;
  const [peer] = peers;
  assert.deepEqual([kind, webUrl, time.speed], ["ready", undefined, 2]);
  assert.deepEqual([nodes[0].state, peer.name], ["SERVER_ACTIVE", "alice"]);
  assert.ok(earlier.some(({ kind }) => kind === "channelOpened"));
  for (const words of [["pause"], ["advance", "20s"]]) {
    await runAt(["time", ...words, `--api=${ready.apiUrl}`]);
  }
  assert.match(terminal.stdout, /"timeChanged","speed":0.*"blocksMined".*"blocksMined"/s);
  assert.deepEqual(await interrupt(), { code: 0 });
  assert.doesNotMatch(terminal.seen, /stopping …/);
  assert.deepEqual([existsSync(peer.tlsCertPath), listen.mock.callCount()], [false, 0]);
  const { events } = parseTimeline(readFileSync(path, "utf8"), path);
  assert.deepEqual(events.slice(0, earlier.length), earlier);
  assert.ok(events.some(({ kind }) => kind === "resigned"));
});

test("up prints its banner and each event, and listens to keys until the process ends", async (t) => {
  const release = t.mock.fn();
  const listen = t.mock.fn((_listener: (key: string) => void) => release);
  const { terminal, shows, interrupt, exit } = startAt(up("--nodes=0 --verbose"), {
    keys: { listen },
  });
  await shows("Ctrl-C stops everything.");
  assert.match(terminal.stdout, /etcd +http:\S+ {2}in memory.*k kills the leader.* etcd at 127\./s);
  const [, api] = /Web UI +(\S+)/.exec(terminal.stdout) ?? [];
  await runAt(["stop", "etcd", `--api=${api}`]);
  assert.match(terminal.stdout, /\n {2}[\d:.]{12} {10}etcd at \S+ is down\n/);
  listen.mock.calls[0]?.arguments[0]("h");
  assert.match(terminal.stdout, /o +opens the web UI\n/);
  assert.deepEqual(await interrupt(), { code: 0 });
  assert.match(terminal.stdout, /\n {2}stopping …\n/);
  exit();
  assert.equal(release.mock.callCount(), 1);
});

test("up names what keeps it from starting, and the flag to change", async (t) => {
  const port = await occupyPort(t);
  const taken = (flag: string) => `port ${port} is in use; choose another one with ${flag} (0 `;
  for (const [flags, message, code] of [
    [`--port=${port}`, taken("--port"), 1],
    [`--no-web --port=${port}`, taken("--port"), 1],
    [`--etcd-port=${port}`, taken("--etcd-port"), 1],
    [`--timeline=${tempFolder(t)}/none/run.jsonl`, "--timeline: ", 2],
    [`--etcd=127.0.0.1:${port}`, `etcd at 127.0.0.1:${port} does not answer: `, 1],
    [
      "--lnd-flag=nonsense",
      "lnd rejects its flags: failed to load config: unknown flag `nonsense'",
      2,
    ],
  ] as const) {
    const virtual = createVirtualClock();
    const { terminal, ended } = startAt(up(`--nodes=0 ${flags}`), { clock: virtual });
    if (flags.startsWith("--etcd="))
      while (terminal.stderr === "") await virtual.step().then(settle);
    assert.deepEqual(await ended, { code }, flags);
    assert.ok(terminal.stderr.startsWith(`leaderlab up: ${message}`), terminal.stderr);
  }
});

test("lnd logs its addresses, keeps a ready file while it runs, and shuts down on Ctrl-C", async (t) => {
  const folder = tempFolder(t);
  const path = join(folder, "ready.json");
  const argv = lnd(folder, "--rpclisten=127.0.0.1:0", "--ready-file", path);
  const { terminal, shows, interrupt, exit } = startAt(argv, { clock });
  await shows("Waiting for wallet encryption password");
  await shows("gRPC proxy started at ");
  await settle();
  const ready = JSON.parse(readFileSync(path, "utf8"));
  assert.deepEqual(ready, {
    ...{ version: 1, pid: process.pid, state: "NON_EXISTING" },
    grpcHost: `localhost:${/RPC server listening on \S+:(\d+)/.exec(terminal.stdout)?.[1]}`,
    restUrl: `https://${/gRPC proxy started at (\S+)/.exec(terminal.stdout)?.[1]}`,
    certPath: join(folder, "tls.cert"),
    cert: readFileSync(join(folder, "tls.cert"), "utf8"),
    macaroonPath: join(folder, "data/chain/bitcoin/regtest/admin.macaroon"),
    macaroon: null,
  });
  assert.equal(statSync(path).mode & 0o777, 0o600);
  await interrupt();
  assert.match(terminal.stdout, /Received interrupt\n.*LTND: Shutdown complete\n$/s);
  exit();
  assert.equal(existsSync(path), false);

  const address = `127.0.0.1:${await occupyPort(t)}`;
  const refused = await runAt(lnd(folder, `--rpclisten=${address}`), { clock });
  assert.deepEqual(refused.ending, { code: 1 });
  assert.match(refused.stdout, /\[ERR\] RPCS: .*address already in use/);
  assert.ok(
    refused.stderr.endsWith(`${address} is already in use. Pass --rpclisten to choose another.\n`),
  );
});

test("--ready-file is taken out of lnd's flags, and needs a path", async () => {
  for (const given of [["--ready-file", "f"], ["--ready-file=f"]]) {
    assert.deepEqual(splitReadyFile(["a", ...given, "b"]), { flags: ["a", "b"], readyPath: "f" });
  }
  for (const given of [["--ready-file"], ["--ready-file="], ["--ready-file", "--version"]]) {
    const { stderr, ending } = await runAt(["lnd", "--version", ...given]);
    const message = "leaderlab lnd: --ready-file takes the path of a file\n";
    assert.deepEqual([stderr, ending], [message, { code: 1 }]);
  }
  assert.match((await runAt(["lnd", "--version"])).stdout, /^lnd version /);
});

test("a node is ready when it serves, is held, or waits for a client to open its wallet", (t) => {
  const folder = tempFolder(t);
  writeFileSync(join(folder, "password"), "password");
  const states: readonly WalletState[] = ["NON_EXISTING", "LOCKED", "RPC_ACTIVE", "SERVER_ACTIVE"];
  const readyStates = (...flags: string[]) => {
    const outcome = parseLndConfig(lnd(folder, ...flags).slice(1));
    assert.ok(outcome.outcome === "config");
    return states.filter((state) => isReady(state, outcome.config));
  };
  assert.deepEqual(readyStates(), ["NON_EXISTING", "LOCKED", "SERVER_ACTIVE"]);
  assert.deepEqual(
    readyStates(`--wallet-unlock-password-file=${folder}/password`),
    states.slice(3),
  );
  assert.deepEqual(readyStates("--noseedbackup", "--sim.hold-in=RPC_ACTIVE"), states.slice(2));
});

test("replay --page serves a recording until Ctrl-C; a taken port gives exit code 1, a bad file 2", async (t) => {
  const path = join(tempFolder(t), "run.jsonl");
  writeFileSync(path, timelineHeaderLine());
  const { terminal, shows, interrupt } = startAt(["replay", "--page", "--port=0", path]);
  await shows("Press Ctrl-C to stop.");
  assert.match(terminal.stdout, /^0 events at http:\/\/127\.0\.0\.1:\d+\/\S*\n/);
  assert.deepEqual(await interrupt(), { code: 0 });
  const taken = await runAt(["replay", "--page", `--port=${await occupyPort(t)}`, path]);
  assert.deepEqual(taken.ending, { code: 1 });
  assert.match(taken.stderr, /; choose another port with --port\n$/);
  const missing = await runAt(["replay", "--page", "--port=0", `${path}.none`]);
  assert.deepEqual(missing.ending, { code: 2 });
  assert.match(missing.stderr, /^leaderlab replay: cannot read [^;]*$/);
});

test("etcd --control writes its addresses to the ready file, and ends by the signal that stops it", async (t) => {
  const path = join(tempFolder(t), "ready.json");
  const urls = ["listen", "advertise"].map((name) => `--${name}-client-urls=http://127.0.0.1:0`);
  const virtual = createVirtualClock();
  const argv = ["etcd", ...urls, "--control=0", `--ready-file=${path}`];
  const { terminal, ended, exit } = startAt(argv, { clock: virtual });
  const written = watch(dirname(path));
  while (!existsSync(path)) await once(written, "change");
  written.close();
  const { control } = JSON.parse(readFileSync(path, "utf8"));
  assert.equal((await runAt(["faults", `--api=${control}`])).stdout, "no active faults\n");
  const setTimer = t.mock.method(virtual, "setTimer");
  terminal.signal("SIGTERM");
  assert.equal(setTimer.mock.callCount(), 0, "it may take as long as it needs");
  assert.deepEqual(await ended, { signal: "SIGTERM" });
  exit();
  assert.equal(existsSync(path), false);
});

test("upgrade runs a program on a fresh node of each version, kills it at its timeout, and stops on Ctrl-C", async (t) => {
  const virtual = createVirtualClock();
  // The labs need time to stop, so only the program's timeout is virtual.
  const mixed: Clock = {
    ...clock,
    setTimer: (ms, callback) => (ms === 30 * 60_000 ? virtual : clock).setTimer(ms, callback),
  };
  const signals: string[] = [];
  const envs: NodeJS.ProcessEnv[] = [];
  const programs: ((end: (code: number) => void) => unknown)[] = [
    (end) => end(0),
    () => settle().then(virtual.step),
    (end) => {
      interrupted.terminal.signal("SIGINT");
      return settle().then(() => end(1));
    },
  ];
  const start: typeof ProcessGroup.start = async ({ env, onLine, onEnd }) => {
    envs.push(env);
    onLine(`lnd has files: ${existsSync(env["LND_MACAROON_PATH"] ?? "")}`, "stdout");
    programs.shift()?.((code) => onEnd({ code, signal: null }));
    return { signal: (name: string) => signals.push(name) } as unknown as ProcessGroup;
  };
  t.mock.method(ProcessGroup, "start", start);
  const argv = "upgrade --from 0.20 --to 0.21 --env PEER={peer-host}:{peer-port} try".split(" ");
  const { ending, stdout, stderr } = await runAt(argv, { clock: mixed });
  const run = (version: string) =>
    `Running try against simulated lnd ${version} …\n  lnd has files: true\n`;
  assert.equal(stderr, run("0.20.8") + run("0.21.8"));
  assert.match(
    stdout,
    /0\.20\.8: passed, 0 calls\nsimulated lnd 0\.21\.8: failed \(killed after --timeout\), 0/,
  );
  assert.deepEqual([ending, virtual.now(), virtual.pending], [{ code: 2 }, 30 * 60_000, 0]);
  const [env = {}] = envs;
  assert.equal(env["PEER"]?.replace("127.0.0.1", "localhost"), env["LND_PEER_GRPC_HOST"]);
  assert.notEqual(env["LND_GRPC_HOST"], env["LND_PEER_GRPC_HOST"]);
  assert.equal(existsSync(env["LND_MACAROON_PATH"] ?? ""), false);
  const interrupted = startAt([...argv, "--quiet"], { clock });
  assert.deepEqual(await interrupted.ended, { signal: "SIGINT" });
  assert.equal(interrupted.terminal.seen, "Running try against simulated lnd 0.20.8 …\n");
  assert.deepEqual(signals, ["SIGKILL", "SIGINT"]);
  const folder = createRunFolder();
  interrupted.exit();
  assert.equal(existsSync(folder), false);
});

test("a node's port that is in use is named with its own flag", async (t) => {
  const port = await occupyPort(t);
  for (const flag of ["--rest-port", "--rpc-port"]) {
    const { stderr } = await runAt(up(`--nodes=1 ${flag}=${port}`), { clock });
    assert.match(stderr, new RegExp(`port ${port} is in use; choose another one with ${flag}`));
  }
});

test("a lab's errors name flags, whether they arise before or during its start", async () => {
  for (const [flags, message] of [
    ["--fence --nodes=1", /--fence needs --nodes 2 or more\n\nusage/i],
    ["--channel=lnd:bob=100000", /--channel names bob; add it to --peers/],
    ["--peers=lnd", /other than lnd, or use --nodes 0/],
    ["--no-election", /--no-election requires --db postgres/],
    ["--peer --lnd-flag=--lnddir=shared", /share their files.*use --dir\.\n$/],
  ] as const) {
    const { ending, stderr } = await runAt(up(flags), { clock });
    assert.deepEqual(ending, { code: 2 });
    assert.match(stderr, message);
  }
});

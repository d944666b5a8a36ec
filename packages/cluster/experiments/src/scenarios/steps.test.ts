import assert from "node:assert/strict";
import { test } from "node:test";
import { causesOf } from "@leaderlab/cluster-core/state";
import { explainUnsupported } from "./explain-unsupported.ts";
import { readScenario } from "./read-scenario.ts";
import { buildScenario, filterEvents, runUntil, withoutLnd } from "./testing/run-until.ts";

const serving = { await: { kind: "state", node: "lnd-1", state: "SERVER_ACTIVE" } };

test("after SIGTERM, etcd renews leases for 7 s while new calls wait, and a start waits for its exit", async () => {
  const call = { node: "lnd-1", method: "GetInfo" };
  const steps = [serving, { terminate: "etcd", call }, { start: "etcd" }];
  const run = await runUntil(60_000, { nodes: 1, ttl: "5s", steps });
  const stoppedMs = filterEvents(run, "etcdStopped")[0]?.atMs ?? 0;
  assert.equal(Math.round((filterEvents(run, "etcdStarted")[1]?.atMs ?? 0) - stoppedMs), 7000);
  assert.deepEqual(filterEvents(run, "leaseExpired"), []);
  const [ended] = filterEvents(run, "callEnded");
  assert.ok(ended?.code === "OK" && ended.tookMs >= 7000, JSON.stringify(ended));
});

test("a member with open streams also exits 7 s after SIGTERM, unless it is killed first", async () => {
  const exitMs = async (...more: readonly object[]) => {
    const steps = [serving, { terminate: "etcd-1" }, ...more, { start: "etcd-1" }];
    const run = await runUntil(15_000, { nodes: 1, etcdMembers: 3, ttl: "5s", steps });
    assert.ok(run.isDone);
    const signalMs = filterEvents(run, "state").find(
      ({ state }) => state === "SERVER_ACTIVE",
    )?.atMs;
    return (filterEvents(run, "memberStopped")[0]?.atMs ?? 0) - (signalMs ?? 0);
  };
  assert.equal(Math.floor((await exitMs()) / 1000), 7);
  assert.equal(Math.round(await exitMs({ after: "2s", kill: "etcd-1" })), 2000);
});

test("a keep-alive stream whose token has expired logs in again", async () => {
  const login = { inject: { kind: "rpcError", method: "Authenticate", code: "PERMISSION_DENIED" } };
  const countExpiries = async (tokenTtl: number, ...more: readonly object[]) => {
    const run = await runUntil(120_000, {
      nodes: 1,
      ttl: "12s",
      startsNodes: false,
      etcdFlags: [`--auth-token-ttl=${tokenTtl}`],
      lnd: { "*": ["--db.etcd.user=lnd", "--db.etcd.pass=first"] },
      steps: [
        { admin: { action: "addUser", user: "lnd", password: "first" } },
        { admin: { action: "enableAuth" } },
        { start: "lnd-1" },
        serving,
        ...more,
      ],
    });
    assert.deepEqual(run.problems, []);
    return filterEvents(run, "leaseExpired").length;
  };
  assert.equal(await countExpiries(3), 0);
  assert.equal(await countExpiries(3, login), 1);
  assert.equal(await countExpiries(300, login), 0);
});

test("a repeating client records only the results that change", async () => {
  const call = { node: "lnd-1", method: "GetInfo", repeatFor: "1s" };
  const run = await runUntil(30_000, {
    steps: [serving, { call }, { after: "500ms", kill: "lnd-1" }],
  });
  const codes = filterEvents(run, "callEnded").map(({ code }) => code);
  assert.ok(codes.length <= 3, String(codes));
  assert.deepEqual([...new Set(codes)], ["OK", "UNAVAILABLE"]);
});

test("an election after a revocation is caused by it", async () => {
  const steps = [serving, { admin: { action: "revokeLease", node: "lnd-1" } }];
  const run = await runUntil(30_000, { steps });
  const elected = filterEvents(run, "elected")[1] ?? assert.fail("lnd-2 was not elected");
  assert.deepEqual(
    causesOf(run.events, elected).map(({ kind }) => kind),
    ["elected", "leaseExpired", "adminAction"],
  );
});

test("a step that cannot be done fails with the reason", async () => {
  const problem = async (steps: readonly object[], fields = {}) =>
    (await runUntil(30_000, { ...withoutLnd, ...fields, steps })).problems.join();
  assert.match(
    await problem([{ admin: { action: "deleteKey", node: "lnd-1" } }]),
    /lnd-1 has no election key/,
  );
  assert.match(
    await problem([{ kill: "etcd" }, { admin: { action: "compact" } }]),
    /^step 2: etcd is stopped/,
  );
  assert.match(
    await problem([{ admin: { action: "changePassword", user: "a", password: "b" } }]),
    /changePassword failed: etcdserver: user name not found/,
  );
  assert.match(await problem([{ terminate: "lnd-1" }]), /cannot terminate lnd-1: it is stopped/);
  assert.match(
    await problem([{ after: "1s", wipe: "etcd-2" }, { start: "etcd-2" }], { etcdMembers: 3 }),
    /member 2 has already been bootstrapped/,
  );
});

test("a signal without effect, or a result that never came, proves nothing", async () => {
  const missing = async (steps: readonly object[], never: object, fields = {}) => {
    const run = await runUntil(0, { steps: [serving, ...steps], expect: [{ never }], ...fields });
    await run.runToEnd(60_000);
    return run.outcome().missing.join();
  };
  const wait = { after: "1s" };
  const exited = { kind: "exited" };
  assert.match(await missing([{ resume: "etcd" }, wait], exited), /etcd was not paused/);
  assert.match(
    await missing([{ start: "postgres" }, wait], exited, { database: "postgres" }),
    /postgres was already running/,
  );
  const disableAuth = { admin: { action: "disableAuth" } };
  assert.match(await missing([disableAuth, wait], exited), /authentication was never enabled/);
  assert.equal(await missing([{ admin: { action: "enableAuth" } }, disableAuth, wait], exited), "");
  const killAndDisarm = { kill: "lnd-1", admin: { action: "disarmAlarm" } };
  assert.match(await missing([wait, killAndDisarm], exited), /right after step 3/);
  assert.match(await missing([wait], { kind: "postgresStopped" }), /there was no Postgres/);
  const failed = { kind: "callEnded", code: "UNKNOWN" };
  assert.match(await missing([wait], failed), /no matching call was made/);
  const hungCall = { pause: "lnd-1", call: { node: "lnd-1", method: "GetInfo" } };
  assert.match(await missing([hungCall, wait], failed), /the run ended before the call did/);
  assert.equal(await missing([hungCall, wait], { kind: "callEnded" }), "");
});

test("a step or setting that contradicts its scenario is refused with its position", () => {
  const cases = {
    "steps: [{ terminate: etcd-1 }]":
      /:5:22: steps.0.terminate: etcd-1 is not a process; use one of lnd-1 to lnd-2, etcd$/,
    "steps: [{ kill: postgres }]": /steps.0.kill: needs `database: postgres`/,
    "steps: [{ inject: { kind: tableLock } }]": /tableLock needs `database: postgres`/,
    "steps: [{ call: { node: lnd-3, method: GetInfo } }]": /lnd-3 is not a node/,
    "steps: [{ unlock: lnd-0 }]": /lnd-0 is not a node/,
    "steps: [{ admin: { action: deleteKey, node: etcd } }]": /etcd is not a node/,
    "steps: [{ admin: { action: addUser, user: root, password: a } }]": /root is reserved/,
    "steps: []\nwatchdog: true": /watchdog: .*set `ttl: 10s` or more/,
    "steps: []\nrestartDelay: 1s": /restartDelay: needs `supervised: true`/,
    "steps: []\nnoPasswordFile: [lnd-1]\nwrongPassword: [lnd-1]": /also listed under wrongPassword/,
  };
  const read = (text: string) =>
    readScenario(`scenario: a\ntitle: a\nnodes: 2\nexpect: []\n${text}`, "a.yaml");
  for (const [text, error] of Object.entries(cases)) assert.throws(() => read(text), error);
  assert.equal(
    read("steps: [{ etcd: { get: a, by: postgres } }, { kill: postgres }]").steps.length,
    2,
  );
});

test("what a runtime cannot do is named before the start", () => {
  const memory = { runtime: "memory" } as const;
  const external = { runtime: "sockets", hasExternalEtcd: true } as const;
  const lock = buildScenario({ database: "postgres", steps: [{ inject: { kind: "tableLock" } }] });
  assert.equal(explainUnsupported(lock, memory), undefined);
  const cut = (link: string) =>
    ({ nodes: 2, steps: [{ inject: { kind: "partition", link } }] }) as const;
  assert.equal(explainUnsupported(buildScenario(cut("*:lnd-2")), memory), undefined);
  const onPostgres = buildScenario({ ...cut("lnd-1:postgres"), database: "postgres" });
  assert.equal(explainUnsupported(onPostgres, memory), undefined);
  const cases = [
    [cut("lnd-1:postgres"), memory, /^step 1: .* needs `database: postgres`/],
    [cut("lnd-3:etcd"), memory, /names lnd-3, which is not in this scenario; use lnd-1, lnd-2,/],
    [cut("client:proxy"), external, /names proxy/],
    [lock, { runtime: "sockets" }, /^step 1: tableLock does not work on sockets/],
    [{ etcdFlags: ["--snapshot-count=5"] }, memory, /does not support --snapshot-count/],
    [{ etcdFlags: ["--auth-token-ttl=3s"] }, memory, /--auth-token-ttl takes a whole number/],
    [{ etcdFlags: ["--auth-token-ttl=3"] }, external, /cannot change an external etcd/],
    [
      { steps: [{ admin: { action: "enableAuth" } }] },
      external,
      /enableAuth would change an external/,
    ],
    [{ steps: [{ wipe: "etcd" }] }, external, /wipe would change an external/],
  ] as const;
  for (const [fields, environment, reason] of cases) {
    assert.match(explainUnsupported(buildScenario(fields), environment) ?? "", reason);
  }
});

test("lnd is the successor in every step, while the old leader is paused", async () => {
  const run = await runUntil(60_000, {
    ttl: "5s",
    peers: ["bob"],
    channels: [{ from: "lnd", to: "bob", capacity: 100_000 }],
    steps: [
      { await: { ...serving.await, node: "lnd" }, pause: "lnd" },
      { await: { ...serving.await, node: "lnd" }, call: { node: "lnd", method: "GetInfo" } },
      { after: "1s", pay: { from: "lnd", to: "bob", satoshis: 5 } },
      { inject: { kind: "partition", link: "lnd:etcd" } },
      { await: { kind: "leaseExpired", node: "lnd-2" }, kill: "lnd" },
    ],
  });
  assert.deepEqual(run.problems, []);
  const kinds = ["paused", "callEnded", "killed"] as const;
  assert.deepEqual(
    kinds.map((kind) => filterEvents(run, kind)[0]?.node),
    ["lnd-1", "lnd-2", "lnd-2"],
  );
  assert.equal(filterEvents(run, "paymentEnded")[0]?.isSettled, true);
});

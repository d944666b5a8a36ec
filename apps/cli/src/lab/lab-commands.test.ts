import assert from "node:assert/strict";
import { test } from "node:test";
import { startAt } from "../testing/fake-terminal.ts";
import { startScriptedLab } from "../testing/scripted-lab.ts";

const { lab, serve } = await startScriptedLab();

async function assertExchange(line: string, request: string, reply: object, printed: string) {
  const { requests, seen, ending } = await lab(line, reply);
  assert.deepEqual([requests.join("; "), seen, ending], [request, `${printed}\n`, { code: 0 }]);
}

test("the lab is at --api, or else at LEADERLAB_API, or else at the default port", async () => {
  assert.deepEqual((await lab("faults --api http://b", [])).requests, ["GET http://b/api/faults"]);
  const byDefault = await lab("faults", [], null);
  assert.deepEqual(byDefault.requests, ["GET http://127.0.0.1:5170/api/faults"]);
});

test("a redirect is followed, up to five times", async () => {
  const redirect = () => Response.redirect("http://b/api/faults", 308);
  const once = await lab("faults", (count: number) =>
    count === 1 ? redirect() : Response.json([]),
  );
  assert.deepEqual(
    [once.requests, once.ending],
    [["GET faults", "GET http://b/api/faults"], { code: 0 }],
  );
  const endless = await lab("faults", redirect);
  assert.equal(endless.requests.length, 6);
  assert.match(endless.stderr, /HTTP 308/);
});

test("a refusal, another server and no server are each reported", async () => {
  const cases = [
    [() => Response.json({ error: "no such\nnode" }, { status: 404 }), 2, /: no such\\nnode\n$/],
    [() => Response.json({}, { status: 500 }), 1, /HTTP 500/],
    [() => new Response("<html>"), 1, /http:\/\/lab .*HTTP 200/],
    [() => undefined, 1, /http:\/\/lab .*ECONNRESET.*--dir.*--api.*npx --no leaderlab up/],
  ] as const;
  for (const [response, code, facts] of cases) {
    const { stderr, ending } = await lab("faults", response);
    assert.deepEqual(ending, { code });
    assert.match(stderr, /^leaderlab faults: .*\n$/);
    assert.match(stderr, facts);
  }
});

test("input that the lab refuses exits with 2, a failed operation with 1, and what real lnd cannot do with 77", async () => {
  const failure = { reason: "no_route", code: "FAILURE_REASON_NO_ROUTE" };
  for (const [status, details, exitCode] of [
    [400, {}, 2],
    [404, {}, 2],
    [409, {}, 1],
    [409, failure, 1],
    [409, { code: "LAB_UNSUPPORTED" }, 77],
  ] as const) {
    const reply = () => Response.json({ error: "no", ...details }, { status });
    const { stdout, stderr, ending } = await lab("pay lnbc --json", reply);
    assert.deepEqual(JSON.parse(stdout), { kind: "error", error: "no", ...details, exitCode });
    assert.deepEqual([stderr, ending], ["leaderlab pay: no\n", { code: exitCode }]);
  }
  assert.deepEqual((await lab("faults --api 127.0.0.1:1")).ending, { code: 2 });
});

test("a text that is not an invoice is bad input, except that every failed payment exits with 1", async () => {
  const reply = () => Response.json({ error: "no", reason: "invalid_invoice" }, { status: 400 });
  for (const [command, code] of [
    ["lookup-invoice", 2],
    ["settle-invoice", 2],
    ["pay", 1],
  ] as const) {
    const { stdout, ending } = await lab(`${command} junk --json`, reply);
    assert.deepEqual([JSON.parse(stdout).reason, ending], ["invalid_invoice", { code }]);
  }
});

test("pay takes its amount as create-invoice and fund do", async () => {
  const payment = { satoshis: 21, memo: "", preimage: "ab" };
  const { requests } = await lab("pay lnbc 21", payment);
  assert.deepEqual(requests, ['POST invoices/pay {"invoice":"lnbc","satoshis":21}']);
  assert.deepEqual((await lab("pay lnbc 21 22")).ending, { code: 2 });
});

test("an action on a node prints the node's status and the leader", async () => {
  const other = { name: "lnd-2", status: "running", state: "LOCKED", isPaused: false };
  const cases = [
    [{ status: "killed", state: null }, null, "lnd-1 is killed; no node leads"],
    [{ status: "running", state: "LOCKED" }, "lnd-2", "lnd-1 is running, LOCKED; lnd-2 leads"],
    [{ status: "running", isPaused: true }, "lnd-1", "lnd-1 is paused; lnd-1 leads"],
  ] as const;
  for (const [facts, leader, printed] of cases) {
    const node = { name: "lnd-1", ...facts };
    const snapshot = { nodes: [other, node], members: [{ name: "etcd-1" }], leader };
    await assertExchange("kill lnd-1", "POST nodes/lnd-1/kill", snapshot, printed);
    assert.deepEqual(JSON.parse((await lab("pause lnd-1 --json", snapshot)).stdout), node);
  }
});

test("taking down the node that .env points to mentions --proxy, unless there is one", async () => {
  const nodes = ["lnd-1", "lnd-2"].map((name) => ({ name, status: "down" }));
  const snapshot = { nodes, members: [], leader: null, proxy: null, node: "lnd-1" };
  for (const action of ["kill", "stop", "pause", "restart"])
    assert.match((await lab(`${action} lnd`, snapshot)).stdout, /\nhint: .*lnd-1.*--proxy/s);
  for (const [command, facts] of [
    ["start lnd-1", {}],
    ["kill lnd-2", { node: "lnd-2" }],
    ["kill lnd", { proxy: {} }],
    ["kill lnd", { nodes: nodes.slice(0, 1) }],
  ] as const)
    assert.doesNotMatch((await lab(command, { ...snapshot, ...facts })).stdout, /--proxy/);
});

test("an action on lnd prints the lab's only node", async () => {
  const snapshot = { nodes: [{ name: "lnd-1", status: "down" }], members: [], etcdEndpoints: [] };
  await assertExchange("stop lnd", "POST nodes/lnd/stop", snapshot, "lnd-1 is down");
});

test("an action on a member of etcd prints its status and etcd's leader", async () => {
  const cases = [
    [{ isRunning: true, leader: "etcd-1" }, "etcd-1 is running; etcd-1 leads etcd"],
    [{ isRunning: true, isPaused: true }, "etcd-1 is paused; no member leads etcd"],
    [{ isRunning: false }, "etcd-1 is down; no member leads etcd"],
  ] as const;
  for (const [facts, printed] of cases) {
    const snapshot = { nodes: [], members: [{ name: "etcd-1", ...facts }] };
    await assertExchange("stop etcd-1", "POST nodes/etcd-1/stop", snapshot, printed);
  }
  const etcd = (isEtcdRunning: boolean) => ({ isEtcdRunning, etcdEndpoints: ["a", "b"] });
  const withoutSuchNode = (count: number) =>
    Response.json(etcd(false), { status: count === 1 ? 404 : 200 });
  for (const [verb, sent] of [
    ["stop", "POST etcd/stop"],
    ["kill", "POST etcd/stop"],
    ["start", "POST etcd/start"],
    ["restart", "POST etcd/stop; POST etcd/start"],
  ]) {
    const request = `POST nodes/etcd/${verb}; ${sent}`;
    await assertExchange(`${verb} etcd`, request, withoutSuchNode, "etcd at a, b is down");
  }
  const started = (count: number) => Response.json(etcd(true), { status: count === 1 ? 404 : 200 });
  const request = "POST nodes/etcd/start; POST etcd/start";
  await assertExchange("start etcd", request, started, "etcd at a, b runs");
});

test("a fault's flags become its fields, and times may be durations", async () => {
  const fault = { id: "fault-1", words: "slow", remainingMs: 1_000_250 };
  const line = "fault latency --link lnd-1:etcd --latency 1.5s --jitter 20 --for 1m";
  const { requests, stdout } = await lab(line, fault);
  const body = JSON.parse(requests[0]?.replace("POST faults ", "") ?? "");
  const fields = { link: "lnd-1:etcd", latencyMs: 1500, jitterMs: 20, forMs: 60_000 };
  assert.deepEqual(body, { ...body, kind: "latency", ...fields });
  assert.equal(stdout, "fault-1  slow (for 1000.3 s more)\n");
  const help = (await lab("fault --help")).stdout;
  assert.match(help, /^ {2}latency --link … .*--latency … \[--jitter …\]/m);
  assert.match(help, /^ {2}--link FROM:TO +lnd-1:etcd.*\n.*\n {2}--direction TEXT +both/m);
  assert.doesNotMatch(help, /-ms|blackhole/);
  for (const kind of ["partition", "blackhole"]) {
    const [request] = (await lab(`fault ${kind} --link lnd-1:etcd`, fault)).requests;
    assert.match(request ?? "", /^POST faults \{"kind":"blackhole"/);
  }
});

test("faults are listed, and healed by id or all at once", async () => {
  const left = [{ id: "fault-3", words: "a\nb", remainingMs: null }];
  await assertExchange("faults", "GET faults", left, "fault-3  a\\nb");
  await assertExchange("faults --json", "GET faults", left, JSON.stringify(left));
  await assertExchange("heal --all", "GET faults; DELETE faults", [], "no active faults");
  const healed = await lab("heal --all", (count: number) => Response.json(count === 1 ? left : []));
  assert.match(healed.seen, /^healed fault-3 .*\nno active faults/);
  await assertExchange("heal a --json", "GET faults; DELETE faults/a", [], "[]");
  const requests = "GET faults; DELETE faults/a; DELETE faults/b%2Fc";
  await assertExchange("heal a b/c --json", requests, [], "[]");
});

test("time is shown, stopped, advanced and sped up", async () => {
  await assertExchange("time", "GET time", { speed: 1 }, "real time");
  for (const [words, body, speed, printed] of [
    ["pause", '{"action":"pause"}', 0, "time is stopped"],
    [
      "advance 1m",
      '{"action":"advance","ms":60000}',
      0,
      "advanced the clock by 1m; time is stopped",
    ],
    ["advance 0s", '{"action":"advance","ms":0}', 0, "advanced the clock by 0s; time is stopped"],
    ["speed 2.5", '{"action":"speed","speed":2.5}', 2.5, "2.5 × real time"],
  ] as const) {
    await assertExchange(`time ${words}`, `POST time ${body}`, { speed }, printed);
  }
});

test("blocks are mined, and amounts in bitcoin are converted without losing a satoshi", async () => {
  const block = { height: 7, hash: "ab" };
  await assertExchange("mine", 'POST chain/mine {"blocks":1}', block, "block 7, ab");
  const exclude = 'POST chain/mine {"blocks":1,"exclude":["a","b"]}';
  await assertExchange("mine --exclude a --exclude b", exclude, block, "block 7, ab");
  const reorg = (depth: number) => `POST chain/reorg {"depth":${depth},"outcome":"drop"}`;
  await assertExchange("reorg drop", reorg(1), block, "block 7, ab");
  await assertExchange("reorg 3 drop", reorg(3), block, "block 7, ab");
  const replace = 'POST chain/replace {"txid":"a","how":"bump"}';
  await assertExchange("replace-tx a", replace, { txid: "b" }, "replaced by b");
  await assertExchange(
    "fund bob 1000 lnd 2000",
    'POST chain/fund {"to":"bob","satoshis":1000,"outputs":[{"to":"lnd","satoshis":2000}]}',
    { txid: "b" },
    "bob got 1000 satoshis, lnd got 2000 satoshis: b",
  );
  await assertExchange("mine 6", 'POST chain/mine {"blocks":6}', block, "block 7, ab");
  const amounts = { 5: 5, "5sat": 5, "1BTC": 1e8, "0.29btc": 29e6, "1.00000001btc": 1e8 + 1 };
  for (const [amount, satoshis] of Object.entries(amounts)) {
    const request = `POST chain/fund {"to":"bob","satoshis":${satoshis}}`;
    const printed = `bob got ${satoshis} satoshis: ab`;
    await assertExchange(`fund bob ${amount}`, request, { txid: "ab" }, printed);
  }
});

test("withhold-replies names its own word for no method, and passes other errors on", async () => {
  const refuse = (status: number) =>
    lab("withhold-replies lnd Pay", () => Response.json({ error: "refused" }, { status }));
  const { stderr, ending } = await refuse(400);
  assert.match(stderr, /METHOD takes none or .*, not "Pay"/);
  assert.deepEqual(ending, { code: 2 });
  assert.match((await refuse(404)).stderr, /refused/);
});

const emptyStatus = {
  pid: 7,
  dir: null,
  height: null,
  nodes: [],
  channels: [],
  pendingCloses: [],
  releasedInvoices: [],
  missedEvents: [],
  eventCounts: {
    sent: 0,
    pending: 0,
    unresolved: 0,
    spontaneous: 0,
    deposits: 0,
    foreign: 0,
    untracked: 0,
  },
};

test("a cluster's status is compact only on a terminal, and its JSON is never wrapped", async () => {
  const print = async (versions: string[], columns?: number, ...flags: string[]) => {
    const nodes = versions.map((version) => ({ name: "n", role: "node", version }));
    const status = { ...emptyStatus, nodes, hints: ["a b"] };
    // One reply serves both the status request and the timeline request.
    serve({ ...status, before: { nodes: [] }, events: [] });
    const { terminal, ended } = startAt(["status", "--api=http://lab", ...flags], { columns });
    await ended;
    return terminal.seen;
  };
  const same = ["0.19", "0.19"];
  assert.match(await print(same, 80), /^All nodes run lnd 0\.19\.$/m);
  assert.match(await print(same), /^n +stopped +0\.19$/m);
  assert.match(await print(["0.19", "0.20"], 80), /^n +stopped +0\.20$/m);
  assert.equal(await print(same, 80, "--json"), await print(same, undefined, "--json"));
});

test("status --strict prints the lab's details only with --verbose", async () => {
  const status = { ...emptyStatus, hints: ["a"], program: "real lnd 0.22.0 (/bin/lnd)" };
  const { seen } = await lab("status --strict", status);
  assert.match(seen, /^Inconclusive: .*hint: a\n$/s);
  assert.equal(
    (await lab("status --strict --verbose", status)).seen,
    `the lab is running as process 7\nprogram ${status.program}\nAPI     http://lab/\n\n${seen}`,
  );
});

test("status --strict has no verdict once a real lnd has reported something unknown", async () => {
  const eventCounts = { ...emptyStatus.eventCounts, sent: 1 };
  const status = { ...emptyStatus, eventCounts, hints: [] };
  assert.deepEqual((await lab("status --strict", status)).ending, { code: 0 });
  const unknowns = "lnd reported state 7";
  const { ending, seen } = await lab("status --strict", { ...status, unknowns });
  assert.deepEqual([ending, seen], [{ code: 2 }, `Inconclusive: ${unknowns}\n`]);
});

test("bad arguments are refused with exit code 2, before any request", async () => {
  const refused: readonly (readonly [RegExp, ...string[]])[] = [
    [/expected one node/, "kill", "kill a b"],
    [/takes no arguments/, "faults a"],
    [/takes no arguments/, "invariants a"],
    [/expected one kind of fault: partition, /, "fault", "fault a b"],
    [/\. Its flags: --link, /, "fault loss", "fault partition", "fault partition lnd-1:etcd"],
    [/latency: --latency is missing/, "fault latency --link a:b"],
    [/--rate takes a number, not "1s"/, "fault loss --rate 1s"],
    [/expected fault ids/, "heal", "heal a --all"],
    [/expected pause, resume/, "time x", "time speed", "time pause 1", "time speed 1 2"],
    [/speed takes a number/, "time speed fast"],
    [/expected a number of blocks/, "mine x", "mine 1 2"],
    [/reconfirm, unconfirm or drop/, "reorg 1 2", "reorg drop 1"],
    [/expected a txid/, "replace-tx", "replace-tx a steal"],
    [/expected a node and an amount/, "fund", "fund bob", "fund bob 1 2"],
    [/expected an amount such as/, "fund bob 1.5", "fund bob btc", "fund bob 0.000000001btc"],
  ];
  for (const [message, ...lines] of refused) {
    for (const line of lines) {
      const { stderr, ending, requests } = await lab(line);
      assert.match(stderr, message, line);
      assert.deepEqual([ending, requests], [{ code: 2 }, []], line);
    }
  }
});

test("open-channel takes three arguments, or the notation of up --channel", async () => {
  const request = 'POST channels {"from":"lnd","to":"bob","capacity":500000,"pushed":7}';
  for (const args of [
    "lnd bob 0.005btc --pushed 7",
    "lnd:bob=500000,7",
    "lnd:bob=500000 --pushed 7",
  ]) {
    const printed = "opened a:0 from lnd to bob";
    await assertExchange(`open-channel ${args}`, request, { channelPoint: "a:0" }, printed);
  }
});

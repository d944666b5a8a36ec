// A failed test shows what the app and lnd said to each other, and saves it without secrets.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, beforeEach, test } from "node:test";
import { promisify } from "node:util";
import { parseTimeline } from "@leaderlab/cluster-core";
import { type Lab, startLab } from "@leaderlab/lab-core";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { callRest } from "../harness/lab-app.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const { AddInvoice, BakeMacaroon, GetInfo, LookupInvoice, SubscribeInvoices } =
  lnd.lightning.methods;

const folder = temporaryFolder();
process.env["LEADERLAB_TRACE_DIR"] = join(folder.path, "traces");
const lab = await startLab();
const client = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
const settings = { metadata: { macaroon: lab.macaroon } };
after(async () => {
  client.close();
  await lab.stop();
  folder[Symbol.dispose]();
});
beforeEach(() => post(lab, "mark", {}));

async function post({ apiUrl }: Lab, action: string, body: object) {
  const headers = { "Content-Type": "application/json" };
  const options = { method: "POST", headers, body: JSON.stringify(body) };
  const reply = await fetch(`${apiUrl}api/trace/${action}`, options);
  assert.equal(reply.status, 200);
  return (await reply.json()) as { text: string; path: string };
}

async function save(name = "a test", durationMs = 0) {
  const { text, path } = await post(lab, "save", { name, durationMs });
  const content = readFileSync(path, "utf8");
  // Times and hashes differ from run to run.
  const lines = text
    .replace(/^ *[\d.]+ s {2}|, until [\d.]+ s|(?<=was paid\.) .+/gm, "")
    .replace(/\b[\da-f]{8}…/g, "HASH")
    .split("\n");
  return { lines, path, content, ...parseTimeline(content, path) };
}

test("the summary has the calls, the faults and the money, in order", async () => {
  const { payment_request, r_hash } = await client.unary(
    AddInvoice,
    { value: 530, memo: "Order 7" },
    settings,
  );
  for (let poll = 0; poll < 3; poll++) await client.unary(LookupInvoice, { r_hash }, settings);
  const fault = await lab.fault({ kind: "lndError", method: "LookupInvoice", code: "UNAVAILABLE" });
  await lab.counterparty.pay(payment_request);
  await assert.rejects(client.unary(LookupInvoice, { r_hash }, settings));
  await fault.undo();
  const { lines, path, events } = await save("../Order 7: <paid>");
  assert.match(lines[0] ?? "", /^What your app and lnd said to each other \(simulated lnd 0\.\d+/);
  assert.deepEqual(lines.slice(1, -1), [
    'app → lnd-1  AddInvoice(memo="Order 7" value=530) → add_index=1 r_hash=HASH',
    'app → lnd-1  LookupInvoice(r_hash=HASH) → state=OPEN value=530 add_index=1 memo="Order 7" r_hash=HASH (3 times)',
    "fault        fault-1: lnd returns UNAVAILABLE for LookupInvoice",
    "money        530 sat from alice to lnd (HASH): settled",
    'app → lnd-1  LookupInvoice(r_hash=HASH) → UNAVAILABLE "injected by leaderlab"',
    "lab          fault-1 is undone",
    "Your node has gained 530 sat.",
    'Your app was never told that invoice "Order 7" (530 sat) was paid.',
  ]);
  assert.match(path, /traces\/order-7-paid-\w{8}\.trace\.jsonl$/);
  assert.equal(lines.at(-1), `Trace: npx --no leaderlab replay ${path}`);
  const times = events.map(({ atMs }) => atMs);
  assert.deepEqual(
    times,
    times.toSorted((a, b) => a - b),
  );
  const undone = events.find(({ kind }) => kind === "faultUndone");
  assert.equal(events.find(({ seq }) => seq === undone?.cause)?.kind, "faultInjected");
});

test("the summary leaves out earlier tests, and the file keeps them", async () => {
  await client.unary(GetInfo, {}, settings);
  await post(lab, "mark", {});
  const { lines, content } = await save();
  assert.deepEqual(lines.slice(1, -1), [
    "No call of your app reached a node during this test.",
    "Your node's funds have not changed.",
  ]);
  assert.match(content, /"method":"GetInfo"/);
});

test("a test that ends meanwhile hides no call from a longer one", async () => {
  await client.unary(GetInfo, {}, settings);
  await post(lab, "mark", {});
  assert.match((await save("a long test", 3_600_000)).lines.join(), /GetInfo\(\)/);
});

test("every message of a stream is kept, and routine lines do not displace a fault", async () => {
  const abort = new AbortController();
  const stream = client.serverStream(
    SubscribeInvoices,
    { add_index: 1 },
    { ...settings, signal: abort.signal },
  );
  await lab.counterparty.failNextPayment("no_route");
  await lab.heal();
  for (let index = 0; index < 30; index++)
    await client.unary(AddInvoice, { memo: `item ${index}` }, settings);
  for await (const { memo } of stream) if (memo === "item 29") break;
  abort.abort();
  const memos = Array.from({ length: 30 }, (_, index) => `item ${index}`);
  const [call] = await lab.counterparty.calls({ method: "SubscribeInvoices" });
  assert.deepEqual(
    call?.messages?.slice(1).map(({ message }) => Object(message).memo),
    memos,
  );
  const { lines, events } = await save();
  const streamed = events.flatMap((event) =>
    event.kind === "callMessage" ? Object(event.content).memo : [],
  );
  assert.deepEqual(streamed, memos);
  assert.ok(lines.length <= 20, lines.join("\n"));
  assert.match(lines[0] ?? "", /, without 4\d earlier lines:$/);
  assert.match(lines[1] ?? "", /^fault +the next payment fails with FAILURE_REASON_NO_ROUTE$/);
});

test("a trace holds no secret, and a memo cannot write to the terminal", async () => {
  const permissions = [{ entity: "info", action: "read" }];
  const { macaroon } = await client.unary(BakeMacaroon, { permissions }, settings);
  const password = Buffer.from("correct horse battery");
  const seed = ["abandon", "ability", "zebra"];
  const { InitWallet } = lnd.walletUnlocker.methods;
  await assert.rejects(
    client.unary(InitWallet, { wallet_password: password, cipher_seed_mnemonic: seed }),
  );
  await assert.rejects(client.unary(AddInvoice, { memo: "\u001b[2J\n\u009b" }, settings));
  await client.unary(AddInvoice, { memo: "postgres://lnd:hunter2secret@db/lnd" }, settings);
  const { lines, content } = await save();
  const text = lines.join("");
  assert.match(content, /"method":"BakeMacaroon".*"method":"InitWallet"/s);
  for (const secret of [macaroon, lab.macaroon, password.toString("hex"), "zebra", "hunter2secret"])
    assert.ok(!(content + text).includes(secret.slice(0, 24)), secret);
  assert.doesNotMatch(text, /\p{Cc}/u);
});

test("a failed sweep on one node speaks of a restart, and names its trace", async () => {
  await using swept = await startLab();
  let booked = 0;
  const sweep = swept.sweep({
    only: "kill lost:AddInvoice",
    patience: 100,
    log() {},
    async run() {
      booked += 1;
      await callRest(swept, "/v1/invoices", {});
      booked -= 1;
    },
    check: () => assert.equal(booked, 0),
  });
  const { message } = await sweep.then(
    () => assert.fail("it passed"),
    (error: Error) => error,
  );
  assert.match(message, /^Your app did not survive the restart "kill lost:AddInvoice"/);
  assert.doesNotMatch(message, /failover|leader\b/);
  const [, path = ""] = /^Trace: .* replay (.*sweep-kill-lost-addinvoice.*)$/m.exec(message) ?? [];
  assert.match(readFileSync(path, "utf8"), /"AddInvoice".*kill lost:AddInvoice.*"killed"/s);
});

test("the folder keeps the latest 100 traces, and no other file is deleted", async () => {
  const traces = join(folder.path, "traces");
  await save();
  writeFileSync(join(traces, "notes.jsonl"), "");
  for (let index = 0; index < 100; index++)
    writeFileSync(join(traces, `old-${String(index).padStart(8, "0")}.trace.jsonl`), "");
  assert.match((await save("newest")).lines.at(-1) ?? "", /keeps the latest 100/);
  const names = readdirSync(traces);
  assert.deepEqual([names.length, names.includes("notes.jsonl")], [102, true]);
});

test("a folder that cannot be written leaves the summary", async (t) => {
  const file = join(folder.path, "file");
  writeFileSync(file, "");
  t.mock.property(process, "env", { ...process.env, LEADERLAB_TRACE_DIR: join(file, "traces") });
  const { text, path } = await post(lab, "save", { name: "a test" });
  assert.equal(path, null);
  assert.match(text, /^What your app.*\nTrace: not saved: .*Set LEADERLAB_TRACE_DIR/s);
});

test("node:test explains a failure without set-up, even after the lab has stopped", async () => {
  using project = temporaryFolder();
  const source = `
import { describe, test } from "node:test";
import { startLab } from ${JSON.stringify(new URL("../../dist/index.js", import.meta.url))};
const fund = async (satoshis) => {
  await using lab = await startLab();
  await lab.counterparty.fund("lnd", satoshis);
  if (satoshis === 2222) throw new Error("wrong balance");
};
describe("a shop", { concurrency: true }, () => {
  test("passes", () => fund(1111));
  test("fails", () => fund(2222));
});
test("needs no lab", () => { throw new Error("unrelated"); });`;
  writeFileSync(join(project.path, "shop.test.mjs"), source);
  const { NODE_TEST_CONTEXT: _, LEADERLAB_TRACE_DIR: __, ...env } = process.env;
  const { stdout } = await promisify(execFile)(process.execPath, ["--test"], {
    cwd: project.path,
    env,
  }).catch((error) => error);
  assert.match(stdout, /✖ fails.*money +2,222 sat on chain to lnd.*gained 2,222 sat.*Trace: /s);
  assert.equal(stdout.split("What your app").length, 2, stdout);
  const names = readdirSync(join(project.path, "leaderlab-traces"));
  assert.match(names.join(), /^\.gitignore,a-shop-fails-\w{8}\.trace\.jsonl$/);
});

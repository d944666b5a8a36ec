import assert from "node:assert/strict";
import { test } from "node:test";
import { leaderlab } from "../harness/leaderlab.ts";
import { RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const options = { timeout: 300_000 };

test(
  "the commands act as the other party, and what they did survives kill -9",
  options,
  async () => {
    using folder = temporaryFolder();
    /** Runs a command, and returns its exit code and output. */
    const run = async (...words: readonly string[]) => {
      await using command = leaderlab([...words, "--dir", folder.path]);
      return `${(await command.ended).code} ${command.output.trim()}`;
    };
    await using first = await RunningLab.start(folder.path);
    const app = first.node("lnd-1");
    const addInvoice = async (value: number) => (await app.addInvoice(value)).payment_request;
    const [paid, expired] = [await addInvoice(2100), await addInvoice(1)];
    assert.match(
      await run("pay", ` lightning:${paid}\n`),
      /^0 alice paid lnd 2,100 sat\npreimage \w{64}$/,
    );
    assert.match(
      await run("pay", await addInvoice(6_000_000)),
      /^1 .*insufficient balance.* reserve/,
    );
    assert.equal(await run("expire-invoice", expired), "0 expired: 1 sat to lnd");
    assert.match(
      await run("calls", "AddInvoice", "--limit=1"),
      /^0 lnd-1 +grpc +Lightning.AddInvoice +OK +\d+ ms$/,
    );
    const held = (await run("create-invoice", "500", "--outcome=hold")).slice("0 ".length);
    assert.match(await run("pay", held), /^0 lnd paid alice 500 sat; the payee is holding/);
    const released = await addInvoice(1000);
    assert.match(
      await run("pay", released, "--no-collect"),
      /^0 .*; the payee has yet to collect it/,
    );
    const invariants = await run("invariants");
    assert.match(invariants, /^2 [\s\S]*this lab has no etcd/);
    assert.doesNotMatch(invariants, /external/);
    await first[Symbol.asyncDispose]();

    await using second = await RunningLab.start(folder.path);
    assert.match(await run("pay", paid, "--json"), /^1 [\s\S]*"reason":"already_paid"/);
    assert.equal(await run("lookup-invoice", expired), "0 expired: 1 sat to lnd");
    assert.equal(await run("settle-invoice", held), "0 settled: 500 sat to alice");
    assert.match(await run("status"), /^released at .*\nlnd +1,000 +collect-payment /m);
    assert.equal(
      await run("collect-payment", released, "part"),
      "0 canceled: lnd collected 750 sat",
    );
    assert.equal(await run("stop", "alice"), "0 alice is stopped");
    const { payment_request: invoice } = await second.node("lnd-1").addInvoice(7);
    await assert.rejects(second.post("payments", { invoice }), /"reason":"payer_offline"/);
    assert.equal(await run("start", "alice"), "0 alice is running");
    await assert.rejects(
      second.post("invoices/pay", { invoice, amount: 7 }),
      /unknown field amount/,
    );
    await assert.rejects(second.post("invoices/pay", { invoice: 7 }), /"reason":"invalid_invoice"/);
    await assert.rejects(second.post("invoices", { satoshis: -1 }), /expected a whole number/);
    assert.equal(
      (await second.post<{ status: string }>("payments", { invoice })).status,
      "settled",
    );
  },
);

test("lncli meets the released stage right after a payment", options, async () => {
  using folder = temporaryFolder();
  await using lab = await RunningLab.start(folder.path);
  const lncli = async (...words: readonly string[]) => {
    await using command = leaderlab(["lncli", "--dir", folder.path, ...words]);
    await command.ended;
    return command.output;
  };
  const { payment_request, r_hash } = await lab.node("alice").addInvoice(5);
  assert.match(await lncli("payinvoice", "--force", payment_request), /SUCCEEDED/);
  const invoice = JSON.parse(
    await lncli("--node", "alice", "lookupinvoice", r_hash.toString("hex")),
  );
  assert.deepEqual([invoice.state, invoice.preimage_released], ["ACCEPTED", true]);
});

test("lncli's help lists the flags that name a lab", options, async () => {
  await using help = leaderlab(["lncli", "--help"]);
  assert.equal((await help.ended).code, 0);
  assert.match(help.output, /GLOBAL OPTIONS:[\s\S]*--dir value[\s\S]*--node value/);
});

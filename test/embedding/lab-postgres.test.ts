import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { type Lab, type LabOptions, startLab } from "@leaderlab/lab-core";
import { addInvoice, callRest } from "../harness/lab-app.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const nativeSql = { lndFlags: ["--db.use-native-sql"] };
const servers = new Map<string, (dir: string) => LabOptions>([
  ["a stored lab's Postgres", (dir) => ({ dir, db: "postgres" })],
]);
// PGlite takes seconds to start.
if (process.env["LEADERLAB_THOROUGH"] === "1") servers.set("PGlite", () => ({ db: "postgres" }));

const listStates = async (lab: Lab): Promise<string[]> =>
  (await callRest(lab, "/v1/invoices")).invoices.map(({ state }: { state: string }) => state);

const post = async (lab: Lab, path: string) => {
  const response = await fetch(`${lab.apiUrl}api/${path}`, { method: "POST" });
  return (await response.json()) as { postgresStatus?: string; error?: string };
};

for (const [name, getOptions] of servers) {
  describe(name, { timeout: 120_000 }, () => {
    test("fails calls while it is stopped, and keeps its data", async () => {
      using folder = temporaryFolder();
      await using lab = await startLab({ ...getOptions(folder.path), clock: "virtual" });
      const invoice = await addInvoice(lab, 1000);
      assert.equal((await post(lab, "nodes/postgres/stop")).postgresStatus, "stopped");
      assert.equal(lab.status().postgres, "stopped");
      assert.match((await callRest(lab, "/v1/getinfo")).message, /SQLSTATE 57P01|refused/);
      const [{ channelPoint = "" } = {}] = lab.status().channels;
      for (const call of [
        () => lab.counterparty.pay(invoice),
        () => lab.openChannel("lnd:alice=100000"),
        () => lab.closeChannel(channelPoint, { by: "lnd" }),
        () => lab.setNode("lnd", { alias: "shop" }),
      ]) {
        await assert.rejects(call, /postgres is down \(start it\)/);
      }
      await lab.node("postgres").start();
      await lab.counterparty.pay(invoice);
      await lab.node("postgres").restart();
      await lab.counterparty.pay(await addInvoice(lab, 1000));
      assert.deepEqual(await listStates(lab), ["SETTLED", "SETTLED"]);
    });

    test("holds calls while it is paused or partitioned, and the leader stays", async () => {
      using folder = temporaryFolder();
      await using lab = await startLab({ ...getOptions(folder.path), nodes: 2, clock: "virtual" });
      const postgres = lab.node("postgres");
      const partition = () => lab.fault({ kind: "partition", link: "lnd:postgres" });
      for (const [begin, end, obstacle] of [
        [postgres.pause, postgres.resume, /postgres is paused \(resume it\)/],
        [partition, () => lab.heal(), /lnd-1:postgres is partitioned \(heal it\)/],
      ] as const) {
        const invoice = await addInvoice(lab, 1000);
        await begin();
        let isAnswered = false;
        const call = addInvoice(lab, 1).finally(() => (isAnswered = true));
        await assert.rejects(lab.counterparty.pay(invoice), obstacle);
        await lab.time.advance("10s");
        assert.deepEqual([isAnswered, lab.status().leader], [false, "lnd-1"]);
        await end();
        assert.match(await call, /^lnbcrt/);
        await lab.counterparty.pay(invoice);
      }
      await lab.fault({ kind: "partition", link: "lnd-1:postgres" });
      await lab.node("lnd-1").kill();
      assert.equal((await lab.waitForLeader()).name, "lnd-2");
      await lab.counterparty.pay(await addInvoice(lab, 1000));
    });

    test("makes a node exit that is elected while it is down", async () => {
      using folder = temporaryFolder();
      await using lab = await startLab({ ...getOptions(folder.path), nodes: 2, clock: "virtual" });
      await lab.node("postgres").kill();
      await lab.node("lnd-1").kill();
      await lab.time.advance("10s");
      await assert.rejects(
        lab.counterparty.createInvoice({ satoshis: 1, payee: "lnd" }),
        /postgres is down/,
      );
      const exit = lab.timeline.events.findLast(({ kind }) => kind === "exited");
      assert.match(JSON.stringify(exit), /lnd-2.*error opening postgres.*connection refused/);
      await lab.node("postgres").start();
      await lab.node("lnd-2").start();
      await lab.counterparty.pay(await addInvoice(lab, 1000), { wait: true });
    });
  });
}

test("a lab without a Postgres says how to get one", async () => {
  await using lab = await startLab();
  const message = /this lab has no Postgres. Start it with --db postgres/;
  assert.equal(lab.status().postgres, null);
  assert.throws(() => lab.node("postgres"), message);
  assert.match((await post(lab, "nodes/postgres/stop")).error ?? "", message);
  await assert.rejects(lab.fault({ kind: "partition", link: "*:postgres" }), message);
});

test("a stored lab remembers its Postgres, and reopens after it was shut down without it", async () => {
  using folder = temporaryFolder();
  const dir = folder.path;
  {
    await using lab = await startLab({ dir, db: "postgres" });
    await lab.counterparty.pay(await addInvoice(lab, 1000));
    await lab.node("postgres").stop();
  }
  await using lab = await startLab({ dir });
  assert.equal(lab.status().postgres, "running");
  assert.deepEqual(await listStates(lab), ["SETTLED"]);
});

test("a stored lab migrates to native SQL, remembers it, and has no way back", async () => {
  using folder = temporaryFolder();
  const dir = folder.path;
  const send = async (lab: Lab) => {
    const { invoice } = await lab.counterparty.createInvoice({ satoshis: 10 });
    const request = { payment_request: invoice, no_inflight_updates: true };
    await callRest(lab, "/v2/router/send", request);
  };
  const listIndexes = async (lab: Lab) => {
    const { payments } = await callRest(lab, "/v1/payments");
    return payments.map(({ payment_index }: { payment_index: string }) => Number(payment_index));
  };
  let open: string;
  {
    await using lab = await startLab({ dir });
    await lab.counterparty.pay(await addInvoice(lab, 1000));
    open = await addInvoice(lab, 1000);
    await send(lab);
  }
  {
    await using lab = await startLab({ dir, ...nativeSql });
    await lab.counterparty.pay(open);
    await send(lab);
  }
  await assert.rejects(
    startLab({ dir, lndFlags: [] }),
    /invoices bucket tombstoned.*add --db.use-native-sql to `lndFlags`/,
  );
  await using lab = await startLab({ dir });
  assert.deepEqual(await listStates(lab), ["SETTLED", "SETTLED"]);
  await send(lab);
  const [first, second, third] = await listIndexes(lab);
  // Only the key-value store skips indexes at a restart.
  assert.deepEqual([first, third - second], [1, 1]);
});

test("before lnd 0.22, native SQL is what refuses a memo with a NUL", async () => {
  await using lab = await startLab({ ...nativeSql, lndVersion: "0.21" });
  assert.match((await callRest(lab, "/v1/invoices", { memo: "\0" })).message, /SQLSTATE 22021/);
});

test("concurrent payments on native SQL need no advance of a virtual clock", async () => {
  await using lab = await startLab({ ...nativeSql, clock: "virtual" });
  const pay = async () => {
    const { invoice } = await lab.counterparty.createInvoice({ satoshis: 10 });
    const request = { payment_request: invoice, no_inflight_updates: true };
    return (await callRest(lab, "/v2/router/send", request)).result.status;
  };
  const statuses = await Promise.all(Array.from({ length: 20 }, pay));
  assert.deepEqual(new Set(statuses), new Set(["SUCCEEDED"]));
});

test("with native SQL, a call that waits for a locked table does not block invoices", async () => {
  await using lab = await startLab(nativeSql);
  const lock = await lab.fault({ kind: "tableLock" });
  const info = callRest(lab, "/v1/getinfo");
  for (let count = 0; count < 2; count++) assert.match(await addInvoice(lab, 1), /^lnbcrt/);
  await lock.undo();
  assert.equal((await info).num_active_channels, 1);
});

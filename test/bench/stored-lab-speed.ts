import assert from "node:assert/strict";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { createRealClock } from "@leaderlab/clock/real";
import { RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** A row of the table: what was measured, and the result with its unit. */
export type ResultRow = readonly [what: string, result: string];

const network = [
  "--peers=alice,bob",
  "--channel=lnd:alice=8000000,4000000",
  "--channel=alice:bob=8000000,4000000",
];
const median = (values: readonly number[]) =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;

/** Measures a lab with `--dir`: its payments, its reopening at two sizes, and its idle load. */
export async function measureStoredLab(isQuick: boolean): Promise<readonly ResultRow[]> {
  using folder = temporaryFolder();
  const small = isQuick ? 100 : 1000;
  const paymentTimes: number[] = [];
  const reopenWith = async (payments: number) => {
    {
      await using lab = await RunningLab.start(folder.path, ...network);
      paymentTimes.push(...(await addPayments(lab, "bob", payments - paymentTimes.length)));
    }
    const ms = await timeReopening(folder.path, isQuick ? 1 : 5);
    const megabytes = (statSync(join(folder.path, "state", "lab.db")).size / 1e6).toFixed(0);
    return {
      ms,
      what: `reopen a lab of three nodes with ${payments.toLocaleString("en")} payments (${megabytes} MB)`,
    };
  };
  const first = await reopenWith(small);
  const idle =
    process.platform === "linux" ? [await measureIdle(folder.path, isQuick ? 5 : 60)] : [];
  const second = await reopenWith(10 * small);
  return [
    [
      "pay over two hops with `--dir`, from another process",
      `${median(paymentTimes).toFixed(1)} ms`,
    ],
    [first.what, `${first.ms.toFixed(0)} ms`],
    [second.what, `${second.ms.toFixed(0)} ms`],
    ...idle,
  ];
}

/** Makes payments in both directions, and returns the duration of each. */
export async function addPayments(
  lab: RunningLab,
  peer: string,
  count: number,
): Promise<readonly number[]> {
  const times: number[] = [];
  while (times.length < count) {
    const [payer, payee] = times.length % 2 === 0 ? ["lnd-1", peer] : [peer, "lnd-1"];
    const invoice = await lab.node(payee).addInvoice(100);
    const startMs = performance.now();
    assert.equal(await lab.node(payer).pay(invoice.payment_request), "SUCCEEDED");
    times.push(performance.now() - startMs);
  }
  return times;
}

/** Returns the median time from spawning the command to its ready line, after a `kill -9`. */
async function timeReopening(dir: string, runs: number): Promise<number> {
  const times: number[] = [];
  while (times.length < runs) {
    const startMs = performance.now();
    await using _lab = await RunningLab.start(dir);
    times.push(performance.now() - startMs);
  }
  return median(times);
}

async function measureIdle(dir: string, seconds: number): Promise<ResultRow> {
  await using lab = await RunningLab.start(dir);
  const clock = createRealClock();
  // /proc counts user and system time in hundredths of a second.
  const readTicks = () => {
    const fields = readFileSync(`/proc/${lab.process.pid}/stat`, "utf8")
      .replace(/^.*\) /s, "")
      .split(" ");
    return Number(fields[11]) + Number(fields[12]);
  };
  // Let the garbage collection after startup finish. It can come more than a minute later.
  await clock.sleep(seconds * 2000);
  const before = readTicks();
  await clock.sleep(seconds * 1000);
  const percent = (readTicks() - before) / seconds;
  return [`a stored lab while idle, over ${seconds} s`, `${percent.toFixed(2)} % of a core`];
}

// Prints the milliseconds that one task of lab-speed.ts takes, as a JSON array.
//   node start-labs.mjs cold|node|cluster|up|pay|day
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const importStartMs = performance.now();
const { startLab } = await import("leaderlab");
const importMs = performance.now() - importStartMs;

const bin = fileURLToPath(new URL("../../apps/cli/bin/leaderlab.js", import.meta.url));
const run = (...args) => execFileSync(process.execPath, [bin, ...args]);

function startDetached() {
  const dir = mkdtempSync(join(tmpdir(), "bench-lab-"));
  const ports = [
    "--port=0",
    "--etcd-port=0",
    "--rest-port=0",
    "--rpc-port=0",
    "--proxy-ports=0,0,0",
  ];
  run("up", `--dir=${dir}`, "--nodes=2", "--detach", ...ports);
  return {
    ...JSON.parse(readFileSync(join(dir, "lab.json"), "utf8")),
    stop() {
      run("down", `--dir=${dir}`);
      rmSync(dir, { recursive: true });
    },
  };
}

async function timeStarts(start, warmUps, count) {
  const times = [];
  while (times.length < warmUps + count) {
    const startMs = performance.now();
    const lab = await start();
    times.push(performance.now() - startMs);
    await lab.stop();
  }
  return times.slice(warmUps);
}

async function timePayments(count) {
  const lab = startDetached();
  const post = async (path, body) => {
    const request = {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(body),
    };
    const response = await fetch(`${lab.apiUrl}api/${path}`, request);
    assert.equal(response.status, 200);
    return response.json();
  };
  const readCpuMs = () => {
    const fields = readFileSync(`/proc/${lab.pid}/stat`, "latin1")
      .replace(/^.*\) /s, "")
      .split(" ");
    // These are utime and stime, in hundredths of a second.
    return 10 * (Number(fields[11]) + Number(fields[12]));
  };
  try {
    const invoices = [];
    while (invoices.length < count)
      invoices.push(await post("invoices", { satoshis: 100, payee: "lnd" }));
    const beforeMs = readCpuMs();
    for (const { invoice } of invoices) await post("invoices/pay", { invoice });
    return [(readCpuMs() - beforeMs) / count];
  } finally {
    lab.stop();
  }
}

async function timeColdStart() {
  const [startMs] = await timeStarts(() => startLab({ nodes: 2 }), 0, 1);
  return [importMs + startMs];
}

async function timeAdvance(duration) {
  const lab = await startLab({ nodes: 2, clock: "virtual" });
  try {
    const leader = lab.node("lnd").name;
    const startMs = performance.now();
    await lab.advance(duration);
    const elapsedMs = performance.now() - startMs;
    assert.equal(lab.node("lnd").name, leader);
    return [elapsedMs];
  } finally {
    await lab.stop();
  }
}

const tasks = {
  cold: timeColdStart,
  day: () => timeAdvance("24h"),
  node: () => timeStarts(() => startLab(), 5, 10),
  cluster: () => timeStarts(() => startLab({ nodes: 2 }), 5, 10),
  up: () => timeStarts(startDetached, 1, 3),
  pay: () => timePayments(100),
};
console.log(JSON.stringify(await tasks[process.argv[2]]()));

// Prints the milliseconds that one task of lab-speed.ts takes in a checkout, as a JSON array.
//   node start-labs.mjs CHECKOUT node|cluster|up|pay
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const [checkout, task] = process.argv.slice(2);
const load = (name) => import(pathToFileURL(join(checkout, "dist", `${name}.js`)).href);
const run = (...args) =>
  execFileSync(process.execPath, [join(checkout, "apps/cli/bin/leaderlab.js"), ...args]);

async function startInProcess(nodes) {
  if (existsSync(join(checkout, "dist/index.js"))) return (await load("index")).startLab({ nodes });
  if (nodes === 1)
    return (await load("lnd")).startNetwork({ channels: ["alice:bob=10000000,5000000"] });
  const { awaitEvent, startCluster } = await load("cluster");
  const cluster = await startCluster({ nodes, proxy: {} });
  await awaitEvent(cluster.timeline, ({ kind, to }) => kind === "proxyTurned" && to !== null);
  return cluster;
}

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

const tasks = {
  node: () => timeStarts(() => startInProcess(1), 5, 10),
  cluster: () => timeStarts(() => startInProcess(2), 5, 10),
  up: () => timeStarts(startDetached, 1, 3),
  pay: () => timePayments(100),
};
console.log(JSON.stringify(await tasks[task]()));

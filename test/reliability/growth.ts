import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { startLnd } from "@leaderlab/cluster-core/standalone";
import { createEtcd } from "@leaderlab/etcd-core";
import { lightning } from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** The cost of an operation at a typical size and at ten times that size. */
export interface Growth {
  readonly what: string;
  readonly unit: string;
  readonly usual: number;
  readonly tenfold: number;
}

/** Measures the CPU time that this process spends on `work`, in milliseconds. */
function cpuMs(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

/** Runs a CLI command and returns its duration in milliseconds. Ignores the exit code. */
function commandMs(args: readonly string[]): number {
  const begin = performance.now();
  try {
    execFileSync(process.execPath, [leaderlabBin, ...args], { stdio: "ignore" });
  } catch {
    // Only the duration matters, not what `check` finds.
  }
  return performance.now() - begin;
}

/** Measures how each operation scales with the size of its input. */
export async function measureGrowth(): Promise<readonly Growth[]> {
  using folder = temporaryFolder();
  const place = (name: string) => join(folder.path, name);
  const both = (what: string, unit: string, cost: (size: 1 | 10) => number): Growth => ({
    what,
    unit,
    usual: cost(1),
    tenfold: cost(10),
  });
  const manifests = both("`check --lint-only` of 30 probes, and of 300", "ms", (size) => {
    const file = place(`probes-${size}.yaml`);
    writeFileSync(file, Array.from({ length: 30 * size }, (_, at) => deployment(at)).join("---\n"));
    return commandMs(["check", "--lint-only", file]);
  });
  const replays = both("`replay` of an hour, and of ten", "ms", (size) => {
    const file = place(`run-${size}.jsonl`);
    commandMs(["sim", `--for=${size}h`, "--timeline", file]);
    return commandMs(["replay", file]);
  });
  const ranges = both("a range of 10,000 keys, and of 100,000", "ms of CPU time", rangeMs);
  const stores = { what: "adding an invoice to 1,000, and to 10,000", unit: "ms" };
  const [usual = 0, tenfold = 0] = await invoiceMs();
  return [manifests, replays, ranges, { ...stores, usual, tenfold }];
}

function deployment(at: number): string {
  return `apiVersion: v1
kind: Pod
metadata: { name: lnd-${at} }
spec:
  containers:
    - name: lnd
      image: lightninglabs/lnd
      readinessProbe:
        httpGet: { path: /v1/state, port: 8080, scheme: HTTPS }
`;
}

function rangeMs(size: 1 | 10): number {
  const core = createEtcd();
  core.advance(0);
  for (let at = 0; at < 10_000 * size; at++) core.put({ key: `key/${at}`, value: "value" });
  const repetitions = 20;
  const whole = cpuMs(() => {
    for (let turn = 0; turn < repetitions; turn++) core.range({ key: "key/", rangeEnd: "key0" });
  });
  return whole / repetitions;
}

/** Measures the mean time to add an invoice, with 1,000 and with 10,000 existing invoices. */
async function invoiceMs(): Promise<readonly number[]> {
  await using node = await startLnd();
  const client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
  const settings = { metadata: { macaroon: node.macaroon } };
  const add = async (count: number) => {
    const begin = performance.now();
    for (let turn = 0; turn < count; turn++) {
      await client.unary(lightning.methods.AddInvoice, { value: 1 }, settings);
    }
    return (performance.now() - begin) / count;
  };
  await add(1000);
  const usual = await add(200);
  await add(8800);
  const tenfold = await add(200);
  client.close();
  return [usual, tenfold];
}

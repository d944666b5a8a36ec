import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TestProcess } from "../harness/child-process.ts";
import { freePort } from "../harness/free-port.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { readResidentBytes } from "../harness/resident-memory.ts";

/** Which server is measured: ours or the real etcd. */
export type Side = "ours" | "real";

/** A server with the request limits that lnd needs and its data on tmpfs. */
export interface BenchServer extends AsyncDisposable {
  /** `127.0.0.1:PORT` */
  readonly address: string;
  /** Returns the server's resident memory, in MiB. */
  residentMib(): number;
  /** Returns the server's CPU time across all cores, in seconds. */
  cpuSeconds(): number;
}

/** A server's command line. Disposing of it removes the data directory. */
export interface BenchCommand extends Disposable {
  readonly address: string;
  readonly command: readonly [string, ...string[]];
}

/** Creates a temporary folder, on tmpfs if available. */
export function memoryFolder(): string {
  try {
    return mkdtempSync("/dev/shm/leaderlab-bench-");
  } catch {
    return mkdtempSync(join(tmpdir(), "leaderlab-bench-"));
  }
}

/** Builds the command line for one side. `program` is the path of the real etcd. */
export async function benchCommand(side: Side, program: string): Promise<BenchCommand> {
  const folder = memoryFolder();
  const address = `127.0.0.1:${await freePort()}`;
  const flags = [
    `--data-dir=${folder}/data`,
    `--listen-client-urls=http://${address}`,
    `--advertise-client-urls=http://${address}`,
    "--max-txn-ops=16384",
    "--max-request-bytes=104857600",
  ];
  const peer = `http://127.0.0.1:${await freePort()}`;
  const own = [
    "--unsafe-no-fsync",
    `--listen-peer-urls=${peer}`,
    `--initial-advertise-peer-urls=${peer}`,
    `--initial-cluster=default=${peer}`,
  ];
  const command: BenchCommand["command"] =
    side === "ours"
      ? [process.execPath, leaderlabBin, "etcd", ...flags]
      : [program, ...flags, ...own];
  const dispose = () => rmSync(folder, { recursive: true, force: true });
  return { address, command, [Symbol.dispose]: dispose };
}

/** Starts our etcd or the real one and waits until it is ready. */
export async function startBenchServer(side: Side, program: string): Promise<BenchServer> {
  const planned = await benchCommand(side, program);
  const server = new TestProcess(planned.command, { name: side });
  await server.line(/ready to serve client requests/);
  return {
    address: planned.address,
    residentMib: () => readResidentBytes(server.pid) / 2 ** 20,
    cpuSeconds() {
      const fields = readFileSync(`/proc/${server.pid}/stat`, "utf8")
        .replace(/^.*\) /s, "")
        .split(" ");
      return (Number(fields[11]) + Number(fields[12])) / clockTicks;
    },
    [Symbol.asyncDispose]: async () => {
      await server[Symbol.asyncDispose]();
      planned[Symbol.dispose]();
    },
  };
}

/** USER_HZ: the number of ticks per second in the CPU times that /proc reports. */
const clockTicks = 100;

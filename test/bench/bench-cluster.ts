import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { TestProcess } from "../harness/child-process.ts";
import { freePort } from "../harness/free-port.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import type { BenchCase } from "./bench-cases.ts";
import { memoryFolder, type Side } from "./bench-server.ts";

const hundred = { clients: 100, connections: 100 } as const;

/** The benchmarks for a three-member cluster. Clients are given all three endpoints. */
export const clusterCases: readonly BenchCase[] = [
  { words: "three members: put, 1 client", load: { case: "put" } },
  { words: "three members: put, 100 clients", load: { case: "put", ...hundred } },
  { words: "three members: range of one key, 100 clients", load: { case: "range", ...hundred } },
  {
    words: "three members: lease keep-alive, 100 streams",
    load: { case: "keep-alive", clients: 100 },
  },
];

/** A three-member cluster, ours or real, with its data on tmpfs. */
export interface BenchCluster extends AsyncDisposable {
  /** The members' addresses (`127.0.0.1:PORT`), separated by commas. */
  readonly addresses: string;
}

/** Starts three members and waits until they are ready. */
export async function startBenchCluster(side: Side, program: string): Promise<BenchCluster> {
  const folder = memoryFolder();
  const start = side === "ours" ? startOurs : startReal;
  const { addresses, processes } = await start(folder, program);
  return {
    addresses: addresses.join(","),
    [Symbol.asyncDispose]: async () => {
      await Promise.all(processes.map((process) => process[Symbol.asyncDispose]()));
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

interface Started {
  readonly addresses: readonly string[];
  readonly processes: readonly TestProcess[];
}

async function startOurs(folder: string): Promise<Started> {
  const readyFile = join(folder, "ready.json");
  const flags = ["--members=3", "--listen-client-urls=http://127.0.0.1:0"];
  const command = [leaderlabBin, "etcd", ...flags, `--ready-file=${readyFile}`] as const;
  const server = new TestProcess([process.execPath, ...command], { name: "ours" });
  for (let member = 0; member < 3; member++)
    await server.nextLine(/ready to serve client requests/);
  await server.line(/ETCDCTL_ENDPOINTS/);
  const { endpoints } = JSON.parse(readFileSync(readyFile, "utf8")) as { endpoints: string[] };
  const addresses = endpoints.map((endpoint) => endpoint.replace("http://", ""));
  return { addresses, processes: [server] };
}

async function startReal(folder: string, program: string): Promise<Started> {
  const places = await Promise.all(
    ["a", "b", "c"].map(async (name) => ({
      name,
      client: `127.0.0.1:${await freePort()}`,
      peer: `http://127.0.0.1:${await freePort()}`,
    })),
  );
  const cluster = places.map(({ name, peer }) => `${name}=${peer}`).join(",");
  const processes = places.map(({ name, client, peer }) => {
    const flags = [
      `--name=${name}`,
      `--data-dir=${folder}/${name}`,
      `--listen-client-urls=http://${client}`,
      `--advertise-client-urls=http://${client}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=${cluster}`,
      "--unsafe-no-fsync",
    ];
    return new TestProcess([program, ...flags], { name });
  });
  await Promise.all(processes.map((one) => one.line(/ready to serve client requests/)));
  return { addresses: places.map(({ client }) => client), processes };
}

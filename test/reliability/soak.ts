import { readdirSync, readFileSync } from "node:fs";
import { Agent, request } from "node:https";
import { createRealClock } from "@leaderlab/clock/real";
import { leaderlab } from "../harness/leaderlab.ts";
import { readResidentBytes } from "../harness/resident-memory.ts";

/** The result of writing to a cluster during repeated failovers. */
export interface SoakResult {
  readonly minutes: number;
  readonly failovers: number;
  readonly acknowledged: number;
  /** The number of requests that failed, as they do while there is no leader. */
  readonly refused: number;
  readonly lost: number;
  readonly before: ProcessSize;
  readonly after: ProcessSize;
}

/** A process's resource usage. */
export interface ProcessSize {
  readonly mib: number;
  readonly descriptors: number;
}

interface Snapshot {
  readonly leader: string | null;
  readonly proxy: { readonly restAddress: string } | null;
  readonly nodes: readonly { readonly macaroonPath: string }[];
}

const clock = createRealClock();
const writers = 8;
/** The interval between leader kills. The killed node restarts halfway through the interval. */
const killEveryMs = 8000;
/** The fraction of the run spent warming up caches and the JIT before memory is first measured. */
const warmPart = 0.25;
const pageSize = 1000;

/**
 * Adds invoices through the proxy while repeatedly killing the leader, then counts lost invoices.
 */
export async function soak(minutes: number): Promise<SoakResult> {
  const ports = ["--port", "0", "--etcd-port", "0", "--rest-port", "0", "--rpc-port", "0"];
  const flags = ["--json", "--ttl", "2", "--proxy-ports", "0,0,0", ...ports];
  await using up = leaderlab(["up", ...flags]);
  const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/)) as { readonly webUrl: string };
  await up.line(/"state":"SERVER_ACTIVE"/);
  const look = async () =>
    (await (await fetch(new URL("/api/snapshot", webUrl))).json()) as Snapshot;
  const { proxy, nodes } = await look();
  if (proxy === null || nodes[0] === undefined) throw new Error("the lab has no proxy or no node");
  const client = new InvoiceClient(proxy.restAddress, nodes[0].macaroonPath);

  const endMs = clock.now() + minutes * 60_000;
  const added = new Set<string>();
  let refused = 0;
  const write = async () => {
    while (clock.now() < endMs) {
      const hash = await client.add();
      if (hash === undefined) refused += 1;
      else added.add(hash);
      if (hash === undefined) await clock.sleep(50);
    }
  };
  const writing = Promise.all(Array.from({ length: writers }, write));
  let failovers = 0;
  let before: ProcessSize | undefined;
  while (clock.now() < endMs - killEveryMs) {
    const { leader } = await look();
    const act = (action: string) =>
      fetch(new URL(`/api/nodes/${leader}/${action}`, webUrl), { method: "POST" });
    if (leader !== null) await act("kill");
    await clock.sleep(killEveryMs / 2);
    if (leader !== null) await act("start");
    if (leader !== null) failovers += 1;
    await clock.sleep(killEveryMs / 2);
    if (clock.now() > endMs - (1 - warmPart) * minutes * 60_000) before ??= sizeOf(up.pid);
  }
  await writing;
  const after = sizeOf(up.pid);
  const present = await client.all();
  const lost = [...added].filter((hash) => !present.has(hash)).length;
  client.close();
  const acknowledged = added.size;
  return { minutes, failovers, acknowledged, refused, lost, before: before ?? after, after };
}

/** Reads a process's resident memory and its number of open file descriptors. */
export function sizeOf(pid: number): ProcessSize {
  return {
    mib: Math.round(readResidentBytes(pid) / 2 ** 20),
    descriptors: readdirSync(`/proc/${pid}/fd`).length,
  };
}

/** Adds and lists invoices over REST, without verifying the nodes' certificates. */
class InvoiceClient {
  readonly #address: string;
  readonly #macaroonPath: string;
  readonly #agent = new Agent({ keepAlive: true, maxSockets: writers, rejectUnauthorized: false });

  constructor(address: string, macaroonPath: string) {
    this.#address = address;
    this.#macaroonPath = macaroonPath;
  }

  /** Adds an invoice and returns its hash, or undefined if the request was not acknowledged. */
  async add(): Promise<string | undefined> {
    const reply = await this.#ask("/v1/invoices", { value: "1" }).catch(() => undefined);
    return reply?.["r_hash"] as string | undefined;
  }

  async all(): Promise<ReadonlySet<string>> {
    const found = new Set<string>();
    for (let offset = "0"; ;) {
      const path = `/v1/invoices?index_offset=${offset}&num_max_invoices=${pageSize}`;
      const reply = await this.#ask(path);
      const invoices = reply["invoices"] as readonly { readonly r_hash: string }[];
      for (const { r_hash } of invoices) found.add(r_hash);
      if (invoices.length === 0) return found;
      offset = String(reply["last_index_offset"]);
    }
  }

  close(): void {
    this.#agent.destroy();
  }

  #ask(path: string, body?: object): Promise<Record<string, unknown>> {
    const headers = {
      "Grpc-Metadata-macaroon": readFileSync(this.#macaroonPath).toString("hex"),
    };
    const method = body === undefined ? "GET" : "POST";
    const options = { headers, method, agent: this.#agent, timeout: 10_000 };
    return new Promise((resolve, reject) => {
      const asked = request(`https://${this.#address}${path}`, options, (response) => {
        let text = "";
        response.on("data", (part) => {
          text += part;
        });
        response.on("error", reject);
        response.on("end", () => {
          if (response.statusCode === 200) resolve(JSON.parse(text));
          else reject(new Error(text));
        });
      });
      asked.on("timeout", () => asked.destroy(new Error("no answer")));
      asked.on("error", reject);
      asked.end(body && JSON.stringify(body));
    });
  }
}

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { Agent, request } from "node:https";
import { text } from "node:stream/consumers";
import { invoices, lightning } from "@leaderlab/proto/lnd";
import { TestProcess } from "../harness/child-process.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { freePortFlags, RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { runProgram } from "./command-cpu.ts";
import { measuredWith } from "./measured-with.ts";

/** How much a lab holds. */
export interface LabSize {
  readonly heldPayments: number;
  readonly channels: number;
  readonly coins: number;
}

const usualSize: LabSize = { heldPayments: 90, channels: 10, coins: 100 };
const self = "lnd-1";
/** The peers that hold payments. One channel carries at most 483. */
const holders = ["alice", "bob"] as const;
const { methods } = lightning;

/** A stored lab of a given size, with a client for each transport. */
class SizedLab implements AsyncDisposable {
  readonly running: RunningLab;
  readonly #bin: string;
  readonly #folder: ReturnType<typeof temporaryFolder>;
  readonly #agent = new Agent({ keepAlive: true });

  private constructor(
    running: RunningLab,
    bin: string,
    folder: ReturnType<typeof temporaryFolder>,
  ) {
    this.running = running;
    this.#bin = bin;
    this.#folder = folder;
  }

  static async start(size: LabSize, bin: string): Promise<SizedLab> {
    const folder = temporaryFolder();
    const peers = [...holders, "carol"];
    const flags = [`--peers=${peers}`, ...peers.map((to) => `--channel=lnd:${to}=8000000,4000000`)];
    const args = ["up", "--json", "--dir", folder.path, "--bitcoind-port=0", ...freePortFlags];
    const child = new TestProcess([process.execPath, bin, ...args, ...flags]);
    const lab = new SizedLab(await RunningLab.attach(folder.path, child), bin, folder);
    try {
      for (let count = peers.length; count < size.channels; count++)
        await lab.running.post("channels", { from: "lnd", to: "carol", capacity: 1_000_000 });
      for (let count = 0; count < size.coins; count++)
        await lab.running.post("chain/fund", { to: "lnd", satoshis: 1_000_000 });
      for (let count = 0; count < size.heldPayments; count++)
        await lab.#holdPayment(holders[count % holders.length] ?? "");
      return lab;
    } catch (error) {
      await lab[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** The CPU time of the lab's main thread so far, which leaves out the compiler's threads. */
  get cpuMs(): number {
    const stats = readFileSync(`/proc/${this.running.process.pid}/schedstat`, "utf8");
    return Number.parseInt(stats, 10) / 1e6;
  }

  grpc(name: keyof typeof methods, message: object): Promise<unknown> {
    const { client, options } = this.running.node(self);
    return client.unary(methods[name] as typeof methods.GetInfo, message, options);
  }

  async rest(path: string, body?: object): Promise<void> {
    const node = this.running.info.nodes.find(({ name }) => name === self) ?? assert.fail();
    const headers = { "grpc-metadata-macaroon": this.running.node(self).options.metadata.macaroon };
    const options = { headers, agent: this.#agent, ca: readFileSync(node.certPath) };
    const call = request(node.restUrl + path, { ...options, method: body ? "POST" : "GET" });
    const [response] = await once(call.end(JSON.stringify(body)), "response");
    assert.equal(response.statusCode, 200, await text(response));
  }

  /** Runs a command on this lab, and returns the command's own CPU time. */
  command(name: string, ...args: readonly string[]): number {
    return runProgram(this.#bin, [name, "--dir", this.#folder.path, ...args]).cpuMs;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#agent.destroy();
    await this.running[Symbol.asyncDispose]();
    this.#folder[Symbol.dispose]();
  }

  async #holdPayment(payee: string): Promise<void> {
    const { client, options } = this.running.node(payee);
    // The invoice must outlast the blocks that the benchmark mines.
    const hold = { value: 10, hash: randomBytes(32), cltv_expiry: 1500 };
    const invoice = await client.unary(invoices.methods.AddHoldInvoice, hold, options);
    for await (const { htlcs } of this.running.node(self).send(invoice.payment_request))
      if (htlcs.length > 0) return;
    assert.fail("the payment was not held");
  }
}

/** A call that is ready to be timed. A command returns its own CPU time. */
type TimedCall = () => Promise<unknown> | number;
/** Prepares a call, and returns it for each transport that has it. */
type Prepare = (lab: SizedLab) => Promise<Partial<Record<Transport, TimedCall>>>;
type Transport = (typeof transports)[number];
const transports = ["gRPC", "REST", "command"] as const;

const read =
  (name: keyof typeof methods, path: string, message = {}, ...args: string[]): Prepare =>
  async (lab) => ({
    gRPC: () => lab.grpc(name, message),
    REST: () => lab.rest(path),
    command: () => lab.command("lncli", name.toLowerCase(), ...args),
  });

const calls: Readonly<Record<string, Prepare>> = {
  GetInfo: read("GetInfo", "/v1/getinfo"),
  WalletBalance: read("WalletBalance", "/v1/balance/blockchain"),
  ChannelBalance: read("ChannelBalance", "/v1/balance/channels"),
  ListChannels: read("ListChannels", "/v1/channels"),
  AddInvoice: async (lab) => ({
    gRPC: () => lab.grpc("AddInvoice", { value: 10 }),
    REST: () => lab.rest("/v1/invoices", { value: 10 }),
    command: () => lab.command("lncli", "addinvoice", "10"),
  }),
  async LookupInvoice(lab) {
    const { r_hash } = await lab.running.node(self).addInvoice(10);
    const hash = Buffer.from(r_hash).toString("hex");
    return read("LookupInvoice", `/v1/invoice/${hash}`, { r_hash }, hash)(lab);
  },
  // The payment shares its channel with half of the held ones.
  async SendPaymentV2(lab) {
    const { payment_request } = await lab.running.node(holders[0]).addInvoice(10);
    return {
      gRPC: async () =>
        assert.equal(await lab.running.node(self).pay(payment_request), "SUCCEEDED"),
      REST: () => lab.rest("/v2/router/send", { payment_request, timeout_seconds: 60 }),
      command: () => lab.command("lncli", "payinvoice", "--force", payment_request),
    };
  },
  async pay(lab) {
    const { payment_request: invoice } = await lab.running.node(self).addInvoice(10);
    return {
      REST: () => lab.running.post("invoices/pay", { invoice, from: "carol" }),
      command: () => lab.command("pay", invoice, "--from", "carol"),
    };
  },
  status: async (lab) => ({
    REST: async () => (await fetch(`${lab.running.info.apiUrl}api/network`)).text(),
    command: () => lab.command("status"),
  }),
  mine: async (lab) => ({
    REST: () => lab.running.post("chain/mine", { blocks: 1 }),
    command: () => lab.command("mine", "1"),
  }),
  async SendCoins(lab) {
    const { client, options } = lab.running.node("carol");
    const { address: addr } = await client.unary(methods.NewAddress, {}, options);
    await lab.running.post("chain/mine", { blocks: 1 });
    return {
      gRPC: () => lab.grpc("SendCoins", { addr, amount: 1000, sat_per_vbyte: 1 }),
      REST: () => lab.rest("/v1/transactions", { addr, amount: 1000, sat_per_vbyte: 1 }),
      command: () =>
        lab.command("lncli", "sendcoins", "--force", "--sat_per_vbyte=1", addr, "1000"),
    };
  },
  NewAddress: read("NewAddress", "/v1/newaddress", {}, "p2wkh"),
};

/** Returns each lab's median CPU time for a call. The labs take turns, so that load affects all alike. */
async function timeCall(labs: readonly SizedLab[], prepare: Prepare, via: Transport, runs: number) {
  const times = labs.map((): number[] => []);
  for (let run = 0; run < runs; run++) {
    for (const [index, lab] of labs.entries()) {
      const call = (await prepare(lab))[via];
      if (call === undefined) return undefined;
      const beforeMs = lab.cpuMs;
      const result = await call();
      // The lab may still be working after its reply. This one comes only when it is done.
      await lab.rest("/v1/state");
      times[index]?.push(lab.cpuMs - beforeMs + (typeof result === "number" ? result : 0));
    }
  }
  return times.map((list) => list.sort((a, b) => a - b)[runs >> 1] ?? Number.NaN);
}

/** Measures how everyday calls grow with a stored lab, and returns the figures as Markdown. Needs Linux. */
export async function measureCallGrowth(isQuick: boolean, bin = leaderlabBin): Promise<string> {
  const larger = Object.entries(usualSize).map(([name, n]) => ({ ...usualSize, [name]: 10 * n }));
  const labs: SizedLab[] = [];
  await using _cleanup = {
    [Symbol.asyncDispose]: async () =>
      void (await Promise.all(labs.map((lab) => lab[Symbol.asyncDispose]()))),
  };
  for (const size of [usualSize, ...larger]) labs.push(await SizedLab.start(size, bin));
  const [callRuns, commandRuns] = isQuick ? [21, 1] : [101, 5];
  const rows: string[] = [];
  for (const [name, prepare] of Object.entries(calls)) {
    for (const via of transports) {
      const runs = via === "command" ? commandRuns : callRuns;
      const [usualMs, ...others] = (await timeCall(labs, prepare, via, runs)) ?? [];
      if (usualMs === undefined) continue;
      const ratios = others.map((ms) => (ms / usualMs).toFixed(1));
      rows.push(`| ${[name, via, `${usualMs.toFixed(1)} ms`, ...ratios].join(" | ")} |`);
    }
  }
  const { channels: open } = (await labs[1]?.running.node(self).readState()) ?? assert.fail();
  const { heldPayments, channels, coins } = usualSize;
  assert.equal(open.flatMap(({ pending_htlcs }) => pending_htlcs).length, 10 * heldPayments);
  return `## Calls in a large lab

Measured by \`npm run bench -- --calls\` with ${measuredWith}. The usual stored lab has ${heldPayments} held payments, ${channels} channels and ${coins} coins.
The last three columns say how many times as much a call costs with ten times as many of one kind.
Each figure is the median CPU time of the lab's main thread in ${callRuns} calls, each followed by a call of the State service.
A command, which is \`lncli\` for lnd's calls, runs ${commandRuns} times, and includes its own process.

| call | through | usual | held payments | channels | coins |
|---|---|---|---|---|---|
${rows.join("\n")}
`;
}

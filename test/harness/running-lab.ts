import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { LabInfo, NodeInfo } from "@leaderlab/lab-core/folder";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import type { TestProcess } from "./child-process.ts";
import { leaderlab } from "./leaderlab.ts";

/** The flags that keep a lab off the default ports. */
export const freePortFlags = ["--port=0", "--etcd-port=0", "--rest-port=0", "--rpc-port=0"];

/** A client of one node, which connects as an app would: with the details in `lab.json`. */
export class LabNodeClient {
  readonly client: RpcClient;
  readonly options: { readonly metadata: { readonly macaroon: string } };

  constructor({ grpcHost, certPath, macaroonPath }: NodeInfo) {
    this.client = createRpcClient(grpcHost, { ca: readFileSync(certPath) });
    this.options = { metadata: { macaroon: readFileSync(macaroonPath, "hex") } };
  }

  getInfo() {
    return this.client.unary(lnd.lightning.methods.GetInfo, {}, this.options);
  }

  addInvoice(value: number) {
    return this.client.unary(lnd.lightning.methods.AddInvoice, { value }, this.options);
  }

  /** Starts a payment and yields each of its states. */
  send(payment_request: string) {
    const request = { payment_request, fee_limit_sat: 1000, timeout_seconds: 600 };
    return this.client.serverStream(lnd.router.methods.SendPaymentV2, request, this.options);
  }

  /** Pays an invoice and returns the payment's final status. */
  async pay(invoice: string): Promise<string> {
    let status = "";
    for await (const update of this.send(invoice)) status = update.status;
    return status;
  }

  /** Waits until a payment is final, and returns that state. */
  async track(payment_hash: Uint8Array) {
    const request = { payment_hash, no_inflight_updates: true };
    const updates = this.client.serverStream(
      lnd.router.methods.TrackPaymentV2,
      request,
      this.options,
    );
    for await (const update of updates) return update;
    throw new Error("the payment has no final state");
  }

  /** Returns everything that an app would miss if it were lost. */
  async readState() {
    const { client, options } = this;
    const { methods } = lnd.lightning;
    const { identity_pubkey, block_hash, block_height } = await this.getInfo();
    const { channels } = await client.unary(methods.ListChannels, {}, options);
    return {
      identity_pubkey,
      block_hash,
      block_height,
      channels: channels.map(({ lifetime: _lifetime, uptime: _uptime, ...channel }) => channel),
      pending: await client.unary(methods.PendingChannels, {}, options),
      closed: (await client.unary(methods.ClosedChannels, {}, options)).channels,
      wallet: await client.unary(methods.WalletBalance, {}, options),
      invoices: (await client.unary(methods.ListInvoices, { num_max_invoices: 1e6 }, options))
        .invoices,
      payments: (
        await client.unary(
          methods.ListPayments,
          { include_incomplete: true, max_payments: 1e6 },
          options,
        )
      ).payments,
    };
  }
}

/** `leaderlab up --dir` in a child process, which is killed on disposal. */
export class RunningLab implements AsyncDisposable {
  readonly process: TestProcess;
  readonly info: LabInfo;
  readonly #clients = new Map<string, LabNodeClient>();

  private constructor(process: TestProcess, info: LabInfo) {
    this.process = process;
    this.info = info;
  }

  /** Starts the lab on free ports, and waits until it is ready. */
  static start(dir: string, ...flags: readonly string[]): Promise<RunningLab> {
    return RunningLab.attach(
      dir,
      leaderlab(["up", "--json", "--dir", dir, ...freePortFlags, ...flags]),
    );
  }

  /** Waits until a lab that was started with `--json` is ready. */
  static async attach(dir: string, process: TestProcess): Promise<RunningLab> {
    await process.line(/"kind":"ready"/);
    return new RunningLab(process, JSON.parse(readFileSync(join(dir, "lab.json"), "utf8")));
  }

  node(name: string): LabNodeClient {
    const info = this.info.nodes.find((node) => node.name === name);
    if (info === undefined) throw new Error(`lab.json does not list ${name}`);
    const client = this.#clients.get(name) ?? new LabNodeClient(info);
    this.#clients.set(name, client);
    return client;
  }

  /** Posts to the control API and returns the JSON reply. Rejects unless the request succeeds. */
  async post<Reply>(path: string, body: object = {}): Promise<Reply> {
    const request = { method: "POST", headers: { "Content-Type": "application/json" } };
    const response = await fetch(`${this.info.apiUrl}api/${path}`, {
      ...request,
      body: JSON.stringify(body),
    });
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as Reply;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.process.kill("SIGKILL");
    for (const { client } of this.#clients.values()) client.close();
  }
}

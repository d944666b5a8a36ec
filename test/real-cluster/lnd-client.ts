import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePort } from "../harness/free-port.ts";
import type { LndRun } from "./launcher.ts";
import { type Json, requestJson } from "./request-json.ts";
import { waitFor } from "./wait-for.ts";

export const paymentTimeoutMs = 30_000;
/** A node with a long history can take this long to start, or to migrate its tables. */
export const maxStartMs = 3_600_000;
const walletPassword = "password";
const pageSize = 1000;

/** Writes the wallet's password into `folder`, and returns the flags with which lnd reads it. */
export function writePasswordFile(folder: string): string[] {
  const file = join(folder, "wallet-password");
  writeFileSync(file, walletPassword);
  return [`--wallet-unlock-password-file=${file}`, "--wallet-unlock-allow-create"];
}

/** A node that can pay and be paid. */
export interface Wallet {
  createInvoice(): Promise<string | undefined>;
  /** Returns whether the payment has succeeded within `paymentTimeoutMs`. */
  pay(invoice: string): Promise<boolean>;
  /** Returns how many of its payments have neither succeeded nor failed. */
  countInFlight(): Promise<number>;
}

/** Drives a real lnd through REST. Nodes that share a wallet share a folder. */
export class LndClient implements Wallet {
  /** The routes that its invoices suggest. Default: its private channels to public nodes. */
  routeHints: readonly object[] | undefined;
  /** By default, `listPayments` returns only payments after this index. Set it to skip a snapshot's history. */
  paymentOffset = 0;
  readonly #folder: string;
  #grpcPort = 0;
  #restPort = 0;
  #peerPort = 0;

  constructor(folder: string) {
    this.#folder = folder;
  }

  get address(): string {
    return `127.0.0.1:${this.#peerPort}`;
  }

  get restPort(): number {
    return this.#restPort;
  }

  get macaroonHex(): string {
    return readFileSync(this.#macaroonPath, "hex");
  }

  /** Where the latest `listFlags` has put lnd's ports. */
  protected get addresses() {
    return {
      rpcAddress: `127.0.0.1:${this.#grpcPort}`,
      restAddress: `127.0.0.1:${this.#restPort}`,
    };
  }

  /** The flags with which lncli reaches this node, except for its certificate. */
  protected get lncliFlags(): string[] {
    return [`--rpcserver=127.0.0.1:${this.#grpcPort}`, `--macaroonpath=${this.#macaroonPath}`];
  }

  /** Chooses ports for lnd's next start, and returns the flags that keep it on loopback. */
  protected async listFlags(name: string): Promise<string[]> {
    this.#grpcPort = await freePort();
    [this.#restPort, this.#peerPort] = [await freePort(), await freePort()];
    return [
      ...[`--lnddir=${join(this.#folder, name)}`, `--adminmacaroonpath=${this.#macaroonPath}`],
      ...[`--rpclisten=127.0.0.1:${this.#grpcPort}`, `--restlisten=127.0.0.1:${this.#restPort}`],
      ...[`--listen=${this.address}`, "--nobootstrap", "--bitcoin.regtest"],
    ];
  }

  /** Calls a REST route. Returns undefined if there is no reply in time. */
  call(path: string, body?: object, timeoutMs = 6000, method?: "DELETE"): Promise<Json> {
    const needsNoMacaroon = /^\/v1\/(state|genseed|initwallet|unlockwallet)$/.test(path);
    const headers = needsNoMacaroon ? {} : { "grpc-metadata-macaroon": this.macaroonHex };
    return requestJson(this.#restPort, path, { method, body, headers, timeoutMs });
  }

  /** Repeats a call until its reply has `field`, and returns that. */
  read(path: string, field: string, body?: object): Promise<Json> {
    return waitFor(path, async () => (await this.call(path, body))?.[field]);
  }

  async createWallet(): Promise<void> {
    const seed = await this.read("/v1/genseed", "cipher_seed_mnemonic");
    const wallet = { wallet_password: btoa(walletPassword), cipher_seed_mnemonic: seed };
    await this.call("/v1/initwallet", wallet, 120_000);
  }

  async unlockWallet(): Promise<void> {
    await this.call("/v1/unlockwallet", { wallet_password: btoa(walletPassword) }, 120_000);
  }

  async isActive(): Promise<boolean> {
    return (await this.call("/v1/state"))?.state === "SERVER_ACTIVE";
  }

  /** Waits for SERVER_ACTIVE. Rejects with the tail of lnd's log if `process` exits first. */
  async awaitServing(process: Pick<LndRun, "name" | "hasEnded" | "output">): Promise<void> {
    await waitFor(
      `${process.name} to serve`,
      () => process.hasEnded || this.isActive(),
      maxStartMs,
    );
    if (process.hasEnded)
      throw new Error(`${process.name} exited:\n${process.output.slice(-3000)}`);
  }

  async createInvoice(value = 1000): Promise<string | undefined> {
    const routes = this.routeHints ? { route_hints: this.routeHints } : { private: true };
    return (await this.call("/v1/invoices", { value, ...routes }))?.payment_request;
  }

  async pay(invoice: string): Promise<boolean> {
    const limits = { timeout_seconds: 60, fee_limit_sat: 10, no_inflight_updates: true };
    const body = { payment_request: invoice, ...limits };
    const reply = await this.call("/v2/router/send", body, paymentTimeoutMs);
    return reply?.result?.status === "SUCCEEDED";
  }

  listPayments(offset = this.paymentOffset): Promise<Json[]> {
    const path = `/v1/payments?include_incomplete=true&omit_hops=true&max_payments=${pageSize}`;
    return this.#readPages(path, "payments", offset);
  }

  listInvoices(): Promise<Json[]> {
    return this.#readPages(`/v1/invoices?num_max_invoices=${pageSize}`, "invoices");
  }

  async countInFlight(): Promise<number> {
    return (await this.listPayments()).filter(({ status }) => status === "IN_FLIGHT").length;
  }

  /** Reads every page of a list of invoices or payments. */
  async #readPages(path: string, field: string, firstOffset = 0): Promise<Json[]> {
    const entries = [];
    for (let offset = firstOffset; ;) {
      const page = await waitFor(path, async () => {
        const reply = await this.call(`${path}&index_offset=${offset}`, undefined, 120_000);
        return reply?.[field] && reply;
      });
      if (page[field].length === 0) return entries;
      entries.push(...page[field]);
      offset = page.last_index_offset;
    }
  }

  get #macaroonPath(): string {
    return join(this.#folder, "admin.macaroon");
  }
}

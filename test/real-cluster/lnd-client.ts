import { readFileSync } from "node:fs";
import { join } from "node:path";
import { freePort } from "../harness/free-port.ts";
import { type Json, requestJson } from "./request-json.ts";
import { waitFor } from "./wait-for.ts";

export const paymentTimeoutMs = 30_000;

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
  readonly #folder: string;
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

  /** Chooses ports for lnd's next start, and returns the flags that keep it on loopback. */
  protected async listFlags(name: string): Promise<string[]> {
    [this.#restPort, this.#peerPort] = [await freePort(), await freePort()];
    return [
      ...[`--lnddir=${join(this.#folder, name)}`, `--adminmacaroonpath=${this.#macaroonPath}`],
      ...[`--rpclisten=127.0.0.1:${await freePort()}`, `--restlisten=127.0.0.1:${this.#restPort}`],
      ...[`--listen=${this.address}`, "--nobootstrap", "--bitcoin.regtest"],
    ];
  }

  /** Calls a REST route. Returns undefined if there is no reply in time. */
  call(path: string, body?: object, timeoutMs = 6000, method?: "DELETE"): Promise<Json> {
    const needsNoMacaroon = /^\/v1\/(state|genseed|initwallet)$/.test(path);
    const headers = needsNoMacaroon ? {} : { "grpc-metadata-macaroon": this.macaroonHex };
    return requestJson(this.#restPort, path, { method, body, headers, timeoutMs });
  }

  /** Repeats a call until its reply has `field`, and returns that. */
  read(path: string, field: string, body?: object): Promise<Json> {
    return waitFor(path, async () => (await this.call(path, body))?.[field]);
  }

  async createWallet(): Promise<void> {
    const seed = await this.read("/v1/genseed", "cipher_seed_mnemonic");
    const wallet = { wallet_password: btoa("password"), cipher_seed_mnemonic: seed };
    await this.call("/v1/initwallet", wallet, 120_000);
  }

  async isActive(): Promise<boolean> {
    return (await this.call("/v1/state"))?.state === "SERVER_ACTIVE";
  }

  async createInvoice(): Promise<string | undefined> {
    const routes = this.routeHints ? { route_hints: this.routeHints } : { private: true };
    return (await this.call("/v1/invoices", { value: 1000, ...routes }))?.payment_request;
  }

  async pay(invoice: string): Promise<boolean> {
    const limits = { timeout_seconds: 60, fee_limit_sat: 10, no_inflight_updates: true };
    const body = { payment_request: invoice, ...limits };
    const reply = await this.call("/v2/router/send", body, paymentTimeoutMs);
    return reply?.result?.status === "SUCCEEDED";
  }

  /** Counts its payments with a status. */
  async countPayments(status: string): Promise<number> {
    const path = "/v1/payments?include_incomplete=true&omit_hops=true&max_payments=100000";
    const payments: Json[] = await this.read(path, "payments");
    return payments.filter((payment) => payment.status === status).length;
  }

  countInFlight(): Promise<number> {
    return this.countPayments("IN_FLIGHT");
  }

  get #macaroonPath(): string {
    return join(this.#folder, "admin.macaroon");
  }
}

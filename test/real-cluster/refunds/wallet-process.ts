import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { TestProcess } from "../../harness/child-process.ts";
import type { LndPeer } from "../lnd-peer.ts";
import { PaymentProxy } from "./payment-proxy.ts";

export const initialMsat = 10_000_000;

/** What the wallet's file says about a withdrawal. */
export type Booking = "paid" | "refunded" | "in review" | "pending";

/** A sample wallet with one funded user, who withdraws to one invoice. It reaches lnd through a proxy. */
export class WalletProcess implements AsyncDisposable {
  readonly proxy: PaymentProxy;
  readonly #lnd: LndPeer;
  readonly #file: string;
  #process: TestProcess | undefined;
  #proxyUrl: string | undefined;
  #url = "";

  constructor(lnd: LndPeer, file: string) {
    this.proxy = new PaymentProxy(lnd);
    this.#lnd = lnd;
    this.#file = file;
    const balances = { "user a": initialMsat };
    writeFileSync(file, JSON.stringify({ balances, deposits: {}, withdrawals: {} }));
  }

  get balanceMsat(): number {
    return this.#read().balances["user a"];
  }

  get booking(): Booking {
    const [entry] = Object.values<Record<string, boolean>>(this.#read().withdrawals);
    if (entry === undefined) return "refunded";
    if (!entry["isPending"]) return "paid";
    return entry["needsReview"] ? "in review" : "pending";
  }

  async start(script: string): Promise<void> {
    this.#proxyUrl ??= await this.proxy.listen();
    const env = {
      LND_REST_URL: this.#proxyUrl,
      LND_CERT_PATH: join(this.#lnd.lndDir, "tls.cert"),
      LND_MACAROON_HEX: this.#lnd.macaroonHex,
      WALLET_FILE: this.#file,
    };
    this.#process = new TestProcess([process.execPath, script], { env });
    this.#url = await this.#process.line(/^http:/);
  }

  async kill(): Promise<void> {
    await this.#process?.kill("SIGKILL");
  }

  /** Returns the wallet's reply, or the error if the request breaks. */
  withdraw(invoice: string): Promise<string> {
    const body = JSON.stringify({ user: "a", invoice });
    return fetch(`${this.#url}/withdraw`, { method: "POST", body })
      .then((response) => response.text())
      .catch(String);
  }

  /** Refunds the withdrawal in the file, as a person would while the wallet is stopped. */
  refundManually(): void {
    const db = this.#read();
    for (const { msat } of Object.values<{ msat: number }>(db.withdrawals))
      db.balances["user a"] += msat + 50_000;
    writeFileSync(this.#file, JSON.stringify({ ...db, withdrawals: {} }));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kill();
    await this.proxy[Symbol.asyncDispose]();
  }

  #read() {
    return JSON.parse(readFileSync(this.#file, "utf8"));
  }
}

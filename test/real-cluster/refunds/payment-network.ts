import { createHash, randomBytes } from "node:crypto";
import { startRealPostgres } from "../../harness/real-postgres.ts";
import { initialBlocks, startChain } from "../chain.ts";
import type { Resources } from "../environment.ts";
import { query } from "../fenced-database.ts";
import type { LndPeer } from "../lnd-peer.ts";
import { addHistory, payUntilSettled, startPair } from "../used-node/history.ts";

export const databases = ["bolt", "postgres", "postgres with native SQL"] as const;
export type Database = (typeof databases)[number];

export const amountMsat = 3_000_000;

export interface Invoice {
  readonly request: string;
  readonly hash: Buffer;
  readonly preimage: Buffer;
}

/** A real lnd with the common settings on one kind of database, with a channel to a payee, on a chain of their own. */
export class PaymentNetwork {
  readonly payer: LndPeer;
  readonly payee: LndPeer;
  readonly #dsn: string;

  private constructor(payer: LndPeer, payee: LndPeer, dsn: string) {
    this.payer = payer;
    this.payee = payee;
    this.#dsn = dsn;
  }

  static async start(resources: Resources, database: Database): Promise<PaymentNetwork> {
    const { folder, defer } = resources;
    const chain = defer(await startChain(folder));
    await chain.call("generate", initialBlocks);
    const dsn = database === "bolt" ? "" : defer(await startRealPostgres(folder)).dsn;
    const flags = dsn ? ["--db.backend=postgres", `--db.postgres.dsn=${dsn}`] : [];
    if (database === "postgres with native SQL") flags.push("--db.use-native-sql");
    const { node, peer } = await startPair(resources, chain, flags);
    return new PaymentNetwork(node, peer, dsn);
  }

  /** Waits until the payer can pay the payee. */
  awaitRoute(): Promise<void> {
    return payUntilSettled(this.payer, this.payee);
  }

  /** Gives the payer more than a page of invoices and of successful payments. */
  async addHistory(): Promise<void> {
    await this.awaitRoute();
    await addHistory(this.payer, this.payee, 150);
  }

  /** Makes payments of `amountMsat` find no route, by lowering the channel's largest HTLC. */
  async setRouteBlocked(isBlocked: boolean): Promise<void> {
    const max_htlc_msat = isBlocked ? amountMsat - 1 : 100 * amountMsat;
    const policy = { global: true, time_lock_delta: 80, max_htlc_msat };
    await this.payer.read("/v1/chanpolicy", "failed_updates", policy);
  }

  /** Makes each commit wait for a synchronous standby that does not exist. */
  async setDatabaseStalled(isStalled: boolean): Promise<void> {
    const setting = `synchronous_standby_names = '${isStalled ? "absent" : ""}'`;
    await query(this.#dsn, `ALTER SYSTEM SET ${setting}`, "SELECT pg_reload_conf()");
  }

  async createInvoice(isHold: boolean, expirySeconds: number): Promise<Invoice> {
    const preimage = randomBytes(32);
    const hash = createHash("sha256").update(preimage).digest();
    const terms = { value_msat: amountMsat, expiry: expirySeconds };
    const [path, secret] = isHold
      ? ["/v2/invoices/hodl", { hash: hash.toString("base64") }]
      : ["/v1/invoices", { r_preimage: preimage.toString("base64") }];
    const request = await this.payee.read(path, "payment_request", { ...terms, ...secret });
    return { request, hash, preimage };
  }

  readInvoiceState({ hash }: Invoice): Promise<string> {
    return this.payee.read(`/v1/invoice/${hash.toString("hex")}`, "state");
  }

  /** Returns the status of the payer's payment, and says so if it is in flight without an HTLC. */
  async readPaymentStatus({ hash }: Invoice): Promise<string> {
    const payments = await this.payer.listPayments();
    const payment = payments.find(({ payment_hash }) => payment_hash === hash.toString("hex"));
    if (payment?.status === "IN_FLIGHT" && payment.htlcs.length === 0) return "IN_FLIGHT, no HTLC";
    return payment?.status ?? "NOT_FOUND";
  }
}

import { createHash, randomBytes } from "node:crypto";
import { join } from "node:path";
import { fund, startBtcd } from "../../harness/real-btcd.ts";
import { startRealPostgres } from "../../harness/real-postgres.ts";
import type { Environment } from "../channel-cluster.ts";
import { query } from "../fenced-database.ts";
import { LndPeer } from "../lnd-peer.ts";
import { programs } from "../programs.ts";
import type { Json } from "../request-json.ts";
import { retry, waitFor } from "../wait-for.ts";

export const databases = ["bolt", "postgres", "postgres with native SQL"] as const;
export type Database = (typeof databases)[number];
export type Resources = Pick<Environment, "folder" | "defer">;

export const amountMsat = 3_000_000;

export interface Invoice {
  readonly request: string;
  readonly hash: Buffer;
  readonly preimage: Buffer;
}

/** A real lnd on one kind of database, with a channel to a payee, on a chain of their own. */
export class PaymentNetwork {
  readonly payer: LndPeer;
  readonly payee: LndPeer;
  readonly #dsn: string;

  private constructor(payer: LndPeer, payee: LndPeer, dsn: string) {
    this.payer = payer;
    this.payee = payee;
    this.#dsn = dsn;
  }

  static async start({ folder, defer }: Resources, database: Database): Promise<PaymentNetwork> {
    const btcd = defer(await startBtcd(folder, programs.btcd));
    // Some versions of btcd activate segwit only at height 432.
    await retry("btcd", () => btcd.call("generate", 440));
    const dsn = database === "bolt" ? "" : defer(await startRealPostgres(folder)).dsn;
    const chainFlags = ["--bitcoin.node=btcd", ...btcd.lndFlags];
    const flags = dsn ? ["--db.backend=postgres", `--db.postgres.dsn=${dsn}`] : [];
    if (database === "postgres with native SQL") flags.push("--db.use-native-sql");
    const payer = defer(await LndPeer.start(join(folder, "payer"), [...chainFlags, ...flags]));
    const payee = defer(await LndPeer.start(join(folder, "payee"), chainFlags));
    for (const node of [payer, payee])
      await retry("a new wallet", async () => (await btcd.call("generate", 1)) && node.isActive());

    await fund(btcd, await payer.read("/v1/newaddress?type=NESTED_PUBKEY_HASH", "address"));
    const pubkey = await payee.read("/v1/getinfo", "identity_pubkey");
    await waitFor("a new channel", async () => {
      await payer.call("/v1/peers", { addr: { pubkey, host: payee.address }, perm: true });
      const request = { node_pubkey_string: pubkey, local_funding_amount: 4_000_000 };
      return (await payer.call("/v1/channels", request, 60_000))?.funding_txid_bytes;
    });
    await waitFor("its funding", async () => (await btcd.call("getrawmempool")).length > 0);
    await btcd.call("generate", 6);
    return new PaymentNetwork(payer, payee, dsn);
  }

  /** Waits until the payer can pay the payee. */
  async awaitRoute(): Promise<void> {
    await waitFor("a payment", async () => {
      const invoice = await this.payee.createInvoice();
      return invoice !== undefined && this.payer.pay(invoice);
    });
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
    const path = "/v1/payments?include_incomplete=true&max_payments=100000";
    const payments: Json[] = await this.payer.read(path, "payments");
    const payment = payments.find(({ payment_hash }) => payment_hash === hash.toString("hex"));
    if (payment?.status === "IN_FLIGHT" && payment.htlcs.length === 0) return "IN_FLIGHT, no HTLC";
    return payment?.status ?? "NOT_FOUND";
  }
}

import { redeemLnurl } from "@leaderlab/lnd-sim/lnurl";
import { sum } from "../../books/outcomes.ts";
import type { Problem } from "../../model/problem.ts";
import { clock, mayFail } from "../real-time.ts";
import type { Invoices } from "./invoices.ts";
import type { Records } from "./records.ts";
import type { Users } from "./users.ts";

/** An LNURL with which anyone can withdraw from the first user's account, once. */
export interface Link {
  readonly lnurl: string;
  readonly sats: number;
  /** The invoices that have been handed in for it, with their amounts. */
  readonly invoices: Map<string, number>;
}

/** A customer who has read a link's terms. */
interface Scan {
  readonly invoice: string;
  /** Hands the invoice in, and resolves once it is paid, or held if it is a hold invoice. */
  redeem(): Promise<void>;
}

/** The first user's withdrawal links. Their invoices are recorded like any others. */
export class Links implements Records {
  readonly movements = [];
  readonly #links: Link[] = [];
  readonly #users: Users;
  readonly #invoices: Invoices;

  constructor(users: Users, invoices: Invoices) {
    this.#users = users;
    this.#invoices = invoices;
  }

  get problems(): Problem[] {
    return this.#links.flatMap(({ sats, invoices }) => {
      const paid = [...invoices].filter(([invoice]) => this.#invoices.isSettled(invoice));
      const paidSats = sum(paid.map(([, each]) => each));
      const facts = `a link for ${sats} sat has paid ${paidSats}`;
      return paidSats > sats ? { code: "PAID_TOO_MUCH", facts } : [];
    });
  }

  async create(sats: number): Promise<Link> {
    const text = `asks for a link that pays ${sats} sat`;
    const lnurl = await this.#users.ask(0, "withdrawalLink", text, sats);
    const link = { lnurl, sats, invoices: new Map() };
    this.#links.push(link);
    return link;
  }

  /** Lets a customer read a link's terms, and prepare an invoice, whatever those allow. */
  async scan(link: Link, sats: number, outcome: "settle" | "hold"): Promise<Scan> {
    const { log, context } = this.#users;
    const invoice = await this.#invoices.create(sats, { outcome });
    this.#invoices.addPayer(invoice, 0);
    link.invoices.set(invoice, sats);
    const [scanned, confirmed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const { pay, lookupInvoice } = context.lab.counterparty;
    const createInvoice = () => {
      scanned.resolve();
      return confirmed.promise.then(() => lookupInvoice(invoice));
    };
    const deps = {
      wallet: { pay, lookupInvoice, createInvoice },
      clock,
      signal: context.app.signal,
    };
    const redemption = redeemLnurl(link.lnurl, { outcome }, deps);
    await Promise.race([scanned.promise, mayFail(redemption)]);
    const redeem = async () => {
      confirmed.resolve();
      await log.take("redeem", `a customer redeems the link for ${sats} sat`, () => redemption);
    };
    return { invoice, redeem };
  }
}

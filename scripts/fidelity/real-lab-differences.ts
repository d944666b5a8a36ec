import type { Differences } from "./differences.ts";

/** What a lab on real lnd refuses, and where it has to imitate. */
export const realLabDifferences: Differences = {
  "Refused options":
    "Several nodes, etcd, Postgres, a proxy, the safeguards, `clock`, `speed`, `lag`, `seed`, `locked`, `empty`, `directPayments` and another `lndVersion` than the program's. There is no bitcoind, and a stopped lab cannot be reopened.",
  "Refused calls":
    "Changing the clock, offers, mining to an address, `expireInvoice`, `failNextPayment` other than with `no_route` or `stuck`, a stuck payment or a routing fee on the way to your node, and losing a released payment. Of the overrides, only `callDelayMs` and `withholdReplies` work. A sweep leaves out `reboot`, because a real node sends those errors after every restart.",
  "Peers' invoices":
    "The counterparty's invoices are hold invoices that the lab settles, so rejecting a payment cancels its invoice. The lab uses the peers' HTLC interceptors, so you cannot.",
  "Held payments":
    "While a payment to your node is kept released, no peer's messages reach your node. While a fault holds a payment to an invoice that you created on a peer yourself, that peer accepts no other payment.",
  Database:
    "Your node runs on bolt, or on SQLite with `--db.use-native-sql`. The standard flows use SQLite.",
};

import type { Differences } from "./differences.ts";

/** What a lab on real lnd refuses, and where it has to imitate. */
export const realLabDifferences: Differences = {
  "Refused options":
    "Several nodes, etcd, Postgres, a proxy, the safeguards, `clock`, `speed`, `lag`, `seed`, `locked`, `empty`, `directPayments` and another `lndVersion` than the program's. There is no bitcoind, and a stopped lab cannot be reopened.",
  "Refused calls":
    "Changing the clock, offers, mining to an address, `expireInvoice`, `failNextPayment` other than with `no_route` or `stuck`, a stuck payment or a routing fee on the way to your node, and losing a released payment. Of the overrides, only `callDelayMs` and `withholdReplies` work. A sweep leaves out `reboot`, because a real node sends those errors after every restart.",
  "Peers' invoices":
    "The counterparty's invoices are hold invoices that the lab settles, so rejecting a payment cancels its invoice. The lab uses the peers' HTLC interceptors, so you cannot. A peer answers an invoice with a routing fee through its interceptor, and its own list shows that invoice as open.",
  "Held payments":
    "While a payment to your node is kept released, no peer's messages reach your node. While a fault holds a payment to an invoice that you created on a peer yourself, that peer accepts no other payment.",
  Failovers:
    "A fault at a point lets the HTLC of a new payment reach its channel before lnd stops. lnd 0.21.8 and 0.22.0 can leave a payment `IN_FLIGHT` without an HTLC if they stop in between, which the simulation does not show either. Your app sees the same as in a `stall` that never ends.",
  "No route": "`no_route` resets your node's mission control.",
  "Home folder": "btcd creates an empty `~/.btcd`, and keeps nothing in it.",
  "An unknown release":
    "`upgrade` sees only the methods, routes and JSON fields that it refuses, and your program's exit code. It cannot see a field that gRPC now ignores.",
  Database:
    "Your node runs on bolt, or on SQLite with `--db.use-native-sql`. The standard flows use SQLite.",
};

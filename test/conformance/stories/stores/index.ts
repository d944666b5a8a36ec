import { defineStory } from "../play-story.ts";
import { catchingUp } from "./catching-up.ts";
import { ampLookups, gaps, invoicePages, replays, unknownInvoice } from "./invoices.ts";
import {
  hops,
  invalidPart,
  laterIndexes,
  paymentPages,
  repeats,
  unknownPayment,
} from "./payments.ts";
import { openChannels, type Shared } from "./shared.ts";

/** A real network replaces the DSN with that of each node. */
const flags = [
  ...["--accept-keysend", "--accept-amp"],
  ...["--db.backend=postgres", "--db.postgres.dsn=postgres://127.0.0.1/lnd"],
];

const chapters = {
  no_invoices: unknownInvoice,
  no_payments: unknownPayment,
  network: openChannels,
  replays,
  amp_lookups: ampLookups,
  unknown_invoice: unknownInvoice,
  gaps,
  invoice_pages: invoicePages,
  repeats,
  unknown_payment: unknownPayment,
  payment_pages: paymentPages,
  hops,
  later_indexes: laterIndexes,
  invalid_part: invalidPart,
  catching_up: catchingUp,
};

/** The same calls on both of lnd's stores for invoices and payments. */
export const storeStories = {
  "key-value": defineStory<Shared>({ flags, chapters }),
  "native-sql": defineStory<Shared>({
    flags: [...flags, "--db.use-native-sql"],
    chapters,
  }),
};

/** Needs a real network that restarts alice with native SQL, because ours keeps every index. */
export const migrationStory = defineStory<Shared>({
  flags,
  chapters: { network: openChannels, catching_up: (s, v) => catchingUp(s, v, true) },
});

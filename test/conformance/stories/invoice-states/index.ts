import { defineStory } from "../play-story.ts";
import { alice, bob } from "../values.ts";
import { collected, network, stoppedPayer } from "./off-chain.ts";
import { claimedAfterCloseBy, csvDelay, dustLost, timedOut } from "./on-chain.ts";
import type { Shared } from "./shared.ts";

const flags = ["--accept-keysend", "--accept-amp", `--bitcoin.defaultremotedelay=${csvDelay}`];

const chapters = {
  network,
  collected,
  stopped_payer: stoppedPayer,
  dust_lost: dustLost,
  payee_closes: claimedAfterCloseBy(bob),
  payer_closes: claimedAfterCloseBy(alice),
  timed_out: timedOut,
};

/** The life cycle of an invoice, from the release of its preimage to each way in which it can end. */
export const invoiceStories = {
  "invoice-states": defineStory<Shared>({ flags, chapters }),
  // This one needs lnd 0.22.
  "pending-settle": defineStory<Shared>({
    flags: [
      ...[...flags, "--invoices.usestatuspendingsettle", "--gc-canceled-invoices-on-startup"],
      ...["--db.backend=postgres", "--db.postgres.dsn=postgres://127.0.0.1/lnd"],
      "--db.use-native-sql",
    ],
    chapters,
  }),
};

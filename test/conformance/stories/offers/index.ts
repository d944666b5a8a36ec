import type { Line } from "../chain/line-network.ts";
import { defineStory } from "../play-story.ts";
import { blindedOffers, ownOffers } from "./creating.ts";
import { decoding } from "./decoding.ts";

/** The RPCs for BOLT 12 offers. It pays none, because real lnd cannot. */
export const offersStory = defineStory<Line>({
  flags: [
    ...["--db.backend=postgres", "--db.postgres.dsn=postgres://127.0.0.1/lnd"],
    ...["--db.use-native-sql", "--protocol.bolt12-offers"],
  ],
  chapters: { decoding, own_offers: ownOffers, blinded_offers: blindedOffers },
});

import type { Command } from "../core/command.ts";
import { booleanFlag, integerFlag, listFlag, stringFlag } from "../core/flag.ts";

const shared = { category: "Offers", needsMacaroon: true };
const byHash = {
  argsUsage: "offer_hash",
  flags: [stringFlag("offer_hash", "the offer's hash in hex")],
};

/** Commands for BOLT 12 offers. */
export const offerCommands: readonly Command[] = [
  {
    ...shared,
    name: "createoffer",
    usage: "Creates an offer, which can be paid many times.",
    description: ["The node needs --protocol.bolt12-offers and --db.use-native-sql."],
    flags: [
      stringFlag("description", "what the payment is for; required with an amount"),
      integerFlag("unsigned", "amt_msat", "the price of one item; without it, the payer chooses"),
      { names: ["expiry"], kind: "duration", usage: "how long the offer lasts, such as 1h" },
      integerFlag("unsigned", "absolute_expiry", "when the offer expires, in Unix seconds"),
      integerFlag(
        "unsigned",
        "quantity_max",
        "how many items one payment may buy; 0 for any number",
      ),
      booleanFlag("public_node_id", "name the node, instead of hiding it behind blinded paths"),
      integerFlag("unsigned", "min_real_blinded_hops", "the fewest real hops in a path"),
      integerFlag("unsigned", "num_blinded_hops", "the length of each path, with dummy hops"),
      integerFlag("unsigned", "max_blinded_paths", "the maximum number of paths"),
      listFlag("blinded_path_omit_node", "the public key of a node to avoid; repeatable"),
    ],
    load: async () => (await import("../handlers/offers.ts")).runCreateOffer,
  },
  {
    ...shared,
    name: "decodeoffer",
    usage: "Decodes an offer.",
    argsUsage: "offer_string",
    flags: [stringFlag("offer_string", "the offer, which starts with lno1")],
    load: async () => (await import("../handlers/offers.ts")).runDecodeOffer,
  },
  {
    ...shared,
    name: "listoffers",
    usage: "Lists the node's offers, oldest first.",
    flags: [
      integerFlag("unsigned", "index_offset", "the index to start from, exclusive"),
      integerFlag(
        "unsigned",
        "max_offers",
        "the maximum number of entries to list; 100 by default",
      ),
    ],
    load: async () => (await import("../handlers/offers.ts")).runListOffers,
  },
  {
    ...shared,
    ...byHash,
    name: "disableoffer",
    usage: "Stops accepting payments to an offer.",
    load: async () => (await import("../handlers/offers.ts")).runDisableOffer,
  },
  {
    ...shared,
    ...byHash,
    name: "enableoffer",
    usage: "Accepts payments to a disabled offer again.",
    load: async () => (await import("../handlers/offers.ts")).runEnableOffer,
  },
];

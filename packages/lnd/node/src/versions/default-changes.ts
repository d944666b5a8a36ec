import { simulated } from "./version-change.ts";

/** Changes that only give flags other defaults. */
export const defaultChanges = {
  restrictedSlots: simulated("0.19.1", "", { oldDefaults: { "num-restricted-slots": "30" } }),
  gossipRate: simulated("0.19.3", "", {
    oldDefaults: { "gossip.msg-rate-bytes": "102400", "gossip.msg-burst-bytes": "204800" },
  }),
  neutrinoAgent: simulated("0.21", "", {
    oldDefaults: { "neutrino.useragentversion": "0.12.0-beta" },
  }),
} as const;

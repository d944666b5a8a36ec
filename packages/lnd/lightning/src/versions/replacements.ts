import type { MethodDefinition } from "@leaderlab/proto";
import { chainKit, router } from "@leaderlab/proto/lnd";

const { SendPaymentV2, SendToRouteV2, TrackPaymentV2 } = router.methods;

/** The replacement for each deprecated or removed method, by method name. */
export const methodReplacements: {
  readonly [name: string]: Pick<MethodDefinition, "path" | "bindings">;
} = {
  SendPayment: SendPaymentV2,
  SendPaymentSync: SendPaymentV2,
  SendToRoute: SendToRouteV2,
  SendToRouteSync: SendToRouteV2,
  TrackPayment: TrackPaymentV2,
  GetBlockHash: chainKit.methods.GetBlockHash,
};

/** The replacement for each deprecated or removed request field, by field name. */
export const fieldReplacements: { readonly [name: string]: string } = {
  amt_to_forward: "amt_to_forward_msat",
  dest_string: "dest",
  fee: "fee_msat",
  force: "immediate",
  half_life_seconds: "apriori.half_life_seconds",
  hop_probability: "apriori.hop_probability",
  ignored_edges: "ignored_pairs",
  key_loc: "key_desc.key_loc",
  node_pubkey_string: "node_pubkey",
  outgoing_chan_id: "outgoing_chan_ids",
  payment_hash_string: "payment_hash",
  r_hash_str: "r_hash",
  sat_per_byte: "sat_per_vbyte",
  total_amt: "total_amt_msat",
  total_fees: "total_fees_msat",
  weight: "apriori.weight",
};

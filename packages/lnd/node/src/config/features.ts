/** A feature as lnd describes it in responses. */
interface FeatureName {
  readonly name: string;
  readonly is_required: boolean;
  readonly is_known: boolean;
}

/** Feature names, keyed by the even (required) bit of each pair. Mirrors: lnd lnwire.Features. */
const names: { readonly [evenBit: number]: string } = {
  0: "data-loss-protect",
  4: "upfront-shutdown-script",
  6: "gossip-queries",
  8: "tlv-onion",
  10: "ext-gossip-queries",
  12: "static-remote-key",
  14: "payment-addr",
  16: "multi-path-payments",
  18: "wumbo-channels",
  20: "anchor-commitments",
  22: "anchors-zero-fee-htlc-tx",
  24: "route-blinding",
  26: "shutdown-any-segwit",
  30: "amp",
  34: "quiescence",
  38: "onion-messages",
  44: "explicit-commitment-type",
  46: "scid-alias",
  48: "payment-metadata",
  50: "zero-conf",
  54: "keysend",
  60: "rbf-coop-close",
  80: "simple-taproot-chans",
  160: "rbf-coop-close-x",
  180: "simple-taproot-chans-x",
  260: "accountable-x",
  262: "bolt-11-blinded-paths",
  2022: "script-enforced-lease",
  2026: "taproot-overlay-chans",
};

/** Converts feature bits to the map in lnd's responses. */
export function describeFeatures(bits: readonly number[]): { readonly [bit: string]: FeatureName } {
  return Object.fromEntries(
    bits.map((bit) => {
      const name = names[bit & ~1];
      return [
        bit,
        { name: name ?? "unknown", is_required: bit % 2 === 0, is_known: name !== undefined },
      ];
    }),
  );
}

/**
 * Returns the features in the init message. Keysend, accountability and custom bits appear only in
 * the graph.
 */
export function peerFeatures(announced: readonly number[]): readonly number[] {
  return announced.filter((bit) => bit !== 55 && bit !== 261 && (bit & ~1) in names);
}

/** The feature bits of a regular invoice. */
export const invoiceFeatures = [8, 14, 17, 25] as const;
/** The feature bits of an AMP invoice, which can be paid several times. */
export const ampInvoiceFeatures = [8, 14, 30] as const;
/** The feature bits of an invoice with blinded paths, which has no payment address. */
export const blindedInvoiceFeatures = [8, 15, 17, 24, 262] as const;

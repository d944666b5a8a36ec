import type { Network } from "@leaderlab/lnd-node";

/** The prefixes of a network's addresses and payment requests. */
export interface NetworkParams {
  readonly name: Network;
  /** For segwit addresses: `bcrt1…`. */
  readonly segwitPrefix: string;
  /** For payment requests, after `ln`. */
  readonly requestPrefix: string;
  /** The first byte of a P2PKH address, and of a P2SH address. */
  readonly publicKeyHashVersion: number;
  readonly scriptHashVersion: number;
}

/** Mirrors: btcd chaincfg. */
const testVersions = { publicKeyHashVersion: 0x6f, scriptHashVersion: 0xc4 } as const;

const params: { readonly [N in Network]: Omit<NetworkParams, "name"> } = {
  mainnet: {
    segwitPrefix: "bc",
    requestPrefix: "bc",
    publicKeyHashVersion: 0x00,
    scriptHashVersion: 0x05,
  },
  testnet: { segwitPrefix: "tb", requestPrefix: "tb", ...testVersions },
  testnet4: { segwitPrefix: "tb", requestPrefix: "tb", ...testVersions },
  simnet: {
    segwitPrefix: "sb",
    requestPrefix: "sb",
    publicKeyHashVersion: 0x3f,
    scriptHashVersion: 0x7b,
  },
  regtest: { segwitPrefix: "bcrt", requestPrefix: "bcrt", ...testVersions },
  signet: { segwitPrefix: "tb", requestPrefix: "tbs", ...testVersions },
};

/** A network's parameters. */
export function networkParams(name: Network): NetworkParams {
  return { name, ...params[name] };
}

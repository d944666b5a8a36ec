import type { Network } from "@leaderlab/lnd-node";

/** The prefixes of a network's addresses and payment requests. */
export interface NetworkParams {
  readonly name: Network;
  /** The prefix of segwit addresses, such as `bcrt`. */
  readonly segwitPrefix: string;
  /** The prefix of payment requests after `ln`, such as `bcrt`. */
  readonly requestPrefix: string;
  /** The version byte of P2PKH addresses. */
  readonly publicKeyHashVersion: number;
  readonly scriptHashVersion: number;
}

/** The address version bytes that the test networks share. Mirrors: btcd chaincfg. */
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

/** Returns a network's parameters. */
export function networkParams(name: Network): NetworkParams {
  return { name, ...params[name] };
}

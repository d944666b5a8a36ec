import { LndError, toOlderWalletError } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import { lightning, signer, walletKit } from "@leaderlab/proto/lnd";
import { keyFamilyCount } from "../onchain/addresses.ts";
import { type FeeRequest, maxSatPerKw, readExplicitRate } from "../onchain/read-spending.ts";
import { type BehaviourChange, change } from "./behaviour-change.ts";

const [ln, kit] = [lightning.methods, walletKit.methods];

/** The methods that can fail with an error of the wallet. */
const walletMethods = [
  ...Object.values(kit),
  ...[ln.NewAddress, ln.WalletBalance, ln.EstimateFee, ln.SendCoins, ln.SendMany],
  ...[
    ln.OpenChannel,
    ln.OpenChannelSync,
    ln.BatchOpenChannel,
    ln.FundingStateStep,
    ln.CloseChannel,
  ],
] as readonly MethodDefinition[];

interface ByteRates {
  readonly sat_per_byte: string | number;
  readonly sat_per_vbyte: string;
}

/** Older releases take `sat_per_byte` for `sat_per_vbyte`, and reject a request that has both. */
function acceptSatPerByte(conflict: "twoByteRates" | "twoBumpRates" = "twoByteRates") {
  return {
    applies: ({ sat_per_byte }: ByteRates) => Number(sat_per_byte) !== 0,
    request<T extends ByteRates>(request: T): T {
      if (request.sat_per_vbyte !== "0") throw new LndError(conflict);
      return { ...request, sat_per_byte: "0", sat_per_vbyte: String(request.sat_per_byte) };
    },
  };
}

const exceedsMaxRate = (request: FeeRequest) => readExplicitRate(request) > maxSatPerKw;

function rejectSpendConfs(confirmations: number): void {
  if (confirmations !== 0) throw new LndError("spendConfsRemoved");
}

const isCustomFamily = (locator: { readonly key_family: number } | null | undefined) =>
  (locator?.key_family ?? 0) >= keyFamilyCount;

/** The conditions and hooks of the version table's rows about the on-chain wallet and its keys. */
export const walletChanges: readonly BehaviourChange[] = [
  ...walletMethods.map((method) => change("newWallet", method, { error: toOlderWalletError })),
  change("satPerByte", ln.SendCoins, acceptSatPerByte()),
  change("satPerByte", ln.SendMany, acceptSatPerByte()),
  change("satPerByte", ln.OpenChannel, acceptSatPerByte()),
  change("satPerByte", ln.OpenChannelSync, acceptSatPerByte()),
  change("satPerByte", ln.CloseChannel, acceptSatPerByte()),
  change("satPerByte", kit.BumpFee, acceptSatPerByte("twoBumpRates")),
  change("maxFeeRate", ln.SendCoins, {
    applies: (request) => !request.send_all && exceedsMaxRate(request),
  }),
  change("maxFeeRate", ln.SendMany, { applies: exceedsMaxRate }),
  change("maxFeeRate", ln.BatchOpenChannel, { applies: exceedsMaxRate }),
  change("maxFeeRate", kit.SendOutputs, { applies: exceedsMaxRate }),
  change("maxFeeRate", kit.FundPsbt, {
    applies: (request) => request.coin_select === undefined && exceedsMaxRate(request),
  }),
  change("maxFeeRatio", kit.FundPsbt, { applies: ({ max_fee_ratio }) => max_fee_ratio > 1 }),
  change("leasesWithoutExpiry", kit.LeaseOutput, {
    rejectRemoved: (request) => rejectSpendConfs(request.release_after_spend_confs),
  }),
  change("leasesWithoutExpiry", kit.FundPsbt, {
    rejectRemoved: (request) => rejectSpendConfs(request.input_release_after_spend_confs),
  }),
  change("oldestUnusedAddress", ln.NewAddress, {
    applies: ({ type }) => String(type).startsWith("UNUSED_"),
  }),
  change("customKeyFamilies", signer.methods.SignMessage, {
    applies: ({ key_loc }) => isCustomFamily(key_loc),
  }),
  change("customKeyFamilies", signer.methods.DeriveSharedKey, {
    applies: ({ key_loc, key_desc }) => isCustomFamily(key_loc ?? key_desc?.key_loc),
  }),
];

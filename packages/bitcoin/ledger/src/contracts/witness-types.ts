import type { CommitmentType } from "../channels/channel-terms.ts";

/**
 * For each way to spend a commitment output: lnd's witness type and its worst-case size in bytes,
 * with anchors and with taproot. Mirrors: lnd input/witnessgen.go.
 */
const spends = {
  toLocal: ["COMMITMENT_TIME_LOCK", 156, "TAPROOT_LOCAL_COMMIT_SPEND", 175],
  toRemote: ["COMMITMENT_TO_REMOTE_CONFIRMED", 113, "TAPROOT_REMOTE_COMMIT_SPEND", 139],
  anchor: ["COMMITMENT_ANCHOR", 116, "TAPROOT_ANCHOR_SWEEP_SPEND", 67],
  remoteTimeout: ["HTLC_OFFERED_REMOTE_TIMEOUT", 217, "TAPROOT_HTLC_OFFERED_REMOTE_TIMEOUT", 178],
  remoteSuccess: ["HTLC_ACCEPTED_REMOTE_SUCCESS", 242, "TAPROOT_HTLC_ACCEPTED_REMOTE_SUCCESS", 231],
  localTimeout: [
    "HTLC_OFFERED_TIMEOUT_SECOND_LEVEL_INPUT_CONFIRMED",
    288,
    "TAPROOT_HTLC_LOCAL_OFFERED_TIMEOUT",
    268,
  ],
  localSuccess: [
    "HTLC_ACCEPTED_SUCCESS_SECOND_LEVEL_INPUT_CONFIRMED",
    327,
    "TAPROOT_HTLC_ACCEPTED_LOCAL_SUCCESS",
    328,
  ],
  afterTimeout: [
    "HTLC_OFFERED_TIMEOUT_SECOND_LEVEL",
    156,
    "TAPROOT_HTLC_OFFERED_TIMEOUT_SECOND_LEVEL",
    143,
  ],
  afterSuccess: [
    "HTLC_ACCEPTED_SUCCESS_SECOND_LEVEL",
    156,
    "TAPROOT_HTLC_ACCEPTED_SUCCESS_SECOND_LEVEL",
    143,
  ],
} as const;

/** A way to spend an output of a commitment or of a second-level transaction. */
export type SpendPath = keyof typeof spends;

/** The paths whose script is the same in the staging and the final version of taproot channels. */
const unchangedPaths: readonly SpendPath[] = ["anchor", "localTimeout", "localSuccess"];

/** Returns lnd's name for a witness, and its worst-case size in bytes. */
export function describeWitness(
  commitment: CommitmentType,
  path: SpendPath,
): { readonly witnessType: string; readonly witnessSize: number } {
  const [type, size, taprootType, taprootSize] = spends[path];
  if (commitment === "LEGACY" && path === "toRemote") {
    return { witnessType: "COMMITMENT_NO_DELAY", witnessSize: 109 };
  }
  if (commitment === "STATIC_REMOTE_KEY" && path === "toRemote") {
    return { witnessType: "COMMITMENT_NO_DELAY_TWEAKLESS", witnessSize: 109 };
  }
  if (!commitment.endsWith("TAPROOT")) return { witnessType: type, witnessSize: size };
  return commitment === "TAPROOT" && !unchangedPaths.includes(path)
    ? { witnessType: `${taprootType}_FINAL`, witnessSize: taprootSize - 1 }
    : { witnessType: taprootType, witnessSize: taprootSize };
}

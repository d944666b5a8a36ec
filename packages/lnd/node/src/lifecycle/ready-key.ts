import { isRemoteBackend, type LndConfig } from "../config/lnd-config.ts";
import type { LndRelease } from "../config/lnd-release.ts";
import { hasChange } from "../versions/version-changes.ts";
import type { ReadyKeyRules } from "../wallet/wallet.ts";

const dropsKey = (release: LndRelease) => hasChange(release, "readyKeyDropped");

/**
 * Returns whether a release before 0.22 opens a wallet without the ready key, unlike lnd. It does once
 * none of its cluster's leaders runs 0.22, so that a user can choose any version for an existing lab.
 */
export function ignoresReadyKey(
  release: LndRelease,
  leaderReleases: readonly LndRelease[] | undefined,
): boolean {
  return !dropsKey(release) && leaderReleases?.some(dropsKey) === false;
}

/** Returns how a node treats the ready key. Mirrors: lnd 0.21 btcwallet.externalWalletExists. */
export function getReadyKeyRules(
  { release, db, isDatabaseShared }: LndConfig,
  listLeaderReleases: (() => readonly LndRelease[]) | undefined,
): ReadyKeyRules {
  // A lab's shared local database stands for a remote one.
  const isRemote = isRemoteBackend(db.backend) || isDatabaseShared === true;
  const looksForKey = isRemote && !dropsKey(release);
  return {
    isOmitted: dropsKey(release),
    isRequired: () => looksForKey && !ignoresReadyKey(release, listLeaderReleases?.()),
  };
}

import { readConfSettings } from "@leaderlab/lnd-node/leader-settings";
import {
  hasChange,
  type LndRelease,
  lndReleases,
  versionChanges,
} from "@leaderlab/lnd-node/release";

/**
 * Names the nearest release that accepts an lnd.conf which this one rejects, in a clause without a
 * full stop. Returns undefined if this release accepts the file, or if none does.
 */
export function explainRejectedConf(text: string, release: LndRelease): string | undefined {
  if (accepts(text, release)) return undefined;
  const index = lndReleases.indexOf(release);
  const other = [...lndReleases.slice(index + 1), ...lndReleases.slice(0, index).toReversed()]
    // Other releases stop reading at an unknown section, so they would accept a typo.
    .filter((candidate) => hasChange(candidate, "unknownSection"))
    .find((candidate) => accepts(text, candidate));
  return other && `lnd ${release.version} rejects this file, but ${other.version} accepts it`;
}

function accepts(text: string, release: LndRelease): boolean {
  try {
    readConfSettings({ path: "lnd.conf", text }, release);
    return true;
  } catch {
    return false;
  }
}

/** Warns that a release cannot take the recommended settings. Returns undefined if it can. */
export function explainMissingLeaderCheck(release: LndRelease): string | undefined {
  if (hasChange(release, "leaderCheck")) return undefined;
  return `lnd ${release.version} has no leader check, and refuses its options. Upgrade to ${versionChanges.leaderCheck.since[0]} or later before you set them.`;
}

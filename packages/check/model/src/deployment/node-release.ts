import {
  getRelease,
  type LndRelease,
  lndReleases,
  parseLndRelease,
} from "@leaderlab/lnd-node/release";
import { formatImageVersion, type ImageVersion } from "./lnd-image.ts";

/** What `check` knows about a node's release of lnd. Both fields are undefined if nothing names one. */
export interface NodeRelease {
  /** The version in its image's tag, or else the one that the user has named. */
  readonly version?: ImageVersion | undefined;
  /** The release by which it is judged. If there is none, it is simulated as the latest. */
  readonly release?: LndRelease | undefined;
}

/** A node without a version may run this release or the latest, so it is judged by both. */
export const previousRelease = getRelease("0.21");

/** The oldest minor version that leaderlab simulates. */
const oldestMinor = Math.min(...lndReleases.map(({ minor }) => minor));

/** The releases to which a finding applies, if it holds for only one of the previous and the latest. */
export type AffectedReleases = "before 0.22" | "since 0.22";

/** Chooses a node's release. The user's `lndVersion` applies unless the image names a known one. */
export function selectRelease(
  version: ImageVersion | undefined,
  lndVersion: string | undefined,
): NodeRelease {
  const release =
    (version && parseLndRelease(formatImageVersion(version))) ?? parseLndRelease(lndVersion ?? "");
  if (version === undefined)
    return { version: release && { minor: release.minor, patch: release.patch }, release };
  // A version from before the list is judged by the oldest series in it.
  const oldest = version.minor < oldestMinor ? getRelease(`0.${oldestMinor}`) : undefined;
  return { version, release: release ?? oldest };
}

/** Returns whether a node has a version that is not judged, such as a newer one or a release candidate. */
export function hasUnknownRelease({ version, release }: NodeRelease = {}): boolean {
  return version !== undefined && release === undefined;
}

import { type LndRelease, lndReleases } from "@leaderlab/proto/lnd-history";

export { classifyTables } from "../versions/classify-tables.ts";
export { describeRollback } from "../versions/database-changes.ts";
export { isSince, type VersionChange } from "../versions/version-change.ts";
export { hasChange, versionChanges } from "../versions/version-changes.ts";
export { type LndRelease, lndReleases };

/** The newest release. The handlers are written for it, and nodes simulate it by default. */
export const latestRelease = lndReleases.at(-1) as LndRelease;

/** The environment variable that sets the default of `--sim.version`. */
export const versionVariable = "LEADERLAB_LND_VERSION";

/** The valid versions, for help and error messages. */
export const versionChoices = `a release from ${lndReleases[0]?.version} to ${latestRelease.version}`;

/**
 * Parses `0.19.1`, `v0.19.1-beta`, or `0.19`, which means the latest patch. Returns undefined unless
 * lnd has tagged that release.
 */
export function parseLndRelease(text: string): LndRelease | undefined {
  const [, series, patch] = /^v?(0\.\d+)(?:\.(\d+)(?:-beta)?)?$/.exec(text) ?? [];
  return lndReleases.findLast(
    (release) => release.version === `${series}.${patch ?? release.patch}`,
  );
}

/**
 * Returns the newest release that is not newer than a real program's version, which may be one that
 * leaderlab does not know. Returns undefined if the version is older than all of them.
 */
export function findClosestRelease(version: string): LndRelease | undefined {
  const [major = 0, minor = 0, patch = 0] = version.match(/\d+/g)?.map(Number) ?? [];
  return lndReleases.findLast(
    (release) => (major || minor - release.minor || patch - release.patch) >= 0,
  );
}

/** The environment variable that names a folder with real lnd and btcd, on which labs then run. */
export const realVariable = "LEADERLAB_REAL";

/** Returns the release for a version literal. Throws if there is none, so use `parseLndRelease` for user input. */
export function getRelease(version: string): LndRelease {
  const release = parseLndRelease(version);
  if (release === undefined) throw new RangeError(`lnd has no release ${version}`);
  return release;
}

/**
 * Rewrites a version or a flag that leaderlab 1.0.0 stored for lnd's `master`, whose next release
 * was 0.22.0. Returns any other text unchanged.
 */
export function replaceMaster(text: string): string {
  return text
    .replace(/(?<=^|^(?:--)?sim\.version=)(?:master|v?0\.21\.99(?:-beta)?)$/, "0.22.0")
    .replace(/(?<=^(?:--)?(?:remotesigner|watchonlynode)\.)experimental/, "");
}

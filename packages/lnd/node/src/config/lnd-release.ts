import { recommendedReleases } from "@leaderlab/lnd-timing";
import { lndReleases, lndVersions } from "@leaderlab/proto/lnd-history";
import { lndBuild } from "./lnd-version.ts";

export { classifyTables } from "../versions/classify-tables.ts";
export { describeRollback } from "../versions/database-changes.ts";
export { isSince, type VersionChange } from "../versions/version-change.ts";
export { hasChange, versionChanges } from "../versions/version-changes.ts";

/** The lnd release that a node simulates. */
export interface LndRelease {
  /** The API version, such as `0.19` or `master`. */
  readonly api: string;
  /** The minor version that the node reports: 19 for 0.19.3-beta. */
  readonly minor: number;
  readonly patch: number;
}

/** lnd's development branch, for which the handlers are written. */
export const masterRelease: LndRelease = {
  api: "master",
  minor: lndBuild.app_minor,
  patch: lndBuild.app_patch,
};

/** The version that a node simulates by default: the release that we recommend to deploy. */
export const defaultLndVersion: string = recommendedReleases.lnd;

/** The environment variable that sets the default of `--sim.version`. */
export const versionVariable = "LEADERLAB_LND_VERSION";

/** The valid versions, for help and error messages. */
export const versionChoices = `${lndVersions[0]} to ${lndVersions.at(-2)}, or master`;

/**
 * Parses `0.19`, `0.19.1`, `v0.19.1-beta` or `master`. Returns undefined for an unsupported
 * version.
 */
export function parseLndRelease(text: string): LndRelease | undefined {
  if (text === "master") return masterRelease;
  const [, minor, patch] = /^v?0\.(\d\d)(?:\.(\d\d?)(?:-beta)?)?$/.exec(text) ?? [];
  const api = `0.${minor}`;
  const referenceRelease = lndReleases[lndVersions.indexOf(api)];
  if (referenceRelease === undefined) return undefined;
  const release = {
    api,
    minor: Number(minor),
    patch: Number(patch ?? referenceRelease.split(".")[2]),
  };
  return describeBuild(release).version === lndBuild.version ? masterRelease : release;
}

/** Formats a release as `0.18.2` or `master`. */
export function formatRelease({ api, patch }: LndRelease): string {
  return api === "master" ? api : `${api}.${patch}`;
}

/** Returns the GetVersion response. A release reports its tag as its commit. */
export function describeBuild({ api, minor, patch }: LndRelease) {
  const version = `0.${minor}.${patch}-beta`;
  const commit = api === "master" ? "" : `v${version}`;
  return { ...lndBuild, version, commit, app_minor: minor, app_patch: patch };
}

/** Returns the version string of `--version` and GetInfo. */
export function versionText(release: LndRelease): string {
  const { version, commit } = describeBuild(release);
  return `${version} commit=${commit}`;
}

import { lndReleases, lndVersions } from "@leaderlab/proto/lnd-history";
import { lndBuild } from "./lnd-version.ts";

/** The lnd that a node simulates. */
export interface LndRelease {
  /** Whose API it has: `0.19`, or `master`. */
  readonly api: string;
  /** What it reports: 19 and 3 for 0.19.3-beta. */
  readonly minor: number;
  readonly patch: number;
}

/** The default: lnd's development branch. */
export const masterRelease: LndRelease = {
  api: "master",
  minor: lndBuild.app_minor,
  patch: lndBuild.app_patch,
};

/** The environment variable with the default of `--sim.version`. */
export const versionVariable = "LEADERLAB_LND_VERSION";

/** The valid versions, for help and error messages. */
export const versionChoices = `${lndVersions[0]} to ${lndVersions.at(-2)}, or master`;

/** Parses `0.19`, `0.19.1`, `v0.19.1-beta` or `master`; undefined for a version that is not simulated. */
export function parseLndRelease(text: string): LndRelease | undefined {
  if (text === "master") return masterRelease;
  const [, minor, patch] = /^v?0\.(\d\d)(?:\.(\d\d?)(?:-beta)?)?$/.exec(text) ?? [];
  const api = `0.${minor}`;
  const known = lndReleases[lndVersions.indexOf(api)];
  if (known === undefined) return undefined;
  const release = { api, minor: Number(minor), patch: Number(patch ?? known.split(".")[2]) };
  return describeBuild(release).version === lndBuild.version ? masterRelease : release;
}

/** Whether one of `lndVersions` is older than another. */
export function isOlder(version: string, other: string): boolean {
  return lndVersions.indexOf(version) < lndVersions.indexOf(other);
}

/** GetVersion's response. A release's commit is its tag. */
export function describeBuild({ api, minor, patch }: LndRelease) {
  const version = `0.${minor}.${patch}-beta`;
  const commit = api === "master" ? "" : `v${version}`;
  return { ...lndBuild, version, commit, app_minor: minor, app_patch: patch };
}

/** The version in `--version` and GetInfo. */
export function versionText(release: LndRelease): string {
  const { version, commit } = describeBuild(release);
  return `${version} commit=${commit}`;
}

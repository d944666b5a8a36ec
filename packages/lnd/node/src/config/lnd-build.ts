import type * as lnd from "@leaderlab/proto/lnd";
import type { LndRelease } from "./lnd-release.ts";

/** Clients use the build tags to detect subservers. The first tag shows that this is not a real lnd. */
const buildTags = [
  "leaderlab",
  "kvdb_etcd",
  "autopilotrpc",
  "chainrpc",
  "invoicesrpc",
  "neutrinorpc",
  "peersrpc",
  "routerrpc",
  "signrpc",
  "walletrpc",
  "watchtowerrpc",
  "wtclientrpc",
];

/** Returns the GetVersion response. A release reports its tag as its commit. */
export function describeBuild({ version, minor, patch }: LndRelease) {
  return {
    commit: `v${version}-beta`,
    version: `${version}-beta`,
    app_major: 0,
    app_minor: minor,
    app_patch: patch,
    app_pre_release: "beta",
    build_tags: buildTags,
  } satisfies lnd.VersionInput;
}

/** Returns the version string of `--version` and GetInfo. */
export function versionText(release: LndRelease): string {
  const { version, commit } = describeBuild(release);
  return `${version} commit=${commit}`;
}

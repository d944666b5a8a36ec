import type * as lnd from "@leaderlab/proto/lnd";

/**
 * The build info that GetVersion and lncli report. Clients use the build tags to detect subservers;
 * the first tag shows that this is not a real lnd.
 */
export const lndBuild = {
  commit: "",
  version: "0.21.99-beta",
  app_major: 0,
  app_minor: 21,
  app_patch: 99,
  app_pre_release: "beta",
  build_tags: [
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
  ],
} as const satisfies lnd.VersionInput;

/** The version string of `--version` and GetInfo. */
export const lndVersion = `${lndBuild.version} commit=${lndBuild.commit}`;

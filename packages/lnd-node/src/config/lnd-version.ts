import type * as lnd from "@leaderlab/proto/lnd";

/**
 * The simulated version of lnd, as reported by GetVersion and lncli, which have the same release. Its build tags list
 * the services, which clients rely on; the first tag reveals that this is not lnd. There is no commit.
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

/** The version in `--version` and GetInfo. */
export const lndVersion = `${lndBuild.version} commit=${lndBuild.commit}`;

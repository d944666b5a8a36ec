import type { LoneServer } from "./programs.ts";

/** Maps Go test patterns to the reason for skipping them. */
type Reasons = Readonly<Record<string, string>>;

/** One run of the suite against our etcd. */
export interface Round {
  /** What serves single-member clusters. */
  readonly lone: LoneServer;
  /** A Go pattern that selects the tests to run. */
  readonly tests: string;
  readonly leftOut: Reasons;
  /** Cluster configurations to skip in every test. */
  readonly kindsLeftOut: Reasons;
}

const noSecondVoter =
  "an etcd that was started alone refuses a second voter; the real one accepts it, and then waits for it with every write";

/** The suite uses both single-member and three-member clusters. */
export const rounds: readonly Round[] = [
  {
    lone: "alone",
    tests: ".",
    leftOut: {
      TestAuthMemberAdd: noSecondVoter,
      "TestMemberAdd/NotLearner///(No|Client)": noSecondVoter,
    },
    kindsLeftOut: {
      PeerAutoTLS: "members in one process use no TLS: it would be PeerTLS again",
    },
  },
  {
    lone: "among three",
    // The other tests already include three-member clusters.
    tests: "^Test(Alarm|Auth|DefragOnline|Role|Root)",
    leftOut: {},
    kindsLeftOut: {
      Peer: "the first round has tried these clusters of three",
      Client: "members in one process serve without TLS",
    },
  },
];

/** The tests that also run with client TLS. The others do not depend on the transport. */
export const withClientTls: ReadonlySet<string> = new Set([
  "TestKVPut",
  "TestLeaseGrantKeepAliveOnce",
  "TestMemberList",
  "TestStatus",
  "TestWatch",
]);

/**
 * Builds the `-test.skip` pattern. The cluster configuration is the last segment of a test's name,
 * at any depth from the second on.
 */
export function skipPattern({ leftOut, kindsLeftOut }: Round, hasClientTls: boolean): string {
  const kinds = [...Object.keys(kindsLeftOut), ...(hasClientTls ? [] : ["Client"])];
  // Go stops at the first pattern that matches a prefix of the name, so shorter patterns go first.
  const depths = kinds.length === 0 ? [] : ["/", "//", "///", "////"];
  return [...Object.keys(leftOut), ...depths.map((depth) => `${depth}(${kinds.join("|")})`)].join(
    "|",
  );
}

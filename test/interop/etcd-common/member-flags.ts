/** The parsed flags of one member's process. */
export interface MemberFlags {
  readonly name: string;
  /** The names of the initial cluster members. */
  readonly founders: readonly string[];
  /** Identifies the cluster, because all members are given the same value. */
  readonly initialCluster: string;
  readonly clientUrl: string;
  /** Undefined selects etcd's default. */
  readonly quotaBytes: number | undefined;
  readonly hasStrictReconfigCheck: boolean;
  /** `simple` or `jwt,…`. Undefined selects etcd's default. */
  readonly authToken: string | undefined;
}

/** Flags that do not apply to in-process members. */
const ignored: ReadonlySet<string> = new Set([
  "advertise-client-urls",
  "data-dir",
  "initial-advertise-peer-urls",
  "initial-cluster-state",
  "initial-cluster-token",
  "listen-peer-urls",
  "peer-auto-tls",
  "peer-cert-file",
  "peer-key-file",
  "peer-trusted-ca-file",
  "snapshot-count",
]);

/** Parses the flags that etcd's tests pass. Throws on an unsupported flag. */
export function readMemberFlags(flags: readonly string[]): MemberFlags {
  const given = new Map<string, string>();
  for (const [index, flag] of flags.entries()) {
    const [, name, value] = /^--([^=]+)(?:=(.*))?$/.exec(flag) ?? [];
    if (name === undefined || ignored.has(name)) continue;
    given.set(name, value ?? flags[index + 1] ?? "");
  }
  const take = (name: string): string | undefined => {
    const value = given.get(name);
    given.delete(name);
    return value;
  };
  const initialCluster = take("initial-cluster") ?? "";
  const quota = take("quota-backend-bytes");
  const read = {
    name: take("name") ?? "",
    founders: initialCluster.split(",").map((founder) => founder.split("=")[0] ?? ""),
    initialCluster,
    clientUrl: take("listen-client-urls") ?? "",
    quotaBytes: quota === undefined ? undefined : Number(quota),
    hasStrictReconfigCheck: take("strict-reconfig-check") !== "false",
    authToken: take("auth-token"),
  };
  if (given.size > 0) throw new Error(`not for members in one process: ${[...given.keys()]}`);
  return read;
}

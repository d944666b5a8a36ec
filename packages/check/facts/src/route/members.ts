import {
  type ConfEntry,
  cleanPath,
  type DeclaredNode,
  type DeployedProgram,
  type FileMount,
  findLastEntry,
  getOwner,
  type Infrastructure,
  type Position,
  type StartedReplica,
  type Uncertainty,
  unknownValue,
} from "@leaderlab/check-model";

/** One lnd instance of a cluster. Only the first replicas of a workload are listed, which is enough to compare them. */
export interface Member extends StartedReplica {
  readonly node: DeclaredNode;
  readonly program: DeployedProgram | undefined;
  /** The containers and hooks of its pod, including its own. */
  readonly pod: readonly DeployedProgram[];
}

/** Returns the host name of a node's replica. Compose counts from 1, and Kubernetes from 0. */
export function getReplicaName(node: DeclaredNode, ordinal: number): string {
  const { kind, name } = node.workload ?? { kind: "", name: node.subject };
  if ((node.nodes ?? 1) === 1 && kind !== "StatefulSet") return name;
  return `${name}-${kind === "service" ? ordinal + 1 : ordinal}`;
}

export function listMembers(
  nodes: readonly DeclaredNode[],
  infrastructure: Infrastructure | undefined,
): readonly Member[] {
  return nodes.flatMap((node) => {
    const { file } = node.launch?.position ?? {};
    const sameOwner = (infrastructure?.programs ?? []).filter(
      ({ owner, namespace }) => owner === getOwner(node) && namespace === node.launch?.scope,
    );
    // Several files may define the same workload for different environments.
    const inFile = sameOwner.filter(({ position }) => position.file === file);
    const pod = inFile.length > 0 ? inFile : sameOwner;
    const program = pod.find(({ subject }) => subject === node.subject);
    return (node.effective?.replicas ?? []).map((replica, ordinal) => {
      return { ...replica, name: getReplicaName(node, ordinal), node, program, pod };
    });
  });
}

/** Returns the option that takes effect on a member. */
export const getEntry = ({ entries }: Pick<Member, "entries">, name: string) =>
  findLastEntry(entries, name);

/** Returns an option's value. An empty value counts as not set. */
export const getValue = (member: Member, name: string) =>
  getEntry(member, name)?.value || undefined;

/** Returns an uncertainty if no member has an option, and an unread lnd.conf may set it. */
export function getMissingOptionUncertainty(
  member: Member,
  members: readonly Member[],
  name: string,
): Uncertainty | undefined {
  const mayBeSetElsewhere =
    member.unreadOptions !== "none" && members.every((item) => getEntry(item, name) === undefined);
  return mayBeSetElsewhere
    ? { unread: `set ${name} here, or check this together with the file that sets it` }
    : undefined;
}

/** Returns the position of the first of these options that a member has, or else of its election. */
export function locateOption(member: Member, ...names: readonly string[]): Position | undefined {
  const entries = [...names, "cluster.enable-leader-election"].map((name) =>
    getEntry(member, name),
  );
  return entries.find(Boolean)?.position ?? member.node.launch?.position;
}

/** Formats a value for a report. The placeholder `${?NAME}` becomes `$NAME`, and secrets become `***`. */
export function quoteValue(entry: ConfEntry | undefined, text = entry?.value ?? ""): string {
  return entry?.isSecret === true ? "***" : text.replace(/\$\{[?!]([^}]*)\}/g, "$$$1");
}

/** Explains why Kubernetes has no value for a variable in an option. Returns undefined if it may have one. */
export function explainUndefinedVariable(member: Member, option: string) {
  const value = getValue(member, option) ?? "";
  const [, reason] =
    [...(member.program?.missingKeys ?? [])].find(([name]) => value.includes(unknownValue(name))) ??
    [];
  if (reason !== undefined)
    return {
      message: `the container never starts, because ${option} comes from a key that does not exist: ${reason}`,
      advice: "Refer to a key that exists.",
    };
  const isVisible = member.unreadOptions !== "possible" && member.node.launch?.isPartial === false;
  const variable = isVisible ? /\$\([A-Z_]\w*\)/.exec(value)?.[0] : undefined;
  const advice = "Define that variable in the container's env, before any variable that uses it.";
  return variable === undefined
    ? undefined
    : { message: `nothing replaces ${variable} in ${option}`, advice };
}

/** Expands `~` and variables in a path, as lnd does. */
export function expandPath({ env }: Member, path: string): string {
  const expandVariable = (whole: string, name: string) =>
    env.get(name) ?? (name === "HOME" ? "/root" : whole);
  const withHome = path.replace(/^~(?=\/|$)/, env.get("HOME") ?? "/root");
  return cleanPath(withHome.replace(/\$\{?(\w+)\}?/g, expandVariable));
}

export function locateFile({ program }: Member, path: string): FileMount | undefined {
  return program?.locate(path);
}

/** Finds a member with the most common key, and one whose key differs from it. */
export function findOutlier(
  members: readonly Member[],
  getKey: (member: Member) => string | undefined,
): { readonly outlier: Member; readonly majority: Member } | undefined {
  const known = members.filter((member) => getKey(member) !== undefined);
  const countSameKey = (member: Member) =>
    known.filter((other) => getKey(other) === getKey(member)).length;
  const [majority] = known.toSorted((a, b) => countSameKey(b) - countSameKey(a));
  const outlier = majority && known.find((member) => getKey(member) !== getKey(majority));
  return outlier && majority && { outlier, majority };
}

/** Returns the first result that `check` gives for any member. */
export function findInMembers<Result>(
  members: readonly Member[],
  check: (member: Member) => Result | undefined,
): Result | undefined {
  for (const member of members) {
    const result = check(member);
    if (result !== undefined) return result;
  }
  return undefined;
}

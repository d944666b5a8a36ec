import {
  type ConfEntry,
  createEntry,
  type DeclaredNode,
  type EffectiveConfig,
  type ElectionStatus,
  enablesElection,
  findLastEntry,
  hasPlaceholder,
  hasUnknownOutput,
  type ImageVersion,
  isEnabled,
  isNodeOption,
  type LintSettings,
  type LndLaunch,
  listLoopbackPorts,
  maxClusterNodes,
  maxDsnLength,
  type Notice,
  parseImageVersion,
  type StartedReplica,
} from "@leaderlab/check-model";
import { selectRelease } from "@leaderlab/check-model/release";
import { leaderSettingFlags } from "@leaderlab/lnd-node";
import { summarizeGuard } from "./describe-watchdog.ts";
import {
  findMissingNetwork,
  findReleaseErrors,
  loadConfig,
  toVersionFlags,
} from "./find-config-errors.ts";
import { hasReaper } from "./has-reaper.ts";
import { resolveShutdown } from "./resolve-shutdown.ts";
import { type Replica, startReplica } from "./start-replica.ts";

const electionOptions: readonly string[] = [
  "cluster.enable-leader-election",
  ...leaderSettingFlags,
];
/** Simulating a failover takes time in proportion to the session TTL. */
const maxTtlSeconds = 3600;
const defaultRestPort = 8080;

/** The settings that decide a node's effective configuration. */
export interface ResolveSettings
  extends Pick<LintSettings, "asCluster" | "isSingleNode" | "lndVersion"> {
  /** For an lnd.conf, the version of the nodes that load it. */
  readonly inheritedVersion?: ImageVersion | undefined;
}

/**
 * Resolves a node's effective configuration from its arguments, environment, mounted files,
 * entrypoint and image, and passes it through lnd's own loader.
 */
export async function resolveNode(
  node: DeclaredNode,
  { asCluster, isSingleNode = false, lndVersion, inheritedVersion }: ResolveSettings,
): Promise<DeclaredNode> {
  const { launch } = node;
  if (launch === undefined) return node;
  const replica = await startReplica(node, launch, 0);
  const tagged = node.isFile === true ? inheritedVersion : parseImageVersion(launch.image);
  const nodeRelease = selectRelease(tagged, lndVersion);
  const versionFlags = toVersionFlags(nodeRelease.release);
  const configured = detectElection(
    replica,
    launch.looksStandalone === true || isSingleNode,
    node.nodes,
  );
  // `--as-cluster` checks a single node as if it were a cluster.
  const isForcedCluster = asCluster !== undefined && configured !== "yes" && node.isFile !== true;
  const election = isForcedCluster ? "yes" : configured;
  const nodes = isForcedCluster ? asCluster : (node.nodes ?? 1);
  const { replicas, unstarted } = await startReplicas(node, launch, replica, nodes);
  const [, second] = replicas;
  const configErrors = replicas
    .map((item) => findReleaseErrors({ ...item, position: launch.position }, nodeRelease))
    .find(({ length }) => length > 0);
  const entries = [
    ...(launch.hostname && !isForcedCluster ? [launch.hostname] : []),
    ...(election === "yes" && second ? markPerNodeValues(replica, second) : replica.entries),
    ...(isForcedCluster
      ? [createEntry("cluster.enable-leader-election", "true", launch.position)]
      : []),
  ];
  const guard = summarizeGuard(replicas.map(({ watchdog }) => watchdog));
  const { shutdown, unverified } =
    election === "yes"
      ? await resolveShutdown(launch, replica, guard.hasHandover)
      : { shutdown: { delayMs: 0 }, unverified: [] };
  const keyParts = isForcedCluster ? [node.subject] : listElectionKeyParts(entries);
  const unreadOptionSources = [
    ...(replicas.find((item) => item.unverified.length > 0)?.unverified ?? []),
    ...findUnknownValues(entries, nodes),
  ];
  const effective: EffectiveConfig = {
    election,
    electionKey: [launch.scope ?? "", ...keyParts].join(" "),
    ...nodeRelease,
    database: readDatabase(replica, node),
    restApi: readRestApi(replica, node),
    flags: [...versionFlags, ...toTimingFlags(entries, versionFlags)],
    guard,
    configErrors: configErrors ?? findMissingNetwork(replica, node, launch.position),
    loopbackPorts: findLoopbackPorts(replica),
    shutdown,
    hasReaper: await hasReaper(launch, replica.entrypoint),
    replicas: isForcedCluster ? [] : replicas.map((item) => toStartedReplica(item, node)),
    unreadOptionSources,
    electionDoubt: election === "yes" ? undefined : findElectionDoubt(replica, node),
    unverified: [
      ...unreadOptionSources,
      ...findExcessiveValues(entries),
      ...unstarted,
      ...unverified,
      ...(election === "yes" ? (launch.unmodelled ?? []) : []),
    ],
  };
  return { ...node, entries, nodes, effective, ...(isForcedCluster && { hasOwnHostname: true }) };
}

const listElectionKeyParts = (entries: readonly ConfEntry[]) =>
  ["cluster.etcd-election-prefix", "db.etcd.host", "db.etcd.namespace"].map(
    (name) => findLastEntry(entries, name)?.value ?? "",
  );

function toStartedReplica(replica: Replica, node: DeclaredNode): StartedReplica {
  const { subject, isFile, launch } = node;
  const { entries, env, unverified, isComplete, mayHaveHiddenConf, entrypoint } = replica;
  // A standalone lnd.conf may be completed by flags, and a systemd unit usually has an lnd.conf.
  const isContainer = isFile !== true && env.has("HOSTNAME");
  const areOptionsVisible = isContainer && unverified.length === 0 && entrypoint.args !== undefined;
  // If the flags even select the chain backend, there is probably no lnd.conf in a volume.
  const isSelfContained =
    isComplete ||
    (launch?.isPartial === false && findLastEntry(entries, "bitcoin.node") !== undefined);
  const unreadIfVisible = isSelfContained && !mayHaveHiddenConf ? "none" : "unlikely";
  return {
    name: env.get("HOSTNAME") ?? subject,
    entries,
    unreadOptions: areOptionsVisible ? unreadIfVisible : "possible",
    env,
    files: entrypoint.files,
    watchdog: replica.watchdog,
  };
}

/** Returns whether a boolean option is on. Returns undefined if an unread source may turn it on. */
function readSwitch(replica: Replica, node: DeclaredNode, name: string): boolean | undefined {
  const { entries, conf, unverified } = replica;
  const { unreadOptions } = toStartedReplica(replica, node);
  const hasAllOptions = unreadOptions === "none" || (conf !== undefined && unverified.length === 0);
  const value = findLastEntry(entries, name)?.value;
  const isKnown = value === undefined ? hasAllOptions : !hasPlaceholder(value);
  return isKnown ? isEnabled({ entries }, name) : undefined;
}

const readDatabase = (replica: Replica, node: DeclaredNode) => ({
  backend: findLastEntry(replica.entries, "db.backend")?.value,
  usesNativeSql: readSwitch(replica, node, "db.use-native-sql"),
});

function readRestApi(replica: Replica, node: DeclaredNode): EffectiveConfig["restApi"] {
  const noRestTls = readSwitch(replica, node, "no-rest-tls");
  if (noRestTls === undefined) return undefined;
  const ports = replica.entries
    .filter(({ name }) => name === "restlisten")
    .map(({ value }) => Number(/(?:^|:)(\d+)$/.exec(value)?.[1] ?? defaultRestPort));
  return { hasTls: !noRestTls, ports: ports.length > 0 ? ports : [defaultRestPort] };
}

function detectElection(
  { entries, conf, unverified, flags, watchdog }: Replica,
  looksStandalone: boolean,
  nodes = 1,
): ElectionStatus {
  // The watchdog only runs lnd with leader election, so an unread source must enable it.
  if (enablesElection(entries) || (watchdog && unverified.length > 0)) return "yes";
  if (hasPlaceholder(findLastEntry(entries, "cluster.enable-leader-election")?.value ?? ""))
    return "unknown";
  const hasFlags = nodes <= 1 && flags.some(({ entry }) => isNodeOption(entry));
  const areOptionsVisible = unverified.length === 0 && (conf !== undefined || hasFlags);
  return areOptionsVisible || (looksStandalone && nodes <= 1) ? "no" : "unknown";
}

function findElectionDoubt(replica: Replica, node: DeclaredNode): EffectiveConfig["electionDoubt"] {
  if (replica.hasUnfinishedConf) return "unfinished";
  return detectElection(replica, false, node.nodes) === "unknown" ? "unseen" : undefined;
}

function markPerNodeValues({ entries }: Replica, other: Replica): readonly ConfEntry[] {
  return entries.map((entry) => {
    const isShared = other.entries.some(
      ({ name, value }) => name === entry.name && value === entry.value,
    );
    // A program's output, and a systemd specifier such as `%H`, can differ between hosts.
    const mayVary = hasUnknownOutput(entry.value) || /%[Hlim]/.test(entry.value);
    return isShared && !mayVary ? entry : { ...entry, isPerNode: true };
  });
}

function findUnknownValues(entries: readonly ConfEntry[], nodes: number): readonly Notice[] {
  const id = findLastEntry(entries, "cluster.id");
  const unknown = [
    ...electionOptions
      .flatMap((name) => findLastEntry(entries, name) ?? [])
      .filter(({ value }) => hasPlaceholder(value)),
    ...(nodes > 1 && id && hasUnknownOutput(id.value) ? [id] : []),
  ];
  return unknown.map(({ name, position }) => ({
    message: `the value of ${name} is not in the checked files: check a copy that sets it`,
    position,
  }));
}

/** Starts the other replicas. The first two are representative, unless each may read a different file. */
async function startReplicas(node: DeclaredNode, launch: LndLaunch, first: Replica, nodes: number) {
  const readsFiles = node.isUnit === true || Object.keys(first.entrypoint.files).length > 0;
  const needed = readsFiles ? nodes : Math.min(nodes, 2);
  const replicas = [first];
  while (replicas.length < Math.min(needed, maxClusterNodes))
    replicas.push(await startReplica(node, launch, replicas.length));
  const message = `the options of the nodes after the first ${maxClusterNodes}: check a copy with fewer nodes`;
  const unstarted = needed > maxClusterNodes ? [{ message, position: launch.position }] : [];
  return { replicas, unstarted };
}

function findExcessiveValues(entries: readonly ConfEntry[]): readonly Notice[] {
  const ttl = findLastEntry(entries, "cluster.leader-session-ttl");
  const dsn = findLastEntry(entries, "db.postgres.dsn");
  const notices: Notice[] = [];
  if (ttl && Number(ttl.value) > maxTtlSeconds) {
    const message = `a session TTL above ${maxTtlSeconds} s is not simulated: lower it`;
    notices.push({ message, position: ttl.position });
  }
  if (dsn && dsn.value.length > maxDsnLength) {
    const message = `a DSN of more than ${maxDsnLength} characters is not read: shorten it`;
    notices.push({ message, position: dsn.position });
  }
  return notices;
}

/** Returns the election timings as flags. Invalid values are left out, since rules report them. */
function toTimingFlags(
  entries: readonly ConfEntry[],
  versionFlags: readonly string[],
): readonly string[] {
  return leaderSettingFlags.flatMap((name) => {
    const value = findLastEntry(entries, name)?.value;
    const flag = `--${name}=${value}`;
    // A very long TTL, or a leader check more than once a second, would make the simulation too
    // slow.
    const isTtlTooLong = name.endsWith("ttl") && Number(value) > maxTtlSeconds;
    const isIntervalTooShort =
      name.endsWith("interval") && /^(?:-|0|[\d.]+[mnuµ]s$)/.test(value ?? "");
    if (value === undefined || isTtlTooLong || isIntervalTooShort) return [];
    return loadConfig([...versionFlags, flag]) === undefined ? [flag] : [];
  });
}

function findLoopbackPorts({
  entries,
  isComplete,
  conf,
  entrypoint,
}: Replica): readonly number[] | undefined {
  if (!isComplete && conf === undefined && entrypoint.scripts.length === 0) return undefined;
  return listLoopbackPorts(
    (option) => entries.filter(({ name }) => name === option).map(({ value }) => value),
    isComplete && entries.length > 0,
  );
}

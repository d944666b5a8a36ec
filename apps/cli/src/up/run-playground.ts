import { rmSync } from "node:fs";
import { type Clock, createScaledClock } from "@leaderlab/clock";
import {
  awaitEvent,
  type Cluster,
  type EtcdEndpoint,
  MissingPackageError,
  networkOf,
  type Peer,
  startCluster,
  startPeer,
  type TimelineEvent,
  watchLedger,
  watchPayments,
} from "@leaderlab/cluster";
import { createRunFolder } from "@leaderlab/cluster/run-folder";
import { withDeadline } from "@leaderlab/election";
import {
  createChainNetwork,
  createFolderNetwork,
  createLightningNetwork,
  type LabNetwork,
  type LightningNetwork,
  parseLndConfig,
} from "@leaderlab/lnd-sim";
import { type Playground, startPlayground } from "@leaderlab/playground";
import { InputError } from "../command-line/usage-error.ts";
import { addFolderToError } from "../files/folder-error.ts";
import { checkTimelineFile, recordTimeline } from "../files/record-timeline.ts";
import { version } from "../process/version.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { renderEvent } from "../terminal/event-line.ts";
import { createStyle } from "../terminal/style.ts";
import { type ExitStatus, firstSignal, type Terminal } from "../terminal/terminal.ts";
import { renderBanner } from "./banner.ts";
import { checkEtcd } from "./check-etcd.ts";
import { explainListenError } from "./listen-error.ts";
import { buildNetworkPlan, openPlannedChannels } from "./network-plan.ts";
import { openPage } from "./open-page.ts";
import { listenToKeys } from "./playground-keys.ts";
import { defaultWebPort, type UpOptions } from "./up-options.ts";

const electionPrefix = "cluster-leader";
const startTimeoutMs = 30_000;
const noLeaderText =
  "no node became SERVER_ACTIVE, so no channel can be opened; start without channels to see why";

/** Runs the playground until the process receives a signal, then removes its temporary files. */
export async function runPlayground(options: UpOptions, terminal: Terminal): Promise<ExitStatus> {
  const stopped = firstSignal(terminal);
  const folder = createRunFolder();
  const removeFolder = () => rmSync(folder, { recursive: true, force: true });
  terminal.onExit(removeFolder);
  try {
    return await run(options, folder, stopped, terminal);
  } finally {
    removeFolder();
  }
}

async function run(
  options: UpOptions,
  folder: string,
  stopped: Promise<unknown>,
  terminal: Terminal,
): Promise<ExitStatus> {
  const printError = (problem: string) => terminal.err(`leaderlab up: ${escapeStrings(problem)}\n`);
  const { timelinePath } = options;
  const problem =
    (timelinePath === undefined ? undefined : checkTimelineFile(timelinePath)) ??
    (await checkEtcd(options.etcd, terminal.clock));
  if (problem !== undefined) {
    printError(problem);
    return { code: 1 };
  }
  let cluster: Cluster | undefined;
  let peers: readonly Peer[] = [];
  let playground: Playground | undefined;
  try {
    const started = await start(options, folder, terminal);
    ({ cluster, peers } = started);
    playground = await serve(started, options, terminal);
    if (timelinePath !== undefined) {
      const recording = { path: timelinePath, clock: terminal.clock, onProblem: printError };
      recordTimeline(cluster.timeline, recording);
    }
    printOutput({ ...started, playground }, options, terminal);
    if (terminal.keys !== undefined && !options.isJson) {
      const { keys, out } = terminal;
      const webUrl = options.hasWeb ? playground.url : undefined;
      terminal.onExit(listenToKeys(keys, { cluster, webUrl, openPage, out }));
    }
    await stopped;
    if (!options.isJson) terminal.out("\n  stopping …\n");
    return { code: 0 };
  } catch (error) {
    const text =
      error instanceof MissingPackageError ? error.message : explainListenError(error, options);
    if (text === undefined) throw addFolderToError(error, folder);
    printError(text);
    return { code: 1 };
  } finally {
    await playground?.stop();
    await Promise.all(peers.map((peer) => peer.stop()));
    await cluster?.stop();
  }
}

/** Serves the API and, unless `--no-web` is set, the page. */
async function serve(
  { cluster, network }: StartedCluster,
  { webPort, hasWeb: hasPage }: UpOptions,
  { clock }: Terminal,
): Promise<Playground> {
  const options = { cluster, network, clock, hasPage };
  try {
    return await startPlayground({ ...options, port: webPort ?? defaultWebPort });
  } catch (error) {
    const isInUse = (error as NodeJS.ErrnoException).code === "EADDRINUSE";
    // With --no-web and no explicit --port, fall back to a free port so that several playgrounds
    // can run at once.
    if (!isInUse || hasPage || webPort !== undefined) throw error;
    return startPlayground({ ...options, port: 0 });
  }
}

interface StartedCluster {
  readonly cluster: Cluster;
  readonly peers: readonly Peer[];
  /** The chain and its channels. Undefined if there are no peers. */
  readonly network: LabNetwork | undefined;
}

/**
 * Starts the cluster and its peers, and opens their channels. If anything fails, everything is
 * stopped.
 */
async function start(
  options: UpOptions,
  folder: string,
  terminal: Terminal,
): Promise<StartedCluster> {
  const { random } = terminal;
  const clock = createScaledClock(terminal.clock);
  const { nodes, rpcPort, restPort, lightningNetworkDir } = options;
  const etcd: readonly EtcdEndpoint[] = options.etcd;
  const plan = buildNetworkPlan(options.network);
  checkLndFlags(options.lndFlags, folder);
  const lightning: LightningNetwork =
    lightningNetworkDir === ""
      ? await (plan.peers.length > 0 ? createChainNetwork(clock) : createLightningNetwork())
      : createFolderNetwork(lightningNetworkDir, clock);
  const { ledger } = lightning;
  const clusterPromise = startCluster({
    clock,
    random,
    folder,
    nodes,
    sessionTtlSeconds: options.ttlSeconds,
    ...(etcd.length > 0 && { etcd }),
    etcdPort: options.etcdPort,
    etcdMembers: options.etcdMembers,
    rpcPort,
    restPort,
    namespace: options.namespace,
    ...(options.postgres !== undefined && { postgres: options.postgres }),
    electionPrefix,
    lndFlags: () => (ledger ? withExternalIp(options.lndFlags, 0) : options.lndFlags),
    ...(options.proxy && { proxy: options.proxy }),
    lightning,
  });
  const peers: Peer[] = [];
  const peerPromises = plan.peers.map(async (name, index) => {
    const peerPort = (first: number) => (first === 0 ? 0 : first + nodes + index);
    const ports = { rpcPort: peerPort(rpcPort), restPort: peerPort(restPort) };
    const flags = withExternalIp(options.lndFlags, index + 1);
    peers[index] = await startPeer({ name, clock, random, folder, lightning, flags, ...ports });
  });
  const outcomes = await Promise.allSettled([clusterPromise, ...peerPromises]);
  try {
    const failed = outcomes.find(({ status }) => status === "rejected");
    if (failed?.status === "rejected") throw failed.reason;
    const cluster = await clusterPromise;
    const network = ledger && networkOf(ledger, cluster, peers);
    void watchPayments(cluster.timeline, peers, () => !ledger?.channels.length);
    if (ledger !== undefined) await watchLedger(ledger, cluster, peers);
    // Wait for the wallet: channels need it, and scripts read the macaroon as soon as the banner is
    // printed.
    const hasLeader = network !== undefined && nodes > 0 && (await waitForLeader(cluster));
    if (network !== undefined && plan.channels.length > 0) {
      if (nodes > 0 && !hasLeader) throw new InputError(noLeaderText);
      await openPlannedChannels(network, plan);
    }
    if (network !== undefined && plan.mineEveryMs !== undefined) {
      mineEvery(plan.mineEveryMs, network, clock);
    }
    if (options.speed !== 1) cluster.time.setSpeed(options.speed);
    return { cluster, peers, network };
  } catch (error) {
    await Promise.all(peers.map((peer) => peer.stop()));
    await clusterPromise.then((cluster) => cluster.stop()).catch(() => {});
    throw error;
  }
}

/**
 * Waits for a node to reach SERVER_ACTIVE. Returns false on timeout, as when a flag holds the node
 * or another cluster leads.
 */
function waitForLeader({ clock, timeline, sessionTtlSeconds }: Cluster): Promise<boolean> {
  const isActive = (event: TimelineEvent) =>
    event.kind === "state" && event.state === "SERVER_ACTIVE";
  // On an external etcd, the keys of an earlier run may have to expire first.
  const limitMs = sessionTtlSeconds * 1000 + startTimeoutMs;
  return withDeadline(clock, limitMs, (signal) => awaitEvent(timeline, isActive, { signal })).then(
    () => true,
    () => false,
  );
}

function mineEvery(everyMs: number, network: LabNetwork, clock: Clock): void {
  clock.setTimer(everyMs, () => {
    network.mine();
    mineEvery(everyMs, network, clock);
  });
}

interface RunningPlayground extends StartedCluster {
  readonly playground: Playground;
}

/** Prints the startup banner and the events so far, then each new event. */
function printOutput(
  { cluster, peers, playground }: RunningPlayground,
  options: UpOptions,
  terminal: Terminal,
): void {
  const snapshot = cluster.snapshot();
  const readyInMs = terminal.clock.now() - terminal.startedMs;
  const apiUrl = playground.url;
  const webUrl = options.hasWeb ? apiUrl : undefined;
  if (options.isJson) {
    const times = { version, readyInMs: Math.round(readyInMs) };
    const peerDetails = peers.map(describePeer);
    const [peer] = peerDetails;
    const ready = {
      kind: "ready",
      ...times,
      webUrl,
      apiUrl,
      ...snapshot,
      peer,
      peers: peerDetails,
    };
    terminal.out(`${JSON.stringify(ready)}\n`);
    for (const event of cluster.timeline.events) terminal.out(`${JSON.stringify(event)}\n`);
    cluster.timeline.onEvent((event) => terminal.out(`${JSON.stringify(event)}\n`));
    return;
  }
  const style = createStyle(terminal.hasColor);
  const isEmbeddedEtcd = options.etcd.length === 0;
  const isEmbeddedPostgres = options.postgres?.dsn === undefined;
  const info = {
    version,
    readyInMs,
    snapshot,
    webUrl,
    apiUrl,
    peers,
    isEmbeddedEtcd,
    isEmbeddedPostgres,
    electionPrefix,
    hasKeys: terminal.keys !== undefined,
  };
  terminal.out(renderBanner(info, style));
  for (const event of cluster.timeline.events) terminal.out(renderEvent(event, style));
  cluster.timeline.onEvent((event) => {
    // An open page creates an invoice every second, which would flood the output.
    if (!event.kind.startsWith("invoice")) terminal.out(renderEvent(event, style));
  });
}

/** Returns a peer's connection details as JSON. */
function describePeer({ name, rpcAddress, restAddress, tlsCertPath, macaroonPath }: Peer) {
  return { name, rpcAddress, restAddress, tlsCertPath, macaroonPath };
}

/** Throws an InputError with lnd's own message if lnd would reject these flags. */
function checkLndFlags(flags: readonly string[], folder: string): void {
  if (flags.length === 0) return;
  const parsed = parseLndConfig([`--lnddir=${folder}`, "--bitcoin.regtest", ...flags]);
  if (parsed.outcome === "config") return;
  throw new InputError(`--lnd-flag: ${parsed.stderr.at(-1) ?? "lnd exits at once with it"}`);
}

/** Adds `--externalip` unless the user has set an address, because apps often need a node's URI. */
function withExternalIp(flags: readonly string[], index: number): readonly string[] {
  if (flags.some((flag) => flag.startsWith("--external"))) return flags;
  return [...flags, `--externalip=127.0.0.1:${9735 + index}`];
}

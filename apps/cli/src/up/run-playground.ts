import { rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { createScaledClock } from "@leaderlab/clock";
import {
  type Cluster,
  MissingPackageError,
  type Peer,
  type TimelineEvent,
} from "@leaderlab/cluster";
import { createRunFolder } from "@leaderlab/cluster/run-folder";
import { type Playground, startPlayground } from "@leaderlab/playground";
import { toGrpcHost } from "@leaderlab/rpc";
import { CommandError, InputError } from "../command-line/usage-error.ts";
import { addFolderToError } from "../files/folder-error.ts";
import { checkTimelineFile, recordTimeline } from "../files/record-timeline.ts";
import { LabFolderError } from "../lab-folder/lab-paths.ts";
import { version } from "../process/version.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { renderEvent } from "../terminal/event-line.ts";
import { createStyle } from "../terminal/style.ts";
import { type ExitStatus, firstSignal, type Terminal } from "../terminal/terminal.ts";
import { renderBanner } from "./banner.ts";
import { checkEtcd } from "./check-etcd.ts";
import { describeLab } from "./describe-lab.ts";
import { explainListenError } from "./listen-error.ts";
import { checkListenAddresses, listCertificateHosts } from "./listen-hosts.ts";
import { checkLndFlags } from "./lnd-flags.ts";
import { buildNetworkPlan } from "./network-plan.ts";
import { LogFile } from "./nodes/log-file.ts";
import { openPage } from "./open-page.ts";
import { listenToKeys } from "./playground-keys.ts";
import { type RunningBitcoind, serveBitcoind } from "./serve-bitcoind.ts";
import { electionPrefix, type StartedLab, type StartLabDeps, startLab } from "./start-lab.ts";
import { openStoredLab, type StoredLab } from "./stored-lab.ts";
import { defaultWebPort } from "./up-flags.ts";
import type { UpOptions } from "./up-options.ts";

const maxStartAttempts = 3;

/** Called after the banner, with the file that a detached lab prints to. */
type OnReady = (output: LogFile) => void;

interface RunDeps extends StartLabDeps {
  readonly terminal: Terminal;
  readonly onReady: OnReady;
}

/** Runs the playground until it is stopped, then removes its temporary files. */
export async function runPlayground(
  given: UpOptions,
  terminal: Terminal,
  onReady: OnReady = () => {},
): Promise<ExitStatus> {
  let requestStop = () => {};
  const stopped = new Promise((resolve) => {
    requestStop = () => resolve(undefined);
    void firstSignal(terminal).then(resolve);
  });
  const warn = (problem: string) => terminal.err(`leaderlab up: ${escapeStrings(problem)}\n`);
  const folder = createRunFolder();
  const removeFolder = () => rmSync(folder, { recursive: true, force: true });
  terminal.onExit(removeFolder);
  const clock = createScaledClock(terminal.clock);
  let stored: StoredLab | undefined;
  try {
    await checkOptions(given, terminal);
    const { random } = terminal;
    const deps = { terminal, stopped, requestStop, onReady, clock, random, folder, warn };
    for (let attempt = 1; ; attempt++) {
      if (given.dir !== undefined) stored = await openStoredLab(given.dir, given, deps);
      const options = stored?.options ?? resolveOptions(given, folder);
      try {
        await run(options, { ...deps, stored });
        return { code: 0 };
      } catch (error) {
        // Another program took a port after it was chosen. Choosing again moves it, or reports it.
        const isPortTaken = explainListenError(error, options) !== undefined;
        if (stored === undefined || !isPortTaken || attempt === maxStartAttempts) throw error;
        await stored.close();
        stored = undefined;
      }
    }
  } catch (error) {
    const text = stored?.explainFailure(error) ?? explainError(error, stored?.options ?? given);
    if (text === undefined) throw addFolderToError(error, given.dir ?? folder);
    throw new CommandError(escapeStrings(text));
  } finally {
    await stored?.close();
    removeFolder();
  }
}

/** Rejects with an InputError for a bad address or path, and a CommandError if etcd is unreachable. */
async function checkOptions(options: UpOptions, { clock }: Terminal): Promise<void> {
  const { timelinePath, etcd } = options;
  await checkListenAddresses(options);
  const pathProblem = timelinePath === undefined ? undefined : checkTimelineFile(timelinePath);
  if (pathProblem !== undefined) throw new InputError(escapeStrings(pathProblem));
  const etcdProblem = await checkEtcd(etcd, clock);
  if (etcdProblem !== undefined) throw new CommandError(escapeStrings(etcdProblem));
}

/** Reads the `--network` file of a lab without `--dir`, and checks its lnd flags. */
function resolveOptions(given: UpOptions, folder: string): UpOptions {
  const options = {
    ...given,
    network: { ...buildNetworkPlan(given.network, given.nodes, given.isEmpty), file: undefined },
  };
  checkLndFlags(options, folder);
  return options;
}

function explainError(error: unknown, options: UpOptions): string | undefined {
  const isExpected = error instanceof MissingPackageError || error instanceof LabFolderError;
  return isExpected ? error.message : explainListenError(error, options);
}

/** Starts everything and serves until it is stopped. Rejects if the lab can no longer be saved. */
async function run(options: UpOptions, deps: RunDeps): Promise<void> {
  const { terminal, stored, warn } = deps;
  const started = await startLab(options, deps);
  const { cluster, manager, nodes } = started;
  let playground: Playground | undefined;
  let bitcoind: RunningBitcoind | undefined;
  try {
    bitcoind = await serveBitcoind(options, started.lightning, deps.random);
    playground = await serve(started, options, terminal);
    const details = { ...options, apiUrl: playground.url, bitcoind: bitcoind?.info ?? null };
    manager.onChange = async () => stored?.publish(describeLab(started, details));
    await manager.onChange();
    if (options.timelinePath !== undefined) {
      const recording = { path: options.timelinePath, clock: terminal.clock, onProblem: warn };
      recordTimeline(cluster.timeline, recording);
    }
    printBanner(
      { ...started, playground, stored, bitcoindUrl: bitcoind?.info.url },
      options,
      terminal,
    );
    // A peer's log ends with .log, so none can have this name.
    deps.onReady(new LogFile(join(nodes.deps.logs.folder, "leaderlab.out"), warn));
    printEvents(cluster, options, terminal);
    if (terminal.keys !== undefined && !options.isJson) {
      const { keys, out } = terminal;
      const webUrl = options.hasWeb ? playground.url : undefined;
      terminal.onExit(listenToKeys(keys, { cluster, webUrl, openPage, out }));
    }
    await Promise.race([deps.stopped, ...(stored ? [stored.waitForFailure()] : [])]);
    if (!options.isJson) terminal.out("\n  stopping …\n");
  } finally {
    await bitcoind?.stop();
    await playground?.stop();
    await started.stop();
  }
}

/** Serves the API and, unless `--no-web` is set, the page. */
async function serve(
  { cluster, network, manager: lab }: StartedLab,
  upOptions: UpOptions,
  { clock }: Terminal,
): Promise<Playground> {
  const { webPort, hasWeb: hasPage, apiListen: host, listen, dir } = upOptions;
  const connection = { listen, dir: dir && resolve(dir), hosts: listCertificateHosts(upOptions) };
  const options = { cluster, network, lab, clock, hasPage, host, connection };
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

interface RunningPlayground extends StartedLab {
  readonly playground: Playground;
  readonly bitcoindUrl: string | undefined;
  readonly stored: StoredLab | undefined;
}

/** Prints the startup banner, or with `--json` the `ready` line. */
function printBanner(
  { cluster, nodes, lightning, playground, stored, bitcoindUrl }: RunningPlayground,
  options: UpOptions,
  terminal: Terminal,
): void {
  const { peers } = nodes;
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
      bitcoindUrl,
      dir: stored?.paths.dir,
      ...snapshot,
      nodes: snapshot.nodes.map((node) => ({ ...node, grpcHost: toGrpcHost(node.rpcAddress) })),
      proxy: snapshot.proxy && {
        ...snapshot.proxy,
        grpcHost: snapshot.proxy.grpcAddress && toGrpcHost(snapshot.proxy.grpcAddress),
        restUrl: cluster.proxy?.restUrl,
      },
      peer,
      peers: peerDetails,
    };
    terminal.out(`${JSON.stringify(ready)}\n`);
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
    bitcoindUrl,
    peers,
    isEmbeddedEtcd,
    isEmbeddedPostgres,
    electionPrefix,
    lightning,
    nodes: nodes.describe(),
    logsFolder: nodes.deps.logs.folder,
    isDetached: options.isDetached,
    listen: options.listen,
    ...(stored && { stored: { dir: options.dir ?? "", isNew: stored.isNew } }),
    hasKeys: terminal.keys !== undefined,
  };
  terminal.out(renderBanner(info, style));
}

/** Prints the events so far, then each new event. */
function printEvents(
  { timeline, clock }: Cluster,
  { isJson }: UpOptions,
  terminal: Terminal,
): void {
  const style = createStyle(terminal.hasColor);
  const print = (event: TimelineEvent) =>
    terminal.out(isJson ? `${JSON.stringify(event)}\n` : renderEvent(event, style, clock));
  for (const event of timeline.events) print(event);
  timeline.onEvent((event) => {
    // An open page creates an invoice every second, which would flood the output.
    if (isJson || !event.kind.startsWith("invoice")) print(event);
  });
}

/** Returns a peer's connection details as JSON. */
function describePeer({ name, rpcAddress, restAddress, restUrl, tlsCertPath, macaroonPath }: Peer) {
  return {
    name,
    grpcHost: toGrpcHost(rpcAddress),
    rpcAddress,
    restAddress,
    restUrl,
    tlsCertPath,
    macaroonPath,
  };
}

import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { type ClusterNode, isServing, type TimelineEvent } from "@leaderlab/cluster-core";
import { electionPrefix, type LaunchedLab, LogFile, launchLabWith } from "@leaderlab/lab-core";
import { spellFlag } from "@leaderlab/lab-core/messages";
import { removeRunFolders } from "@leaderlab/lnd-node/run-folder";
import { CommandError, InputError, UsageError } from "@leaderlab/options";
import { toGrpcHost } from "@leaderlab/rpc";
import { toCommandError } from "../command-line/usage-error.ts";
import { addFolderToError } from "../files/folder-error.ts";
import { checkTimelineFile, getTimelineOptions, recordTimeline } from "../files/record-timeline.ts";
import { findProjectLab, readNamedApi } from "../lab/locate-lab.ts";
import { version } from "../process/version.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { renderEvent } from "../terminal/event-line.ts";
import { createStyle } from "../terminal/style.ts";
import { type ExitStatus, firstSignal, type Terminal } from "../terminal/terminal.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";
import { labCommand, renderBanner } from "./banner.ts";
import { listenToKeys } from "./lab-keys.ts";
import { openPage } from "./open-page.ts";
import { timeFromFault } from "./time-failover.ts";
import type { UpOptions } from "./up-options.ts";

/**
 * Runs a lab in the terminal until it is stopped. `onReady` is called after the banner, with the
 * file that a detached lab prints to.
 */
export async function runLab(
  options: UpOptions,
  terminal: Terminal,
  onReady: (output: LogFile) => void,
): Promise<ExitStatus> {
  const { given, defaults, timelinePath, isDetached: isUnattended } = options;
  const { clock, random, keys, out } = terminal;
  const pathProblem = timelinePath === undefined ? undefined : checkTimelineFile(timelinePath);
  if (pathProblem !== undefined) throw new InputError(escapeStrings(pathProblem));
  const interrupted = firstSignal(terminal).then(() => undefined);
  const warn = (problem: string) => terminal.err(`leaderlab up: ${escapeStrings(problem)}\n`);
  terminal.onExit(removeRunFolders);
  let lab: LaunchedLab | undefined;
  try {
    const context = { defaults, clock, random, spell: spellFlag, warn, isUnattended, interrupted };
    lab = await launchLabWith(given, context);
    const { cluster } = lab;
    if (timelinePath !== undefined) {
      recordTimeline(cluster.timeline, {
        path: timelinePath,
        clock,
        options: getTimelineOptions(cluster),
        onProblem: warn,
      });
    }
    printBanner(lab, options, terminal);
    // A peer's log ends with .log, so none can have this name.
    onReady(new LogFile(join(lab.logsFolder, "leaderlab.out"), warn));
    printEvents(lab, options, terminal);
    if (keys !== undefined && !options.isJson) {
      const webUrl = options.hasWeb ? lab.apiUrl : undefined;
      terminal.onExit(listenToKeys(keys, { cluster, webUrl, openPage, out }));
    }
    const failure = await Promise.race([interrupted, lab.stopping]);
    if (failure !== undefined) throw failure;
    if (!options.isJson) out("\n  stopping …\n");
    return { code: 0 };
  } catch (thrown) {
    const error = toCommandError(thrown);
    if (error instanceof UsageError) throw error;
    if (error instanceof CommandError)
      throw new CommandError(escapeStrings(error.message), error.exitCode, error.details);
    throw addFolderToError(error, given.dir ?? tmpdir());
  } finally {
    await lab?.stop();
  }
}

/** Prints the startup banner, or with `--json` the `ready` line. */
function printBanner(lab: LaunchedLab, options: UpOptions, terminal: Terminal): void {
  const { cluster, apiUrl, bitcoindUrl, logsFolder } = lab;
  const { dir, envPath, nodes, program } = lab.status();
  const peers = cluster.peers.nodes;
  const snapshot = cluster.snapshot();
  const readyInMs = terminal.clock.now() - terminal.startedMs;
  const webUrl = options.hasWeb ? apiUrl : undefined;
  if (options.isJson) {
    const times = { version, readyInMs: Math.round(readyInMs) };
    const ready = {
      kind: "ready",
      ...times,
      program,
      webUrl,
      apiUrl,
      bitcoindUrl,
      dir: dir ?? undefined,
      envPath,
      ...snapshot,
      nodes: snapshot.nodes.map((node) => ({ ...node, grpcHost: toGrpcHost(node.rpcAddress) })),
      proxy: snapshot.proxy && {
        ...snapshot.proxy,
        grpcHost: snapshot.proxy.grpcAddress && toGrpcHost(snapshot.proxy.grpcAddress),
        restUrl: cluster.proxy?.restUrl,
      },
      peers: peers.map(describePeer),
    };
    terminal.out(`${JSON.stringify(ready)}\n`);
    return;
  }
  const style = createStyle(terminal.hasColor);
  const isEmbeddedEtcd = options.etcd.length === 0;
  const info = {
    version,
    readyInMs,
    snapshot,
    webUrl,
    bitcoindUrl,
    peers,
    isEmbeddedEtcd,
    ...(lab.settings.real !== undefined && { realProgram: program }),
    hasFence: lab.settings.hasFence,
    hasWatchdog: lab.settings.hasWatchdog,
    hasHandover: lab.settings.hasHandover,
    hasSeed: lab.settings.seed !== undefined,
    electionPrefix,
    lightning: cluster.lightning,
    hasChannels: Boolean(
      cluster.lightning.graph?.channels.length || lab.settings.network.channels.length,
    ),
    nodes,
    logsFolder,
    envPath,
    isDetached: options.isDetached,
    isVerbose: options.isVerbose,
    listen: options.listen,
    ...describeLocation(lab, options, terminal),
    isLocked: options.isLocked,
    hasKeys: terminal.keys !== undefined,
  };
  terminal.out(renderBanner(info, style, terminal.columns));
}

/** Returns the lab's URL and folder, from which `labCommand` derives `--dir` or `--api`. */
function describeLocation(
  { apiUrl, isNew, env: own }: LaunchedLab,
  { dir }: UpOptions,
  { env }: Terminal,
) {
  const projectLab = findProjectLab();
  const hasProjectLab = projectLab !== undefined;
  const namedApi = readNamedApi(env);
  const envApi = namedApi === own["LEADERLAB_LAB_URL"] ? apiUrl : namedApi;
  const location = { apiUrl, envApi, hasProjectLab };
  if (dir === undefined) return location;
  const isProjectLab = projectLab !== undefined && resolve(projectLab) === resolve(dir);
  return { ...location, stored: { dir, isNew, isProjectLab } };
}

/** Whether an event is a routine step on the way to the first leader that serves. */
function isStartupStep(event: TimelineEvent): boolean {
  if (event.kind === "state") return /^(NON_EXISTING|UNLOCKED|RPC_ACTIVE)$/.test(event.state);
  return /Started$|^(campaigning|queued|walletCreated|memberFollows|blocksMined|channel.*)$/.test(
    event.kind,
  );
}

/** Prints the events so far, then each new event. */
function printEvents(lab: LaunchedLab, options: UpOptions, terminal: Terminal): void {
  const { timeline, clock, nodes } = lab.cluster;
  const { isJson, isDetached, isVerbose } = options;
  const style = createStyle(terminal.hasColor);
  // A detached lab prints its events to a file.
  const columns = isDetached ? undefined : terminal.columns;
  const print = (event: TimelineEvent) =>
    terminal.out(
      isJson
        ? `${JSON.stringify(event)}\n`
        : wrapColumns(renderEvent(timeFromFault(event, timeline.events), style, clock), columns),
    );
  // Show every step if a node is held, because the user is waiting for that state.
  const isHeld = nodes.some(({ overrides }) => overrides.holdIn);
  const hidesSteps = !(isJson || isDetached || isVerbose || isHeld);
  for (const event of timeline.events) if (!(hidesSteps && isStartupStep(event))) print(event);
  let isStarting = hidesSteps && nodes.length > 0 && !nodes.some(isServing);
  timeline.onEvent((event) => {
    // An open page creates an invoice every second, which would flood the output.
    if (!isJson && event.kind.startsWith("invoice")) return;
    if (!(isStarting && isStartupStep(event))) print(event);
    isStarting &&= !nodes.some(isServing);
    // A node that was told to stop has the status "stopped", also when the lab shuts down.
    const node = nodes.find(({ name }) => "node" in event && name === event.node);
    const hasEndedItself =
      event.kind === "exited"
        ? node?.status === "exited"
        : event.kind === "killed" && event.killedBy;
    if (!isJson && hasEndedItself && nodes.length > 1 && !nodes.some(({ isUp }) => isUp)) {
      const command = labCommand(`start ${node?.name}`, describeLocation(lab, options, terminal));
      terminal.out(`  Every node is down. Start one with \`${command}\`.\n`);
    }
  });
}

/** Returns a peer's connection details as JSON. */
function describePeer({
  name,
  rpcAddress,
  restAddress,
  restUrl,
  certPath: tlsCertPath,
  macaroonPath,
}: ClusterNode) {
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

import type { Clock, Random } from "@leaderlab/clock";
import { goTexts } from "@leaderlab/golang";
import { nearest } from "@leaderlab/options";
import { configTexts } from "../common/config-texts.ts";
import { FlagError } from "../common/flag-error.ts";
import type { Log } from "../common/log.ts";
import type { EtcdServer } from "../server/etcd-server.ts";
import type { EtcdCluster } from "../server/members/etcd-cluster.ts";
import { hasMemberFolder } from "../storage/backend/member-folder.ts";
import { stateFileIn } from "../storage/backend/state-file.ts";
import { StateFileError } from "../storage/backend/state-file-error.ts";
import type { EtcdConfig } from "./config/etcd-config.ts";
import { flagTable } from "./config/flag-table.ts";
import type { Variables } from "./config/flags-from-environment.ts";
import { type EtcdCommand, parseEtcdFlags } from "./config/parse-etcd-flags.ts";
import type { Settings } from "./config/settings.ts";
import { helpText, usage, versionText } from "./config/usage.ts";
import { validateSettings } from "./config/validate.ts";
import {
  type ControllableEtcd,
  type ControlledEtcd,
  controllableEtcd,
  graceMs,
} from "./etcd-control.ts";
import { createServerLog, type LogStreams, type ServerLog } from "./log/server-log.ts";
import { startClusterFromConfig } from "./start-cluster-from-config.ts";
import { type StartParts, startEtcdFromConfig } from "./start-from-config.ts";
import { listenRefusal } from "./start-refusal.ts";
import { isInitialized } from "./startup-fields.ts";

/** What etcd needs of its process. */
export interface EtcdProcess extends LogStreams {
  readonly variables: Variables;
  readonly clock: Clock;
  readonly random: Random;
  /** Takes over the file of --ready-file; default: the flag is refused. Throws when the file has other content. */
  openReadyFile?(path: string): EtcdReadyFile;
  /** Starts an etcd and serves its control, for --control; default: the flag is refused. */
  startControlled?(etcd: ControllableEtcd): Promise<ControlledEtcd>;
  /** Resolves when the process receives a signal to end. */
  untilSignal(): Promise<"SIGINT" | "SIGTERM" | "SIGHUP">;
}

/** A file that exists while clients can connect. */
export interface EtcdReadyFile {
  write(places: ReadyPlaces): void;
}

/** Where a running etcd is reached. */
export interface ReadyPlaces {
  readonly endpoint: string;
  readonly endpoints: readonly string[];
  /** With --control: `http://127.0.0.1:PORT` */
  readonly control?: string;
}

/** The result: an exit code, or a signal that must be raised again. */
export type EtcdExit =
  | { readonly code: number }
  | { readonly signal: "SIGINT" | "SIGTERM" | "SIGHUP" };

type Serve = Extract<EtcdCommand, { kind: "serve" }>;

/**
 * Runs etcd with a command line, with etcd's log lines, errors and exit codes, until it is stopped. Rejects only for
 * bugs of ours. Mirrors: etcd etcdmain startEtcdOrProxyV2.
 */
export async function runEtcd(argv: readonly string[], process: EtcdProcess): Promise<EtcdExit> {
  const serverLog = createServerLog(process, process.clock);
  try {
    const command = await parseEtcdFlags(argv, { variables: process.variables, serverLog });
    if (command.kind === "version") process.out(versionText());
    if (command.kind === "help") {
      process.out(helpText());
      process.err(usage);
    }
    if (command.kind !== "serve") return { code: 0 };
    logRunning(argv, serverLog);
    return await serve(command, ["etcd", ...argv], serverLog, process);
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    refuse(error, argv, serverLog, process);
    return { code: error.exitCode };
  } finally {
    serverLog.close();
  }
}

function logRunning(argv: readonly string[], { log }: ServerLog): void {
  log("info", "Running: ", { args: ["etcd", ...argv] });
}

/** A last line of our own for a mistyped flag, after the usage, which is our own, too. */
function flagHint(message: string): string {
  const unknown = goTexts.unknownFlag("");
  if (!message.startsWith(unknown)) return "";
  const meant = nearest(
    message.slice(unknown.length),
    flagTable.map(([name]) => name),
  );
  return meant === undefined ? "" : `\nDid you mean --${meant}?\n`;
}

/** How each kind of error is reported. */
function refuse(
  { manner, message }: FlagError,
  argv: readonly string[],
  serverLog: ServerLog,
  { err }: EtcdProcess,
): void {
  const { log } = serverLog;
  if (manner === "usage") err(`${message}\n${usage}${flagHint(message)}`);
  else if (manner === "plain") err(`${message}\n`);
  else if (manner === "panic") err(`panic: ${message}\n`);
  else if (manner === "start") log("fatal", "discovery failed", { error: message });
  else if (manner === "verify") {
    logRunning(argv, serverLog);
    log("warn", "failed to verify flags", { error: message });
    if (message !== configTexts.advertiseMissing) return;
    log("warn", configTexts.advertiseNotSet, { error: message });
  }
}

async function serve(
  { config, settings, withoutEffect }: Serve,
  commandLine: readonly string[],
  { log }: ServerLog,
  process: EtcdProcess,
): Promise<EtcdExit> {
  const isAlone = config.members === 1;
  if (isAlone) logDataDir(config, settings, log);
  if (withoutEffect.length > 0) log("info", "flags without effect here", { flags: withoutEffect });
  logWhereStateIs(config, log);
  // etcd checks the settings a second time here, and repeats its warnings.
  validateSettings({ settings, log, isFile: true });
  const readyFile = openReadyFile(config, process);
  const signal = process.untilSignal();
  const { clock, random } = process;
  const starting = new AbortController();
  void signal.then(() => starting.abort());
  const parts = { clock, random, log, settings, commandLine, signal: starting.signal };
  const server = await start(config, parts, process).catch((error) => {
    if (error !== starting.signal.reason) throw error;
  });
  // It was stopped while it waited for its data directory, or for a leader.
  if (server === undefined) return { signal: await signal };
  const { endpoints } = server;
  const control = "control" in server ? { control: server.control } : {};
  if ("control" in server) log("info", "serving control", { url: server.control });
  readyFile?.write({ endpoint: endpoints[0] ?? "", endpoints, ...control });
  if (!isAlone) process.out(`export ETCDCTL_ENDPOINTS=${endpoints.join()}\n`);
  log("info", "received signal; shutting down", { signal: signalWords[await signal] });
  const member = isAlone ? memberFields(config) : { members: config.members };
  log("info", "closing etcd server", member);
  try {
    await server.stop({ graceMs });
  } catch (error) {
    if (!(error instanceof StateFileError)) throw error;
    log("fatal", "the state is lost", { error: error.message });
    return { code: 1 };
  }
  log("info", "closed etcd server", member);
  return { signal: await signal };
}

function start(
  config: EtcdConfig,
  parts: StartParts,
  process: EtcdProcess,
): Promise<EtcdServer | EtcdCluster | ControlledEtcd> {
  if (config.control === "") {
    return config.members === 1
      ? startEtcdFromConfig(config, parts)
      : startClusterFromConfig(config, parts);
  }
  if (process.startControlled === undefined)
    throw new FlagError(configTexts.notSimulated("--control"));
  return process.startControlled(controllableEtcd(config, parts)).catch((error) => {
    throw listenRefusal(error);
  });
}

function openReadyFile({ readyFile }: EtcdConfig, process: EtcdProcess): EtcdReadyFile | undefined {
  if (readyFile === "") return undefined;
  if (process.openReadyFile === undefined)
    throw new FlagError(configTexts.notSimulated("--ready-file"));
  return process.openReadyFile(readyFile);
}

function logDataDir(config: EtcdConfig, settings: Settings, log: Log): void {
  const dataDir = { "data-dir": config.dataDir };
  if (settings.text("data-dir") === "") log("warn", configTexts.defaultDataDir, dataDir);
  logDirType(config, log);
}

function logDirType(config: EtcdConfig, log: Log): void {
  const dataDir = { "data-dir": config.dataDir };
  if (isInitialized(config)) {
    log("info", configTexts.initialized, { ...dataDir, "dir-type": "member" });
    return;
  }
  log("info", "Initialize and start etcd server", { ...dataDir, "dir-type": "empty" });
  if (hasMemberFolder(config.dataDir)) log("warn", configTexts.memberNotRead, dataDir);
}

function logWhereStateIs({ snapshotOnExit, dataDir }: EtcdConfig, log: Log): void {
  if (!snapshotOnExit) {
    log("info", "the state is kept in memory only and is gone when the server stops");
    return;
  }
  const path = stateFileIn(dataDir);
  log("info", "the state is written down when the server is stopped, and gone when it is killed", {
    path,
  });
}

const memberFields = (config: EtcdConfig) => ({
  name: config.name,
  "data-dir": config.dataDir,
  "advertise-peer-urls": config.peerUrls,
  "advertise-client-urls": config.advertiseClientUrls,
});

const signalWords = { SIGINT: "interrupt", SIGTERM: "terminated", SIGHUP: "hangup" } as const;

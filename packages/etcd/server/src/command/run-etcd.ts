import type { Clock, Random } from "@leaderlab/clock";
import { goTexts } from "@leaderlab/golang";
import { PortReservations } from "@leaderlab/rpc/ports";
import { nearest } from "@leaderlab/text";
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
import { startEtcdFromConfig } from "./start-from-config.ts";
import type { StartupDeps } from "./startup.ts";
import { toListenError } from "./startup-errors.ts";
import { isInitialized } from "./startup-fields.ts";

/** The process facilities that `runEtcd` needs. */
export interface EtcdProcess extends LogStreams {
  readonly variables: Variables;
  readonly clock: Clock;
  readonly random: Random;
  /**
   * Claims the path given by --ready-file, and throws if it holds an unrelated file. If omitted,
   * the flag is rejected.
   */
  openReadyFile?(path: string): EtcdReadyFile;
  /** Starts etcd together with its control API, for --control. If omitted, the flag is rejected. */
  startControlled?(etcd: ControllableEtcd): Promise<ControlledEtcd>;
  /** Resolves when the process receives a termination signal. */
  untilSignal(): Promise<"SIGINT" | "SIGTERM" | "SIGHUP">;
}

/** A file that exists while clients can connect. */
export interface EtcdReadyFile {
  write(addresses: ReadyAddresses): void;
}

/** The addresses of a running etcd. */
export interface ReadyAddresses {
  readonly endpoint: string;
  readonly endpoints: readonly string[];
  /** The control API's URL, if --control is set. */
  readonly control?: string;
}

/** How the process should end: with an exit code, or by re-raising a signal. */
export type EtcdExit =
  { readonly code: number } | { readonly signal: "SIGINT" | "SIGTERM" | "SIGHUP" };

type ServeCommand = Extract<EtcdCommand, { kind: "serve" }>;

/**
 * Runs the `etcd` command until it is stopped, with etcd's log lines, errors and exit codes. It
 * rejects only on an internal error. Mirrors: etcd etcdmain startEtcdOrProxyV2.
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
    reportFlagError(error, argv, serverLog, process);
    return { code: error.exitCode };
  } finally {
    serverLog.close();
  }
}

function logRunning(argv: readonly string[], { log }: ServerLog): void {
  log("info", "Running: ", { args: ["etcd", ...argv] });
}

/** Returns a "Did you mean" hint if the error is about a mistyped flag. */
function flagHint(message: string): string {
  const unknown = goTexts.unknownFlag("");
  if (!message.startsWith(unknown)) return "";
  const suggestion = nearest(
    message.slice(unknown.length),
    flagTable.map(([name]) => name),
  );
  return suggestion === undefined ? "" : `\nDid you mean --${suggestion}?\n`;
}

/** Prints a configuration error in the style that etcd uses for it. */
function reportFlagError(
  { style, message }: FlagError,
  argv: readonly string[],
  serverLog: ServerLog,
  { err }: EtcdProcess,
): void {
  const { log } = serverLog;
  if (style === "usage") err(`${message}\n${usage}${flagHint(message)}`);
  else if (style === "plain") err(`${message}\n`);
  else if (style === "panic") err(`panic: ${message}\n`);
  else if (style === "start") log("fatal", "discovery failed", { error: message });
  else if (style === "verify") {
    logRunning(argv, serverLog);
    log("warn", "failed to verify flags", { error: message });
    if (message !== configTexts.advertiseMissing) return;
    log("warn", configTexts.advertiseNotSet, { error: message });
  }
}

async function serve(
  { config, settings, ignoredFlags }: ServeCommand,
  commandLine: readonly string[],
  { log }: ServerLog,
  process: EtcdProcess,
): Promise<EtcdExit> {
  const isSingleMember = config.members === 1;
  if (isSingleMember) logDataDir(config, settings, log);
  if (ignoredFlags.length > 0) log("info", "flags without effect here", { flags: ignoredFlags });
  logPersistence(config, log);
  // etcd validates the settings a second time here, which repeats its warnings.
  validateSettings({ settings, log, isFile: true });
  const readyFile = openReadyFile(config, process);
  const signal = process.untilSignal();
  const { clock, random } = process;
  const startupController = new AbortController();
  void signal.then(() => startupController.abort());
  const deps = { clock, random, log, settings, commandLine, signal: startupController.signal };
  const server = await start(config, deps, process).catch((error) => {
    if (error !== startupController.signal.reason) throw error;
  });
  // A signal arrived while startup was waiting for the data directory lock or for a leader.
  if (server === undefined) return { signal: await signal };
  const { endpoints } = server;
  const control = "control" in server ? { control: server.control } : {};
  if ("control" in server) log("info", "serving control", { url: server.control });
  readyFile?.write({ endpoint: endpoints[0] ?? "", endpoints, ...control });
  if (!isSingleMember) process.out(`export ETCDCTL_ENDPOINTS=${endpoints.join()}\n`);
  log("info", "received signal; shutting down", { signal: goSignalNames[await signal] });
  const member = isSingleMember ? memberFields(config) : { members: config.members };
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

async function start(
  config: EtcdConfig,
  deps: StartupDeps,
  process: EtcdProcess,
): Promise<EtcdServer | EtcdCluster | ControlledEtcd> {
  if (config.control === "") {
    return config.members === 1
      ? startEtcdFromConfig(config, deps)
      : startClusterFromConfig(config, deps);
  }
  if (process.startControlled === undefined)
    throw new FlagError(configTexts.notSimulated("--control"));
  const reservations = new PortReservations();
  try {
    const etcd = await process.startControlled(controllableEtcd(config, deps, reservations));
    const { endpoints, control } = etcd;
    return { endpoints, control, stop: () => etcd.stop().finally(() => reservations.release()) };
  } catch (error) {
    reservations.release();
    throw toListenError(error);
  }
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

function logPersistence({ snapshotOnExit, dataDir }: EtcdConfig, log: Log): void {
  if (!snapshotOnExit) {
    log("info", "the state is kept in memory only and is gone when the server stops");
    return;
  }
  const path = stateFileIn(dataDir);
  log("info", "the state is saved on a graceful stop, and lost if the server is killed", {
    path,
  });
}

const memberFields = (config: EtcdConfig) => ({
  name: config.name,
  "data-dir": config.dataDir,
  "advertise-peer-urls": config.peerUrls,
  "advertise-client-urls": config.advertiseClientUrls,
});

const goSignalNames = { SIGINT: "interrupt", SIGTERM: "terminated", SIGHUP: "hangup" } as const;

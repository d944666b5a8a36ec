import {
  applyRefusals,
  createTextLog,
  ListenError,
  type LndConfig,
  type LndNode,
  type Log,
  parseLndConfig,
} from "@leaderlab/lnd-node";
import { ForeignDataError } from "@leaderlab/lnd-node/real-files";
import { startLndNode } from "@leaderlab/lnd-sim";
import { lndCosts } from "@leaderlab/lnd-timing";
import { addFolderToError } from "../files/folder-error.ts";
import { ReadyFile } from "../files/ready-file.ts";
import { describeDefaultFolder, explainForeignBackup } from "../lnd/folder-hints.ts";
import { describeNode, isReady, splitReadyFile } from "../lnd/ready-node.ts";
import {
  type ExitStatus,
  exitBySignal,
  firstSignal,
  type ShutdownSignal,
  type Terminal,
} from "../terminal/terminal.ts";

/** Runs `leaderlab lnd`: one simulated lnd with lnd's flags, logs and exit codes. */
export async function runLnd(argv: readonly string[], terminal: Terminal): Promise<ExitStatus> {
  const { clock, random } = terminal;
  const { flags, readyPath, problem } = splitReadyFile(argv);
  if (problem !== undefined) {
    terminal.err(`leaderlab lnd: ${problem}\n`);
    return { code: 1 };
  }
  const outcome = applyRefusals(parseLndConfig(flags));
  const log = createTextLog(terminal.out, clock);
  for (const line of outcome.stdout) terminal.out(`${line}\n`);
  for (const { level, subsystem, text } of outcome.log) log(level, subsystem, text);
  if (outcome.outcome === "exit") {
    for (const line of outcome.stderr) terminal.err(`${line}\n`);
    if (outcome.hint !== undefined) terminal.err(`leaderlab: ${outcome.hint}\n`);
    return { code: outcome.exitCode };
  }
  for (const warning of outcome.warnings) terminal.err(`leaderlab: warning: ${warning}\n`);
  for (const notice of outcome.notices) terminal.err(`leaderlab: notice: ${notice}\n`);
  const config = withRealCosts(outcome.config);
  const readyFile = readyPath === undefined ? undefined : new ReadyFile(readyPath);
  terminal.onExit(() => readyFile?.remove());
  try {
    const nodePromise: Promise<LndNode> = startLndNode(config, {
      clock,
      random,
      log,
      onEvent: (event) => {
        if (event.kind !== "state" || !isReady(event.state, config)) return;
        void nodePromise.then((node) => readyFile?.write(describeNode(node, config)));
      },
    });
    const node = await nodePromise;
    const folderNotice = describeDefaultFolder(config);
    if (folderNotice !== undefined) terminal.err(`leaderlab: notice: ${folderNotice}\n`);
    return await waitForExit(node, config, log, terminal);
  } catch (error) {
    return reportStartError(addFolderToError(error, config.lndDir), log, terminal);
  }
}

/**
 * Makes a clustered node derive its keys as slowly as lnd does. Key derivation is the longest part
 * of a takeover, so it decides races such as which of two restarting nodes becomes the leader.
 */
function withRealCosts(config: LndConfig): LndConfig {
  if (!config.cluster.enableLeaderElection) return config;
  return { ...config, kdfMs: config.kdfMs ?? lndCosts.kdfMs };
}

async function waitForExit(
  node: LndNode,
  config: LndConfig,
  log: Log,
  terminal: Terminal,
): Promise<ExitStatus> {
  for (const address of node.rpcAddresses) log("INF", "RPCS", `RPC server listening on ${address}`);
  for (const address of node.restAddresses) {
    log("INF", "RPCS", `gRPC proxy started at ${address}`);
  }
  // If etcd is unreachable, lnd takes a long time to shut down, so there is no timeout.
  const shutdownSignal = firstSignal(terminal, { exitStatus: exitBySignal, disableTimeout: true });
  void shutdownSignal.then((signal) => node.stop(signalNames[signal]));
  const exit = await node.exited;
  if (exit.message !== undefined) terminal.err(`${exit.message}\n`);
  const hint = explainForeignBackup(config, exit);
  if (hint !== undefined && !config.strict) terminal.err(`leaderlab: ${hint}\n`);
  log("INF", "LTND", "Shutdown complete");
  return { code: exit.code };
}

const signalNames: { readonly [S in ShutdownSignal]: "interrupt" | "terminated" } = {
  SIGINT: "interrupt",
  SIGTERM: "terminated",
  SIGHUP: "terminated",
};

function reportStartError(error: unknown, log: Log, terminal: Terminal): ExitStatus {
  if (error instanceof ForeignDataError) {
    terminal.err(`leaderlab lnd: ${error.message}\n`);
    return { code: 1 };
  }
  if (!(error instanceof ListenError)) throw error;
  log("ERR", "RPCS", error.message);
  const { address, flag } = error.place;
  terminal.err(
    `${error.message}\nleaderlab: ${address} is already in use. Pass --${flag} to choose another.\n`,
  );
  return { code: 1 };
}

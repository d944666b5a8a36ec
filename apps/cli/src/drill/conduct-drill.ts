import { formatSeconds } from "@leaderlab/clock";
import { createEndpoint, type Deployment, runDrill } from "@leaderlab/drill";
import { writeOutput } from "@leaderlab/files";
import { requireAddress } from "@leaderlab/leader-proxy";
import { readFenceStatus } from "@leaderlab/lnd-node/postgres-databases";
import { InputError } from "@leaderlab/options";
import { wrapText } from "@leaderlab/text";
import { getStderrColumns } from "../terminal/stderr-columns.ts";
import { createStyle } from "../terminal/style.ts";
import {
  type ExitStatus,
  exitBySignal,
  type ShutdownSignal,
  type Terminal,
} from "../terminal/terminal.ts";
import { verdictCodes } from "../terminal/verdict-text.ts";
import type { DrillCommandOptions } from "./drill-options.ts";
import { renderConfirmation, renderFinding, renderReport, renderVerdict } from "./drill-report.ts";
import { readCertificates, readMacaroon } from "./read-credentials.ts";
import { toShellCommand } from "./shell-command.ts";

/** npx can forward a Ctrl-C that the terminal has sent too, so signals this close count as one. */
const repeatedSignalMs = 1000;
/** A step that takes this long says that it is still waiting. */
const heartbeatMs = 20_000;

/** Runs a drill in a terminal: asks, shows its progress, and writes its report. */
export async function conductDrill(
  options: DrillCommandOptions,
  terminal: Terminal,
): Promise<ExitStatus> {
  const { stop, format, output, timeoutMs } = options;
  const { clock, random } = terminal;
  const abortController = new AbortController();
  const { signal } = abortController;
  const deployment = createDeployment(options, terminal, signal);
  const needsAnswer = stop !== undefined && !options.isConfirmed;
  if (needsAnswer && !terminal.input.isTerminal)
    throw new InputError("--stop needs your confirmation, but there is no terminal; pass --yes");
  const write = (path: string, text: string) =>
    writeOutput(path, text, clock).catch((error: Error) => {
      throw new InputError(`--output: ${error.message}`);
    });
  // This finds a bad path before anything is stopped, and removes an earlier run's verdict.
  if (output !== undefined) await write(output, "");
  let receivedSignal: ShutdownSignal | undefined;
  let signaledMs = Number.POSITIVE_INFINITY;
  terminal.onSignal((name) => {
    if (clock.now() - signaledMs > repeatedSignalMs) terminal.end(exitBySignal(name));
    if (receivedSignal !== undefined) return;
    terminal.err("Ending the drill. Press Ctrl-C again to exit without restoring anything.\n");
    [receivedSignal, signaledMs] = [name, clock.now()];
    abortController.abort();
  });
  const printsText = format === "text" || output !== undefined;
  const style = createStyle(printsText && terminal.hasColor);
  const progress = createProgress(terminal);
  const report = await runDrill(deployment, {
    clock,
    random,
    timeoutMs,
    signal,
    confirm: needsAnswer
      ? async (leader, channelCount) => {
          progress.stop();
          terminal.err(renderConfirmation(options, leader, channelCount));
          return /^y(es)?$/i.test(String(await terminal.input.readLine(signal)).trim());
        }
      : undefined,
    onFinding: (finding) => {
      const width = printsText ? terminal.columns : getStderrColumns(terminal);
      terminal[printsText ? "out" : "err"](wrapText(renderFinding(finding, style), width));
    },
    onProgress: progress.begin,
  }).finally(progress.stop);
  terminal.out(
    printsText
      ? wrapText(renderVerdict(report, style), terminal.columns)
      : renderReport(report, format, style),
  );
  if (output !== undefined) await write(output, renderReport(report, format, createStyle(false)));
  if (receivedSignal !== undefined && report.status !== "fail") return exitBySignal(receivedSignal);
  return { code: verdictCodes[report.status] };
}

function createDeployment(
  options: DrillCommandOptions,
  terminal: Terminal,
  signal: AbortSignal,
): Deployment {
  const { rest, grpc, certPath, postgres, stop, restore } = options;
  const ca = certPath === undefined ? undefined : readCertificates(certPath);
  const macaroon = readMacaroon(options.macaroonPath);
  const clients = [
    ...(rest === undefined ? [] : [createEndpoint({ protocol: "REST", ...rest, ca, macaroon })]),
    ...(grpc === undefined ? [] : [createEndpoint({ protocol: "gRPC", ...grpc, ca, macaroon })]),
  ];
  const aliases = clients.map(({ host }) => host);
  const toEndpoint = (protocol: "gRPC" | "REST", address: string) =>
    createEndpoint({
      protocol,
      ...requireAddress(address),
      ca,
      macaroon,
      aliases,
    });
  return {
    clients,
    nodes: options.nodes.map(({ name, grpcAddress, restAddress }) => ({
      name,
      grpc: toEndpoint("gRPC", grpcAddress),
      rest: restAddress === undefined ? undefined : toEndpoint("REST", restAddress),
    })),
    stop: stop === undefined ? undefined : toShellCommand(stop, terminal, signal),
    restore: restore === undefined ? undefined : toShellCommand(restore, terminal, signal),
    readFence: postgres === undefined ? undefined : () => readFenceStatus(postgres, terminal.clock),
  };
}

/** Prints each step to standard error as it begins, and again while it lasts. */
function createProgress({ clock, err }: Terminal) {
  let step = { text: "", startMs: 0 };
  const heartbeat = clock.setTimer(heartbeatMs, () => {
    err(`  ${step.text}, ${formatSeconds(clock.now() - step.startMs, 0)} so far …\n`);
    heartbeat.reset(heartbeatMs);
  });
  return {
    begin(text: string) {
      step = { text, startMs: clock.now() };
      err(`  ${text} …\n`);
      heartbeat.reset(heartbeatMs);
    },
    stop: () => heartbeat.cancel(),
  };
}

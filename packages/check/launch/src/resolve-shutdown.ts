import { getSharedNodePool } from "@leaderlab/check-held-nodes";
import {
  findShellCall,
  type LndLaunch,
  type Notice,
  type Position,
  type Shutdown,
  type StopHook,
} from "@leaderlab/check-model";
import {
  lndClients,
  type ProgramRun,
  parseLncli,
  programs,
  ScriptEvaluation,
  withScriptFile,
} from "@leaderlab/check-shell";
import { findUnsignalledLnd } from "./lnd-process.ts";
import type { Replica } from "./start-replica.ts";

/**
 * Determines when lnd is told to stop: during its preStop hook, by the SIGTERM after that hook, or
 * never, because a parent shell does not forward the signal.
 */
export async function resolveShutdown(
  launch: LndLaunch,
  { entrypoint, origins }: Pick<Replica, "entrypoint" | "origins">,
  hasHandover: boolean,
): Promise<{ readonly shutdown: Shutdown; readonly unverified: readonly Notice[] }> {
  const { preStop, execStop = [] } = launch;
  const hook = preStop && (await runHook(preStop, launch));
  const { durationMs = 0, stopsAtMs, stoppedAt, problem } = hook ?? {};
  const unverified: Notice[] =
    problem === undefined
      ? []
      : [
          {
            message: `the preStop hook ${problem}, so the time that a pod takes to stop is unknown: check a copy whose hook only sleeps for as long`,
            ...(preStop && { position: preStop.position }),
          },
        ];
  if (stopsAtMs !== undefined) return { shutdown: { delayMs: stopsAtMs, stoppedAt }, unverified };
  // ExecStop changes no simulated time. It matters only if it can bypass the handover.
  for (const command of hasHandover ? execStop : []) {
    const result = await runHook(command, launch);
    if (result.stoppedAt)
      return { shutdown: { delayMs: 0, stoppedAt: result.stoppedAt }, unverified };
    if (result.problem === undefined) continue;
    const message = `ExecStop ${result.problem}, so it may stop lnd instead of leaving that to the watchdog: remove it, or if it is a script, check that together with this unit`;
    unverified.push({ message, position: command.position, rule: "START011" });
  }
  for (const [index, text] of entrypoint.scripts.entries()) {
    const range = await findUnsignalledLnd(text, index === 0 && entrypoint.isInline);
    if (range === undefined) continue;
    const origin = origins.find((item) => item.text.text === text);
    const sigtermIgnoredAt = origin?.text.position(range) ?? launch.position;
    return { shutdown: { delayMs: Number.POSITIVE_INFINITY, sigtermIgnoredAt }, unverified };
  }
  // A hook that never ends is interrupted at the end of the grace period.
  return { shutdown: { delayMs: Math.min(durationMs, Number.MAX_SAFE_INTEGER) }, unverified };
}

interface HookResult {
  readonly durationMs?: number;
  readonly stopsAtMs?: number | undefined;
  /** The hook's position, if it stops lnd itself rather than its container's first process. */
  readonly stoppedAt?: Position | undefined;
  /** Why its effect is unknown. It completes "The hook …". */
  readonly problem?: string;
}

async function runHook(hook: StopHook, { processes }: LndLaunch): Promise<HookResult> {
  const { env, readFile } = processes(0).main;
  const { argv } = withScriptFile({ argv: hook.argv }, (path) => readFile(path)?.text);
  const text = argv[findShellCall(argv)?.index ?? -1];
  const script = await ScriptEvaluation.read(argv, {
    nodes: getSharedNodePool(),
    text,
    isWaiter: false,
    env,
  });
  await script.runInStates(["SERVER_ACTIVE"]);
  const run = script.getRun("SERVER_ACTIVE");
  const stopCall = run?.programs.find((call) => callsStopDaemon(call) || sendsSignal(call));
  const unknown = run?.programs.find(
    ({ name, atMs }) => !programs.has(name) && atMs <= (stopCall?.atMs ?? atMs),
  );
  if (run === undefined) return { problem: "is not understood" };
  if (unknown !== undefined) return { problem: `runs ${unknown.name}, which is not known here` };
  const namesLnd = run.programs.some(
    ({ name, args }) => /^(?:pkill|killall|pidof|pgrep)$/.test(name) && args.includes("lnd"),
  );
  const isKill = stopCall?.args.some((arg) => /^(?:-9|-?(?:SIG)?KILL)$/.test(arg ?? ""));
  const isGraceful = stopCall !== undefined && (callsStopDaemon(stopCall) || (namesLnd && !isKill));
  const stoppedAt = isGraceful ? hook.position : undefined;
  return { durationMs: run.durationMs, stopsAtMs: stopCall?.atMs, stoppedAt };
}

/** Returns whether a program asks lnd to shut down, over any of its protocols. */
function callsStopDaemon({ name, args }: ProgramRun): boolean {
  if (name === "lncli") return parseLncli(args).verb === "stop";
  return lndClients.has(name) && args.some((arg) => /\/v1\/stop\b|[./]StopDaemon$/.test(arg));
}

const sendsSignal = ({ name, args }: ProgramRun) =>
  /^(?:kill|pkill|killall)$/.test(name) && !args.includes("-0");

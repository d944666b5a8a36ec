import type { LndLaunch, MountedFile } from "../../model/deployment/launch.ts";
import type { Shutdown } from "../../model/deployment/lnd-settings.ts";
import { findShellCall } from "../../model/deployment/parsed-probe.ts";
import type { Notice } from "../../model/finding.ts";
import { getSharedNodePool } from "../lab/node-pool.ts";
import { parseLncli } from "../scripts/programs/lncli.ts";
import { programs } from "../scripts/programs/program-table.ts";
import { ScriptEvaluation } from "../scripts/script-evaluation.ts";
import { withScriptFile } from "../scripts/script-file.ts";
import { findUnsignalledLnd } from "./lnd-process.ts";
import type { EntrypointResult } from "./run-entrypoint.ts";

/**
 * Determines when lnd is told to stop: during its preStop hook, by the SIGTERM after that hook, or
 * never, because a parent shell does not forward the signal.
 */
export async function resolveShutdown(
  launch: LndLaunch,
  entrypoint: EntrypointResult,
  origins: readonly MountedFile[],
): Promise<{ readonly shutdown: Shutdown; readonly unverified: readonly Notice[] }> {
  const { durationMs = 0, stopsAtMs, unverified = [] } = await runPreStop(launch);
  if (stopsAtMs !== undefined) return { shutdown: { delayMs: stopsAtMs }, unverified };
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
  readonly unverified?: readonly Notice[];
}

async function runPreStop({ preStop, processes }: LndLaunch): Promise<HookResult> {
  if (preStop === undefined) return {};
  const { env, readFile } = processes(0).main;
  const { argv } = withScriptFile({ argv: preStop.argv }, (path) => readFile(path)?.text);
  const text = argv[findShellCall(argv)?.index ?? -1];
  const script = await ScriptEvaluation.read(argv, {
    nodes: getSharedNodePool(),
    text,
    isWaiter: false,
    env,
  });
  await script.runInStates(["SERVER_ACTIVE"]);
  const run = script.getRun("SERVER_ACTIVE");
  const stopCall = run?.programs.find(({ name, args }) =>
    name === "lncli"
      ? parseLncli(args).verb === "stop"
      : /^(?:kill|pkill|killall)$/.test(name) && !args.includes("-0"),
  );
  const unknown = run?.programs.find(
    ({ name, atMs }) => !programs.has(name) && atMs <= (stopCall?.atMs ?? atMs),
  );
  if (run !== undefined && unknown === undefined)
    return { durationMs: run.durationMs, stopsAtMs: stopCall?.atMs };
  const reason =
    unknown === undefined ? "is not understood" : `runs ${unknown.name}, which is not known here`;
  return {
    unverified: [
      {
        message: `the preStop hook ${reason}, so the time that a pod takes to stop is unknown: check a copy whose hook only sleeps for as long`,
        position: preStop.position,
      },
    ],
  };
}

import { type Block, literalText, type ShellCommand } from "@leaderlab/check-model";
import type { ScriptRun } from "./session/script-run.ts";
import { walkCommands } from "./syntax/walk-commands.ts";

/** Whether a probe passes against a node. `no` includes still waiting. */
export type ProbeVerdict = "yes" | "no" | "unknown";

/** Returns whether a run passes. A waiter passes once it gets past its loop, whatever its exit code. */
export function hasPassed(block: Block, run: ScriptRun, isWaiter: boolean): boolean {
  if (run.outcome !== "ended") return false;
  return run.exitCode === 0 || (isWaiter && hasContinued(block, run));
}

function hasContinued(block: Block, { commands }: ScriptRun): boolean {
  const loopCommands = new Set<ShellCommand>();
  for (const command of walkCommands(block)) {
    if (command.kind !== "loop" && command.kind !== "for") continue;
    const parts = command.kind === "loop" ? [command.condition, command.body] : [command.body];
    for (const inner of walkCommands(...parts)) loopCommands.add(inner);
  }
  const executedCommands = [...commands];
  const lastInLoop = executedCommands.findLastIndex((command) => loopCommands.has(command));
  const afterLoop = executedCommands.slice(lastInLoop + 1);
  const isGivingUp = /^(?:exit|return|false|die|fail|fatal|abort)$/.test(
    literalText(afterLoop.at(-1)?.words[0]) ?? "",
  );
  return lastInLoop >= 0 && afterLoop.length > 0 && !isGivingUp;
}

/**
 * Evaluates a script that never exits. The commands that run while lnd serves, but not while it is
 * down, are taken as its success path. The script passes in every state in which it runs all of
 * them. Returns undefined if there are no such commands.
 */
export function evaluateDaemon<State>(
  runs: ReadonlyMap<State, ScriptRun>,
  serving: State,
  down: State,
): ReadonlyMap<State, ProbeVerdict> | undefined {
  const [whenServing, whenDown] = [runs.get(serving)?.commands, runs.get(down)?.commands];
  const servingOnly = [...(whenServing ?? [])].filter(
    (command) => whenDown?.has(command) === false,
  );
  if (servingOnly.length === 0) return undefined;
  return new Map(
    [...runs].map(([state, { commands }]) => {
      return [state, servingOnly.every((command) => commands.has(command)) ? "yes" : "no"] as const;
    }),
  );
}

import { type Block, literalOf, type ShellCommand } from "../../model/scripts/syntax.ts";
import type { ScriptRun } from "./script-run.ts";
import { commandsIn } from "./syntax/commands-in.ts";

/** A check's result for a node: success, failure (or still waiting), or not known. */
export type Judgement = "yes" | "no" | "unknown";

/** Whether a run is a pass. That of a waiter is that it continues behind its loop, however that ends. */
export function hasPassed(block: Block, run: ScriptRun, isWaiter: boolean): boolean {
  if (run.outcome !== "ended") return false;
  return run.exitCode === 0 || (isWaiter && hasContinued(block, run));
}

/** Whether a script went on behind its last loop, and did not just give up there. */
function hasContinued(block: Block, { commands }: ScriptRun): boolean {
  const looped = new Set<ShellCommand>();
  for (const command of commandsIn(block)) {
    if (command.kind !== "loop" && command.kind !== "for") continue;
    const parts = command.kind === "loop" ? [command.condition, command.body] : [command.body];
    for (const inner of commandsIn(...parts)) looped.add(inner);
  }
  const ran = [...commands];
  const behind = ran.slice(ran.findLastIndex((command) => looped.has(command)) + 1);
  const isGivingUp = /^(?:exit|return|false)$/.test(literalOf(behind.at(-1)?.words[0]) ?? "");
  return looped.size > 0 && behind.length > 0 && !isGivingUp;
}

/**
 * The results of a script that never ends: in which states it does what it does only when lnd serves. Undefined when
 * there is nothing of that kind.
 */
export function judgeWatcher<State>(
  runs: ReadonlyMap<State, ScriptRun>,
  serving: State,
  gone: State,
): ReadonlyMap<State, Judgement> | undefined {
  const [atWork, without] = [runs.get(serving)?.commands, runs.get(gone)?.commands];
  const acts = [...(atWork ?? [])].filter((command) => without?.has(command) === false);
  if (acts.length === 0) return undefined;
  return new Map(
    [...runs].map(([state, { commands }]) => {
      return [state, acts.every((command) => commands.has(command)) ? "yes" : "no"] as const;
    }),
  );
}

/** Deprecated synchronous functions that evaluate a probe. They block the thread, and require Node. */
import { callInThread } from "./call-in-thread.ts";
import type { ProbeVerdict } from "./harness/scripts/script-verdict.ts";
import type { HeldState } from "./model/check-report.ts";
import type { Block } from "./model/scripts/syntax.ts";
import { textOfScript } from "./scripts.ts";

export type { ProbeVerdict as Judgement } from "./harness/scripts/script-verdict.ts";
export { lndStates } from "./model/check-report.ts";

/** The node that a probe runs against. */
interface TargetNode {
  readonly state: HeldState;
  /** Whether it serves but has not caught up with the chain. */
  readonly isSyncing?: boolean;
  /** The number of spaces after a colon in lncli's output. */
  readonly spaces: 1 | 2;
  readonly env?: ReadonlyMap<string, string> | undefined;
}

/**
 * Returns a script's result against a node.
 *
 * @deprecated Blocks the thread. Use `judgeIn` from `@leaderlab/check/shell`.
 */
export function judgeScript(script: Block | string, node: TargetNode): ProbeVerdict {
  return judge(textOfScript(script), node);
}

/**
 * Returns the result of a command that runs without a shell.
 *
 * @deprecated Blocks the thread. Use `judgeIn` from `@leaderlab/check/shell`.
 */
export function judgeCommand(argv: readonly string[], node: TargetNode): ProbeVerdict {
  return judge(argv, node);
}

function judge(check: string | readonly string[], node: TargetNode): ProbeVerdict {
  const { state, isSyncing = false, spaces, env } = node;
  const args = [[isSyncing ? "syncing" : state], check, { spaces, env }];
  const [judgement = "unknown"] = callInThread("judgeIn", args, {
    modules: ["@leaderlab/check/shell"],
  }) as [ProbeVerdict?];
  return judgement;
}

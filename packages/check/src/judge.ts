/*
 * Names of earlier releases for the results of checks. They block until the check has been played, and need Node.
 */
import { callInThread } from "./call-in-thread.ts";
import type { HeldState } from "./model/check-report.ts";
import type { Block } from "./model/scripts/syntax.ts";
import type { Judgement } from "./play/scripts/script-verdict.ts";
import { textOfScript } from "./scripts.ts";

export { lndStates } from "./model/check-report.ts";
export type { Judgement } from "./play/scripts/script-verdict.ts";

/** A node, as a check sees it. */
interface JudgedNode {
  readonly state: HeldState;
  /** Whether it is behind its chain although it serves. */
  readonly isSyncing?: boolean;
  readonly spaces: 1 | 2;
  readonly env?: ReadonlyMap<string, string> | undefined;
}

/**
 * A script's result for a node.
 *
 * @deprecated Blocks until the result is there.
 */
export function judgeScript(script: Block | string, node: JudgedNode): Judgement {
  return judge(textOfScript(script), node);
}

/**
 * The result for a node of a command that runs without a shell.
 *
 * @deprecated Blocks until the result is there.
 */
export function judgeCommand(argv: readonly string[], node: JudgedNode): Judgement {
  return judge(argv, node);
}

function judge(check: string | readonly string[], node: JudgedNode): Judgement {
  const { state, isSyncing = false, spaces, env } = node;
  const args = [[isSyncing ? "syncing" : state], check, { spaces, env }];
  const [judgement = "unknown"] = callInThread("judgeIn", args, {
    modules: ["@leaderlab/check/shell"],
  }) as [Judgement?];
  return judgement;
}

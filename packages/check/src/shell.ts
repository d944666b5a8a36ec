/*
 * The shell in which checks are played: nothing of this machine exists in it, and a node in memory answers.
 */

import type { HeldState } from "./model/check-report.ts";
import { type Block, ShellSyntaxError } from "./model/scripts/syntax.ts";
import { playedNodesFor } from "./play/lab/start-played-nodes.ts";
import { PlayedScript } from "./play/scripts/played-script.ts";
import type { Judgement } from "./play/scripts/script-verdict.ts";
import { IsolatedScript } from "./play/scripts/worker/isolated-script.ts";

export { lndStates } from "./model/check-report.ts";
export type { Judgement } from "./play/scripts/script-verdict.ts";

/** How a check is asked. */
export interface CheckAtOptions {
  /** Spaces after a colon in lncli's output; default 2. */
  readonly spaces?: 1 | 2;
  /** The variables of its environment that are known. */
  readonly env?: ReadonlyMap<string, string> | undefined;
}

/** A check's results at nodes in these states: of a script, or of a command that runs without a shell. */
export async function judgeIn(
  states: readonly HeldState[],
  check: string | readonly string[],
  { spaces = 2, env }: CheckAtOptions = {},
): Promise<readonly Judgement[]> {
  const isText = typeof check === "string";
  const played = await PlayedScript.read(isText ? ["sh"] : check, {
    nodes: playedNodesFor(),
    isWaiter: false,
    env,
    ...(isText && { text: check }),
  });
  await played.playIn(states);
  return states.map((state) => played.judgement(state, spaces));
}

/** A script's commands with their places, or the reason and the place of its syntax error. */
export async function tryReadScript(
  text: string,
): Promise<Block | { readonly message: string; readonly offset: number }> {
  try {
    return (await IsolatedScript.parse(text)).block;
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    return { message: error.message, offset: error.offset };
  }
}

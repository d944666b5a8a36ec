/**
 * Runs probes in the virtual shell, which has no access to this machine, against in-memory nodes.
 * Also works in browsers.
 */

import type { HeldState } from "./model/check-report.ts";
import { type Block, ShellSyntaxError } from "./model/scripts/syntax.ts";
import { playedNodesFor } from "./play/lab/start-played-nodes.ts";
import { PlayedScript } from "./play/scripts/played-script.ts";
import type { Judgement } from "./play/scripts/script-verdict.ts";
import { IsolatedScript } from "./play/scripts/worker/isolated-script.ts";

export { lndStates } from "./model/check-report.ts";
export type { Judgement } from "./play/scripts/script-verdict.ts";

/** Options for `judgeIn`. */
export interface CheckAtOptions {
  /** Number of spaces after a colon in lncli's output. Default: 2. */
  readonly spaces?: 1 | 2;
  /** The environment variables that are known. */
  readonly env?: ReadonlyMap<string, string> | undefined;
}

/**
 * Runs a script, or a command without a shell, against a node in each of these states.
 *
 * @example
 * await judgeIn(["LOCKED", "SERVER_ACTIVE"], "lncli state | grep -q SERVER_ACTIVE"); // ["no",
 * "yes"]
 */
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

/** Parses a script. Returns its syntax tree, or the message and offset of its syntax error. */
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

/** Runs probes against in-memory nodes in the virtual shell, which is sandboxed and also works in browsers. */

import { getSharedNodePool } from "@leaderlab/check-held-nodes";
import type { HeldState } from "@leaderlab/check-model";
import { ScriptEvaluation } from "./script-evaluation.ts";
import type { ProbeVerdict } from "./script-verdict.ts";

/** Options for `judgeIn`. */
export interface CheckAtOptions {
  /** Number of spaces after a colon in lncli's output. Default: 2. */
  readonly spaces?: 1 | 2;
  /** The environment variables that are known. */
  readonly env?: ReadonlyMap<string, string> | undefined;
  /** A run that takes this long fails, as under a kubelet. Default: no limit. */
  readonly timeoutMs?: number;
}

/**
 * Runs a script, or a command without a shell, against a node in each of these states.
 *
 * @example
 * await judgeIn(["LOCKED", "SERVER_ACTIVE"], "lncli state | grep -q SERVER_ACTIVE");
 * // ["no", "yes"]
 */
export async function judgeIn(
  states: readonly HeldState[],
  check: string | readonly string[],
  { spaces = 2, env, timeoutMs }: CheckAtOptions = {},
): Promise<readonly ProbeVerdict[]> {
  const isText = typeof check === "string";
  const evaluation = await ScriptEvaluation.read(isText ? ["sh"] : check, {
    nodes: getSharedNodePool(),
    isWaiter: false,
    env,
    ...(isText && { text: check }),
  });
  await evaluation.runInStates(states);
  return states.map((state) => evaluation.judgement(state, spaces, timeoutMs));
}

/** Returns the shell's message if it cannot parse a script. */
export async function findSyntaxError(text: string): Promise<string | undefined> {
  const options = { nodes: getSharedNodePool(), isWaiter: false, text };
  return (await ScriptEvaluation.read(["sh"], options)).syntaxError?.message;
}

/** The result of `runProbeIn`. */
export interface ProbeOutput {
  /** Its standard output, followed by its standard error. */
  readonly output: string;
  readonly exitCode: number;
  /** The virtual time that it ran. Infinity if it never ends. */
  readonly durationMs: number;
}

/** Runs a script once, against a node in this state. */
export async function runProbeIn(state: HeldState, text: string): Promise<ProbeOutput> {
  const options = { nodes: getSharedNodePool(), isWaiter: false, text };
  const { run } = await (await ScriptEvaluation.read(["sh"], options)).at(state);
  return { output: run.stdout + run.stderr, exitCode: run.exitCode, durationMs: run.durationMs };
}

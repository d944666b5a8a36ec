import { heldStates } from "../../model/check-report.ts";
import { scriptMentionsLnd } from "./lnd-addresses.ts";
import { parseLncli } from "./programs/lncli.ts";
import { ScriptEvaluation, type ScriptEvaluationOptions } from "./script-evaluation.ts";
import { findWaitSlices, type WaitSlice } from "./wait-slices.ts";

/** One wait of a script, evaluated without the code around it. */
export interface IsolatedWait {
  readonly script: ScriptEvaluation;
  readonly kind: WaitSlice["kind"];
}

/**
 * Evaluates a waiter's wait by itself, if running the whole script gave no result: it needs arguments or
 * tools that are missing here, or it only defines functions. Returns undefined if that is not
 * needed, or gives no result either.
 */
export async function isolateWait(
  whole: ScriptEvaluation,
  command: readonly string[],
  options: ScriptEvaluationOptions,
): Promise<IsolatedWait | undefined> {
  const hasResult = whole.queriedLnd && whole.judgement("WAITING_TO_START") !== "unknown";
  if ((hasResult && !failsAfterWait(whole)) || !scriptMentionsLnd(whole.text)) return undefined;
  let last: IsolatedWait | undefined;
  for (const { text, env, kind } of findWaitSlices(whole.originalBlock, whole.text)) {
    // The last wait decides when a script continues, but the functions of a library are independent.
    if (last !== undefined && kind !== "library") continue;
    const script = await ScriptEvaluation.read(command, {
      ...options,
      text,
      env: new Map([...(options.env ?? []), ...env]),
    });
    await script.runInStates(heldStates);
    if (!isConclusive(script, kind)) continue;
    const isFaulty =
      script.judgement("WAITING_TO_START") === "yes" || script.judgement("SERVER_ACTIVE") !== "yes";
    if (isFaulty) return { script, kind };
    last ??= { script, kind };
  }
  return last;
}

/**
 * Returns whether a script stops on a standby, and on a serving node gets stuck on something that the lab
 * lacks: an unknown program, coins or channels.
 */
function failsAfterWait(script: ScriptEvaluation): boolean {
  if (script.judgement("WAITING_TO_START") !== "no") return false;
  const onServing = script.judgement("SERVER_ACTIVE");
  if (onServing !== "no") return onServing === "unknown";
  return (script.getRun("SERVER_ACTIVE")?.programs ?? []).some(
    ({ name, args }) =>
      name === "lncli" && /balance|channels|^list/.test(parseLncli(args).verb ?? ""),
  );
}

/** Returns whether a slice's results say something about the wait, rather than about the code that was cut. */
function isConclusive(script: ScriptEvaluation, kind: WaitSlice["kind"]): boolean {
  if (script.isDaemon || !(script.queriedLnd || kind === "files")) return false;
  const passes = [
    script.judgement("SERVER_ACTIVE", 1),
    script.judgement("SERVER_ACTIVE"),
    script.judgement("RPC_ACTIVE"),
  ];
  if (!passes.includes("yes")) return false;
  const onStandby = script.judgement("WAITING_TO_START");
  if (onStandby !== "yes") return onStandby === "no";
  // After giving up, the code that was cut may be what stops the script.
  const hasGivenUp =
    script.getRun("WAITING_TO_START")?.durationMs !== script.getRun("SERVER_ACTIVE")?.durationMs;
  return (kind !== "function" && kind !== "loop") || !hasGivenUp;
}

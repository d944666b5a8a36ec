import { type HeldState, heldStates, type Range, type ScriptText } from "@leaderlab/check-model";
import { scriptMentionsLnd } from "../machine/lnd-addresses.ts";
import type { ScriptEvaluation } from "../script-evaluation.ts";
import { extractWait, readinessQuery } from "./extract-wait.ts";
import { findWaits, maxWaits, type Wait } from "./find-waits.ts";
import { usesLnd } from "./lnd-uses.ts";
import { ScriptOutline } from "./script-outline.ts";
import { isDetached, isFollowedUp, listTargets, type TargetedWait } from "./wait-order.ts";

/** One wait for lnd, run without the code around it. */
export interface EvaluatedWait {
  /** The wait as a script of its own. Its positions are those of the original. */
  readonly text: ScriptText;
  readonly script: ScriptEvaluation;
  readonly range: Range;
  readonly waitsForFiles?: boolean;
  readonly usesGuessedValues?: boolean;
  readonly isDetached?: boolean;
  /** Whether it was skipped, because only a script's last `maxWaits` loops are run. */
  readonly isOverLimit?: boolean;
}

type ReadScript = (text: string) => Promise<ScriptEvaluation>;

/** Matches a wait for something that the simulated node never has, such as coins or channels. */
const waitsForData = /balance|channel|peers|height|invoice|pending/i;
const lndClientPattern = /lncli|\/v1\/|\b10009\b|\$\{?\w*LND/;
/** Captures the path in a file test such as `-f "$CERT"`. */
const fileTest = /-[efrs] +("[^"\n]*"|[^\s;\]]+)/;

/** Runs each of a script's waits for lnd by itself. `whole` is the parsed script. */
export async function evaluateWaits(
  text: ScriptText,
  whole: ScriptEvaluation,
  read: ReadScript,
): Promise<readonly EvaluatedWait[]> {
  const outline = new ScriptOutline(whole.block, text.text);
  // A port such as 8080 only counts as lnd's in a script that mentions lnd, so each extracted wait
  // keeps that mention.
  const lndMention = scriptMentionsLnd(text.text) ? ["# lnd\n"] : [];
  const evaluated: EvaluatedWait[] = [];
  const waits = findWaits(outline);
  // The waits are run from last to first, because what follows a wait decides how strict it must be.
  const laterWaits: TargetedWait[] = [];
  for (const wait of waits.slice(-maxWaits).toReversed()) {
    if (wait.isEndless) {
      if (readinessQuery.test(wait.source) || usesLnd(wait.source))
        laterWaits.unshift({ wait, targets: [] });
      continue;
    }
    const extract = async (withEpilogue: boolean): Promise<EvaluatedWait> => {
      const { pieces, hasGuessedArguments } = extractWait(wait, outline, withEpilogue);
      const standalone = text.compose([...pieces, ...lndMention]);
      const script = await read(standalone.text);
      await script.runInStates(["SERVER_ACTIVE", "WAITING_TO_START", "nothing-listening"]);
      const usesGuessedValues = hasGuessedArguments || mayNeedUnknownValues(standalone.text);
      return { text: standalone, script, range: wait.path[0].range, usesGuessedValues };
    };
    const loopOnly = await extract(false);
    const result = mayHaveGivenUp(loopOnly.script) ? await extract(true) : loopOnly;
    if (!loopOnly.script.queriedLnd && !lndClientPattern.test(wait.source)) continue;
    await result.script.runInStates(heldStates);
    if (!waitsForReadiness(wait, loopOnly.script)) continue;
    const current = { wait, targets: listTargets(wait, loopOnly.script, outline) };
    // A wait may end early if a later one covers the same node, but it must end once lnd serves.
    if (!(isFollowedUp(current, laterWaits, outline) && endsWhenServing(result.script)))
      evaluated.unshift({ ...result, isDetached: isDetached(current, waits.length > 1, outline) });
    laterWaits.unshift(current);
  }
  const skipped = waits
    .slice(0, -maxWaits)
    .findLast(({ source }) => lndClientPattern.test(source) || scriptMentionsLnd(source));
  if (skipped !== undefined) {
    const { range } = skipped.path[0];
    const standalone = text.compose([":"]);
    return [
      { text: standalone, script: await read(standalone.text), range, isOverLimit: true },
      ...evaluated,
    ];
  }
  return laterWaits.length === 0 ? evaluateFileWait(text, outline, read) : evaluated;
}

/**
 * Returns whether the script gets past the wait in a state, assuming that unknown programs succeed.
 * `spaces` is the number of spaces after a colon in lncli's JSON, which differs between builds.
 */
export function proceedsInState(
  script: ScriptEvaluation,
  state: HeldState,
  spaces: 1 | 2 = 2,
): boolean {
  const run = script.getRun(state, spaces) ?? script.getRun(state);
  return run?.outcome === "ended" && run.exitCode === 0;
}

const endsWhenServing = (script: ScriptEvaluation) =>
  proceedsInState(script, "SERVER_ACTIVE", 1) && proceedsInState(script, "SERVER_ACTIVE", 2);

const getDurationMs = (script: ScriptEvaluation, state: HeldState) =>
  script.getRun(state)?.durationMs ?? 0;

/** Returns whether a loop ended after retries in a state in which it should have kept waiting. */
function mayHaveGivenUp(script: ScriptEvaluation): boolean {
  return (["WAITING_TO_START", "nothing-listening"] as const).some(
    (state) => proceedsInState(script, state) && getDurationMs(script, state) > 0,
  );
}

/** Returns whether a loop waits for lnd to come up, rather than to stop or to get coins or channels. */
function waitsForReadiness({ source }: Wait, script: ScriptEvaluation): boolean {
  const downMs = getDurationMs(script, "nothing-listening");
  const servingMs = getDurationMs(script, "SERVER_ACTIVE");
  const isCertain = script.runs.every((run) => !run.usesUnknownOutput);
  if (isCertain && proceedsInState(script, "nothing-listening") && downMs < servingMs) return false;
  const readsData = waitsForData.test(source) && /\| *(?:jq|grep)|\$\(/.test(source);
  if (proceedsInState(script, "SERVER_ACTIVE") && servingMs < downMs)
    return readinessQuery.test(source) || !readsData;
  const queriesState = script.runs.some(({ programs }) =>
    programs.some(({ args }) => args.some((arg) => /(?:^|\/v1\/)state$/.test(arg))),
  );
  return queriesState || (readinessQuery.test(source) && !readsData);
}

function mayNeedUnknownValues(text: string): boolean {
  const names = text.match(/(?<=\$\{?)[A-Za-z]\w*\b(?!:?[-=])/g) ?? [];
  const isSet = (name: string) => text.includes(`${name}=`) || text.includes(`for ${name} `);
  return /macaroon/i.test(text) || !names.every(isSet);
}

/**
 * Evaluates the last loop that waits for lnd's certificate or a macaroon. The script's path does not
 * exist on the simulated node, so an equivalent loop over the default path is run instead.
 */
async function evaluateFileWait(
  text: ScriptText,
  outline: ScriptOutline,
  read: ReadScript,
): Promise<readonly EvaluatedWait[]> {
  for (const loop of outline.commands.toReversed()) {
    if (loop.kind !== "loop") continue;
    const [, word = ""] = fileTest.exec(outline.source(loop.condition)) ?? [];
    const name = /^"?\$\{?(\w+)\}?"?$/.exec(word)?.[1];
    const path = name ? (new RegExp(`\\b${name}=(\\S+)`).exec(text.text)?.[1] ?? "") : word;
    const isMacaroon = /\b(?:admin|invoices?|readonly)\.macaroon\b/.test(path);
    if (!isMacaroon && !/lnd.*\btls\.cert\b/i.test(path)) continue;
    const file = isMacaroon ? "data/chain/bitcoin/mainnet/admin.macaroon" : "tls.cert";
    const standalone = text.compose([`until [ -f /root/.lnd/${file} ]; do sleep 1; done`]);
    const script = await read(standalone.text);
    await script.runInStates(heldStates);
    return [{ text: standalone, script, range: loop.condition.range, waitsForFiles: true }];
  }
  return [];
}

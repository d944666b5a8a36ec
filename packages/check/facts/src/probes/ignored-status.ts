import {
  type Block,
  baseName,
  type CheckContract,
  getExpectedResult,
  literalText,
  type ParsedProbe,
  type Position,
  type Range,
  type ShellCommand,
} from "@leaderlab/check-model";
import { type ScriptEvaluation, walkCommands } from "@leaderlab/check-shell";
import { lndStates } from "@leaderlab/lnd-timing";

/** The words that make a probe pass although its query has failed. */
export interface IgnoredStatus {
  /** The words as they are written, such as `|| true` or `exit 0`. */
  readonly text: string;
  readonly position: Position | undefined;
  /** Whether the probe gives the right result in each of lnd's states without them. */
  readonly isOnlyMistake: boolean;
}

const maxCandidates = 3;

/** Finds the part of a script, such as `|| true`, that makes it pass while lnd is down. It reruns the script without each candidate. */
export async function findIgnoredStatus(
  parsed: ParsedProbe,
  evaluation: ScriptEvaluation,
  contract: CheckContract,
  read: (text: string) => Promise<ScriptEvaluation>,
): Promise<IgnoredStatus | undefined> {
  if (!parsed.script || evaluation.judgement("nothing-listening") !== "yes") return undefined;
  const { text } = parsed.script;
  for (const [start, end] of listCandidates(evaluation.block).slice(-maxCandidates)) {
    const without = text.text.slice(0, start) + text.text.slice(end);
    const script = await read(without);
    await script.runInStates(["nothing-listening", ...lndStates]);
    if (script.judgement("nothing-listening") !== "no") continue;
    // If the probe now fails in every state, the words may only have guarded some other command.
    const [guarded = ""] = text.text.slice(0, start).split(/[;\n]/).slice(-1);
    if (script.judgement("SERVER_ACTIVE") !== "yes" && !/lncli|\/v1\//.test(guarded)) continue;
    const words = text.text.slice(start, end).replace(/^[\s;\\]+/, "");
    const isOnlyMistake = lndStates.every((state) =>
      ["either", script.judgement(state)].includes(
        getExpectedResult(parsed.probe.role, state, contract),
      ),
    );
    const position = text.position([end - words.length, end]);
    return {
      text: words.replace(/(?<![\\{;])\n/g, ";\n").replace(/\s+/g, " "),
      position,
      isOnlyMistake,
    };
  }
  return undefined;
}

/** Lists each `|| COMMAND` whose command always succeeds, and the ending of the script that does. */
function listCandidates(block: Block): readonly Range[] {
  const fallbacks = [...walkCommands(block)].map(findFallback);
  const [decisive, last] = [
    block.items.findLast((item) => !alwaysSucceeds(item)),
    block.items.at(-1),
  ];
  const ending: readonly Range[] =
    decisive && last && decisive !== last
      ? [[findFallback(decisive)?.[0] ?? decisive.range[1], last.range[1]]]
      : [];
  return [...fallbacks.filter((range) => range !== undefined), ...ending];
}

function findFallback(item: ShellCommand): Range | undefined {
  if (item.kind !== "and-or") return undefined;
  const [previous = item.first, last] = [item.rest.at(-2)?.command, item.rest.at(-1)];
  return last?.operator === "||" && alwaysSucceeds(last.command)
    ? [previous.range[1], last.command.range[1]]
    : undefined;
}

function alwaysSucceeds(command: ShellCommand): boolean {
  if (command.kind === "group") return command.body.items.every(alwaysSucceeds);
  if (command.kind !== "simple") return false;
  const [program = "", argument] = command.words.map(literalText);
  return program === "exit" ? argument === "0" : /^(?:true|:|echo|printf)$/.test(baseName(program));
}

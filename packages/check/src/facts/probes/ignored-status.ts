import { lndStates } from "@leaderlab/lnd-timing";
import type { ScriptEvaluation } from "../../harness/scripts/script-evaluation.ts";
import { walkCommands } from "../../harness/scripts/syntax/walk-commands.ts";
import type { CheckContract } from "../../model/check-report.ts";
import { getExpectedResult } from "../../model/deployment/expectations.ts";
import type { ParsedProbe } from "../../model/deployment/parsed-probe.ts";
import type { Position } from "../../model/finding.ts";
import { baseName } from "../../model/route/file-mount.ts";
import {
  type Block,
  literalText,
  type Range,
  type ShellCommand,
} from "../../model/scripts/syntax.ts";

/** The words that make a probe pass although its query has failed. */
export interface IgnoredStatus {
  /** The words as they are written, such as `|| true` or `exit 0`. */
  readonly text: string;
  readonly position: Position | undefined;
  /** Whether the probe gives the right result in each of lnd's states without them. */
  readonly isOnlyMistake: boolean;
}

const maxCandidates = 3;

/** Finds the words without which a probe that passes while lnd is down would fail, by running it without them. */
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
    if (script.judgement("SERVER_ACTIVE") !== "yes") continue;
    const words = text.text.slice(start, end).replace(/^[\s;\\]+/, "");
    const isOnlyMistake = lndStates.every((state) =>
      ["either", script.judgement(state)].includes(
        getExpectedResult(parsed.probe.role, state, contract),
      ),
    );
    const position = text.position([end - words.length, end]);
    return { text: words.replace(/\s+/g, " "), position, isOnlyMistake };
  }
  return undefined;
}

/** Lists each `|| COMMAND`, and a last statement, whose command always succeeds. */
function listCandidates(block: Block): readonly Range[] {
  const lists = [...walkCommands(block)].flatMap((item) =>
    item.kind === "and-or" && item.rest.at(-1)?.operator === "||"
      ? [[item.first, ...item.rest.map(({ command }) => command)]]
      : [],
  );
  return [...lists, block.items].flatMap((commands): readonly Range[] => {
    const [previous, last] = [commands.at(-2), commands.at(-1)];
    return previous && last && alwaysSucceeds(last) ? [[previous.range[1], last.range[1]]] : [];
  });
}

function alwaysSucceeds(command: ShellCommand): boolean {
  if (command.kind !== "simple") return false;
  const [program = "", argument] = command.words.map(literalText);
  return program === "exit" ? argument === "0" : /^(?:true|:|echo|printf)$/.test(baseName(program));
}

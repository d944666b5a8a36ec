import { isUnknownText } from "../../model/deployment/launch.ts";
import { type Replacement, replaceRanges } from "../../model/files/replace-ranges.ts";
import type { Block, Range, ShellCommand, Word } from "../../model/scripts/syntax.ts";
import { literalText } from "../../model/scripts/syntax.ts";
import { internalPrograms } from "../scripts/adapt-script.ts";
import type { StartupResult } from "../scripts/startup-run.ts";
import { walkCommands } from "../scripts/syntax/walk-commands.ts";
import { IsolatedScript } from "../scripts/worker/isolated-script.ts";

/**
 * Rewrites a start script for the virtual shell. `. FILE` runs the file's content, `exec $DIR/lnd`
 * finds lnd, and names that are computed at run time, as in `printenv DSN_$N`, are recorded. Also
 * returns the variables that the script uses in `test`, `[`, `[[` and `case`.
 */
export async function adaptEntrypoint(text: string, files: StartupResult["files"] = {}) {
  const edits: Replacement[] = [];
  const testedVariables: string[] = [];
  const slice = (range: Range) => text.slice(...range);
  const insert = (at: number, addition: string) => edits.push({ from: at, to: at, text: addition });
  for (const command of listNestedCommands(await IsolatedScript.parseBlock(text))) {
    const variables = listWords(command)
      .flatMap(({ parts }) => parts)
      .filter((part) => part.kind === "variable");
    const [program, ...args] = command.kind === "simple" ? command.words : [];
    const name = literalText(program) ?? "";
    if (command.kind === "case" || ["[", "[[", "test"].includes(name))
      testedVariables.push(...variables.map((variable) => variable.name));
    if (command.kind !== "simple") continue;
    const [from, to] = command.range;
    const indirectVariables = variables.filter(({ range }) => slice(range).startsWith("${!"));
    const lookups = [
      ...(name === "eval" || name === "printenv" ? args.map(({ range }) => slice(range)) : []),
      ...indirectVariables.map((variable) => `$${variable.name}`),
    ];
    if (lookups.length > 0) {
      insert(from, `{ ${internalPrograms.lookUp} ${lookups.join(" ")}; `);
      insert(to, "; }");
    }
    const [first] = args;
    if (first === undefined) continue;
    // Inserting nohup makes `exec $DIR/lnd` work, because simulated wrappers ignore the directory.
    if (name === "exec" && literalText(first) === undefined) insert(first.range[0], "nohup ");
    if (name !== "." && name !== "source") continue;
    const content = files[literalText(first) ?? ""];
    if (content === undefined || isUnknownText(content)) {
      // Read the file at run time, and evaluate it unless it is a placeholder, which starts with
      // `$`.
      const read = `LAB_FILE=$(cat ${slice(first.range)})`;
      insert(from, "{ ");
      insert(to, `; ${read}; [[ $LAB_FILE == '$'* ]] || eval "$LAB_FILE"; }`);
    } else {
      const inlined = await adaptEntrypoint(content);
      testedVariables.push(...inlined.testedVariables);
      edits.push({ from, to, text: `{ ${inlined.text}\n:; }` });
    }
  }
  return { text: replaceRanges(text, edits), testedVariables };
}

/** Lists a block's commands, including those in `$(…)`. */
function listNestedCommands(block: Block | undefined): readonly ShellCommand[] {
  return [...(block ? walkCommands(block) : [])].flatMap((command) => [
    command,
    ...listWords(command)
      .flatMap(({ parts }) => parts)
      .flatMap((part) => (part.kind === "command" ? listNestedCommands(part.body) : [])),
  ]);
}

function listWords(command: ShellCommand): readonly Word[] {
  if (command.kind === "case") return [command.subject];
  if (command.kind !== "simple") return [];
  const { assignments, words, redirects } = command;
  const targets = redirects.map(({ target }) => target);
  return [...assignments.map(({ value }) => value), ...words, ...targets];
}

import {
  type Block,
  isUnknownText,
  literalText,
  type Replacement,
  replaceRanges,
  type ShellCommand,
  type Word,
} from "@leaderlab/check-model";
import {
  IsolatedScript,
  internalPrograms,
  type StartupResult,
  walkCommands,
} from "@leaderlab/check-shell";

/**
 * Rewrites a start script for the virtual shell. `. FILE` runs the file's content, and `exec $DIR/lnd`
 * finds lnd. A run also records the variables that it tests, and those whose names it computes.
 */
export async function adaptEntrypoint(
  text: string,
  files: StartupResult["files"] = {},
): Promise<string> {
  const edits: Replacement[] = [];
  for (const command of listNestedCommands(await IsolatedScript.parseBlock(text))) {
    edits.push(...recordVariables(command, text));
    if (command.kind !== "simple") continue;
    const [program, first] = command.words;
    const name = literalText(program);
    if (first === undefined) continue;
    // Inserting nohup makes `exec $DIR/lnd` work, because simulated wrappers ignore the directory.
    if (name === "exec" && literalText(first) === undefined)
      edits.push(insert(first.range[0], "nohup "));
    if (name !== "." && name !== "source") continue;
    const [from, to] = command.range;
    const content = files[literalText(first) ?? ""];
    if (content === undefined || isUnknownText(content)) {
      // Read the file at run time, and evaluate it unless it is a placeholder, which starts with `$`.
      const read = `LAB_FILE=$(cat ${text.slice(...first.range)})`;
      const evaluate = `[[ $LAB_FILE == '$'* ]] || eval "$LAB_FILE"`;
      edits.push(insert(from, "{ "), insert(to, `; ${read}; ${evaluate}; }`));
    } else {
      edits.push({ from, to, text: `{ ${await adaptEntrypoint(content)}\n:; }` });
    }
  }
  return replaceRanges(text, edits);
}

const insert = (at: number, text: string): Replacement => ({ from: at, to: at, text });

/** Inserts command substitutions that record a command's variables, and leave its arguments as they are. */
function recordVariables(command: ShellCommand, text: string): readonly Replacement[] {
  const variables = listWords(command)
    .flatMap(({ parts }) => parts)
    .filter((part) => part.kind === "variable");
  // `${!NAME}` is bash's indirect expansion.
  const edits = variables
    .filter(({ range }) => text.startsWith("${!", range[0]))
    .map(({ name, range }) =>
      insert(range[1], `$(${internalPrograms.lookUp} $${name} >/dev/null)`),
    );
  const [program, ...args] = command.kind === "simple" ? command.words : [];
  const name = literalText(program) ?? "";
  const lastVariable = variables.at(-1);
  if (lastVariable && (command.kind === "case" || ["[", "[[", "test"].includes(name))) {
    const names = variables.map((variable) => variable.name).filter(isVariableName);
    edits.push(insert(lastVariable.range[1], `$(${internalPrograms.test} ${names.join(" ")})`));
  }
  const [first, last] = [args[0], args.at(-1)];
  if (first && last && (name === "eval" || name === "printenv")) {
    const quote = name === "eval" ? '"' : "";
    edits.push(insert(first.range[0], `${quote}$(${internalPrograms.lookUp} `));
    edits.push(insert(last.range[1], `)${quote}`));
  }
  return edits;
}

/** Returns false for the shell's special parameters, such as `$1` and `$?`. */
export const isVariableName = (name: string) => /^[A-Za-z]\w*$/.test(name);

function listNestedCommands(block: Block | undefined): readonly ShellCommand[] {
  if (block === undefined) return [];
  const commands: ShellCommand[] = [];
  for (const command of walkCommands(block)) {
    commands.push(command);
    for (const part of listWords(command).flatMap(({ parts }) => parts))
      if (part.kind === "command") commands.push(...listNestedCommands(part.body));
  }
  return commands;
}

function listWords(command: ShellCommand): readonly Word[] {
  if (command.kind === "case") return [command.subject];
  if (command.kind === "for") return command.words;
  if (command.kind !== "simple") return [];
  const { assignments, words, redirects } = command;
  const targets = redirects.map(({ target }) => target);
  return [...assignments.map(({ value }) => value), ...words, ...targets];
}

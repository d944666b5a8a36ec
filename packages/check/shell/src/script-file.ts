import {
  baseName,
  type ScriptText,
  SourcePositions,
  type SourceText,
  scriptFromFile,
  shebangFlags,
  unixLines,
} from "@leaderlab/check-model";
import type { ParsedCommand } from "./read-command.ts";

/** Looks up a script by the path that a command uses. Returns undefined if it is not available. */
export type FindScript = (path: string) => ScriptText | undefined;

/** Inlines the script that a command such as `/check.sh` or `sh /check.sh` runs, if it is available. */
export function withScriptFile<Command extends ParsedCommand>(
  command: Command,
  find: FindScript,
): Command {
  const words = (command.script?.text.text ?? command.argv.join(" ")).trim().split(/\s+/);
  // Skip a leading shell, such as `/bin/bash`.
  const invocation = /^(?:.*\/)?(?:ba|da|a)?sh$/.test(words[0] ?? "") ? words.slice(1) : words;
  const [path = "", ...extraArgs] = invocation;
  const text = /^[\w./-]+$/.test(path) ? find(path) : undefined;
  if (text === undefined) return command;
  if (extraArgs.length > 0) return isEntrypoint(text) ? withoutWrapper(command, path) : command;
  const isBash = /^#!.*\bbash\b/.test(text.text) || /\bbash$/.test(words[0] ?? "");
  const shell = isBash ? "bash" : "sh";
  // A shell that is given the file as an argument ignores its shebang.
  const flags = invocation === words ? shebangFlags(text.text) : [];
  return {
    ...command,
    argv: [`/bin/${shell}`, ...flags, "-c", text.text],
    script: { text, shell },
  };
}

/** Returns whether a script ends by running its arguments, as in `exec gosu lnd "$@"`. */
const isEntrypoint = ({ text }: ScriptText) =>
  /^exec +(?:(?:gosu|su-exec|s6-setuidgid) +\S+ +)?"\$@"$/.test(
    text.trimEnd().split("\n").at(-1) ?? "",
  );

function withoutWrapper<Command extends ParsedCommand>(command: Command, path: string): Command {
  const { argv, script } = command;
  if (script === undefined) return { ...command, argv: argv.slice(argv.indexOf(path) + 1) };
  const whole = script.text.text;
  const start = whole.indexOf(path) + path.length + 1;
  const text = script.text.within(whole.slice(start), start, (inner) => inner);
  return {
    ...command,
    argv: argv.map((word) => (word === whole ? text.text : word)),
    script: { ...script, text },
  };
}

/**
 * Returns a lookup that finds scripts by their base name next to `source`, wherever they are
 * installed. For a unit in a copy of a root file system, it also looks at the script's own path.
 */
export const createSiblingLookup =
  (source: SourceText, readFile: (path: string) => string | undefined): FindScript =>
  (path) => {
    const sibling = readSiblingScript(source, baseName(path), readFile);
    const isInRootFileSystem = /(?:^|\/)etc\/systemd\/system\/[^/]+$/.test(source.file);
    if (sibling !== undefined || !isInRootFileSystem || !/^\/.*\.sh$/.test(path)) return sibling;
    return readSiblingScript(source, `../../..${path}`, readFile);
  };

/** Reads a script of the project. `path` is relative to the file that refers to it. */
export function readSiblingScript(
  { file }: Pick<SourceText, "file">,
  path: string,
  readFile: (path: string) => string | undefined,
): ScriptText | undefined {
  const text = path === "" ? undefined : readFile(path);
  if (text === undefined) return undefined;
  const source = { file: file.replace(/[^/]*$/, () => path.replace(/^\.\//, "")), text };
  return scriptFromFile(source, new SourcePositions(source), unixLines());
}

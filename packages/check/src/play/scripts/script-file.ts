import { SourcePositions } from "../../model/files/source-positions.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import { type ScriptText, scriptOfFile, unixLines } from "../../model/scripts/script-text.ts";
import { flagsOfScript } from "../../model/scripts/shell-arguments.ts";
import type { ReadCommand } from "./read-command.ts";

/** The script in a file, by the path that a command has for it; undefined when that file is not known. */
export type FindScript = (path: string) => ScriptText | undefined;

/** A command with the script that it runs from a file, if that is known: `/check.sh`, `sh /check.sh`. */
export function withScriptFile<Command extends ReadCommand>(
  command: Command,
  find: FindScript,
): Command {
  const words = (command.script?.text.text ?? command.argv.join(" ")).trim().split(/\s+/);
  const called = /^(?:.*\/)?(?:ba|da|a)?sh$/.test(words[0] ?? "") ? words.slice(1) : words;
  const [path = "", ...others] = called;
  const text = others.length === 0 && /^[\w./-]+$/.test(path) ? find(path) : undefined;
  if (text === undefined) return command;
  const isBash = /^#!.*\bbash\b/.test(text.text) || /\bbash$/.test(words[0] ?? "");
  const shell = isBash ? "bash" : "sh";
  // A shell that is given the file does not read its #! line.
  const flags = called === words ? flagsOfScript(text.text) : [];
  return {
    ...command,
    argv: [`/bin/${shell}`, ...flags, "-c", text.text],
    script: { text, shell },
  };
}

/** Finds scripts by their names next to the file that names them, wherever they are installed. */
export const scriptsNamed =
  (source: SourceText, readFile: (path: string) => string | undefined): FindScript =>
  (path) =>
    scriptBeside(source, path.slice(path.lastIndexOf("/") + 1), readFile);

/** A script that is a file of the project; `path` counts from the file that names it. */
export function scriptBeside(
  { file }: Pick<SourceText, "file">,
  path: string,
  readFile: (path: string) => string | undefined,
): ScriptText | undefined {
  const text = path === "" ? undefined : readFile(path);
  if (text === undefined) return undefined;
  const source = { file: file.replace(/[^/]*$/, path.replace(/^\.\//, "")), text };
  return scriptOfFile(source, new SourcePositions(source), unixLines());
}

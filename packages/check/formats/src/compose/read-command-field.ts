import { findShellCall, type Position, type YamlNode } from "@leaderlab/check-model";
import { type ParsedCommand, readCommand } from "@leaderlab/check-shell";
import type { ComposeInterpolator, ComposeScript } from "./compose-texts.ts";

/** What a container runs. */
export interface ContainerCommand extends ParsedCommand {
  readonly unescapedVariables: ComposeScript["unescapedVariables"];
  readonly position: Position;
}

/**
 * Builds a container's command from its `entrypoint` and `command`. A string is split into words as
 * a shell would. A list is used as it is.
 */
export function readContainerCommand(
  interpolator: ComposeInterpolator,
  fields: readonly (YamlNode | undefined)[],
  containerVariables: Iterable<string> = [],
): ContainerCommand | undefined {
  const presentFields = fields.flatMap((field) => field ?? []);
  const [firstField] = presentFields;
  if (presentFields.length === 1 && firstField?.kind === "scalar" && firstField.value !== null) {
    const { text, unescapedVariables } = interpolator.script(firstField, containerVariables);
    const parsed = readCommand(text, [0, text.text.length]);
    return parsed && { ...parsed, unescapedVariables, position: firstField.position };
  }
  const words = presentFields.flatMap((field) =>
    (field.kind === "list" ? field.items : [field]).flatMap((part) => {
      if (part.kind !== "scalar" || part.value === null) return [];
      const { text, unescapedVariables } = interpolator.script(part, containerVariables);
      const isSplit = part === field;
      const argv = isSplit ? readCommand(text, [0, text.text.length])?.argv : [text.text];
      return (argv ?? []).map((word) => ({
        word,
        text,
        unescapedVariables,
        isSplit,
        position: part.position,
      }));
    }),
  );
  const [first] = words;
  if (first === undefined) return undefined;
  const argv = words.map(({ word }) => word);
  const shell = findShellCall(argv);
  const scriptWord = words[shell?.index ?? -1];
  const unescapedVariables = words.flatMap((word) => word.unescapedVariables);
  const { position } = scriptWord ?? first;
  return shell === undefined || scriptWord === undefined || scriptWord.isSplit
    ? { argv, unescapedVariables, position }
    : { argv, unescapedVariables, position, script: { text: scriptWord.text, shell: shell.shell } };
}

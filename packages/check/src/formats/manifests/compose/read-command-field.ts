import { type ParsedCommand, readCommand } from "../../../harness/scripts/read-command.ts";
import { shellOf } from "../../../model/deployment/read-probe.ts";
import type { YamlNode } from "../../../model/files/yaml-node.ts";
import type { Position } from "../../../model/finding.ts";
import type { ComposeInterpolator, ComposeScript } from "./compose-texts.ts";

/** What a container runs. */
export interface ContainerCommand extends ParsedCommand {
  readonly lost: ComposeScript["lost"];
  /** The position of the script argument, or of the first argument if there is no script. */
  readonly position: Position;
}

/**
 * Builds a container's command from its `entrypoint` and `command`. A string is split into words as
 * a shell would. A list is used as it is.
 */
export function readContainerCommand(
  texts: ComposeInterpolator,
  fields: readonly (YamlNode | undefined)[],
  inside: Iterable<string> = [],
): ContainerCommand | undefined {
  const given = fields.flatMap((field) => field ?? []);
  const [only] = given;
  if (given.length === 1 && only?.kind === "scalar" && only.value !== null) {
    const { text, lost } = texts.script(only, inside);
    const read = readCommand(text, [0, text.text.length]);
    return read && { ...read, lost, position: only.position };
  }
  const words = given.flatMap((field) =>
    (field.kind === "list" ? field.items : [field]).flatMap((part) => {
      if (part.kind !== "scalar" || part.value === null) return [];
      const { text, lost } = texts.script(part, inside);
      const isSplit = part === field;
      const argv = isSplit ? readCommand(text, [0, text.text.length])?.argv : [text.text];
      return (argv ?? []).map((word) => ({ word, text, lost, isSplit, position: part.position }));
    }),
  );
  const [first] = words;
  if (first === undefined) return undefined;
  const argv = words.map(({ word }) => word);
  const shell = shellOf(argv);
  const found = words[shell?.index ?? -1];
  const lost = words.flatMap((word) => word.lost);
  const { position } = found ?? first;
  return shell === undefined || found === undefined || found.isSplit
    ? { argv, lost, position }
    : { argv, lost, position, script: { text: found.text, shell: shell.shell } };
}

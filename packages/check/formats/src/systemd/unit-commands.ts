import {
  type ProcessSpec,
  SourcePositions,
  type Substitution,
  scriptFromRange,
} from "@leaderlab/check-model";
import { type ParsedCommand, readCommand } from "@leaderlab/check-shell";
import { parseEnvironmentFile } from "./environment-file.ts";
import type { UnitSetting } from "./unit-settings.ts";

/** The variables that systemd gives to a service's commands. */
export type UnitEnvironment = Pick<ProcessSpec, "env" | "hasUnknownEnv">;

/** Reads `Environment=` and `EnvironmentFile=`. */
export function readUnitEnvironment(
  settings: readonly UnitSetting[],
  readFile: (path: string) => string | undefined,
): UnitEnvironment {
  const env = new Map<string, string>();
  let hasUnknownEnv = false;
  for (const { text, range } of settings.filter(({ name }) => name === "Environment")) {
    for (const word of readCommand(text, range)?.argv ?? []) {
      const [, name, value = ""] = /^(\w+)=(.*)$/s.exec(word) ?? [];
      if (name !== undefined) env.set(name, value);
    }
  }
  for (const { value } of settings.filter(({ name }) => name === "EnvironmentFile")) {
    const text = readFile(value.replace(/^-/, ""));
    hasUnknownEnv ||= text === undefined;
    for (const [name, content] of parseEnvironmentFile(text ?? "")) env.set(name, content);
  }
  return { env, hasUnknownEnv };
}

const providedVariables = /^(?:HOME|USER|LOGNAME|PATH|MAINPID|\w+_DIRECTORY)$/;

/**
 * Implements systemd's expansion within a word: `$$` and `%%` are escapes, and `${NAME}` becomes the
 * variable's value, or nothing if it is not set. `$NAME` is left to a shell.
 */
function createUnitSubstitution({ env, hasUnknownEnv }: UnitEnvironment): Substitution {
  return {
    pattern: /\$(\$)|%(%)|\$\{(\w+)\}/g,
    replace: ([, dollar, percent, name = ""]) =>
      dollar ??
      percent ??
      env.get(name) ??
      (hasUnknownEnv || providedVariables.test(name) ? undefined : ""),
    escape: (text) => text.replace(/\$(?=[${])|%/g, "$&$&"),
  };
}

/** Splits the command of an `Exec…=` setting into words, as systemd runs it. */
export function readUnitCommand(
  { value, source, range }: UnitSetting,
  environment: UnitEnvironment,
): ParsedCommand | undefined {
  // Prefixes such as `-` and `+` change how systemd runs the command, and are not part of it.
  const prefix = /^[-@:+!]*/.exec(value)?.[0] ?? "";
  const substitution = createUnitSubstitution(environment);
  const positions = new SourcePositions(source);
  // The prefix `:` turns the expansion off.
  const text = scriptFromRange(
    source,
    positions,
    [range[0] + prefix.length, range[1]],
    prefix.includes(":") ? undefined : substitution,
  );
  const command = readCommand(text, [0, text.text.length]);
  if (command === undefined) return undefined;
  const argv = command.argv.flatMap((word) => {
    // A word that is only `$NAME` is replaced by the words of its value.
    const name = /^\$(\w+)$/.exec(word)?.[1];
    if (name === undefined) return word === "" ? [] : [word];
    const content = environment.env.get(name) ?? (environment.hasUnknownEnv ? word : "");
    return content.split(/\s+/).filter(Boolean);
  });
  return { ...command, argv };
}

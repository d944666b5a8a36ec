import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { parseMs, parseWholeUnits } from "./duration.ts";
import { parseInteger } from "./integer.ts";

/** Defines one flag: its help text, its default and its parser. */
export interface Flag<Value = unknown> {
  /** The placeholder for the value, such as `FILE`. Undefined for a boolean flag. */
  readonly placeholder?: string;
  /** The description in `--help`, in full sentences. */
  readonly help: string;
  readonly short?: string;
  /** All possible values, for shell completion. */
  readonly choices?: readonly string[];
  /**
   * Parses the values of all occurrences of the flag, of which there may be none. Throws a
   * UsageError.
   */
  read(rawValues: readonly string[], name: string): Value;
}

/** A command's flags, keyed by name without the dashes. */
export type Flags = { readonly [name: string]: Flag };

/** The parsed values of a command's flags. */
export type FlagValues<FlagSet extends Flags> = {
  readonly [Name in keyof FlagSet]: FlagSet[Name] extends Flag<infer Value> ? Value : never;
};

/** Parses the value of the flag `name`. Throws a UsageError that says which values are valid. */
export type ValueParser<Value> = (text: string, name: string) => Value;

interface ValueFlag<Value> {
  readonly placeholder: string;
  readonly help: string;
  readonly short?: string;
  readonly choices?: readonly string[];
  readonly read: ValueParser<Value>;
}

/** Defines a boolean flag. */
export function toggle(help: string, short?: string): Flag<boolean> {
  return { help, ...(short !== undefined && { short }), read: (rawValues) => rawValues.length > 0 };
}

/**
 * Defines a flag with a value. If it is repeated, the last value wins. `initial` is the default.
 */
export function flag<Value>(options: ValueFlag<Value> & { readonly initial: string }): Flag<Value>;
export function flag<Value>(options: ValueFlag<Value>): Flag<Value | undefined>;
export function flag<Value>({
  read,
  initial,
  help,
  ...rest
}: ValueFlag<Value> & { readonly initial?: string }): Flag<Value | undefined> {
  return {
    ...rest,
    help: initial === undefined || initial === "" ? help : `${help} Default: ${initial}.`,
    read(rawValues, name) {
      const text = rawValues.at(-1) ?? initial;
      return text === undefined ? undefined : read(text, name);
    },
  };
}

/** Defines a flag that can be repeated and collects all its values. */
export function repeatedFlag<Value>({ read, ...rest }: ValueFlag<Value>): Flag<readonly Value[]> {
  return { ...rest, read: (rawValues, name) => rawValues.map((text) => read(text, name)) };
}

/** Defines a flag whose value must be one of `names`. `initial` is the default. */
export function choice<
  const Name extends string,
  const Initial extends Name | undefined = undefined,
>({
  names,
  ...rest
}: Omit<ValueFlag<Name>, "read"> & {
  readonly names: readonly Name[];
  readonly initial?: Initial;
}): Flag<Initial extends string ? Name : Name | undefined> {
  const base = flag({ ...rest, read: oneOf(names) } as ValueFlag<Name>);
  return { ...base, choices: names } as unknown as Flag<
    Initial extends string ? Name : Name | undefined
  >;
}

/** Accepts any string. */
export const anyString: ValueParser<string> = (text) => text;

/** Returns a parser that accepts one of `names`. */
export function oneOf<Name extends string>(names: readonly Name[]): ValueParser<Name> {
  return (text, name) => {
    const found = names.find((candidate) => candidate === text);
    if (found !== undefined) return found;
    const list = `${names.slice(0, -1).join(", ")} or ${names.at(-1)}`;
    throw new UsageError(`--${name} takes ${list}, not ${quoteInput(text)}`);
  };
}

/** Returns a parser that accepts an integer from `min` to `max`, inclusive. */
export function integerBetween(min: number, max: number): ValueParser<number> {
  return (text, name) => parseInteger(name, text, min, max);
}

/**
 * Returns a parser for a duration of whole seconds from `min` to `max`. It returns seconds, which
 * is also the unit of a bare number.
 */
export function secondsBetween(min: number, max: number): ValueParser<number> {
  return (text, name) => parseWholeUnits(`--${name}`, text, { unit: "s", min, max });
}

/** Like `secondsBetween`, for milliseconds. */
export function millisecondsBetween(min: number, max: number): ValueParser<number> {
  return (text, name) => parseWholeUnits(`--${name}`, text, { unit: "ms", min, max });
}

/** Parses a TCP port. Port 0 stands for any free port. */
export const port = integerBetween(0, 65_535);

/** Parses a duration such as `10s` into milliseconds. */
export const duration: ValueParser<number> = (text, name) => parseMs(`--${name}`, text);

/** Parses an environment variable in the form `NAME=TEXT`. */
export function readVariable(text: string, name: string): readonly [string, string] {
  const [, variable, value] = /^([A-Za-z_]\w*)=(.*)$/s.exec(text) ?? [];
  if (variable !== undefined && value !== undefined) return [variable, value];
  throw new UsageError(
    `--${name} takes NAME=TEXT, such as LOG_LEVEL=debug, not ${quoteInput(text)}`,
  );
}

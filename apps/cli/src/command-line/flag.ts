import { parseMs } from "./duration.ts";
import { UsageError } from "./usage-error.ts";
import { parseInteger } from "./whole-number.ts";

/** One flag of a command, in one place: its help, its default and its check. */
export interface Flag<Value = unknown> {
  /** The placeholder for its value, such as `FILE`; undefined for a switch. */
  readonly placeholder?: string;
  /** The help, as sentences. */
  readonly help: string;
  readonly short?: string;
  /** All possible values, for shell completion. */
  readonly choices?: readonly string[];
  /** Its value, from every text that the command line gives it; an absent flag has no texts. Throws UsageError. */
  read(given: readonly string[], name: string): Value;
}

/** The flags of a command, by their names without dashes. */
export type Flags = { readonly [name: string]: Flag };

/** The values of a command's flags. */
export type FlagValues<Known extends Flags> = {
  readonly [Name in keyof Known]: Known[Name] extends Flag<infer Value> ? Value : never;
};

/** Converts the text of the flag `name`. Throws a UsageError that says what the flag takes. */
export type ReadText<Value> = (text: string, name: string) => Value;

interface ValueFlag<Value> {
  readonly placeholder: string;
  readonly help: string;
  readonly short?: string;
  readonly choices?: readonly string[];
  readonly read: ReadText<Value>;
}

/** A flag without a value: it is there or not. */
export function toggle(help: string, short?: string): Flag<boolean> {
  return { help, ...(short !== undefined && { short }), read: (given) => given.length > 0 };
}

/** A flag with a value. Given more than once, the last one counts. `initial` is used when it is absent. */
export function flag<Value>(parts: ValueFlag<Value> & { readonly initial: string }): Flag<Value>;
export function flag<Value>(parts: ValueFlag<Value>): Flag<Value | undefined>;
export function flag<Value>({
  read,
  initial,
  help,
  ...rest
}: ValueFlag<Value> & { readonly initial?: string }): Flag<Value | undefined> {
  return {
    ...rest,
    help: initial === undefined || initial === "" ? help : `${help} Default: ${initial}.`,
    read(given, name) {
      const text = given.at(-1) ?? initial;
      return text === undefined ? undefined : read(text, name);
    },
  };
}

/** A flag that may be given more than once. */
export function repeatedFlag<Value>({ read, ...rest }: ValueFlag<Value>): Flag<readonly Value[]> {
  return { ...rest, read: (given, name) => given.map((text) => read(text, name)) };
}

/** A flag whose value is one of these names. `initial` is used when it is absent. */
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
  const made = flag({ ...rest, read: oneOf(names) } as ValueFlag<Name>);
  return { ...made, choices: names } as unknown as Flag<
    Initial extends string ? Name : Name | undefined
  >;
}

/** Takes any text. */
export const anyText: ReadText<string> = (text) => text;

/** Takes one of these names. */
export function oneOf<Name extends string>(names: readonly Name[]): ReadText<Name> {
  return (text, name) => {
    const found = names.find((one) => one === text);
    if (found !== undefined) return found;
    const list = `${names.slice(0, -1).join(", ")} or ${names.at(-1)}`;
    throw new UsageError(`--${name} takes ${list}, not "${text}"`);
  };
}

/** Takes a whole number within these bounds. */
export function integerBetween(least: number, most: number): ReadText<number> {
  return (text, name) => parseInteger(name, text, least, most);
}

/** Takes whole seconds within these bounds, without a unit. */
export function secondsBetween(least: number, most: number): ReadText<number> {
  return (text, name) => {
    if (/^\d+$/.test(text)) return parseInteger(name, text, least, most);
    const example = secondsOf(text) ?? 30;
    throw new UsageError(
      `--${name} takes seconds without a unit, such as ${example}, not "${text}"`,
    );
  };
}

/** The whole seconds of a duration such as `1m30s`; undefined for another text. */
function secondsOf(text: string): number | undefined {
  try {
    return Math.ceil(parseMs("", text) / 1000);
  } catch {
    return undefined;
  }
}

/** Takes a TCP port; 0 means a free one. */
export const port = integerBetween(0, 65_535);

/** Takes a duration such as `10s`, and returns milliseconds. */
export const duration: ReadText<number> = (text, name) => parseMs(`--${name}`, text);

/** Takes an environment variable as `NAME=TEXT`. */
export function readVariable(text: string, name: string): readonly [string, string] {
  const [, variable, value] = /^([A-Za-z_]\w*)=(.*)$/s.exec(text) ?? [];
  if (variable !== undefined && value !== undefined) return [variable, value];
  throw new UsageError(`--${name} takes NAME=TEXT, such as LOG_LEVEL=debug, not "${text}"`);
}

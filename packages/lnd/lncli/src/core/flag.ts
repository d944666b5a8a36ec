/** The type of a flag's value. Durations are in nanoseconds, and integers have 64 bits. */
export type FlagKind =
  "boolean" | "string" | "integer" | "unsigned" | "duration" | "float" | "list";

/** The definition of a command-line flag. */
export interface Flag {
  /** The names without dashes, long name first. */
  readonly names: readonly [string, ...string[]];
  readonly kind: FlagKind;
  /** The help text. */
  readonly usage: string;
  /** The default value. If omitted, it is the type's zero value. */
  readonly defaultValue?: string | bigint;
  /** The environment variable that can set it. */
  readonly variable?: string;
  /** Whether the help leaves the flag out. */
  readonly isHidden?: true;
}

/** Matches a flag on the command line, and captures its name and the value after `=`. */
export const flagPattern = /^--?([^-=][^=]*)(?:=(.*))?$/s;

/** Defines a string flag. */
export function stringFlag(names: string, usage: string): Flag {
  return { names: split(names), kind: "string", usage };
}

/** Defines a boolean flag. */
export function booleanFlag(names: string, usage: string): Flag {
  return { names: split(names), kind: "boolean", usage };
}

/** Defines an integer flag. */
export function integerFlag(kind: "integer" | "unsigned", names: string, usage: string): Flag {
  return { names: split(names), kind, usage };
}

/** Defines a string flag that can be repeated. */
export function listFlag(names: string, usage: string): Flag {
  return { names: split(names), kind: "list", usage };
}

/** Splits a list of names in urfave/cli's format, such as `force, f`. */
function split(names: string): Flag["names"] {
  const [first = "", ...others] = names.split(", ");
  return [first, ...others];
}

/** The `--help` flag, which lncli and every command accept. */
export const helpFlag: Flag = { names: ["help", "h"], kind: "boolean", usage: "show help" };

/** Parsed flag values. Reading a flag that the command does not declare throws. */
export class FlagValues {
  readonly #flags: readonly Flag[];
  readonly #values: ReadonlyMap<string, FlagValue>;
  readonly #setFlags: ReadonlySet<string>;

  /**
   * `values` is keyed by long name. `setFlags` lists the flags that were set on the command line or
   * in the environment.
   */
  constructor(
    flags: readonly Flag[],
    values: ReadonlyMap<string, FlagValue>,
    setFlags: ReadonlySet<string>,
  ) {
    this.#flags = flags;
    this.#values = values;
    this.#setFlags = setFlags;
  }

  string(name: string): string {
    return this.#value(name, "string") as string;
  }

  boolean(name: string): boolean {
    return this.#value(name, "boolean") as boolean;
  }

  integer(name: string): bigint {
    return this.#value(name, "integer") as bigint;
  }

  unsigned(name: string): bigint {
    return this.#value(name, "unsigned") as bigint;
  }

  /** Returns a duration in nanoseconds. */
  duration(name: string): bigint {
    return this.#value(name, "duration") as bigint;
  }

  float(name: string): number {
    return this.#value(name, "float") as number;
  }

  list(name: string): readonly string[] {
    return this.#value(name, "list") as readonly string[];
  }

  /**
   * Whether the flag was given on the command line or in the environment, even with its default
   * value.
   */
  isSet(name: string): boolean {
    return this.#setFlags.has(name);
  }

  /** The number of flags that were given. */
  get count(): number {
    return this.#setFlags.size;
  }

  #value(name: string, kind: Flag["kind"]): FlagValue {
    const flag = this.#flags.find(
      (candidate) => candidate.names[0] === name && candidate.kind === kind,
    );
    if (flag === undefined) throw new Error(`no ${kind} flag ${name}`);
    return this.#values.get(name) ?? getDefault(flag);
  }
}

/** The value of a flag of any type. */
export type FlagValue = string | boolean | bigint | number | readonly string[];

function getDefault({ kind, defaultValue }: Flag): FlagValue {
  const zeroValues = {
    boolean: false,
    string: "",
    integer: 0n,
    unsigned: 0n,
    duration: 0n,
    float: 0,
    list: [],
  } as const;
  return defaultValue ?? zeroValues[kind];
}

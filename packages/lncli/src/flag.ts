/** The type of a flag's value: durations are in nanoseconds, integers have 64 bits. */
export type FlagKind =
  | "boolean"
  | "string"
  | "integer"
  | "unsigned"
  | "duration"
  | "float"
  | "list";

/** One flag of a command line, in the kinds that lncli has. */
export interface Flag {
  /** Without dashes, the long name first. */
  readonly names: readonly [string, ...string[]];
  readonly kind: FlagKind;
  /** For the help. */
  readonly usage: string;
  /** The default value; if left out, the empty text, 0 or false. */
  readonly initial?: string | bigint;
  /** The environment variable that can set it. */
  readonly variable?: string;
  /** Not shown in the help. */
  readonly isHidden?: true;
}

/** A command flag with a text value. */
export function text(names: string, usage: string): Flag {
  return { names: split(names), kind: "string", usage };
}

/** A flag of a verb that is there or not. */
export function yes(names: string, usage: string): Flag {
  return { names: split(names), kind: "boolean", usage };
}

/** A command flag with a number of this kind. */
export function number(kind: "integer" | "unsigned", names: string, usage: string): Flag {
  return { names: split(names), kind, usage };
}

/** A command flag that can be given several times. */
export function repeated(names: string, usage: string): Flag {
  return { names: split(names), kind: "list", usage };
}

/** Splits names in urfave/cli's form: `force, f`. */
function split(names: string): Flag["names"] {
  const [first = "", ...others] = names.split(", ");
  return [first, ...others];
}

/** Every command has it, and lncli itself. */
export const helpFlag: Flag = { names: ["help", "h"], kind: "boolean", usage: "show help" };

/** The values of a command line's flags. Reading a flag that the command does not have is a bug. */
export class FlagValues {
  readonly #flags: readonly Flag[];
  readonly #values: ReadonlyMap<string, FlagValue>;
  readonly #set: ReadonlySet<string>;

  /** `values` by long name; `set`: the long names of what a command line or the environment has set. */
  constructor(
    flags: readonly Flag[],
    values: ReadonlyMap<string, FlagValue>,
    set: ReadonlySet<string>,
  ) {
    this.#flags = flags;
    this.#values = values;
    this.#set = set;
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

  /** In nanoseconds. */
  duration(name: string): bigint {
    return this.#value(name, "duration") as bigint;
  }

  float(name: string): number {
    return this.#value(name, "float") as number;
  }

  list(name: string): readonly string[] {
    return this.#value(name, "list") as readonly string[];
  }

  /** Whether the command line or the environment sets it, even to its default. */
  isSet(name: string): boolean {
    return this.#set.has(name);
  }

  /** How many flags the command line or the environment sets. */
  get count(): number {
    return this.#set.size;
  }

  #value(name: string, kind: Flag["kind"]): FlagValue {
    const flag = this.#flags.find((one) => one.names[0] === name && one.kind === kind);
    if (flag === undefined) throw new Error(`no ${kind} flag ${name}`);
    return this.#values.get(name) ?? initialOf(flag);
  }
}

/** What a flag can be. */
export type FlagValue = string | boolean | bigint | number | readonly string[];

function initialOf({ kind, initial }: Flag): FlagValue {
  const none = {
    boolean: false,
    string: "",
    integer: 0n,
    unsigned: 0n,
    duration: 0n,
    float: 0,
    list: [],
  } as const;
  return initial ?? none[kind];
}

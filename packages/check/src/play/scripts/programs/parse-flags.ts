type Arguments = readonly (string | undefined)[];

/** Arguments split into flags and the rest, for programs that allow combined short flags. */
export interface ParsedFlags {
  /** By name, with the value of flags that take one; repeated values are joined as lines. */
  readonly flags: ReadonlyMap<string, string | undefined>;
  readonly rest: Arguments;
}

/**
 * Splits arguments, of which one is undefined where its text is not known. `valued` names the flags that take a value. A
 * single dash with several letters is several flags.
 */
export function parseFlags(args: Arguments, valued: ReadonlySet<string>): ParsedFlags {
  const flags = new Map<string, string | undefined>();
  const rest: (string | undefined)[] = [];
  const waiting = [...args];
  const add = (name: string, value: string | undefined) => {
    const before = flags.get(name);
    flags.set(name, before === undefined || value === undefined ? value : `${before}\n${value}`);
  };
  while (waiting.length > 0) {
    const arg = waiting.shift();
    if (arg === "--") {
      rest.push(...waiting);
      break;
    }
    if (arg === undefined || arg === "-" || !arg.startsWith("-")) rest.push(arg);
    else if (arg.startsWith("--")) {
      const [name = "", ...value] = arg.slice(2).split("=");
      if (value.length > 0) add(name, value.join("="));
      else add(name, valued.has(name) ? waiting.shift() : undefined);
    } else {
      for (let at = 1; at < arg.length; at++) {
        const letter = arg[at] ?? "";
        if (!valued.has(letter)) {
          add(letter, undefined);
          continue;
        }
        add(letter, at + 1 < arg.length ? arg.slice(at + 1) : waiting.shift());
        break;
      }
    }
  }
  return { flags, rest };
}

/** ProgramFlags by any of their names. */
export class ProgramFlags {
  readonly rest: readonly string[];
  readonly #flags: ReadonlyMap<string, string | undefined>;

  /** `valued` is the names of the flags with a value, separated by blanks. */
  constructor(args: readonly string[], valued: string) {
    const { flags, rest } = parseFlags(args, new Set(valued.split(/\s+/)));
    this.#flags = flags;
    this.rest = rest.flatMap((arg) => arg ?? []);
  }

  has(...names: readonly string[]): boolean {
    return names.some((name) => this.#flags.has(name));
  }

  value(...names: readonly string[]): string | undefined {
    return names.map((name) => this.#flags.get(name)).find((value) => value !== undefined);
  }

  /** Every value of a flag that may be repeated. */
  values(...names: readonly string[]): readonly string[] {
    return names.flatMap((name) => this.#flags.get(name)?.split("\n") ?? []);
  }

  /** A time in milliseconds; undefined without the flag. */
  ms(...names: readonly string[]): number | undefined {
    return msOf(this.value(...names));
  }
}

const units: { readonly [unit: string]: number } = { s: 1, m: 60, h: 3600, d: 86_400 };

/** A time as `sleep` and `curl -m` take it, in milliseconds. */
export function msOf(text: string | undefined): number | undefined {
  if (text === "infinity") return Number.POSITIVE_INFINITY;
  const [, count, unit = ""] = /^(\d+(?:\.\d+)?|\.\d+)([smhd]?)$/.exec(text ?? "") ?? [];
  return count === undefined ? undefined : Number(count) * (units[unit] ?? 1) * 1000;
}

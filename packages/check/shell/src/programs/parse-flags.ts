type Arguments = readonly (string | undefined)[];

export interface ParsedFlags {
  readonly flags: ReadonlyMap<string, string | undefined>;
  readonly rest: Arguments;
}

/**
 * Parses arguments in getopt style, where short flags can be combined. An argument is undefined if
 * its text is not known. `flagsWithValue` names the flags that take a value.
 */
export function parseFlags(args: Arguments, flagsWithValue: ReadonlySet<string>): ParsedFlags {
  const flags = new Map<string, string | undefined>();
  const rest: (string | undefined)[] = [];
  const remaining = [...args];
  const add = (name: string, value: string | undefined) => {
    const previousValue = flags.get(name);
    flags.set(
      name,
      previousValue === undefined || value === undefined ? value : `${previousValue}\n${value}`,
    );
  };
  while (remaining.length > 0) {
    const arg = remaining.shift();
    if (arg === "--") {
      rest.push(...remaining);
      break;
    }
    if (arg === undefined || arg === "-" || !arg.startsWith("-")) rest.push(arg);
    else if (arg.startsWith("--")) {
      const [name = "", ...value] = arg.slice(2).split("=");
      if (value.length > 0) add(name, value.join("="));
      else add(name, flagsWithValue.has(name) ? remaining.shift() : undefined);
    } else {
      for (let index = 1; index < arg.length; index++) {
        const letter = arg[index] ?? "";
        if (!flagsWithValue.has(letter)) {
          add(letter, undefined);
          continue;
        }
        add(letter, index + 1 < arg.length ? arg.slice(index + 1) : remaining.shift());
        break;
      }
    }
  }
  return { flags, rest };
}

/** Parsed flags that can be looked up by any of their names. */
export class ProgramFlags {
  readonly rest: readonly string[];
  /** The first flag that the simulation does not model, as in `-o` or `--proxy`. */
  readonly unknown: string | undefined;
  readonly #flags: ReadonlyMap<string, string | undefined>;

  /** Both lists name the modelled flags, separated by spaces: those with a value, and those without. */
  constructor(args: readonly string[], flagsWithValue: string, switches: string) {
    const { flags, rest } = parseFlags(args, new Set(flagsWithValue.split(/\s+/)));
    this.#flags = flags;
    this.rest = rest.flatMap((arg) => arg ?? []);
    const modelled = `${flagsWithValue} ${switches}`.split(/\s+/);
    const unknown = [...flags.keys()].find((name) => !modelled.includes(name));
    this.unknown = unknown && `${unknown.length === 1 ? "-" : "--"}${unknown}`;
  }

  has(...names: readonly string[]): boolean {
    return names.some((name) => this.#flags.has(name));
  }

  value(...names: readonly string[]): string | undefined {
    return names.map((name) => this.#flags.get(name)).find((value) => value !== undefined);
  }

  values(...names: readonly string[]): readonly string[] {
    return names.flatMap((name) => this.#flags.get(name)?.split("\n") ?? []);
  }

  ms(...names: readonly string[]): number | undefined {
    return parseDurationMs(this.value(...names));
  }
}

/**
 * Returns the first flag that is not among `modelled`, for a program with Go's flags, which are never
 * combined and take one dash or two.
 */
export function findUnknownGoFlag(args: readonly string[], modelled: string): string | undefined {
  const names = modelled.split(/\s+/);
  return args
    .flatMap((arg) => /^--?[a-z][\w.-]*/i.exec(arg)?.[0] ?? [])
    .find((flag) => !names.includes(flag.replace(/^-+/, "")));
}

const secondsPerUnit: { readonly [unit: string]: number } = { s: 1, m: 60, h: 3600, d: 86_400 };

/** Parses a duration as `sleep` and `curl -m` accept it, and returns milliseconds. */
export function parseDurationMs(text: string | undefined): number | undefined {
  if (text === "infinity") return Number.POSITIVE_INFINITY;
  const [, count, unit = ""] = /^(\d+(?:\.\d+)?|\.\d+)([smhd]?)$/.exec(text ?? "") ?? [];
  return count === undefined ? undefined : Number(count) * (secondsPerUnit[unit] ?? 1) * 1000;
}

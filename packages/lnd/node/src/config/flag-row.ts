/**
 * Maps a flag's Go type to the type of its parsed value. Integers above 53 bits lose precision,
 * which no supported flag needs. Durations are in nanoseconds, as in Go.
 */
export interface FlagValueByType {
  readonly bool: boolean;
  readonly string: string;
  readonly "[]string": readonly string[];
  readonly int: number;
  readonly int32: number;
  readonly int64: number;
  readonly uint8: number;
  readonly uint16: number;
  readonly uint32: number;
  readonly uint64: number;
  readonly float64: number;
  readonly "[]uint16": readonly number[];
  readonly "time.Duration": bigint;
  readonly "map[string]float64": ReadonlyMap<string, number>;
  readonly "lnwire.MilliSatoshi": number;
  readonly "btcutil.Amount": number;
  readonly "chainfee.SatPerVByte": number;
  /** go-flags accepts any value for this type, and lnd ignores it. */
  readonly "*contractcourt.BudgetConfig": undefined;
}

/** A flag's Go type, as lnd prints it in the error for an invalid value. */
export type FlagType = keyof FlagValueByType;

/** A row of the flag table, which defines one flag. */
export interface FlagRow<N extends string = string, T extends FlagType = FlagType> {
  readonly name: N;
  readonly type: T;
  /**
   * How the simulation treats the flag:
   * - `used`: works as in lnd.
   * - `accepted`: has no effect here, and setting it prints a notice.
   * - `hidden`: accepted, but deprecated and so left out of the help.
   * - `testBuild`: exists only in lnd's integration test builds.
   */
  readonly effect: "used" | "accepted" | "hidden" | "testBuild";
  readonly short: string | undefined;
  /** The default, written as on the command line. Variables such as `$LNDDIR` are expanded. */
  readonly default: string;
  /** The allowed values, or an empty list if any value is allowed. */
  readonly choices: readonly string[];
  /** The line in the help text. */
  readonly description: string;
}

interface RowOptions {
  readonly short?: string;
  readonly default?: string;
  readonly choices?: readonly string[];
}

/** Defines a flag that works as in lnd. */
export function used<const N extends string, const T extends FlagType>(
  name: N,
  type: T,
  description: string,
  options: RowOptions = {},
): FlagRow<N, T> {
  return row("used", name, type, { ...options, description });
}

/** Defines a flag that is accepted but has no effect. */
export function accepted<const N extends string, const T extends FlagType>(
  name: N,
  type: T,
  defaultText = "",
  options: RowOptions = {},
): FlagRow<N, T> {
  return row("accepted", name, type, { ...options, default: defaultText });
}

/** Defines a deprecated flag that has no effect and is left out of the help. */
export function hidden<const N extends string, const T extends FlagType>(
  name: N,
  type: T,
): FlagRow<N, T> {
  return row("hidden", name, type, {});
}

/** Defines a flag of lnd's test builds. It causes a warning, or an error with `--sim.strict`. */
export function testBuild<const N extends string, const T extends FlagType>(
  name: N,
  type: T,
): FlagRow<N, T> {
  return row("testBuild", name, type, {});
}

function row<N extends string, T extends FlagType>(
  effect: FlagRow["effect"],
  name: N,
  type: T,
  options: RowOptions & { readonly description?: string },
): FlagRow<N, T> {
  return {
    name,
    type,
    effect,
    short: options.short,
    default: options.default ?? "",
    choices: options.choices ?? [],
    description: options.description ?? "",
  };
}

/** Flags that share a heading in the help and a section in lnd.conf. */
export interface FlagGroup {
  readonly title: string;
  readonly rows: readonly FlagRow[];
  /** Nested groups, whose flags are also allowed in this group's section of lnd.conf. */
  readonly groups: readonly FlagGroup[];
}

/** Defines a group of flags. */
export function group(
  title: string,
  rows: readonly FlagRow[],
  groups: readonly FlagGroup[] = [],
): FlagGroup {
  return { title, rows, groups };
}

/** Returns a group and all of its nested groups, in lnd's order. */
export function flatten(root: FlagGroup): readonly FlagGroup[] {
  return [root, ...root.groups.flatMap(flatten)];
}

/** Formats a flag's name as in lnd's messages, such as `-C, --configfile`. */
export function flagLabel(row: FlagRow): string {
  return row.short === undefined ? `--${row.name}` : `-${row.short}, --${row.name}`;
}

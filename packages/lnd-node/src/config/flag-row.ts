/**
 * The parsed type of a flag's value, by its Go type in lnd. Integers above 53 bits would lose digits; no flag that is
 * used here needs them. A duration is in nanoseconds, as in Go.
 */
export interface FlagValueOf {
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
  /** go-flags accepts any text for this one and lnd ignores it. */
  readonly "*contractcourt.BudgetConfig": undefined;
}

/** The Go type of a flag, as in lnd's error for an invalid value. */
export type FlagType = keyof FlagValueOf;

/** One flag. */
export interface FlagRow<N extends string = string, T extends FlagType = FlagType> {
  readonly name: N;
  readonly type: T;
  /**
   * `used`: works as in lnd. `accepted`: exists in lnd and has no effect here; setting it gives a notice. `hidden`:
   * accepted, and missing in lnd's help because it is deprecated. `testBuild`: not in lnd's releases.
   */
  readonly effect: "used" | "accepted" | "hidden" | "testBuild";
  readonly short: string | undefined;
  /** As written on the command line; `$LNDDIR` and the like are expanded. */
  readonly default: string;
  /** The only allowed values; empty if there is no restriction. */
  readonly choices: readonly string[];
  /** One line for the help. */
  readonly description: string;
}

interface RowOptions {
  readonly short?: string;
  readonly default?: string;
  readonly choices?: readonly string[];
}

/** A flag that works here. */
export function used<const N extends string, const T extends FlagType>(
  name: N,
  type: T,
  description: string,
  options: RowOptions = {},
): FlagRow<N, T> {
  return row("used", name, type, { ...options, description });
}

/** A flag of lnd that has no effect here. */
export function accepted<const N extends string, const T extends FlagType>(
  name: N,
  type: T,
  defaultText = "",
  options: RowOptions = {},
): FlagRow<N, T> {
  return row("accepted", name, type, { ...options, default: defaultText });
}

/** A flag of lnd that has no effect here and is missing in its help. */
export function hidden<const N extends string, const T extends FlagType>(
  name: N,
  type: T,
): FlagRow<N, T> {
  return row("hidden", name, type, {});
}

/** A flag that only lnd's builds for integration tests have: accepted with a warning, refused by `--sim.strict`. */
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

/** Flags with a common heading in the help, which is also a section of lnd.conf. */
export interface FlagGroup {
  readonly title: string;
  readonly rows: readonly FlagRow[];
  /** Nested groups: a section of lnd.conf accepts their flags too. */
  readonly groups: readonly FlagGroup[];
}

/** A group of flags, with nested groups. */
export function group(
  title: string,
  rows: readonly FlagRow[],
  groups: readonly FlagGroup[] = [],
): FlagGroup {
  return { title, rows, groups };
}

/** A group and all nested groups, in lnd's order. */
export function flatten(root: FlagGroup): readonly FlagGroup[] {
  return [root, ...root.groups.flatMap(flatten)];
}

/** The name of a flag in lnd's texts: `-C, --configfile`. */
export function flagLabel(row: FlagRow): string {
  return row.short === undefined ? `--${row.name}` : `-${row.short}, --${row.name}`;
}

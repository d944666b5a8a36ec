import type { FlagRow, FlagValueOf } from "./flag-row.ts";
import { defaultValue, type FlagSettings, type FlagValue } from "./flag-settings.ts";
import { type FlagName, lndFlagRow, type TypeOfFlag } from "./lnd-flags.ts";

/** The values of all flags: from the command line, else the file, else the default. */
export class FlagValues {
  private readonly layers: readonly FlagSettings[];
  private readonly resolveDefault: (row: FlagRow) => string;

  /** Layers in order of precedence; `resolveDefault` expands variables in defaults. */
  constructor(layers: readonly FlagSettings[], resolveDefault: (row: FlagRow) => string) {
    this.layers = layers;
    this.resolveDefault = resolveDefault;
  }

  /** The value of a flag. */
  get<N extends FlagName>(name: N): FlagValueOf[TypeOfFlag<N>] {
    const layer = this.layers.find((settings) => settings.has(name));
    const row = lndFlagRow(name);
    const value: FlagValue = layer?.get(name) ?? defaultValue(row, this.resolveDefault(row));
    return value as FlagValueOf[TypeOfFlag<N>];
  }

  /** Whether a flag was given, even with its default. */
  isSet(name: FlagName): boolean {
    return this.layers.some((settings) => settings.has(name));
  }

  /** The names of all given flags. */
  namesSet(): ReadonlySet<string> {
    return new Set(this.layers.flatMap((settings) => [...settings.keys()]));
  }
}

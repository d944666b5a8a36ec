import type { FlagRow, FlagValueByType } from "./flag-row.ts";
import { defaultValue, type FlagSettings, type FlagValue } from "./flag-settings.ts";
import { type FlagName, lndFlagRow, type TypeOfFlag } from "./lnd-flags.ts";
import type { LndRelease } from "./lnd-release.ts";
import { defaultInRelease } from "./release-flags.ts";

/** The effective flag values: the command line overrides lnd.conf, which overrides the defaults. */
export class FlagValues {
  /** The release whose defaults apply. */
  readonly release: LndRelease;
  readonly #layers: readonly FlagSettings[];
  readonly #resolveDefault: (row: FlagRow) => string;

  /** `layers` are in order of precedence. `resolveDefault` expands variables in a default. */
  constructor(
    layers: readonly FlagSettings[],
    resolveDefault: (row: FlagRow) => string,
    release: LndRelease,
  ) {
    this.release = release;
    this.#layers = layers;
    this.#resolveDefault = resolveDefault;
  }

  /** Returns the value of a flag. */
  get<N extends FlagName>(name: N): FlagValueByType[TypeOfFlag<N>] {
    const layer = this.#layers.find((settings) => settings.has(name));
    const value = layer?.get(name) ?? this.#getDefault(lndFlagRow(name));
    return value as FlagValueByType[TypeOfFlag<N>];
  }

  #getDefault(row: FlagRow): FlagValue {
    const text = this.#resolveDefault({ ...row, default: defaultInRelease(row, this.release) });
    return defaultValue(row, text);
  }

  /** Returns whether a flag was set explicitly, even if to its default. */
  isSet(name: FlagName): boolean {
    return this.#layers.some((settings) => settings.has(name));
  }

  /** Returns the names of all flags that were set explicitly. */
  namesSet(): ReadonlySet<string> {
    return new Set(this.#layers.flatMap((settings) => [...settings.keys()]));
  }
}

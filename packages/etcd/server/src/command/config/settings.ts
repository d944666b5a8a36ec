import { renamedFlags } from "./deprecations.ts";
import { type EtcdUrl, parseEtcdUrl } from "./etcd-url.ts";
import { gateFlags, isGateOn, parseFeatureGates } from "./feature-gates.ts";
import { flagTable } from "./flag-table.ts";
import { type FlagValue, parseFlagValue } from "./flag-value.ts";

/** List settings that exist only in the configuration file. */
const fileOnlyLists: readonly string[] = ["client-cert-allowed-cn"];

const flagDefinitions = new Map(flagTable.map((definition) => [definition[0], definition]));

/** The settings from flags, environment variables or a file, with etcd's defaults for the rest. */
export class Settings {
  /** The names that were set explicitly. A configuration file may set names that are not flags. */
  readonly explicit: ReadonlySet<string>;
  readonly #values: ReadonlyMap<string, FlagValue>;

  constructor(values: ReadonlyMap<string, FlagValue>, explicit: ReadonlySet<string>) {
    this.#values = values;
    this.explicit = explicit;
  }

  has(name: string): boolean {
    return this.#values.has(name);
  }

  /** Returns whether the setting has a non-empty value that differs from its default. */
  isChanged(name: string): boolean {
    const text = this.text(name);
    return this.has(name) && text !== "" && text !== String(this.#default(name));
  }

  text(name: string): string {
    return String(this.#value(name));
  }

  /** Returns a number, or a duration in milliseconds. */
  number(name: string): number {
    return Number(this.#value(name));
  }

  flag(name: string): boolean {
    return this.#value(name) === true;
  }

  list(name: string): readonly string[] {
    const value = this.#value(name);
    return Array.isArray(value) ? (value as readonly string[]) : [];
  }

  /** Returns a flag's URLs, or its default if the value is empty. */
  urls(name: string): readonly EtcdUrl[] {
    const values = this.list(name);
    const texts = values.length > 0 ? values : (this.#default(name) as readonly string[]);
    return texts.map(parseEtcdUrl);
  }

  /** Returns the `experimental-` name of a renamed flag if that was set, and otherwise `name`. */
  current(name: string): string {
    const oldName = `experimental-${name}`;
    return renamedFlags.has(oldName) && this.has(oldName) ? oldName : name;
  }

  /**
   * Returns the feature gates set by --feature-gates and by the deprecated flags that they replace.
   */
  gates(): ReadonlyMap<string, boolean> {
    const overrides = new Map(parseFeatureGates(this.text("feature-gates")));
    for (const [flag, gate] of gateFlags) if (this.has(flag)) overrides.set(gate, this.flag(flag));
    return overrides;
  }

  isGateOn(gate: string): boolean {
    return isGateOn(this.gates(), gate);
  }

  #value(name: string): FlagValue {
    return this.#values.get(name) ?? this.#default(name);
  }

  #default(name: string): FlagValue {
    if (fileOnlyLists.includes(name)) return [];
    const definition = flagDefinitions.get(name);
    if (definition === undefined) throw new Error(`no flag ${name} in the table`);
    const [, kind, text] = definition;
    const isEmptyList = text === "" && (kind === "strings" || kind === "uniqueStrings");
    return isEmptyList ? [] : parseFlagValue(kind, text);
  }
}

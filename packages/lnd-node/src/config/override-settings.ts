import type { OptionTable } from "@leaderlab/options";
import { configTexts } from "../errors/config-texts.ts";
import { ConfigError } from "./config-error.ts";
import type { FlagValues } from "./flag-values.ts";
import { type OverrideRow, overrideTable } from "./override-table.ts";

/**
 * Behaviour that lnd's own flags cannot configure, for testing probes, proxies and timeouts. Each
 * setting has a `--sim.*` flag and can be changed while the node runs; `overrideTable` describes
 * them.
 */
export type OverrideSettings = {
  readonly [Name in keyof typeof overrideTable]: (typeof overrideTable)[Name]["initial"];
};

/** An invalid override. The message lists the allowed values. */
export class OverrideError extends Error {
  override readonly name = "KnobError";
}

const rows = Object.entries<OverrideRow>(overrideTable as unknown as Record<string, OverrideRow>);
const names = Object.keys(overrideTable).join(", ");

/** The names of all settings. */
export const overrideNames = Object.fromEntries(
  rows.map(([name]) => [name, true]),
) as OptionTable<OverrideSettings>;

/** The defaults, with which a node behaves like lnd. */
export const noOverrides = Object.fromEntries(
  rows.map(([name, { initial }]) => [name, initial]),
) as unknown as OverrideSettings;

/** Reads the `--sim.*` flags. Throws a `ConfigError` that lists the allowed values. */
export function readOverrides(values: FlagValues): OverrideSettings {
  const given = rows.map(([name, { flag, initial, fromFlag }]) => {
    const flagName = flag.name as Parameters<FlagValues["get"]>[0];
    if (!values.isSet(flagName)) return [name, initial];
    const value = values.get(flagName);
    return [name, [value].flat().length === 0 ? initial : readFlag(flagName, value, fromFlag)];
  });
  return Object.fromEntries(given);
}

function readFlag(name: string, value: unknown, read: (value: never) => unknown): unknown {
  // Check each value of a repeated flag separately, so that the error names the invalid one.
  for (const one of Array.isArray(value) ? value : [value]) {
    try {
      read((Array.isArray(value) ? [one] : one) as never);
    } catch (error) {
      const text = typeof one === "bigint" ? `${Number(one) / 1e6}ms` : String(one);
      throw new ConfigError(configTexts.simulation(name, text, (error as Error).message));
    }
  }
  return read(value as never);
}

/** Parses changes from JSON. Throws OverrideError for an unknown setting or an invalid value. */
export function parseOverrides(json: unknown): Partial<OverrideSettings> {
  if (typeof json !== "object" || json === null || Array.isArray(json)) {
    throw new OverrideError(`overrides are an object with some of ${names}`);
  }
  for (const [name, value] of Object.entries(json)) {
    const row = rows.find(([one]) => one === name)?.[1];
    if (row === undefined)
      throw new OverrideError(`there is no override ${name}; there are ${names}`);
    if (!row.isValid(value)) throw new OverrideError(`${name} takes ${row.takes}`);
  }
  return json;
}

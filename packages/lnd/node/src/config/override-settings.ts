import type { OptionTable } from "@leaderlab/options";
import { configTexts } from "../errors/config-texts.ts";
import { ConfigError } from "./config-error.ts";
import type { FlagValues } from "./flag-values.ts";
import { type OverrideDefinition, overrideTable } from "./override-table.ts";

/**
 * Behaviour that lnd's own flags cannot configure, for testing probes, proxies and timeouts. Each
 * setting has a `--sim.*` flag and can be changed while the node runs; `overrideTable` describes
 * them.
 */
export type OverrideSettings = {
  readonly [Name in keyof typeof overrideTable]: (typeof overrideTable)[Name]["defaultValue"];
};

/** An invalid override. The message lists the allowed values. */
export class OverrideError extends Error {
  override readonly name = "KnobError";
  /** @internal Makes it a `LabError`. */
  readonly code: string = "LAB_INVALID_ARGUMENT";
}

const definitions = Object.entries<OverrideDefinition>(
  overrideTable as unknown as Record<string, OverrideDefinition>,
);
const names = Object.keys(overrideTable).join(", ");

/** The names of all settings. */
export const overrideNames = Object.fromEntries(
  definitions.map(([name]) => [name, true]),
) as OptionTable<OverrideSettings>;

/** Reads the `--sim.*` flags. Throws a `ConfigError` that lists the allowed values. */
export function readOverrides(values: FlagValues): OverrideSettings {
  const entries = definitions.map(([name, { flag, defaultValue, fromFlag }]) => {
    const flagName = flag.name as Parameters<FlagValues["get"]>[0];
    if (!values.isSet(flagName)) return [name, defaultValue];
    const value = values.get(flagName);
    return [name, [value].flat().length === 0 ? defaultValue : readFlag(flagName, value, fromFlag)];
  });
  return Object.fromEntries(entries);
}

function readFlag(name: string, value: unknown, read: (value: never) => unknown): unknown {
  // Check each value of a repeated flag separately, so that the error names the invalid one.
  for (const item of Array.isArray(value) ? value : [value]) {
    try {
      read((Array.isArray(value) ? [item] : item) as never);
    } catch (error) {
      const text = typeof item === "bigint" ? `${Number(item) / 1e6}ms` : String(item);
      throw new ConfigError(configTexts.simulation(name, text, (error as Error).message));
    }
  }
  return read(value as never);
}

/**
 * Parses changes from JSON. Throws an `OverrideError` for an unknown setting or an invalid value.
 */
export function parseOverrides(json: unknown): Partial<OverrideSettings> {
  if (typeof json !== "object" || json === null || Array.isArray(json)) {
    throw new OverrideError(`overrides must be an object with any of these keys: ${names}`);
  }
  for (const [name, value] of Object.entries(json)) {
    const definition = definitions.find(([key]) => key === name)?.[1];
    if (definition === undefined)
      throw new OverrideError(`unknown override ${name}; expected one of ${names}`);
    if (!definition.isValid(value)) throw new OverrideError(`${name} takes ${definition.expected}`);
  }
  return json;
}

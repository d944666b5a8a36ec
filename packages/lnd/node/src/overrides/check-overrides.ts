import { checkOptions, convertDurations, wrongType } from "@leaderlab/options";
import { type OverrideSettings, overrideNames } from "../config/override-settings.ts";
import { type OverrideDefinition, overrideTable } from "../config/override-table.ts";

/** The argument of `override`. Each duration is milliseconds, or text such as "30s". */
export type OverrideChanges = {
  readonly [Name in keyof OverrideSettings]?: Name extends `${string}Ms`
    ? OrText<OverrideSettings[Name]>
    : OverrideSettings[Name];
};

type OrText<Value> = Value extends number
  ? number | string
  : Value extends object
    ? { readonly [Key in keyof Value]: OrText<Value[Key]> }
    : Value;

/**
 * Validates the argument of `override`, and converts its durations to milliseconds. A setting that
 * is undefined returns to its default.
 */
export function checkOverrides(changes: OverrideChanges): Partial<OverrideSettings> {
  if (changes === undefined) throw wrongType("override: the argument", "an object", changes);
  const given = convertDurations<object>(checkOptions<object>("override", changes, overrideNames));
  const entries = Object.entries<unknown>({ ...given }).flatMap(([name, value]) => {
    if (!Object.hasOwn(overrideTable, name)) return [];
    const definition: OverrideDefinition = overrideTable[name as keyof OverrideSettings];
    if (value === undefined) return [[name, definition.defaultValue]];
    if (definition.isValid(name.endsWith("Ms") ? ignoreLength(value) : value))
      return [[name, value]];
    const expected = definition.expected.replace(/ from 0 to \d+/, ' or text such as "30s"');
    throw wrongType(`override: ${name}`, expected, value);
  });
  return Object.fromEntries(entries);
}

/** Replaces each duration with 0, because the limit of one day applies only to JSON. */
function ignoreLength(value: unknown): unknown {
  if (value === undefined || (typeof value === "number" && value >= 0)) return 0;
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, ignoreLength(each)]));
}

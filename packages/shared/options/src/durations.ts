import { parseDuration } from "@leaderlab/clock";

/**
 * Options in which each number whose name ends in `Ms` or `Seconds` may also be text such as "30s".
 * The same goes for the objects named by `Nested`.
 */
export type WithDurations<Options, Nested extends string = never> = {
  [Name in keyof Options]: Name extends `${string}${"Ms" | "Seconds"}`
    ? Options[Name] | string
    : Name extends Nested
      ? WithDurations<Options[Name], Nested>
      : Options[Name];
};

/**
 * Converts text such as "30s" to milliseconds in each field whose name ends in `Ms`, and in the
 * values of an object with such a name. It leaves everything else for the caller to validate.
 */
export function convertDurations<Fields>(fields: WithDurations<Fields>): Fields {
  const convert = (value: unknown) =>
    typeof value === "string" ? (parseDuration(value) ?? value) : value;
  return mapValues(fields, (value, name) => {
    if (!name.endsWith("Ms")) return value;
    return typeof value === "object" ? mapValues(value, convert) : convert(value);
  }) as Fields;
}

/** Maps the values of an object. Anything else, including an array, is returned unchanged. */
function mapValues(record: unknown, map: (value: unknown, name: string) => unknown): unknown {
  if (typeof record !== "object" || record === null || Array.isArray(record)) return record;
  return Object.fromEntries(Object.entries(record).map(([name, each]) => [name, map(each, name)]));
}

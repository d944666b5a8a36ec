import { formatInput, nearest } from "@leaderlab/text";
import { invalidType, type Rule, wrongType } from "./rule.ts";

/**
 * Lists a function's options. Each maps to a rule, to a nested table for an object or an array of
 * objects, or to `true` if its value is checked elsewhere. Leaving out an option is a compile error.
 */
export type OptionTable<Options> = {
  readonly [Name in keyof Options]-?: true | Rule | NestedTable<Options[Name]>;
};

type NestedTable<Value> = Value extends readonly (infer Item)[]
  ? OptionTable<Item>
  : Value extends object
    ? OptionTable<Value>
    : never;

export type AnyTable = { readonly [name: string]: true | Rule | AnyTable };

/**
 * Validates `options`, and returns them in their normal form: durations are numbers, and an option
 * with a rule is left out if it is null. `options` is not changed.
 *
 * Throws a TypeError for an unknown name, and suggests the option that it resembles.
 */
export function checkOptions<Options>(
  functionName: string,
  options: unknown,
  table: OptionTable<Options>,
): Options {
  const given = requireObject(options === undefined ? {} : options, `${functionName}: options`);
  return check({ functionName, path: "" }, given, table as AnyTable) as Options;
}

/** Applies a rule or a table to the value called `name`, such as `startEtcd: listen[0]`. */
export function applyEntry(entry: Rule | AnyTable, value: unknown, name: string): unknown {
  if (typeof entry === "function") return entry(value, name);
  const [functionName = "", path] = name.split(": ");
  const context = { functionName, path: `${path?.replace(/\[\d+\]$/, "")}.` };
  const fields = Object.keys(entry);
  const expected = fields.length > 0 ? `an object with ${fields.join(", ")}` : "an object";
  return check(context, requireObject(value, name, expected), entry);
}

interface Context {
  readonly functionName: string;
  /** The path to the current object with a trailing dot, such as `history.`, or an empty string. */
  readonly path: string;
}

type Values = Record<string, unknown>;

function requireObject(value: unknown, name: string, expected = "an object"): Values {
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as Values;
  throw wrongType(name, expected, value);
}

/** Copies the options that a class or a prototype provides, which spreading the object would lose. */
function withInherited(options: Values, table: AnyTable): Values {
  const ownNames = Object.keys(options);
  const names = Object.keys(table).filter((name) => name in options && !ownNames.includes(name));
  if (names.length === 0) return options;
  const inherited = names.map((name) => {
    const value = options[name];
    return [name, typeof value === "function" ? value.bind(options) : value];
  });
  return { ...options, ...Object.fromEntries(inherited) };
}

function check(context: Context, original: Values, table: AnyTable): Values {
  const options = withInherited(original, table);
  refuseUnknownNames(context, options, table);
  let result = options;
  for (const [name, entry] of Object.entries(table)) {
    if (entry === true) continue;
    const label = `${context.functionName}: ${context.path}${name}`;
    const value = readOption(entry, options[name] ?? undefined, label);
    if (Object.is(value, options[name])) continue;
    result = { ...result, [name]: value };
    if (value === undefined) delete result[name];
  }
  return result;
}

function readOption(entry: Rule | AnyTable, value: unknown, name: string): unknown {
  const isRule = typeof entry === "function";
  if (value === undefined && !(isRule && entry.isRequired)) return undefined;
  if (isRule) return value === false && entry.isOmittedByFalse ? undefined : entry(value, name);
  if (Array.isArray(value)) return value.map((item) => applyEntry(entry, item, name));
  // `condition && { … }` leaves an object out.
  return value === false ? value : applyEntry(entry, value, name);
}

function refuseUnknownNames({ functionName, path }: Context, options: Values, table: AnyTable) {
  const given = Object.keys(options).filter((name) => options[name] !== undefined);
  const unknown = given.find((name) => !Object.hasOwn(table, name));
  if (unknown === undefined) return;
  const unused = Object.keys(table).filter((name) => !given.includes(name));
  const meant = suggestName(unknown, unused);
  const advice = meant === undefined ? "remove it" : `did you mean ${path}${meant}?`;
  throw invalidType(
    `${functionName}: there is no option ${path}${formatInput(unknown)}; ${advice}`,
  );
}

/**
 * Returns the name most similar to `typed`. Failing that, returns the only name that contains it,
 * such as `etcdMembers` for `members`, or that begins like it, such as `pushed` for `push_sat`.
 */
export function suggestName(typed: string, names: readonly string[]): string | undefined {
  const part = typed.toLowerCase();
  const findOnly = (matches: (name: string) => boolean) => {
    const found = names.filter((name) => matches(name.toLowerCase()));
    return typed.length > 2 && found.length === 1 ? found[0] : undefined;
  };
  return (
    nearest(typed, names) ??
    findOnly((name) => name.includes(part)) ??
    findOnly((name) => name.startsWith(part.slice(0, 4)))
  );
}

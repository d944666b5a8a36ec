import { nearest } from "./near-names.ts";

/**
 * Lists a function's option names. Each maps to `true`, or to a nested table for an object or an
 * array of objects. Leaving out an option is a compile error.
 */
export type OptionTable<Options> = {
  readonly [Name in keyof Options]-?: true | NestedTable<Options[Name]>;
};

type NestedTable<Value> = Value extends readonly (infer Item)[]
  ? OptionTable<Item>
  : Value extends object
    ? OptionTable<Value>
    : never;

type AnyTable = { readonly [name: string]: true | AnyTable };

/**
 * Checks `options` for unknown names. If a name resembles a known option, throws a TypeError that
 * suggests the known option. Other unknown names only cause a warning, because callers may pass the
 * same object to several functions.
 */
export function checkOptions<Options>(
  functionName: string,
  options: unknown,
  table: OptionTable<Options>,
): void {
  check({ functionName, path: "" }, options, table as AnyTable);
}

interface Context {
  readonly functionName: string;
  /** The path to the current object with a trailing dot, such as `history.`, or an empty string. */
  readonly path: string;
}

function check(context: Context, options: unknown, table: AnyTable): void {
  if (typeof options !== "object" || options === null) return;
  if (Array.isArray(options)) {
    for (const item of options) check(context, item, table);
    return;
  }
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  const unused = Object.keys(table).filter((name) => !given.some(([key]) => key === name));
  const unknown: string[] = [];
  for (const [name, value] of given) {
    const nested = Object.hasOwn(table, name) ? table[name] : undefined;
    if (nested === undefined) unknown.push(name);
    else if (nested !== true) check({ ...context, path: `${context.path}${name}.` }, value, nested);
  }
  if (unknown.length > 0) report(context, unknown, unused);
}

function report(
  { functionName, path }: Context,
  unknown: readonly string[],
  unused: readonly string[],
): void {
  for (const name of unknown) {
    const suggestion = suggestName(name, unused);
    if (suggestion === undefined) continue;
    const problem = `there is no option ${path}${name}; did you mean ${path}${suggestion}?`;
    throw new TypeError(`${functionName}: ${problem}`);
  }
  const names = unknown.map((name) => `${path}${name}`).join(", ");
  // `process` does not exist in browsers.
  globalThis.process?.emitWarning?.(`${functionName} has no option ${names}: it has no effect`);
}

/**
 * Returns the name most similar to `typed`. Failing that, returns the only name that contains it,
 * such as `sessionTtlSeconds` for `ttl`.
 */
function suggestName(typed: string, names: readonly string[]): string | undefined {
  const part = typed.toLowerCase();
  const containing = names.filter((name) => name.toLowerCase().includes(part));
  return (
    nearest(typed, names) ??
    (typed.length > 2 && containing.length === 1 ? containing[0] : undefined)
  );
}

import { SourceError } from "../../../model/files/source-error.ts";
import type { Position } from "../../../model/finding.ts";
import type { ScriptText, Substitution } from "../../../model/scripts/script-text.ts";

/** `$$`, `$NAME`, `${NAME}`, `${NAME:-default}`; the default may have variables of its own. Also what compose refuses. */
const written =
  /\$(?:(\$)|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(?:(:?[-+?])((?:[^{}]|\$\{[^{}]*\})*))?\}|(\{))/g;

/** Where the variables of a compose file get their values. */
export interface ComposeVariables {
  /** What `.env` says. The environment in which compose runs is not known. */
  readonly known: ReadonlyMap<string, string>;
  /** Variables that only exist inside the container: compose replaces them by nothing. */
  readonly inside: ReadonlySet<string>;
}

/**
 * How compose replaces variables, before any shell sees the text. One whose value is not known stays as it is. Throws
 * a SourceError, at the given position, for a `${…}` that compose refuses.
 */
export function substitutionOf(variables: ComposeVariables, position?: Position): Substitution {
  const replace = (found: readonly (string | undefined)[]): string | undefined => {
    const [, dollar, plain, braced, operator = "", word = "", wrong] = found;
    if (dollar !== undefined) return "$";
    if (wrong !== undefined) {
      const message = "compose refuses this variable: write $$ where the shell needs a $";
      throw new SourceError(message, position);
    }
    const name = plain ?? braced ?? "";
    const isInside = variables.inside.has(name) && operator === "";
    const value = variables.known.get(name) ?? (isInside ? "" : undefined);
    const isSet = value !== undefined && (value !== "" || !operator.startsWith(":"));
    if (operator.endsWith("-")) return isSet ? value : expand(word);
    if (operator.endsWith("+")) return isSet ? expand(word) : "";
    return value;
  };
  const expand = (text: string) =>
    text.replace(
      new RegExp(written.source, "g"),
      (...found: (string | undefined)[]) => replace(found) ?? found[0] ?? "",
    );
  return {
    pattern: new RegExp(written.source, "g"),
    replace,
    escape: (text) => text.replaceAll("$", "$$$$"),
  };
}

/** A text of a compose file in which every known variable is replaced. */
export function expanded(text: string, variables: ComposeVariables): string {
  const { pattern, replace } = substitutionOf(variables);
  return text.replace(
    pattern,
    (...found) => replace(found as unknown as RegExpExecArray) ?? found[0],
  );
}

/** The variables that a script sets itself. */
export function variablesSetIn(script: string): readonly string[] {
  const sets =
    /(?:^|[\s;&|(`])(?:([A-Za-z_]\w*)\+?=|for\s+([A-Za-z_]\w*)\b|read\s+(?:-\w+\s+)*([A-Za-z_]\w*))/g;
  return [...script.matchAll(sets)].map(([, set, loop, read]) => set ?? loop ?? read ?? "");
}

/** Where a script uses such a variable with one `$`: compose takes it away. */
export function lostVariables(raw: ScriptText, { known, inside }: ComposeVariables) {
  return [...raw.text.matchAll(written)].flatMap((found) => {
    const [whole, , plain, braced, operator] = found;
    const name = plain ?? braced ?? "";
    if (!inside.has(name) || known.has(name) || operator !== undefined) return [];
    const range = [found.index, found.index + whole.length] as const;
    return [{ name, position: raw.position(range), edit: raw.edit(range, `$${whole}`) }];
  });
}

/** The lines `NAME=value` of a `.env` file. */
export function readEnvFile(text: string): ReadonlyMap<string, string> {
  const lines = text.matchAll(
    /^\s*(?:export\s+)?([A-Za-z_]\w*)\s*=[ \t]*("[^"]*"|'[^']*'|[^\r\n#]*)/gm,
  );
  return new Map(
    [...lines].map(([, name = "", value = ""]) => [
      name,
      value.trim().replace(/^(["'])(.*)\1$/s, "$2"),
    ]),
  );
}

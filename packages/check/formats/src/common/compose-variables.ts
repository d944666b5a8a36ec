import {
  type Position,
  type ScriptText,
  SourceError,
  type Substitution,
} from "@leaderlab/check-model";

const maxNesting = 16;

/** Returns a pattern for text in which `${…}` is nested at most `depth` levels deep. */
const nestedText = (depth: number): string =>
  depth === 0 ? "[^{}]*" : String.raw`(?:[^{}]|\$\{${nestedText(depth - 1)}\})*`;

const identifier = String.raw`[A-Za-z_]\w*`;
/** Matches what follows the name in `${NAME:-default}`, `${NAME+other}` or `${NAME:?error}`. */
const modifier = `(?<operator>:?[-+?])(?<word>${nestedText(maxNesting)})`;
const variablePattern = new RegExp(
  [
    String.raw`(?<escaped>\$\$)`,
    String.raw`\$(?<plain>${identifier})`,
    String.raw`\$\{(?<braced>${identifier})(?:${modifier})?\}`,
    String.raw`(?<invalid>\$\{)`,
  ].join("|"),
  "g",
);

export interface ComposeVariables {
  /** The variables from `.env`. The environment that compose runs in is unknown. */
  readonly knownValues: ReadonlyMap<string, string>;
  /** Variables that exist only inside the container. Compose replaces them with an empty string. */
  readonly containerOnly: ReadonlySet<string>;
}

/**
 * Implements compose's interpolation, which happens before any shell sees the text. Variables with
 * unknown values are left as they are. An invalid `${…}` throws a SourceError at `position`.
 */
export function createSubstitution(variables: ComposeVariables, position?: Position): Substitution {
  const replace = ({ groups = {} }: RegExpExecArray): string | undefined => {
    const { escaped, plain, braced, operator = "", word = "", invalid } = groups;
    if (escaped !== undefined) return "$";
    if (invalid !== undefined) {
      const message = "compose rejects this variable: write $$ where the shell needs a $";
      throw new SourceError(message, position);
    }
    const name = plain ?? braced ?? "";
    const isContainerOnly = variables.containerOnly.has(name) && operator === "";
    const value = variables.knownValues.get(name) ?? (isContainerOnly ? "" : undefined);
    const isSet = value !== undefined && (value !== "" || !operator.startsWith(":"));
    if (operator.endsWith("-")) return isSet ? value : interpolate(word, variables, position);
    if (operator.endsWith("+")) return isSet ? interpolate(word, variables, position) : "";
    return value;
  };
  return {
    pattern: new RegExp(variablePattern),
    replace,
    escape: (text) => text.replaceAll("$", () => "$$"),
  };
}

export function interpolate(
  text: string,
  variables: ComposeVariables,
  position?: Position,
): string {
  const { pattern, replace } = createSubstitution(variables, position);
  let result = "";
  let end = 0;
  for (const match of text.matchAll(pattern)) {
    result += text.slice(end, match.index) + (replace(match) ?? match[0]);
    end = match.index + match[0].length;
  }
  return result + text.slice(end);
}

const wordStart = /(?:^|[\s;&|(`])/.source;
/** Matches `NAME=`, `NAME+=`, `for NAME` and `read -r NAME` at the start of a shell word. */
const assignmentPattern = new RegExp(
  String.raw`${wordStart}(?:(${identifier})\+?=|for\s+(${identifier})\b|read\s+(?:-\w+\s+)*(${identifier}))`,
  "g",
);

/** Lists the variables that a shell script sets itself. */
export function listAssignedVariables(script: string): readonly string[] {
  return [...script.matchAll(assignmentPattern)].map(
    ([, set, loop, read]) => set ?? loop ?? read ?? "",
  );
}

/** Finds the container's variables that have a single `$`, and that Compose therefore blanks. */
export function findUnescapedVariables(
  raw: ScriptText,
  { knownValues, containerOnly }: ComposeVariables,
) {
  return [...raw.text.matchAll(variablePattern)].flatMap((match) => {
    const [whole] = match;
    const { plain, braced, operator } = match.groups ?? {};
    const name = plain ?? braced ?? "";
    if (!containerOnly.has(name) || knownValues.has(name) || operator !== undefined) return [];
    const range = [match.index, match.index + whole.length] as const;
    return [{ name, position: raw.position(range), edit: raw.edit(range, `$${whole}`) }];
  });
}

const quotedValue = `"[^"]*"|'[^']*'`;
/** Matches up to the end of the line, or up to a `#` that follows a blank. */
const unquotedValue = String.raw`.*?(?=(?<=[ \t])#|$)`;
/** Matches `NAME=value # comment` or `export NAME="value"`. Compose skips a byte order mark. */
const envLine = new RegExp(
  String.raw`^[ \t\uFEFF]*(?:export\s+)?(${identifier})\s*=[ \t]*(${quotedValue}|${unquotedValue})`,
  "gm",
);

/** Parses the `NAME=value` lines of a `.env` file. */
export function readEnvFile(text: string): ReadonlyMap<string, string> {
  return new Map(
    [...text.matchAll(envLine)].map(([, name = "", value = ""]) => [
      name,
      value.trim().replace(/^(["'])(.*)\1$/s, "$2"),
    ]),
  );
}

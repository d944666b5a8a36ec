/** Matches a comment, or a variable's name and the `=` after it. */
const commentOrName = /[ \t\r\n]*(?:[#;][^\r\n]*|([^\r\n][^=\r\n]*)(=)?)?/y;
/** Matches a quoted part of a value. An unclosed quote runs to the end of the file. */
const quoted = /[ \t]*(?:'([^']*)'?|"((?:[^"\\]|\\[\s\S]?)*)"?)/y;
/** Matches the rest of a value, in which quotes and `#` are ordinary characters. */
const unquoted = /[ \t]*((?:[^\\\r\n]|\\[\s\S]?)*)/y;

/**
 * Parses an `EnvironmentFile` as systemd does. Unlike a shell, it expands nothing, keeps a comment
 * that follows a value, and ignores a line with `export`.
 */
export function parseEnvironmentFile(text: string): ReadonlyMap<string, string> {
  const variables = new Map<string, string>();
  let offset = 0;
  const take = (pattern: RegExp) => {
    pattern.lastIndex = offset;
    const match = pattern.exec(text);
    offset += match?.[0].length ?? 0;
    return match;
  };
  while (offset < text.length) {
    const [, name, equals] = take(commentOrName) ?? [];
    if (name === undefined || equals === undefined) continue;
    let value = "";
    for (let part = take(quoted); part !== null; part = take(quoted))
      value += part[1] ?? part[2]?.replace(/\\(?:(["\\`$])|\n|$)/g, "$1");
    // Resolve backslash escapes, and drop trailing whitespace unless it is escaped.
    value += take(unquoted)?.[1]?.replace(
      /\\(?:[\r\n]|$|([\s\S]))|([ \t]+)/g,
      (_match, escaped = "", spaces = "", at: number, rest: string) =>
        at + spaces.length === rest.length ? "" : escaped + spaces,
    );
    if (/^[A-Za-z_]\w*[ \t]*$/.test(name)) variables.set(name.trimEnd(), value);
  }
  return variables;
}

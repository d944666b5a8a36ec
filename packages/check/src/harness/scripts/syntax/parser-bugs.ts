/** A masked character is moved by this much, into Unicode's private use area. */
const maskOffset = 0xe000;
const maskedCharacter = /[\ue000-\ue07f]/g;
/** Stands in for `<<<`. It is an operator of the same length that scripts hardly ever use. */
const hereString = " <>";

const mask = (text: string, characters: RegExp) =>
  text.replace(characters, (found) => String.fromCharCode(maskOffset + found.charCodeAt(0)));

/**
 * Masks valid bash that just-bash 3.6 rejects, without changing any offset. The three replacements
 * are for a here-string inside `$(…)`, quotes and parentheses in a comment inside `$(…)`, and a
 * `case` pattern that looks like an assignment, such as `--port=*)`.
 */
export function maskParserBugs(text: string): string {
  return text
    .replace(/(?<![\d<])<<<(?!<)/g, text.includes("<>") ? "$&" : hereString)
    .replace(/^[ \t]*#.*/gm, (comment) => mask(comment, /['"`()]/g))
    .replace(
      /(?<=^|\bin |;;)[ \t]*\(?(?:[^\s()$;]{1,99} \| ){0,9}[^\s()$;]{1,99}\)(?=\s)/gm,
      (patterns) => mask(patterns, /=/g),
    );
}

/** Undoes `maskParserBugs` in the syntax tree of the masked script. */
export function unmask<Node>(node: Node, original: string): Node {
  const hasHereStrings = !original.includes("<>");
  return JSON.parse(JSON.stringify(node), (key, value: unknown) => {
    if (typeof value !== "string") return value;
    if (hasHereStrings && key === "operator" && value === "<>") return "<<<";
    return (hasHereStrings ? value.replaceAll(hereString, "<<<") : value).replace(
      maskedCharacter,
      (found) => String.fromCharCode(found.charCodeAt(0) - maskOffset),
    );
  });
}

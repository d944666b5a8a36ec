/** A masked character is moved by this much, into Unicode's private use area. */
const maskOffset = 0xe000;
const maskedCharacter = /[\ue000-\ue07f]/g;
/** Stands in for `<<<`. It is an operator of the same length that scripts hardly ever use. */
const hereStringMask = " <>";
const hereStringOperator = /(?<![\d<])<<<(?!<)/g;
const commentLine = /^[ \t]*#.*/gm;
/** One alternative of a `case` arm. The bounds, here and below, only limit backtracking. */
const casePattern = String.raw`[^\s()$;]{1,99}`;
/** Matches the patterns of a `case` arm, such as `-p | --port=*)`. */
const caseArm = new RegExp(
  String.raw`(?<=^|\bin |;;)[ \t]*\(?(?:${casePattern} \| ){0,9}${casePattern}\)(?=\s)`,
  "gm",
);

/** In a script that uses `<>` itself, the mask could not be told from the real operator. */
const canMaskHereStrings = (script: string) => !script.includes("<>");

const mask = (text: string, characters: RegExp) =>
  text.replace(characters, (found) => String.fromCharCode(maskOffset + found.charCodeAt(0)));

/**
 * Masks valid bash that just-bash 3.6 rejects, without changing any offset. The three replacements
 * are for a here-string inside `$(…)`, quotes and parentheses in a comment inside `$(…)`, and a
 * `case` pattern that looks like an assignment, such as `--port=*)`.
 */
export function maskParserBugs(text: string): string {
  const masked = canMaskHereStrings(text) ? text.replace(hereStringOperator, hereStringMask) : text;
  return masked
    .replace(commentLine, (comment) => mask(comment, /['"`()]/g))
    .replace(caseArm, (patterns) => mask(patterns, /=/g));
}

/** Undoes `maskParserBugs` in the syntax tree of the masked script. */
export function unmask<Node>(node: Node, original: string): Node {
  const areHereStringsMasked = canMaskHereStrings(original);
  return JSON.parse(JSON.stringify(node), (key, value: unknown) => {
    if (typeof value !== "string") return value;
    if (areHereStringsMasked && key === "operator" && value === "<>") return "<<<";
    return (areHereStringsMasked ? value.replaceAll(hereStringMask, "<<<") : value).replace(
      maskedCharacter,
      (found) => String.fromCharCode(found.charCodeAt(0) - maskOffset),
    );
  });
}

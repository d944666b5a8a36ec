import { parseDocument, type YAMLError } from "yaml";

/** Thrown for invalid YAML. The message includes the position and the reason. */
export class YamlError extends Error {
  override readonly name = "YamlError";
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: matching them is the point.
const controlCharacters = /[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]/;

/**
 * Parses the first document of a YAML or JSON text as etcd does: YAML 1.1, where `yes` is true, and
 * the last duplicate key wins. Throws YamlError, with go-yaml's message for common mistakes.
 */
export function readYaml(text: string): unknown {
  if (controlCharacters.test(text)) throw new YamlError("control characters are not allowed");
  const document = parseDocument(text, { version: "1.1", merge: true, uniqueKeys: false });
  const error = document.errors.find(({ code }) => code !== "MULTIPLE_DOCS");
  if (error !== undefined) throw new YamlError(toGoYamlMessage(error, text));
  const [warning] = document.warnings;
  if (warning !== undefined) throw new YamlError(plainMessage(warning));
  try {
    return document.toJS({ maxAliasCount: 100 });
  } catch (thrown) {
    const { message } = thrown as Error;
    const anchor = /^Unresolved alias .*: (.*)$/s.exec(message)?.[1];
    throw new YamlError(anchor === undefined ? message : `unknown anchor '${anchor}' referenced`);
  }
}

/**
 * Rewrites a parse error in the style of go-yaml, which omits the line number for the first line.
 */
function toGoYamlMessage(error: YAMLError, text: string): string {
  const line = error.linePos?.[0].line ?? 1;
  const linePrefix = line > 1 ? `line ${line}: ` : "";
  const message = plainMessage(error);
  const closingBracket = /must .*end with a ([\]}])/.exec(message)?.[1];
  if (closingBracket !== undefined) {
    return `line ${text.trimEnd().split("\n").length}: did not find expected ',' or '${closingBracket}'`;
  }
  if (error.code === "TAB_AS_INDENT")
    return `${linePrefix}found character that cannot start any token`;
  if (/quote/.test(message)) return "found unexpected end of stream";
  if (/^(Nested mappings|Implicit keys? need|Implicit map keys need)/.test(message)) {
    const colon = text.indexOf(":", error.pos[0]);
    const lines = text.slice(0, colon).split("\n").length;
    return `${lines > 1 ? `line ${lines}: ` : ""}mapping values are not allowed in this context`;
  }
  return `${linePrefix}${message}`;
}

function plainMessage({ message }: Error): string {
  return message.split(/ at line \d+/, 1)[0] ?? "";
}

import type { ScriptText } from "../files/script-text.ts";
import type { ConfEntry } from "./lnd-settings.ts";

const booleanFlags =
  /^(cluster\.enable-leader-election|no[a-z-]*|bitcoin\.\w+|tls\w+|db\.etcd\.(embedded|disabletls))$/;

/** Matches one shell word, which may contain quoted spaces. */
const shellWord = /(?:[^\s"'\\]|\\.|"[^"]*"|'[^']*')+/g;

interface Token {
  readonly text: string;
  readonly word: ScriptText;
  readonly from: number;
}

/**
 * Parses lnd's flags from a command's arguments. An argument may be a whole command line, as in `sh
 * -c`. `isPerNode` returns whether a value differs between nodes.
 */
export function flagEntries(
  words: readonly ScriptText[],
  isPerNode: (value: string) => boolean = () => false,
): readonly ConfEntry[] {
  const tokens = words.flatMap((word): readonly Token[] =>
    [...word.text.matchAll(shellWord)].map(({ 0: text, index }) => ({ text, word, from: index })),
  );
  return tokens.flatMap(({ text, word, from }, index) => {
    const [, dashes = "", name, value] = /^(["']?--?)([a-z][\w.-]*)(?:=(.*))?$/is.exec(text) ?? [];
    if (name === undefined) return [];
    const next = tokens[index + 1];
    const hasSeparateValue =
      value === undefined && !booleanFlags.test(name) && next?.text.startsWith("-") === false;
    const valueToken = hasSeparateValue ? next : undefined;
    const valueFrom = valueToken?.from ?? from + dashes.length + name.length + 1;
    const rawValue = valueToken?.text ?? value ?? "";
    const valueTo = valueFrom + rawValue.length;
    const unquotedValue = rawValue.replace(/^(["'])(.*)\1$|["']$/g, "$2");
    return [
      {
        name,
        value: unquotedValue,
        ...(isPerNode(unquotedValue) && { isPerNode: true }),
        position: word.position([from, from + text.length]),
        namePosition: word.position([from, from + dashes.length + name.length]),
        valuePosition: (valueToken?.word ?? word).position([valueFrom, valueTo]),
      },
    ];
  });
}

import type { ConfEntry } from "../../../model/deployment/lnd-settings.ts";
import type { ScriptText } from "../../../model/scripts/script-text.ts";

/** Flags that are true without a value. */
const switches =
  /^(cluster\.enable-leader-election|no[a-z-]*|bitcoin\.\w+|tls\w+|db\.etcd\.(embedded|disabletls))$/;

interface Token {
  readonly text: string;
  readonly word: ScriptText;
  readonly from: number;
}

/**
 * The flags of an lnd in the words of a command, as entries like those of an lnd.conf. A word may be a whole command
 * line, as in `sh -c`. `isOwn` says whether a value differs from node to node.
 */
export function flagEntries(
  words: readonly ScriptText[],
  isOwn: (value: string) => boolean = () => false,
): readonly ConfEntry[] {
  const tokens = words.flatMap((word): readonly Token[] =>
    [...word.text.matchAll(/(?:[^\s"'\\]|\\.|"[^"]*"|'[^']*')+/g)].map((found) => {
      return { text: found[0], word, from: found.index };
    }),
  );
  return tokens.flatMap(({ text, word, from }, index) => {
    const [, dashes = "", name, value] = /^(["']?--?)([a-z][\w.-]*)(?:=(.*))?$/is.exec(text) ?? [];
    if (name === undefined) return [];
    const next = tokens[index + 1];
    const isApart =
      value === undefined && !switches.test(name) && next?.text.startsWith("-") === false;
    const place = isApart && next !== undefined ? next : undefined;
    const valueFrom = place?.from ?? from + dashes.length + name.length + 1;
    const said = place?.text ?? value ?? "";
    const valueTo = valueFrom + said.length;
    const given = said.replace(/^(["'])(.*)\1$|["']$/g, "$2");
    return [
      {
        name,
        value: given,
        ...(isOwn(given) && { isOwn: true }),
        position: word.position([from, from + text.length]),
        namePosition: word.position([from, from + dashes.length + name.length]),
        valuePosition: (place?.word ?? word).position([valueFrom, Math.max(valueFrom, valueTo)]),
      },
    ];
  });
}

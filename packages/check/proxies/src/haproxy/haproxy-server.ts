import { parseHostAddress } from "../text/address.ts";
import {
  type HaproxyLine,
  type HaproxySection,
  type HaproxyWord,
  linesWithDefaults,
} from "./read-haproxy.ts";

/** A server's options by name. `word` is the word after the option, and `value` is its text. */
export type ServerOptions = ReadonlyMap<
  string,
  { readonly value: string; readonly option: HaproxyWord; readonly word: HaproxyWord }
>;

/** One `server` or `server-template`. */
export interface HaproxyServer {
  readonly name: string;
  readonly line: HaproxyLine;
  /** The word with host and port. */
  readonly address: HaproxyWord;
  readonly host: string;
  readonly port?: number;
  /** All options, including those inherited from `default-server`. */
  readonly options: ServerOptions;
  /** Only the options on the server's own line. */
  readonly ownOptions: ServerOptions;
  /** The number of servers that a template creates; 1 for a server. */
  readonly count: number;
}

/** Returns a backend's servers, with the options that they inherit from `default-server` lines. */
export function readServers(section: HaproxySection): readonly HaproxyServer[] {
  let inherited: ServerOptions = new Map();
  const servers: HaproxyServer[] = [];
  for (const line of linesWithDefaults(section)) {
    const [keyword, name, second, third] = line.words;
    if (keyword?.text === "default-server") inherited = withOptions(inherited, line.words.slice(1));
    const isTemplate = keyword?.text === "server-template";
    const address = isTemplate ? third : second;
    const declaresServer = keyword?.text === "server" || isTemplate;
    if (!declaresServer || name === undefined || address === undefined) continue;
    const optionWords = line.words.slice(isTemplate ? 4 : 3);
    servers.push({
      name: name.text,
      line,
      address,
      ...parseHostAddress(address.text),
      options: withOptions(inherited, optionWords),
      ownOptions: withOptions(new Map(), optionWords),
      count: isTemplate ? parseTemplateCount(second?.text ?? "1") : 1,
    });
  }
  return servers.filter(({ options }) => !options.has("disabled"));
}

function parseTemplateCount(text: string): number {
  const [, first, last] = /^(\d+)-(\d+)$/.exec(text) ?? [];
  return last === undefined ? Number(text) || 1 : Number(last) - Number(first) + 1;
}

/** Adds options to the inherited ones. A `no-` prefix, as in `no-check`, removes an option. */
function withOptions(inherited: ServerOptions, words: readonly HaproxyWord[]): ServerOptions {
  const all = new Map(inherited);
  for (const [index, option] of words.entries()) {
    const word = words[index + 1] ?? option;
    all.set(option.text, { value: words[index + 1]?.text ?? "", option, word });
    if (option.text.startsWith("no-")) all.delete(option.text.slice("no-".length));
  }
  return all;
}

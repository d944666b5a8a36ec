import {
  type ExpandedConfig,
  JoinedText,
  maxPlainChars,
  type Range,
  type ScriptText,
  SourceError,
  tooLarge,
} from "@leaderlab/check-model";
import type { ConfigText, Word } from "../text/config-text.ts";
import { type Directive, findDirective } from "../text/read-blocks.ts";
import { findFiles, type IncludableFiles, parentFolder } from "./find-files.ts";

/** How a format includes files. */
export interface IncludeSyntax {
  readonly directive: string;
  parse(file: ConfigText): readonly Directive[];
  /** Returns the base folder for relative includes. Default: the folder of the including file. */
  findPrefix?(mainFolder: string, directives: readonly Directive[]): string;
  /** Matches the includes of system modules, which a test run keeps although they are not checked. */
  readonly installedModules?: RegExp;
}

/** A file, or the inside of a block in it. */
interface Fragment {
  readonly path: string;
  readonly text: ScriptText;
  readonly range: Range;
  readonly directives: readonly Directive[];
}

/** What an include passes to its fragment. Only Caddy has arguments and blocks. */
interface Scope {
  /** The fragments that are being expanded, outermost first. */
  readonly stack: readonly Fragment[];
  readonly args: readonly string[];
  readonly caller?: {
    readonly directive: Directive;
    readonly fragment: Fragment;
    readonly scope: Scope;
  };
}

const maxDepth = 30;
const maxIncludes = 5000;

/** Replaces the includes of a configuration with their files, and Caddy's snippets with their text. */
export function expandIncludes(
  syntax: IncludeSyntax | undefined,
  { path, text: main }: Pick<Fragment, "path" | "text">,
  files: IncludableFiles,
): ExpandedConfig {
  if (syntax === undefined || !main.text.includes(syntax.directive))
    return { main, included: [], joined: main };
  const expander = new Expander(syntax, main, files);
  const { included, joined } = expander;
  try {
    expander.expand(path, main);
    return { main, included, joined };
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    return { main, included, joined, error };
  }
}

class Expander {
  readonly included: ScriptText[] = [];
  readonly joined: JoinedText;
  readonly #syntax: IncludeSyntax;
  readonly #files: IncludableFiles;
  readonly #parsed = new Map<string, Fragment>();
  readonly #snippets = new Map<string, Fragment>();
  #configRoot = "";
  #includeCount = 0;
  #size = 0;

  constructor(syntax: IncludeSyntax, main: ScriptText, files: IncludableFiles) {
    this.#syntax = syntax;
    this.#files = files;
    this.joined = new JoinedText(main);
  }

  expand(path: string, text: ScriptText): void {
    const main = this.#parse(path, text);
    const folder = parentFolder(path);
    this.#configRoot = this.#syntax.findPrefix?.(folder, main.directives) ?? folder;
    this.#append(main, { stack: [main], args: [] });
  }

  #parse(path: string, text: ScriptText): Fragment {
    // Caddy skips a byte order mark. For other proxies, such a file has been refused.
    const range: Range = [Number(text.text.startsWith("\ufeff")), text.text.length];
    const directives = this.#syntax.parse({
      text: text.text,
      at: (from, to) => text.position([from, to]),
    });
    const fragment = { path, text, range, directives };
    this.#parsed.set(path, fragment);
    return fragment;
  }

  #append(fragment: Fragment, scope: Scope): void {
    const { text, range } = fragment;
    this.#addSize(range[1] - range[0]);
    let [offset] = range;
    const replace = ({ from, to }: Word | Directive, replacement: string) => {
      this.joined.append(text, [offset, from]);
      this.joined.append(text, [from, to], replacement);
      offset = to;
    };
    const visit = (directive: Directive): void => {
      const { name, words, block, parent } = directive;
      const isSnippet = parent === undefined && block !== undefined && /^\(.+\)$/.test(name.text);
      if (isSnippet) {
        replace(directive, "");
        this.#snippets.set(name.text.slice(1, -1), enterBlock(fragment, directive));
      } else if (name.text === this.#syntax.directive) {
        replace(directive, "");
        this.#include(directive, fragment, scope);
      } else if (/^\{block(?:s\..+)?\}$/.test(name.text)) {
        replace(directive, "");
        this.#appendPassedBlock(name.text.slice("{blocks.".length, -1), scope);
      } else {
        for (const word of words.filter((item) => item.text.includes("{args"))) {
          const values = this.#substitute(word, scope);
          if (values[0] !== word.text) replace(word, values.map(quoteToken).join(" "));
        }
        block?.forEach(visit);
      }
    };
    fragment.directives.forEach(visit);
    this.joined.append(text, [offset, range[1]]);
  }

  #include(directive: Directive, fragment: Fragment, scope: Scope): void {
    const range: Range = [directive.from, directive.to];
    const fail = (message: string) => new SourceError(message, fragment.text.position(range));
    const [target = "", ...args] = directive.args.flatMap((word) => this.#substitute(word, scope));
    const snippet = this.#snippets.get(target);
    const folder =
      this.#syntax.findPrefix === undefined ? parentFolder(fragment.path) : this.#configRoot;
    const paths = snippet
      ? [target]
      : findFiles(target, { folder, home: this.#configRoot }, this.#files);
    this.#includeCount += Math.max(1, paths.length);
    if (this.#includeCount > maxIncludes)
      throw fail(`there are more than ${maxIncludes} includes: check the part that is about lnd`);
    if (scope.stack.length > maxDepth)
      throw fail(`includes are nested more than ${maxDepth} levels deep: merge some of the files`);
    // A glob without a match may stand for files that are generated, or that are in an image.
    let isComplete = paths.length > 0;
    for (const path of paths) {
      const inner = snippet ?? this.#parsed.get(path) ?? this.#read(path);
      isComplete &&= inner !== undefined;
      if (inner === undefined) continue;
      if (scope.stack.includes(inner)) throw fail(`${path} includes itself: remove the cycle`);
      // The name may be the only sign that a backend is lnd, so it stays as a comment.
      const name = target
        .slice(target.lastIndexOf("/") + 1)
        .slice(0, 100)
        .replace(/\s/g, " ");
      const lineBreak = /[\r\n]/.test(inner.text.text.charAt(inner.range[0])) ? "" : "\n";
      this.joined.append(fragment.text, range, `# ${name}${lineBreak}`);
      this.#append(inner, {
        stack: [...scope.stack, inner],
        args,
        caller: { directive, fragment, scope },
      });
      this.joined.append(fragment.text, range, "\n");
    }
    if (!isComplete) this.joined.append(fragment.text, range);
  }

  #read(path: string): Fragment | undefined {
    const text = this.#files.read(path);
    if (text === undefined) return undefined;
    this.included.push(text);
    return this.#parse(path, text);
  }

  /** Expands Caddy's `{block}` to the block passed to the import, or `{blocks.KEY}` to a part of it. */
  #appendPassedBlock(key: string, { caller }: Scope): void {
    if (caller === undefined) return;
    const passed = key === "" ? caller.directive : findDirective(caller.directive.block, key);
    if (passed?.block !== undefined)
      this.#append(enterBlock(caller.fragment, passed), caller.scope);
  }

  /** Fills in `{args[0]}`, its older form `{args.0}`, and slices such as `{args[1:]}`. */
  #substitute({ text }: Word, { args }: Scope): readonly string[] {
    const trackSize = (value: string) => {
      this.#addSize(value.length + 1);
      return value;
    };
    const [slice, start, end] = /^\{args\[(\d*):(\d*)\]\}$/.exec(text) ?? [];
    if (slice !== undefined)
      return args.slice(Number(start), Number(end || args.length)).map(trackSize);
    return [
      text.replace(/\{args[.[](\d+)\]?\}/g, (found, index) =>
        trackSize(args[Number(index)] ?? found),
      ),
    ];
  }

  #addSize(characters: number): void {
    this.#size += characters;
    if (this.#size > maxPlainChars)
      throw new SourceError(tooLarge("the configuration with its includes", maxPlainChars));
  }
}

function enterBlock(fragment: Fragment, { blockFrom = 0, to, block = [] }: Directive): Fragment {
  return { ...fragment, range: [blockFrom, to - 1], directives: block };
}

function quoteToken(text: string): string {
  if (/^[\w@*./:-]+$/.test(text)) return text;
  return text.includes("`") ? `"${text.replaceAll('"', '\\"')}"` : `\`${text}\``;
}

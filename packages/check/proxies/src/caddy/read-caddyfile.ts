import type { SourceText } from "@leaderlab/check-model";
import type { IncludeSyntax } from "../includes/expand-includes.ts";
import { type ConfigText, configText, type Word } from "../text/config-text.ts";
import { readBlocks } from "../text/read-blocks.ts";
import type { CaddySegment, CaddySite } from "./caddy-site.ts";
import { isCaddyJson, readJsonSites } from "./read-caddy-json.ts";

/** A parsed Caddyfile; snippets are inserted where they are imported. */
export interface Caddyfile extends ConfigText {
  readonly options: CaddySegment | undefined;
  readonly sites: readonly CaddySite[];
  /** Imports of other files, which this parser does not read. */
  readonly foreignImports: readonly CaddySegment[];
}

/** Caddy resolves a relative import against the folder of the importing file. */
export const caddyImports: IncludeSyntax = {
  directive: "import",
  parse: (file) => (isCaddyJson(file.text) ? [] : readBlocks(file, { end: "\n", quotes: '"`' })),
};

const maxDepth = 30;

/** Parses a Caddyfile or Caddy's JSON. Throws a SourceError for an unterminated quote or block. */
export function readCaddyfile(source: SourceText): Caddyfile {
  const file = configText(source);
  if (isCaddyJson(file.text)) {
    return { ...file, options: undefined, sites: readJsonSites(source), foreignImports: [] };
  }
  const segments = caddyImports.parse(file);
  const [first] = segments;
  const hasOptions = first?.words.length === 0;
  const rest = hasOptions ? segments.slice(1) : segments;
  const snippets = new Map<string, readonly CaddySegment[]>();
  for (const { name, block } of rest) {
    if (isSnippet(name) && block !== undefined) snippets.set(name.text.slice(1, -1), block);
  }
  const foreignImports: CaddySegment[] = [];
  const expand = (all: readonly CaddySegment[], depth: number): readonly CaddySegment[] =>
    all.flatMap((segment): readonly CaddySegment[] => {
      const { name, args, block } = segment;
      if (name.text !== "import") {
        return [block === undefined ? segment : { ...segment, block: expand(block, depth) }];
      }
      const snippet = snippets.get(args[0]?.text ?? "");
      if (snippet !== undefined && depth < maxDepth) return expand(snippet, depth + 1);
      foreignImports.push(segment);
      return [];
    });
  const sites = readSites(rest, (block) => {
    const start = foreignImports.length;
    const expanded = expand(block, 0);
    return { segments: expanded, foreignImports: foreignImports.slice(start) };
  });
  // Top-level imports add more sites, so record them too.
  const topLevelImports = rest.filter(({ name }) => name.text === "import");
  expand(topLevelImports, 0);
  return {
    ...file,
    options: hasOptions ? first : undefined,
    sites,
    foreignImports: [...new Set(foreignImports)],
  };
}

const isSnippet = ({ text }: Word) => /^\(.+\)$/.test(text);

function readSites(
  segments: readonly CaddySegment[],
  expand: (block: readonly CaddySegment[]) => Pick<CaddySite, "segments" | "foreignImports">,
): readonly CaddySite[] {
  const sites: CaddySite[] = [];
  for (const [index, { name, words, block, from, blockFrom, to }] of segments.entries()) {
    if (isSnippet(name) || name.text === "import" || words.length === 0) continue;
    const addresses = words.filter(({ text }) => text !== ",");
    if (block !== undefined && blockFrom !== undefined) {
      sites.push({ addresses, ...expand(block), from, bodyFrom: blockFrom });
      continue;
    }
    // Without braces the whole file is one site.
    sites.push({ addresses, ...expand(segments.slice(index + 1)), from, bodyFrom: to });
    break;
  }
  return sites;
}

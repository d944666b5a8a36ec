import { memoize, type UnevaluatedDirective } from "@leaderlab/check-model";
import type { CheckLines } from "./haproxy-check.ts";
import type { HaproxyServer } from "./haproxy-server.ts";
import {
  type HaproxyFile,
  type HaproxyLine,
  type HaproxySection,
  linesWithDefaults,
  listSections,
} from "./read-haproxy.ts";

interface PoolScope {
  /** Its backend, its frontends, and the backend whose health it tracks. */
  readonly sections: readonly HaproxySection[];
  readonly checkLines: CheckLines;
  readonly checkedServers: readonly HaproxyServer[];
}

/** Matches the first two words of `tcp-check connect port 80 addr 10.0.0.1`. */
const connectToAddress = /^\S+ connect(?= (?:.* )?addr )/;

const joinWords = ({ words }: HaproxyLine) => words.map(({ text }) => text).join(" ");

/** Lists the directives that depend on other programs, hosts or variables, which even a run lacks. */
export function findUnevaluated(
  scope: PoolScope,
  file: HaproxyFile,
): readonly UnevaluatedDirective[] {
  const findMatches = (lines: readonly HaproxyLine[], pattern: RegExp) =>
    lines.flatMap((line) => {
      const name = pattern.exec(joinWords(line))?.[0];
      return name === undefined ? [] : [{ name, position: file.at(line.from, line.to) }];
    });
  const heads = listSections(file, "program").map(({ head }) => head);
  const { connects } = scope.checkLines;
  const otherAddresses = scope.checkedServers.flatMap(({ host, options }) => {
    const addr = options.get("addr");
    if (addr === undefined || addr.value === host) return [];
    return [{ name: "addr", position: file.at(addr.option.from, addr.word.to) }];
  });
  return [
    ...findMatches(heads, /^program(?= )/),
    ...findMatches(connects, connectToAddress).map((item) => ({
      ...item,
      name: "addr",
    })),
    ...otherAddresses,
    ...findConditions(scope.sections, file),
  ];
}

/** Returns the offsets of each `.if` and of the line with its `.endif`. Blocks can be nested. */
const findIfBlocks = memoize(({ text }: HaproxyFile): readonly { from: number; to: number }[] => {
  const blocks = [];
  const openBlocks: number[] = [];
  for (const match of text.matchAll(/^[ \t]*\.(if|endif)\b/gm)) {
    const [directive, keyword] = match;
    if (keyword === "if") {
      openBlocks.push(match.index + directive.indexOf("."));
      continue;
    }
    const from = openBlocks.pop();
    if (from !== undefined) blocks.push({ from, to: match.index });
  }
  return blocks;
});

/** Lists the `.if` blocks that contain a line of these sections. */
function findConditions(
  sections: readonly HaproxySection[],
  file: HaproxyFile,
): readonly UnevaluatedDirective[] {
  const blocks = findIfBlocks(file);
  if (blocks.length === 0) return [];
  const lines = sections
    .flatMap((section) => [section.head, ...linesWithDefaults(section)])
    .filter(({ words }) => !words[0]?.text.startsWith("."));
  return blocks
    .filter(({ from, to }) => lines.some((line) => line.from > from && line.from < to))
    .map(({ from }) => ({
      name: ".if",
      position: file.at(from, from + ".if".length),
      remedy: "check a copy that has only the branch that you deploy",
    }));
}

import type { UnevaluatedDirective } from "../../../model/deployment/proxied-pool.ts";
import type { CheckLines } from "./haproxy-check.ts";
import type { HaproxyServer } from "./haproxy-server.ts";
import {
  type HaproxyFile,
  type HaproxyLine,
  type HaproxySection,
  linesWithDefaults,
} from "./read-haproxy.ts";

interface PoolScope {
  /** Its backend, its frontends, and the backend whose health it tracks. */
  readonly sections: readonly HaproxySection[];
  readonly checkLines: CheckLines;
  readonly checkedServers: readonly HaproxyServer[];
}

/** Matches the directives that ignore a server's health or replace its address. */
const overrides =
  /^(?:force-persist|dispatch|option (?:persist|transparent)|(?:http|tcp)-request (?:\w+ )?set-dst(?:-port)?)(?= |$)/;
const joinWords = ({ words }: HaproxyLine) => words.map(({ text }) => text).join(" ");

/** Lists the directives that can change a pool's routing or health, and that the rules do not evaluate. */
export function findUnevaluated(
  scope: PoolScope,
  file: HaproxyFile,
): readonly UnevaluatedDirective[] {
  const findMatches = (lines: readonly HaproxyLine[], pattern: RegExp) =>
    lines.flatMap((line) => {
      const name = pattern.exec(joinWords(line))?.[0];
      return name === undefined ? [] : [{ name, position: file.at(line.from, line.to) }];
    });
  const globals = file.sections.flatMap(({ kind, lines }) => (kind === "global" ? lines : []));
  const heads = file.sections.map(({ head }) => head);
  const { expects, connects } = scope.checkLines;
  const otherAddresses = scope.checkedServers.flatMap(({ host, options }) => {
    const addr = options.get("addr");
    if (addr === undefined || addr.value === host) return [];
    return [{ name: "addr", position: file.at(addr.option.from, addr.word.to) }];
  });
  // The test run removes these.
  const removed = [
    ...findMatches(heads, /^program(?= )/),
    ...findMatches(connects, /^\S+ connect(?= (?:.* )?addr )/).map((item) => ({
      ...item,
      name: "addr",
    })),
    ...otherAddresses,
  ];
  return [
    // Lua can register a background task that changes any server, so it affects every pool.
    ...findMatches(globals, /^lua-load(?:-per-thread)?(?= )/).map((item) => ({
      ...item,
      remedy: "check a copy without Lua",
    })),
    ...findMatches(scope.sections.flatMap(linesWithDefaults), overrides),
    ...findMatches(expects, /^\S+ expect(?!.* r?(?:string|status|binary)(?:-lf)? )/),
    ...removed.map((item) => ({ ...item, isExternal: true })),
    ...findConditions(scope.sections, file),
  ];
}

function findConditions(
  sections: readonly HaproxySection[],
  file: HaproxyFile,
): readonly UnevaluatedDirective[] {
  const starts: number[] = [];
  const blocks = [...file.text.matchAll(/^[ \t]*\.(if|endif)\b/gm)].flatMap((found) => {
    if (found[1] === "if") starts.push(found.index + found[0].indexOf("."));
    const from = found[1] === "endif" ? starts.pop() : undefined;
    return from === undefined ? [] : [{ from, to: found.index }];
  });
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
      isExternal: true,
    }));
}

import { type EmbeddedFile, embeddedFiles } from "@leaderlab/check-formats";
import type { DraftReport } from "@leaderlab/check-lint";
import { formatPosition, type Position, type SourceText } from "@leaderlab/check-model";

/** Maps a report's positions from rendered output back to the source files. Drops edits, which no longer apply. */
export function tracePositions(report: DraftReport, rendered: SourceText): DraftReport {
  const lines = rendered.text.split("\n");
  const inputs = rendered.renderedFrom ?? [];
  const embedded = embeddedFiles(rendered).filter(({ isSecret }) => !isSecret);
  const trace = (position: Position) =>
    position.file === rendered.file
      ? (traceEmbeddedFile(position, embedded, inputs) ??
        traceLine(lines, position.line - 1, inputs))
      : position;
  const relocate = <Part extends { readonly position?: Position }>({ position, ...part }: Part) => {
    const traced = position && trace(position);
    return { ...part, ...(traced && { position: traced }) };
  };
  const origin = getFirstLine(inputs);
  const prefix = `${rendered.file}:`;
  // A problem with a position has the form `FILE:LINE:COLUMN: MESSAGE`.
  const traceProblem = (problem: string) => {
    if (!problem.startsWith(prefix)) return problem;
    const [, line, message] = /^(\d+):\d+: (.*)$/s.exec(problem.slice(prefix.length)) ?? [];
    if (message === undefined) return problem;
    const position = traceLine(lines, Number(line) - 1, inputs);
    return position === undefined ? message : `${formatPosition(position)}: ${message}`;
  };
  return {
    ...report,
    probes: report.probes.map(relocate),
    findings: report.findings.map(({ edits: _edits, ...finding }) => ({
      ...(origin && { position: origin }),
      ...relocate(finding),
    })),
    ...(report.silenced && { silenced: report.silenced.map(relocate) }),
    notices: report.notices.map(relocate),
    proxies: (report.proxies ?? []).map((proxy) => ({ ...proxy, ...relocate(proxy) })),
    ...(report.routes && {
      routes: report.routes.map((route) => ({ ...route, links: route.links.map(relocate) })),
    }),
    problems: report.problems.map(traceProblem),
  };
}

/** Matches the first character that is neither whitespace nor a list item's dash, or else the end. */
const contentStart = /[^\s-]|-\S|$/;
/** A list item's dash counts as indentation, so `- name: lnd` is indented by 2. */
const getIndent = (line: string) => line.search(contentStart);
const getContent = (line: string) => line.slice(getIndent(line)).trim().replace(/["']/g, "");
const getKey = (line: string) => /^([\w.-]+):(?:\s|$)/.exec(getContent(line))?.[1];
/** Returns false for blank lines, comments and lines that start with a template action. */
const isYamlLine = (line: string) => !/^\s*(?:#|\{\{|$)/.test(line);

/**
 * Finds the line of the inputs that corresponds to a line of the output. Templates are not valid YAML,
 * so this follows the line's parent keys by indentation, and picks the input that matches most of them.
 */
function traceLine(
  lines: readonly string[],
  index: number,
  inputs: readonly SourceText[],
): Position | undefined {
  const start = lines.findLastIndex((line, at) => at <= index && line.startsWith("---")) + 1;
  const end = lines.findIndex((line, at) => at > index && line.startsWith("---"));
  const document = lines.slice(start, end < 0 ? undefined : end);
  // helm starts each document with a comment such as `# Source: lnd/templates/service.yaml`.
  const template = document.map((line) => /^# Source: [^/]+\/(.+)$/.exec(line)?.[1]).find(Boolean);
  const kind = document.find((line) => line.startsWith("kind: "))?.slice("kind: ".length);
  const copied =
    kind === "ConfigMap" ? findUniqueConfigLine(lines[index] ?? "", inputs) : undefined;
  if (copied !== undefined) return copied;
  const chain = buildChain(lines, start, index);
  const matches = listCandidates(inputs, template, kind).map(({ file, text }) => {
    const inputLines = text.split("\n");
    return { file, ...matchChain(inputLines, chain, 0, inputLines.length) };
  });
  // The order of the inputs does not show which one overrides another, so pick the closest match.
  const [best] = matches.toSorted((a, b) => b.score - a.score);
  if (best !== undefined) return toPosition(best.file, best);
  return findGenerator(kind, inputs) ?? getFirstLine(inputs);
}

/** Returns the inputs that a document may come from: its Helm template, or else those with its kind. */
function listCandidates(
  inputs: readonly SourceText[],
  template: string | undefined,
  kind: string | undefined,
): readonly SourceText[] {
  if (template === undefined)
    return inputs.filter(({ text }) => kind === undefined || text.includes(`kind: ${kind}`));
  const templates = inputs.filter(({ file }) => `/${file}`.endsWith(`/${template}`));
  // A subchart may have a template with the same name, at a longer path.
  return templates.toSorted((a, b) => a.file.length - b.file.length).slice(0, 1);
}

/** Returns the line at `index` and its parents, outermost first. Its document begins at `start`. */
function buildChain(lines: readonly string[], start: number, index: number): readonly ChainLine[] {
  const chain: ChainLine[] = [];
  for (let at = index; at >= start; at--) {
    const line = lines[at] ?? "";
    const [child] = chain;
    if (isYamlLine(line) && (child === undefined || getIndent(line) < getIndent(child.line)))
      chain.unshift({ line, head: findItemHead(lines, at) });
  }
  return chain;
}

function findLines(
  inputs: readonly SourceText[],
  predicate: (line: string) => boolean,
): readonly Position[] {
  const positions: Position[] = [];
  for (const { file, text } of inputs)
    for (const [at, line] of text.split("\n").entries())
      if (predicate(line)) positions.push(toPosition(file, { at, line }));
  return positions;
}

/** Finds the `configMapGenerator` or `secretGenerator` that produces objects of a kind. */
function findGenerator(kind: string | undefined, inputs: readonly SourceText[]) {
  if (kind === undefined) return undefined;
  const field = `${kind}Generator:`.toLowerCase();
  return findLines(inputs, (line) => line.toLowerCase().startsWith(field))[0];
}

function getFirstLine([first]: readonly SourceText[]): Position | undefined {
  return first && toPosition(first.file, { at: 0, line: first.text.split("\n", 1)[0] ?? "" });
}

const normalize = (text: string) => text.replaceAll("\r", "").trimEnd();

/** Maps a position inside an embedded file, such as a ConfigMap entry, to the input with the same text. */
function traceEmbeddedFile(
  { line, column }: Position,
  embedded: readonly EmbeddedFile[],
  inputs: readonly SourceText[],
): Position | undefined {
  const isAtOrAfter = (otherLine: number, otherColumn: number) =>
    line > otherLine || (line === otherLine && column >= otherColumn);
  const copy = embedded.find(({ text }) => {
    const whole = text.position([0, text.text.length]);
    return isAtOrAfter(whole.line, whole.column) && !isAtOrAfter(whole.endLine, whole.endColumn);
  })?.text;
  const input = copy && inputs.find(({ text }) => normalize(text) === normalize(copy.text));
  if (copy === undefined || input === undefined) return undefined;
  const lineIndex = [...copy.text.matchAll(/\n/g)].filter(({ index }) => {
    const next = copy.position([index + 1, index + 1]);
    return isAtOrAfter(next.line, next.column);
  }).length;
  return toPosition(input.file, { at: lineIndex, line: input.text.split("\n")[lineIndex] ?? "" });
}

/** Returns whether a template line can render as `wanted`. Each `{{ … }}` matches any text. */
function producesLine(line: string, wanted: string): boolean {
  const [first = "", ...parts] = line.trim().split(/\{\{.*?\}\}/);
  const last = parts.pop();
  if (last === undefined || first === "") return line.trim() === wanted;
  let at = wanted.startsWith(first) ? first.length : -1;
  for (const part of parts) if (at >= 0) at = wanted.indexOf(part, at);
  return at >= 0 && wanted.slice(at).endsWith(last);
}

/** Finds a ConfigMap's line in the file that it was generated from, if only one such line exists. */
function findUniqueConfigLine(wanted: string, inputs: readonly SourceText[]): Position | undefined {
  // The only YAML files that count are Envoy configurations. The others are manifests.
  const configs = inputs.filter(
    ({ file, text }) => !/\.ya?ml$/.test(file) || /^static_resources:/m.test(text),
  );
  const found = findLines(configs, (line) => producesLine(line, wanted.trim()));
  return found.length === 1 ? found[0] : undefined;
}

function toPosition(file: string, { at, line }: Pick<LineMatch, "at" | "line">): Position {
  return {
    file,
    line: at + 1,
    column: getIndent(line) + 1,
    endLine: at + 1,
    endColumn: line.trimEnd().length + 1,
  };
}

interface LineMatch {
  readonly score: number;
  /** The zero-based index of the line. */
  readonly at: number;
  readonly line: string;
}

/** How many candidate lines `matchChain` tries at each level of nesting. */
const maxBranches = 4;
/** Longer chains follow only the likeliest line, because the search is exponential. */
const maxBranchingDepth = 12;

/** A line of the output, on the path from its document's root to the line that is traced. */
interface ChainLine {
  readonly line: string;
  /** The first line of its list item, such as a container's name. Undefined outside of a list item. */
  readonly head: string | undefined;
}

/** Returns the first line of the list item that has the field at `index`. */
function findItemHead(lines: readonly string[], index: number): string | undefined {
  const indent = getIndent(lines[index] ?? "");
  for (let at = index; at >= 0; at--) {
    const line = lines[at] ?? "";
    if (!isYamlLine(line) || getIndent(line) > indent) continue;
    if (getIndent(line) < indent) return undefined;
    if (/^\s*- /.test(line)) return line;
  }
  return undefined;
}

const scores = { none: 0, sameKey: 2, mayRender: 3, equal: 4 };
/** Scales any score to less than 1, so that it only breaks ties. */
const tieBreakDivisor = scores.equal + 1;

/** Rates how likely a line of an input is to produce `wanted`. */
function rateLine(line: string, wanted: string, isLast: boolean): number {
  const [content, wantedContent] = [getContent(line), getContent(wanted)];
  if (content.startsWith("#")) return scores.none;
  if (content === wantedContent) return scores.equal;
  // A short text could be part of the line by chance.
  const containsWanted = isLast && wantedContent.length > 8 && line.includes(wantedContent);
  if (producesLine(content, wantedContent) || containsWanted) return scores.mayRender;
  const flag = /^--[\w.-]+=/.exec(wantedContent)?.[0];
  if (flag !== undefined) return line.includes(flag) ? scores.sameKey : scores.none;
  return getKey(wanted) !== undefined && getKey(line) === getKey(wanted)
    ? scores.sameKey
    : scores.none;
}

/** Follows a chain of nested lines through a range of a file, and returns the best match for its end. */
function matchChain(
  lines: readonly string[],
  chain: readonly ChainLine[],
  from: number,
  to: number,
): LineMatch {
  const [wanted, ...rest] = chain;
  let best: LineMatch = {
    score: 0,
    at: Math.max(0, from - 1),
    line: lines[Math.max(0, from - 1)] ?? "",
  };
  if (wanted === undefined) return best;
  const found = lines.slice(from, to).flatMap((line, offset) => {
    const at = from + offset;
    const score = rateLine(line, wanted.line, rest.length === 0);
    if (score === scores.none) return [];
    // Containers have the same fields, so their first lines break the tie.
    const headScore = wanted.head ? rateLine(findItemHead(lines, at) ?? "", wanted.head, false) : 0;
    return [{ at, line, score: score + headScore / tieBreakDivisor }];
  });
  const likeliest = found.toSorted(
    (a, b) => b.score - a.score || getIndent(a.line) - getIndent(b.line),
  );
  const branches = chain.length > maxBranchingDepth ? 1 : maxBranches;
  for (const { at, line, score } of likeliest.slice(0, branches)) {
    const next = lines.findIndex(
      (other, index) => index > at && isYamlLine(other) && getIndent(other) <= getIndent(line),
    );
    const inner = matchChain(lines, rest, at + 1, next < 0 ? to : Math.min(next, to));
    if (score + inner.score > best.score) best = { ...inner, score: score + inner.score };
  }
  return best;
}

import {
  type CheckReport,
  type Finding,
  findEntry,
  nodeAt,
  type SourceText,
  yamlRoots,
} from "@leaderlab/check-model";
import { join, relative } from "./host-path.ts";
import type { HelmOptions } from "./render-job.ts";
import { readLocalFile } from "./sibling-reader.ts";

/**
 * Extends the advice for each finding in a Helm template with the place where the field's value is
 * set. The position stays in the template, because `leaderlab-ignore` comments are matched against
 * it.
 */
export function traceValues(
  report: CheckReport,
  inputs: readonly SourceText[],
  { values = [], set = [] }: HelmOptions,
): CheckReport {
  const findInput = (path: string) => inputs.find(({ file }) => join(file) === join(path));
  const defaults = findInput(join(report.target, "values.yaml"));
  const overrides = values.flatMap((file) => readLocalFile(file) ?? []).reverse();
  // A file that cannot be read again, such as a pipe, may set any value.
  if (overrides.length < values.length) return report;
  const files = [...overrides, ...(defaults === undefined ? [] : [defaults])];
  const trace = (finding: Finding): Finding => {
    const { position, advice } = finding;
    // A subchart's templates see other values.
    if (position === undefined || !/^templates[/\\]/.test(relative(report.target, position.file)))
      return finding;
    const key = findValuesKey(findInput(position.file)?.text.split("\n") ?? [], position.line - 1);
    const origins = key === undefined ? [] : listOrigins(key, files, set);
    if (origins.length === 0) return finding;
    const list = origins.join(", ").replace(/, (?=[^,]*$)/, " and ");
    return {
      ...finding,
      advice: `${advice} This field comes from the value ${key}, set in ${list}.`,
    };
  };
  return { ...report, findings: report.findings.map(trace) };
}

const getIndent = (line: string) => line.search(/\S/);
/** Captures the value in an action such as `{{ toYaml .Values.probe | nindent 8 }}` or `{{ . }}`. */
const valueActionPattern =
  /^\{\{-? *(?:(?:toYaml|toJson) +)?(\$?\.Values(?:\.\w+)+|\.) *(?:\| *(?:toYaml|toJson|quote|trim|n?indent \d+) *)*-?\}\}$/;

/** Returns a key such as `lnd.readinessProbe` if the field at `index` consists of just that value. */
function findValuesKey(lines: readonly string[], index: number): string | undefined {
  const line = lines[index] ?? "";
  const following = lines.slice(index + 1).filter((item) => !/^\s*(?:#|$)/.test(item));
  // The action follows `field:` on the same line, or else is on the next one.
  const inline = /^[\s-]*[\w.-]+ *[:=](.*)/.exec(line.trimEnd())?.[1]?.trim();
  const [action = "", next = ""] = inline === "" ? following : [inline, following[0]];
  const isWholeField = /^\s*\{\{-? *end\b/.test(next) || getIndent(next) <= getIndent(line);
  const printed = valueActionPattern.exec(action.trim().replace(/^"(.*)"$/, "$1"))?.[1];
  if (printed === undefined || !isWholeField) return undefined;
  // Inside `{{ with .Values.probe }}`, a dot refers to that value.
  const scope = /^\s*\{\{-? *with +(\S+?) *-?\}\}\s*$/.exec(lines[index - 1] ?? "")?.[1];
  return /^\$?\.Values\.([\w.]+)$/.exec(printed === "." ? (scope ?? "") : printed)?.[1];
}

/** Lists where a key is set, highest precedence first. helm merges maps, and replaces everything else. */
function listOrigins(key: string, files: readonly SourceText[], set: readonly string[]): string[] {
  const names = set.flatMap((pairs) => pairs.match(/(?<=^|,)[\w.]+(?=[=[])/g) ?? []);
  if (names.some((name) => `${key}.`.startsWith(`${name}.`))) return ["--set"];
  const origins = names.some((name) => name.startsWith(`${key}.`)) ? ["--set"] : [];
  const path = key.split(".");
  for (const source of files) {
    const entry = findEntry(nodeAt(yamlRoots(source)[0], ...path.slice(0, -1)), path.at(-1) ?? "");
    if (entry === undefined) continue;
    origins.push(`${source.file}:${entry.keyPosition.line}`);
    if (entry.value.kind !== "map") break;
  }
  return [...new Set(origins)];
}

import { SourcePositions } from "../../../model/files/source-positions.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import type { Position } from "../../../model/finding.ts";
import { type ScriptText, scriptFromFile } from "../../../model/scripts/script-text.ts";
import type { Range } from "../../../model/scripts/syntax.ts";
import { spanMs } from "../../proxies/time-span.ts";

/** One `Name=value` of a unit. */
export interface UnitSetting {
  readonly name: string;
  readonly value: string;
  /** The file that has it, and where in it the value is. */
  readonly text: ScriptText;
  readonly range: Range;
  readonly position: Position;
}

/** A backslash at the end of a line continues it, also over lines of comments. */
const line = /^[ \t]*(\w+)[ \t]*=[ \t]*((?:[^\\\n]|\\\n(?:[ \t]*[#;][^\n]*\n)*|\\.)*)/gm;

/** The settings of a unit with its drop-ins, in the order in which systemd reads them. An empty one resets a list. */
export function readUnitSettings(sources: readonly SourceText[]): readonly UnitSetting[] {
  let found: readonly UnitSetting[] = [];
  for (const source of sources) {
    const text = scriptFromFile(source, new SourcePositions(source));
    for (const match of source.text.matchAll(line)) {
      const [whole, name = "", written = ""] = match;
      const end = match.index + whole.length;
      const range = [end - written.length, end] as const;
      const value = written.trim();
      const position = text.position([match.index, end]);
      if (value === "") found = found.filter((one) => one.name !== name);
      else found = [...found, { name, value, text, range, position }];
    }
  }
  return found;
}

/** A time such as `90`, `5min 20s` or `infinity`; undefined when systemd ignores it. */
export function unitTimeMs(text: string): number | undefined {
  if (text === "infinity") return Number.POSITIVE_INFINITY;
  const short = text.replace(
    /(?<=\d)\s*(sec(?:onds?)?|min(?:utes?)?|hr|hours?|days?)\b/g,
    (unit) => unit.trim()[0] ?? "",
  );
  return spanMs(short, "s");
}

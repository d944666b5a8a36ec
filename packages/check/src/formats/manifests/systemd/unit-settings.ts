import { SourcePositions } from "../../../model/files/source-positions.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import type { Position } from "../../../model/finding.ts";
import { type ScriptText, scriptFromFile } from "../../../model/scripts/script-text.ts";
import type { Range } from "../../../model/scripts/syntax.ts";
import { parseProxyDuration } from "../../proxies/time-span.ts";

/** One `Name=value` of a unit. */
export interface UnitSetting {
  readonly name: string;
  readonly value: string;
  /** The file that contains the setting. `range` locates the value in it. */
  readonly text: ScriptText;
  readonly range: Range;
  readonly position: Position;
}

/** Matches a setting. A trailing backslash continues the line, skipping any comment lines. */
const settingPattern = /^[ \t]*(\w+)[ \t]*=[ \t]*((?:[^\\\n]|\\\n(?:[ \t]*[#;][^\n]*\n)*|\\.)*)/gm;

/**
 * Parses a unit and its drop-ins in systemd's order. An empty value resets the earlier settings of
 * that name.
 */
export function readUnitSettings(sources: readonly SourceText[]): readonly UnitSetting[] {
  let found: readonly UnitSetting[] = [];
  for (const source of sources) {
    const text = scriptFromFile(source, new SourcePositions(source));
    for (const match of source.text.matchAll(settingPattern)) {
      const [whole, name = "", rawValue = ""] = match;
      const end = match.index + whole.length;
      const range = [end - rawValue.length, end] as const;
      const value = rawValue.trim();
      const position = text.position([match.index, end]);
      if (value === "") found = found.filter((item) => item.name !== name);
      else found = [...found, { name, value, text, range, position }];
    }
  }
  return found;
}

/**
 * Parses a time span such as `90`, `5min 20s` or `infinity`. Returns undefined if systemd would
 * ignore it.
 */
export function unitTimeMs(text: string): number | undefined {
  if (text === "infinity") return Number.POSITIVE_INFINITY;
  const abbreviated = text.replace(
    /(?<=\d)\s*(sec(?:onds?)?|min(?:utes?)?|hr|hours?|days?)\b/g,
    (unit) => unit.trim()[0] ?? "",
  );
  return parseProxyDuration(abbreviated, "s");
}

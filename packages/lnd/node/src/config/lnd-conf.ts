import {
  type ConfLine,
  ConfLineError,
  type ConfProblem,
  readConfLines,
  unquoteIfPossible,
} from "@leaderlab/lnd-timing";
import { hasSecret } from "@leaderlab/text";
import { flagTexts, hiddenInput, showInput } from "../errors/flag-texts.ts";
import { type FlagGroup, type FlagRow, flatten } from "./flag-row.ts";
import { type FlagSettings, isValueError, setFlag } from "./flag-settings.ts";
import { allFlagRows } from "./lnd-flags.ts";

/** An invalid lnd.conf. The message is the one that go-flags prints, with path and line number. */
export class ConfError extends Error {
  override readonly name = "ConfError";
}

/** Settings by section title. A section may appear several times in the file. */
type Sections = ReadonlyMap<string, readonly ConfLine[]>;

/**
 * Parses an lnd.conf, which has `name=value` lines under `[Section]` headings. Comments start with
 * `;` or `#`. Each section is a group of flags, and its title is case-insensitive. Any flag is
 * allowed before the first heading and under `[Application Options]`. Flags are written with their
 * full names. Throws a `ConfError` at the first error. If `onUnknownSection` is given, an unknown
 * section is reported to it instead, and ends the parsing.
 *
 * Mirrors: jessevdk/go-flags 1.4 IniParser. Deviates: go-flags also accepts the names of lnd's Go
 * fields (`LndDir`), and reads sections in random order.
 */
export function readLndConf(
  path: string,
  text: string,
  flags: FlagGroup,
  onUnknownSection?: (message: string) => void,
): FlagSettings {
  const settings: FlagSettings = new Map();
  for (const [title, entries] of readSections(path, text)) {
    const groups = title === "" ? [flags] : findGroup(flags, title);
    if (groups.length === 0) {
      if (onUnknownSection === undefined) throw new ConfError(flagTexts.unknownGroup(title));
      onUnknownSection(flagTexts.unknownGroup(title));
      break;
    }
    if (entries.length === 0) continue;
    const rows = groups.flatMap(flatten).flatMap((group) => group.rows);
    for (const entry of entries) setFromEntry(settings, path, rows, entry);
  }
  return settings;
}

/** Returns the value of `sim.version` in an lnd.conf, or an empty string. */
export function findSimVersion(path: string, text: string): string {
  const lines = [...readSections(path, text).values()].flat();
  return lines.findLast(({ name }) => name === "sim.version")?.value ?? "";
}

/** Finds the group for a section title, ignoring case. If several match, the last one wins. */
function findGroup(flags: FlagGroup, title: string): readonly FlagGroup[] {
  const lowercaseTitle = title.toLowerCase();
  return flatten(flags)
    .filter((group) => group.title.toLowerCase() === lowercaseTitle)
    .slice(-1);
}

function setFromEntry(
  settings: FlagSettings,
  path: string,
  rows: readonly FlagRow[],
  entry: ConfLine,
): void {
  const row =
    rows.find((row) => row.name === entry.name) ?? rows.find((row) => row.short === entry.name);
  if (row === undefined) {
    throw new ConfError(flagTexts.atLine(path, entry.line, flagTexts.unknownOption(entry.name)));
  }
  try {
    setFlag(settings, row, unquoteValue(row, entry.value));
  } catch (error) {
    if (!isValueError(error)) throw error;
    // Go quotes the value, with escapes, and may quote a part of it again.
    const message =
      hasSecret(`${entry.name}=${entry.value}`) || hasSecret(entry.value)
        ? error.message.replace(/".*"/s, `"${hiddenInput}"`).replace(entry.value, hiddenInput)
        : error.message;
    throw new ConfError(flagTexts.atLine(path, entry.line, message));
  }
}

/** In a `key:value` pair only the value may be quoted. */
function unquoteValue(row: FlagRow, value: string): string {
  const colon = value.indexOf(":");
  if (row.type !== "map[string]float64" || colon < 0) return value;
  return value.slice(0, colon + 1) + unquoteIfPossible(value.slice(colon + 1));
}

function readSections(path: string, text: string): Sections {
  try {
    const { lines, sections } = readConfLines(text);
    const linesBySection = new Map(sections.map((title) => [title, [] as ConfLine[]]));
    for (const line of lines) linesBySection.get(line.section)?.push(line);
    return linesBySection;
  } catch (error) {
    if (!(error instanceof ConfLineError)) throw error;
    throw new ConfError(flagTexts.atLine(path, error.line, describeProblem(error.problem)));
  }
}

function describeProblem(problem: ConfProblem): string {
  switch (problem.kind) {
    case "section":
      return flagTexts.malformedSection;
    case "emptySection":
      return flagTexts.emptySection;
    case "noEquals":
      return flagTexts.malformedKeyValue(showLine(problem.text));
    case "value":
      return problem.message;
  }
}

/** A line of one word may be a password on its own, unless it is too short or has an option's name. */
function showLine(line: string): string {
  const isStrayWord = /^[^[\]]{4,}$/.test(line) && !allFlagRows.some(({ name }) => name === line);
  return isStrayWord ? hiddenInput : showInput(line);
}

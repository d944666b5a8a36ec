import { callInThread } from "./call-in-thread.ts";
import type { FixedFile } from "./check/fix/fix-file.ts";
import type { LintedFile, LintFileSettings } from "./check/judge-file.ts";
import { fileKindOf as kindOf, fileKinds as kinds } from "./formats/file-kinds.ts";
import type { FileKind, LintSettings } from "./model/file-kind.ts";
import type { SourceText } from "./model/files/source-text.ts";

/**
 * Like `judgeFile`, but blocks until the result is there. Needs Node.
 *
 * @deprecated Use `judgeFile`.
 */
export function lintFile(source: SourceText, settings: LintFileSettings): LintedFile {
  return callInThread("judgeFile", [source, settings]) as LintedFile;
}

/**
 * Like `proposeFixes`, but blocks until the result is there. Needs Node.
 *
 * @deprecated Use `proposeFixes`.
 */
export function fixFile(source: SourceText, settings: LintFileSettings): FixedFile {
  return callInThread("proposeFixes", [source, settings]) as FixedFile;
}

/** A kind of file with its former method. */
export interface LintingFileKind extends FileKind {
  /** @deprecated Use `judgeFile`. */
  lint(source: SourceText, settings: LintSettings): LintedFile;
}

/** The kinds of files that can be checked. */
export const fileKinds: readonly LintingFileKind[] = kinds.map((kind) => ({
  ...kind,
  lint: (source, settings) => lintFile(source, { ...settings, kind: kind.name }),
}));

/** The kind of `lnd.conf`. */
export const lndConfKind = namedKind("lnd.conf");

/** The named kind, or the one that a file looks like. Throws a SourceError if it looks like none of them. */
export function fileKindOf(source: SourceText, name?: string): LintingFileKind {
  return namedKind(kindOf(source, name).name);
}

function namedKind(name: string): LintingFileKind {
  const found = fileKinds.find((kind) => kind.name === name);
  if (found === undefined) throw new Error(`there is no kind ${name}`);
  return found;
}

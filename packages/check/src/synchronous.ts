import { callInThread } from "./call-in-thread.ts";
import type { FixedFile } from "./check/fix/fix-file.ts";
import type { LintedFile, LintFileSettings } from "./check/linted-file.ts";
import { detectFileKind as detectKind, fileKinds as readers } from "./formats/file-kinds.ts";
import type { FileKind as FileReader, Linted, LintSettings, Rewrite } from "./model/file-kind.ts";
import type { SourceText } from "./model/files/source-text.ts";

/**
 * Like `judgeFile`, but blocks until the result is available. Requires Node.
 *
 * @deprecated Use `judgeFile`.
 */
export function lintFile(source: SourceText, settings: LintFileSettings): LintedFile {
  return callSync("judgeFile", source, settings) as LintedFile;
}

/**
 * Like `proposeFixes`, but blocks until the result is available. Requires Node.
 *
 * @deprecated Use `proposeFixes`.
 */
export function fixFile(source: SourceText, settings: LintFileSettings): FixedFile {
  return callSync("proposeFixes", source, settings) as FixedFile;
}

/** Sends only the known settings to the worker. Others may be functions, which cannot be cloned. */
function callSync(name: string, source: SourceText, settings: LintFileSettings): unknown {
  const { contract, kind, shell, role, timeoutMs, kubernetes, ignore, readFile } = settings;
  const args = [source, { contract, kind, shell, role, timeoutMs, kubernetes, ignore }];
  return callInThread(name, args, { readFile });
}

/** A kind of file that can be checked, with the synchronous methods of earlier releases. */
export interface LintingFileKind extends FileReader {
  /**
   * Parses and lints a file of this kind. Throws a SourceError when it cannot be parsed.
   *
   * @deprecated Use `judgeFile`.
   */
  lint(source: SourceText, settings: LintSettings): LintedFile;
  /**
   * Returns alternative ways to write each of the file's probes.
   *
   * @deprecated Use `proposeRewrites`.
   */
  rewrites?(source: SourceText, settings: LintSettings): readonly Rewrite[];
}

type Lint = (source: SourceText, settings: LintSettings) => Linted;

/**
 * A kind of file that can be checked. Every kind that leaderlab returns has both `read` and `lint`.
 * To extend or implement the type, use `LintingFileKind`.
 */
// Older programs define only `read` or only `lint`, and call it without checking that it exists, so
// neither can be optional. The index signatures let a value omit a method while calls to it still
// typecheck.
export type FileKind = Pick<LintingFileKind, "name" | "recognises" | "rewrites"> &
  (
    | { read: FileReader["read"]; lint: Lint }
    | { read: FileReader["read"]; [method: `lint${string}`]: Lint }
    | { lint: Lint; [method: `read${string}`]: FileReader["read"] }
  );

/** The kinds of files that can be checked. */
export const fileKinds: readonly LintingFileKind[] = readers.map((kind) => ({
  ...kind,
  lint: (source, settings) => lintFile(source, { ...settings, kind: kind.name }),
  rewrites: (source, settings) =>
    callSync("proposeRewrites", source, { ...settings, kind: kind.name }) as readonly Rewrite[],
}));

/** The file kind of `lnd.conf`. */
export const lndConfKind = getKind("lnd.conf");

/** Returns the kind with this name, or else detects the kind of the file. Throws a SourceError if there is none. */
export function fileKindOf(source: SourceText, name?: string): LintingFileKind {
  return getKind(detectKind(source, name).name);
}

function getKind(name: string): LintingFileKind {
  const found = fileKinds.find((kind) => kind.name === name);
  if (found === undefined) throw new Error(`unknown file kind: ${name}`);
  return found;
}

import { type Finding, Redactor, restoreBom, type SourceText } from "@leaderlab/check-model";
import { createTwoFilesPatch, FILE_HEADERS_ONLY } from "diff";
import { getVocabulary } from "../analysis/redact-message.ts";

/** A unified diff that is safe to print. */
export interface Patch {
  readonly diff: string;
  /** Whether secrets are masked. A redacted patch can be read, but not applied. */
  readonly isRedacted: boolean;
}

/**
 * Creates a patch for `patch -p0` or `git apply -p0`. If the usual three lines of context contain a
 * secret, it uses fewer. If that does not help, it masks the secrets.
 */
export function createPatch(
  source: SourceText,
  fixedText: string,
  findings: Record<"before" | "after", readonly Finding[]>,
): Patch {
  const { file, text } = source;
  if (fixedText === text) return { diff: "", isRedacted: false };
  const redactor = new Redactor();
  const masked = {
    before: restoreBom(source, redactor.mask(source, findings.before, getVocabulary())).split("\n"),
    after: restoreBom(
      source,
      redactor.mask({ file, text: fixedText }, findings.after, getVocabulary()),
    ).split("\n"),
  };
  // `git apply` refuses a path with a `.` segment.
  const path = file.replace(/(?<=^|\/)(?:\.\/+)+/g, "");
  const diffWith = (context: number) =>
    createTwoFilesPatch(
      path,
      path,
      restoreBom(source, text),
      restoreBom(source, fixedText),
      undefined,
      undefined,
      {
        context,
        headerOptions: FILE_HEADERS_ONLY,
      },
    );
  for (const context of [3, 2, 1]) {
    const diff = diffWith(context);
    if (maskPatch(diff, masked) === diff) return { diff, isRedacted: false };
  }
  return { diff: maskPatch(diffWith(3), masked), isRedacted: true };
}

/** Replaces each line of a patch's hunks with the same line of the masked file. */
function maskPatch(diff: string, masked: Record<"before" | "after", readonly string[]>): string {
  let lineIndex: { before: number; after: number } | undefined;
  const lines = diff.split("\n").map((line) => {
    // A hunk header such as `@@ -12,4 +12,5 @@` has the first line number in each version.
    const [, before, after] = /^@@ -(\d+)\S* \+(\d+)/.exec(line) ?? [];
    if (before !== undefined) lineIndex = { before: Number(before) - 1, after: Number(after) - 1 };
    if (lineIndex === undefined) return line;
    if (line.startsWith("+")) return `+${masked.after[lineIndex.after++]}`;
    if (line.startsWith("-")) return `-${masked.before[lineIndex.before++]}`;
    if (!line.startsWith(" ")) return line;
    lineIndex.after++;
    return ` ${masked.before[lineIndex.before++]}`;
  });
  return lines.join("\n");
}

import { readFileSync } from "node:fs";
import type { CheckContract } from "../../model/check-report.ts";
import type { SourceText } from "../../model/files/source-text.ts";

/** The edit that a piece of advice describes. */
interface DescribedEdit {
  /** The advice that the edit rests on. The first part is in this finding, and the others in any of the file's. */
  readonly says: readonly string[];
  /** The file's new text, or replacements of every occurrence of a string in the old one. */
  readonly edit: string | readonly (readonly [from: string, to: string])[];
}

/** A file that breaks a rule, and how a user follows the advice: with `leaderlab fix`, or by hand. */
export interface AdviceCase extends SourceText {
  /** What distinguishes it from the rule's other cases, such as "a Compose cluster". */
  readonly variant: string;
  /** Default: serving. */
  readonly contract?: CheckContract;
  readonly follow: "fix" | DescribedEdit;
}

/** Reads a file of test/data as the start of a case. */
export function sampleFile(file: string): SourceText & { readonly variant: string } {
  const url = new URL(`../../../../../test/data/files/${file}`, import.meta.url);
  return { variant: file, file, text: readFileSync(url, "utf8") };
}

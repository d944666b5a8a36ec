import { readFileSync } from "node:fs";
import type { CheckContract, SourceText } from "@leaderlab/check-model";

interface DescribedEdit {
  /** Phrases that the advice must contain: the first in this rule's finding, the rest in any finding. */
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

/** Reads a file from test/data/files. Add `follow` to make it an `AdviceCase`. */
export function sampleFile(file: string): SourceText & { readonly variant: string } {
  const url = new URL(`../../../../../../test/data/files/${file}`, import.meta.url);
  return { variant: file, file, text: readFileSync(url, "utf8") };
}

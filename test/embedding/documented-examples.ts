import { readFileSync } from "node:fs";
import { root } from "../tidy/source-files.ts";

/** The pages whose examples are run. */
export const pagesWithExamples = [
  "README.md",
  "docs/embedding.md",
  "docs/counterparty.md",
  "docs/election.md",
  "docs/etcd-operations.md",
  "docs/contract.md",
  "docs/simulation.md",
];

/** A code block from the docs that is a complete file for one test runner. */
export interface Example {
  readonly runner: string;
  readonly language: "ts" | "js";
  readonly code: string;
  /** The block's first line in the page, starting at 1. */
  readonly line: number;
}

/** Extracts the code blocks that name a test runner, such as "```ts node:test". */
export function documentedExamples(page: string): readonly Example[] {
  const text = readFileSync(`${root}/${page}`, "utf8");
  return [...text.matchAll(/^```(ts|js) (\S+)\n(.*?)^```$/gms)].map(
    ([, language, runner = "", code = ""], index, all) => ({
      language: language === "ts" ? "ts" : "js",
      runner,
      code,
      line: text.slice(0, all[index]?.index).split("\n").length,
    }),
  );
}

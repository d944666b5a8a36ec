import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

/** Reads the manual's steps for a withdrawal that stays reserved, so that a test can follow them. */
export function readRefundSteps() {
  const guide = readFileSync(
    new URL("../../docs/guides/safe-payments.md", import.meta.url),
    "utf8",
  );
  const section = guide.split("### Check a withdrawal that stays reserved")[1] ?? "";
  const command = /`lncli (.+?)`/.exec(section)?.[1] ?? assert.fail("The guide has no command.");
  const rows = [...section.matchAll(/^\| [^|`]*`(.+?)`[^|]*\| (\w+)/gm)];
  return {
    /** Returns lncli's arguments for a payment hash. */
    listArguments: (hash: string) => command.replace("HASH", hash).split(" "),
    /** Returns the first word of the guide's advice for lncli's output, such as `Refund`. */
    decide: (output: string) => rows.find(([, text = ""]) => output.includes(text))?.[2],
  };
}

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../tidy/source-files.ts";

/** Fails unless a page in docs/guides shows this output. */
export function assertShown(guide: string, output: string): void {
  const text = readFileSync(join(root, "docs/guides", guide), "utf8");
  assert.ok(output !== "" && text.includes(output), `${guide} does not show: ${output}`);
}

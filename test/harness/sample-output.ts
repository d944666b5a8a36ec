import assert from "node:assert/strict";

/**
 * Fails unless `output` has every line of a page's sample, in order and with the same indentation.
 * `…` marks an omission, which at the start of a line includes the indentation.
 */
export function assertShows(output: string, sample: string): void {
  const parts = `\n${sample}`
    .split(/(?=\n)| *… */)
    .map((part) => part.trimEnd())
    .filter((part) => part !== "");
  assert.notDeepEqual(parts, [], "the sample is empty");
  const text = `\n${output}`;
  let position = 0;
  for (const part of parts) {
    position = text.indexOf(part, position);
    assert.ok(position >= 0, `${part}\nis missing or out of order in${text}`);
    position += part.length;
  }
}

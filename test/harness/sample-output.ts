import assert from "node:assert/strict";

/** Fails unless `output` has every line of a page's sample, in order. `…` marks an omission. */
export function assertShows(output: string, sample: string): void {
  const parts = sample.split(/[\n…]/).flatMap((part) => part.trim() || []);
  assert.notDeepEqual(parts, [], "the sample is empty");
  let position = 0;
  for (const part of parts) {
    position = output.indexOf(part, position);
    assert.ok(position >= 0, `${part}\nis missing or out of order in\n${output}`);
    position += part.length;
  }
}

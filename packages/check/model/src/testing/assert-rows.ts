import assert from "node:assert/strict";

/** Checks a table of inputs and expected results. A failure lists every row that differs. */
export async function assertRows<Input>(
  compute: (input: Input) => unknown,
  rows: readonly (readonly [input: NoInfer<Input>, expected: unknown])[],
): Promise<void> {
  const problems: string[] = [];
  for (const [input, expected] of rows) {
    const actual = await compute(input);
    try {
      assert.deepEqual(actual, expected);
    } catch {
      const json = JSON.stringify;
      problems.push(`${json(input)}\n  actual:   ${json(actual)}\n  expected: ${json(expected)}`);
    }
  }
  assert.ok(problems.length === 0, problems.join("\n"));
}

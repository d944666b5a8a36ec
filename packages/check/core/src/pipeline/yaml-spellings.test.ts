import assert from "node:assert/strict";
import { test } from "node:test";
import { detectFileKind } from "@leaderlab/check-formats";
import { booleanAt, numberAt, readYaml, textAt } from "@leaderlab/check-model";

const parse = (text: string) => readYaml({ file: "a.yaml", text })[0]?.root;

function publishesNotReady(value: string) {
  const text = `apiVersion: v1\nkind: Service\nmetadata: {name: lnd}\nspec:\n  selector: {app: lnd}\n  publishNotReadyAddresses: ${value}\n`;
  const source = { file: "lnd.yaml", text };
  return detectFileKind(source).read(source, {}).kubernetes?.services[0]?.publishesNotReady;
}

test("Kubernetes reads the booleans of YAML 1.1, and rejects a quoted one", () => {
  for (const value of ["true", "True", "TRUE", "yes", "On", "y"])
    assert.equal(publishesNotReady(value), true, value);
  for (const value of ["false", "False", "no", "OFF", "null"])
    assert.equal(publishesNotReady(value), false, value);
  assert.throws(() => publishesNotReady('"true"'), /must be true or false, without quotes/);
});

test("Compose and the proxies also read quoted booleans", () => {
  const root = parse('{a: "True", b: "no", c: maybe}');
  assert.deepEqual(
    ["a", "b", "c"].map((key) => booleanAt(root, key)),
    [true, false, undefined],
  );
});

test("integers are read as Go's YAML parsers read them", () => {
  const root = parse('[010, 10_009, 0x10, 0b11, 08, 3.0, 1e1, "010", 10s]');
  const numbers = Array.from({ length: 9 }, (_, index) => numberAt(root, index));
  assert.deepEqual(numbers, [8, 10_009, 16, 3, 8, 3, 10, 10, Number.NaN]);
});

for (const [where, text, message] of [
  ["in the indentation", "a:\n\u00a0\u00a0b: 1\n", /no-break space \(U\+00A0\)/],
  ["in the indentation of a later key", "a: 1\n  \u00a0b: 1\n", /no-break space/],
  ["after a key", "a: 1\nb:\u00a01\nc: 2\n", /no-break space/],
  ["after the only key", "a:\n  b:\u00a01\n", /no-break space/],
  ["after a dash", "a:\n  -\u00a0b\n", /no-break space/],
  ["after a value", "a: 1\nb: true\u00a0\n", /no-break space/],
  ["of zero width", "a: 1\n\u200bb: 1\n", /invisible character \(U\+200B\)/],
  ["that is a tab", "a:\n\tb: 1\n", /indented with a tab/],
] as const) {
  test(`an odd space ${where} is named, with its line`, () => {
    assert.throws(
      () => parse(text),
      (error: Error & { position?: { line: number } }) =>
        message.test(error.message) && error.position?.line === 2,
    );
  });
}

test("a no-break space or a tab within a text, a comment or a script is left alone", () => {
  const root = parse('\ufeffa: 5\u00a0GB disk #\u00a0x\nb: "\u00a0"\nc: |\n  if x\n  \ty\nd:\t1\n');
  assert.equal(textAt(root, "a"), "5\u00a0GB disk");
  assert.equal(numberAt(root, "d"), 1);
});

test("a Markdown code fence around a file is named", () => {
  assert.throws(() => parse("```yaml\na: 1\n```\n"), /remove the Markdown code fence/);
});

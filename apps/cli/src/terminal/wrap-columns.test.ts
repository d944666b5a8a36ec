import assert from "node:assert/strict";
import { test } from "node:test";
import { formatTable } from "@leaderlab/text";
import { startAt } from "../testing/fake-terminal.ts";
import { wrapColumns } from "./wrap-columns.ts";

test("a line continues under its last column, and colours take no room", () => {
  const label = "\u001b[32mok\u001b[39m";
  assert.equal(wrapColumns(`${label}  one two three\n`, 11), `${label}  one two\n    three\n`);
});

test("commands, paths and values stay whole", () => {
  for (const text of ["  npx --no leaderlab replay a", "env  /my own folder/.env", "x".repeat(30)])
    assert.equal(wrapColumns(text, 12), text);
  assert.equal(wrapColumns("run `leaderlab up`, then", 12), "run\n`leaderlab up`,\nthen");
  assert.equal(wrapColumns("it takes 2.5 s", 12), "it takes\n2.5 s");
});

test("a table's cells that do not fit go below their row", () => {
  const format = (width: number) =>
    formatTable(
      ["name", "empty", "id"],
      [
        ["a", "", "12345"],
        ["b", "", ""],
      ],
      width,
    );
  assert.deepEqual(format(11), ["name  id", "a     12345", "b"]);
  assert.deepEqual(format(10), ["name", "a", "  id  12345", "b"]);
});

test("a terminal gets the same words as a pipe within its width, and the same JSON", async () => {
  const print = async (line: string, columns?: number) => {
    const { terminal, ended } = startAt(line.split(" "), {
      columns,
      isStderrTty: true,
    });
    await ended;
    return terminal.seen;
  };
  for (const line of [
    "scenario list",
    "scenario run paused-leader",
    "fault nope --api http://lab",
  ]) {
    const [piped, wrapped] = [await print(line), await print(line, 80)];
    assert.match(piped, /.{81}/);
    assert.doesNotMatch(wrapped, /.{81}/);
    assert.deepEqual(wrapped.split(/\s+/), piped.split(/\s+/));
  }
  assert.equal(await print("scenario list --json", 80), await print("scenario list --json"));
});

test("an error is not wrapped when only standard error is redirected", async () => {
  const { terminal, ended } = startAt(["fault", "nope", "--api=http://lab"], { columns: 80 });
  await ended;
  assert.match(terminal.stderr, /^.{81}/);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { scenarioNames } from "@leaderlab/experiments/scenarios";
import { readCommandLine } from "./command-line/command-line.ts";
import { findCommand, listCommands } from "./command-table.ts";
import { runAt } from "./testing/fake-terminal.ts";

/** Runs a help command, checks that it fits in 80 columns, and returns its lines and its commands. */
async function readHelp(...argv: readonly string[]) {
  const { stdout, ending } = await runAt(argv);
  const lines = stdout.trimEnd().split("\n");
  assert.deepEqual([ending, lines.filter(({ length }) => length > 80)], [{ code: 0 }, []]);
  const rows = [...stdout.matchAll(/^ {2}(\S+) {2,}([A-Z].*\.)$/gm)];
  return { lines, rows: rows.map(([, name = "", summary = ""]) => ({ name, summary })) };
}

test("--help fits on a screen, and describes a dozen commands", async () => {
  const { lines, rows } = await readHelp("--help");
  assert.ok(lines.length <= 30, `the help has ${lines.length} lines`);
  assert.equal(rows.length, 12);
});

test("the examples in --help are valid command lines", async () => {
  const { lines } = await readHelp("--help");
  const examples = lines.flatMap(
    (text) => /^ {2}npx --no leaderlab (.*?) {2}/.exec(text)?.[1] ?? [],
  );
  assert.equal(examples.length, 3);
  for (const example of examples) {
    const [name, ...args] = example.split(" ");
    const line = (await findCommand(name)?.load())?.line ?? assert.fail(example);
    assert.notEqual(readCommandLine(line, args), "help", example);
    if (name === "scenario") assert.ok(scenarioNames().includes(args[0] ?? ""), example);
  }
});

test("help --all lists every command once, with a distinct summary", async () => {
  for (const flag of ["help", "--help", "-h"]) {
    const { rows } = await readHelp(flag, "--all");
    assert.deepEqual(
      rows.map(({ name }) => name),
      listCommands().map(({ name }) => name),
    );
    assert.equal(new Set(rows.map(({ summary }) => summary)).size, rows.length);
  }
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { commandHints } from "./command-hints.ts";
import { readCommandLine } from "./command-line/command-line.ts";
import { findCommand } from "./command-table.ts";
import { runAt } from "./testing/fake-terminal.ts";

test("a word that is not a command names the way to do it, also under help", async () => {
  const expected = {
    logs: "leaderlab status",
    env: ".env",
    failover: "leaderlab kill lnd",
    invoice: "leaderlab create-invoice",
    reset: "This deletes",
  };
  for (const [word, text] of Object.entries(expected)) {
    for (const argv of [[word], ["help", word]]) {
      const { stderr, ending } = await runAt(argv);
      assert.ok(stderr.startsWith(`leaderlab: unknown command "${word}"\n`), stderr);
      assert.ok(stderr.includes(text), stderr);
      assert.deepEqual(ending, { code: 2 });
    }
  }
  const { stdout } = await runAt(["logs", "--json"]);
  assert.equal(JSON.parse(stdout).error, 'unknown command "logs"');
});

test("every suggested command parses, and no hint is hidden by a command", async () => {
  for (const { words, ways } of commandHints) {
    assert.deepEqual(words.filter(findCommand), []);
    for (const [purpose, command] of Object.entries(ways)) {
      const [name, ...args] = command.split(" ");
      const { line } = await (findCommand(name) ?? assert.fail(command)).load();
      if (line !== undefined) assert.notEqual(readCommandLine(line, args), "help");
      else assert.match((await runAt(["lncli", "--help"])).stdout, new RegExp(` ${args[2]}\\b`));
      if (args.includes("--fresh")) assert.match(purpose, /deletes/);
    }
  }
});

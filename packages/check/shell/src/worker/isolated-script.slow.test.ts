import assert from "node:assert/strict";
import { test } from "node:test";
import { ShellSyntaxError } from "@leaderlab/check-model";
import { stubNode } from "../testing/stub-node.ts";
import { IsolatedScript } from "./isolated-script.ts";
import { ScriptAbortedError, ShellWorker } from "./shell-worker.ts";

const node = stubNode();

test("a run refers to the commands of the syntax tree, although it crossed a thread", async () => {
  const script = await IsolatedScript.parse("true\nmy-tool");
  const { commands, unknown } = await script.run({ node });
  assert.ok([...commands].every((command, index) => command === script.block.items[index]));
  assert.equal(commands.size, 2);
  assert.equal(unknown.get("my-tool"), script.block.items[1]);
});

test("a syntax error keeps its class and offset", async () => {
  await assert.rejects(
    IsolatedScript.parse("a\nb; done"),
    (error) => error instanceof ShellSyntaxError && error.offset === 5,
  );
});

test("a script that never yields is stopped, and the next one runs", async () => {
  // The limit also has to cover loading the shell.
  const worker = new ShellWorker(2000);
  const busy = await IsolatedScript.parse(
    `echo ${"a".repeat(48)}b | grep -P '^(?=a)(a|a)*$'`,
    {},
    worker,
  );
  await assert.rejects(busy.run({ node }), ScriptAbortedError);
  const next = await IsolatedScript.parse("echo fine", {}, worker);
  assert.equal((await next.run({ node })).stdout, "fine\n");
});

test("an error in a call to the node aborts the run instead of leaving it pending", async () => {
  const script = await IsolatedScript.parse("lncli state");
  const failing = { ...node, lncli: () => Promise.reject(new Error("no node")) };
  await assert.rejects(script.run({ node: failing }), /no node/);
});

test("the CPU limit applies to all runs of a script together", async () => {
  const worker = new ShellWorker();
  const source = { text: "while :; do :; done", env: new Map(), options: [] };
  const { state, ports, files } = node;
  const request = { kind: "run", source, node: { state, ports, files }, options: {} } as const;
  const exhausted = { usedMs: 8000 };
  await assert.rejects(
    worker.send(request, async () => true, exhausted),
    ScriptAbortedError,
  );
});

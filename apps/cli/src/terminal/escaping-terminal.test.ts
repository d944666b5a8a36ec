import assert from "node:assert/strict";
import { test } from "node:test";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { createEscapingTerminal } from "./escaping-terminal.ts";
import { renderEvent } from "./event-line.ts";
import { createStyle } from "./style.ts";
import type { Terminal } from "./terminal.ts";

const at = { seq: 1, atMs: 0, unixMs: 0 };
const title = "\u001b]0;title\u0007";

function shown(text: string, options: Partial<Terminal> = {}): string {
  const terminal = createFakeTerminal();
  createEscapingTerminal({ ...terminal, ...options }).out(text);
  return terminal.stdout;
}

test("control characters of a value are written out, and none has an effect", () => {
  assert.equal(shown(`a${title}\tb\r\n`), "a\\x1b]0;title\\x07\tb\r\n");
  assert.equal(shown("\u001b[31mred\u001b[39m\n"), "\\x1b[31mred\\x1b[39m\n");
});

test("with colours, the commands' own stay, and everything else is written out", () => {
  const style = createStyle(true);
  const text = `${style.bold("a")} ${style.bad(`b${title}`)}\u001b[2J\n`;
  const visible = text.replace(title, "\\x1b]0;title\\x07").replace("\u001b[2J", "\\x1b[2J");
  assert.equal(shown(text, { hasColor: true }), visible);
});

test("JSON stays the same JSON", () => {
  const value = { text: `\u009b31m ${title} \u007f \u202e é 🙂` };
  const text = shown(`${JSON.stringify(value)}\n`);
  assert.deepEqual(JSON.parse(text), value);
  assert.doesNotMatch(text, /[\u007f-\u009f]/);
});

test("an event is one line, whatever its fields contain", () => {
  const node = `x${title}\r\n  00:00:00.000  lnd-1   a forged line`;
  const line = renderEvent(
    { ...at, kind: "leaseExpired", node, lease: "1" },
    createStyle(false),
    {},
  );
  assert.equal(line.indexOf("\n"), line.length - 1);
  assert.match(line, /x\\x1b\]0;title\\x07\\r\\n {2}00:00/);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { maskMessage, quoteInput } from "@leaderlab/text";
import { wrongType } from "./rule.ts";

test("input without a secret is quoted, whatever its shape", () => {
  const addresses = ["db:99999", "[::1]:80", "lnd-1=127.0.0.1:x", `${"02".repeat(33)}@bob:9735`];
  const others = ["after:SendCoins", `${"ab".repeat(32)}:x`, "lnd@1/lnd.conf", "lnd:bob=1e6"];
  for (const text of ["", "--nodse", "2 ", "1m 30s", "two words", ...addresses, ...others]) {
    assert.equal(quoteInput(text), `"${text}"`);
  }
});

test("only the secret of a login, a setting or a macaroon is masked", () => {
  assert.equal(quoteInput("postgres://lnd:a b@c@db/lnd"), '"postgres://lnd:***@db/lnd"');
  assert.equal(quoteInput("--bitcoind.rpcpass=a b"), '"--bitcoind.rpcpass=***"');
  assert.equal(quoteInput("0201036c6e6402f801"), '"***"');
});

test("a seed that is pasted as one argument is masked", () => {
  const words = "absorb cat dog lamp river table ".repeat(4).trim().split(" ");
  for (const seed of [words.join(" "), words.join(", "), words.join("\n")]) {
    assert.equal(quoteInput(seed), '"***"');
    assert.equal(maskMessage(`cannot open ${seed}`, [seed]), "cannot open ***");
    assert.equal(maskMessage(`cannot open ${seed}`, [`--file=${seed}`]), "cannot open ***");
  }
});

test("long input is cut after it is masked, and stays on one line", () => {
  assert.equal(quoteInput("x".repeat(1e6)), `"${"x".repeat(120)}…"`);
  assert.equal(quoteInput(`http://me:${"x".repeat(2000)}@db`), '"http://me:***@db"');
  assert.equal(quoteInput("a\nb\x1b"), String.raw`"a\nb\x1b"`);
});

test("another program's message keeps the arguments that it repeats, without their secrets", () => {
  const args = ["--at=after:SendCoins", "--db=me:pw@db"];
  assert.equal(maskMessage("after:SendCoins, me:pw@db", args), "after:SendCoins, me:***@db");
});

test("an option that takes a secret does not quote its value", () => {
  const { message } = wrongType("start: auth", "an object", "root:hunter2");
  assert.equal(message, "start: auth must be an object, not the given text.");
});

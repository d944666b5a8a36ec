import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { SimpleTokens } from "./simple-tokens.ts";

function lab(ttlSeconds = 10) {
  const clock = createVirtualClock();
  const tokens = new SimpleTokens({ clock, random: createSeededRandom(1), ttlSeconds });
  const login = (userName: string) => tokens.assign({ userName, authRevision: 3, raftIndex: 8 });
  const bearer = (token: string) => tokens.read(token)(7);
  return { clock, tokens, login, bearer };
}

test("a token is 16 letters and the index of its login, and all differ", () => {
  const { login } = lab();
  const tokens = Array.from({ length: 500 }, () => login("alice"));
  assert.ok(tokens.every((token) => /^[a-zA-Z]{16}\.8$/.test(token)));
  assert.equal(new Set(tokens).size, tokens.length);
});

test("the holder of a token counts as logged in at this moment", () => {
  const { login, bearer } = lab();
  assert.deepEqual(bearer(login("alice")), { userName: "alice", authRevision: 7 });
  assert.equal(bearer("abcdefghijklmnop.8"), undefined);
});

test("a token expires when it is unused for its lifetime, which each use restarts", async () => {
  const { clock, login, bearer } = lab(10);
  const token = login("alice");
  await clock.advance(9_000);
  assert.ok(bearer(token));
  await clock.advance(10_000);
  assert.ok(bearer(token), "it lives to the end of its last moment");
  await clock.advance(10_001);
  assert.equal(bearer(token), undefined);
  assert.equal(bearer(token), undefined, "and does not come back");
});

test("a lifetime of 0 seconds means 300", async () => {
  const { clock, login, bearer } = lab(0);
  const token = login("alice");
  await clock.advance(300_000);
  assert.ok(bearer(token));
  await clock.advance(300_001);
  assert.equal(bearer(token), undefined);
});

test("the tokens of one user end together, those of others stay valid", () => {
  const { tokens, login, bearer } = lab();
  const [first, second, other] = [login("alice"), login("alice"), login("bob")];
  tokens.invalidateTokens("alice");
  assert.deepEqual([bearer(first), bearer(second)], [undefined, undefined]);
  assert.ok(bearer(other));
  tokens.invalidateTokens(undefined);
  assert.equal(bearer(other), undefined);
});

test("a login ends no token that is in its last moment", async () => {
  const { clock, login, bearer } = lab(10);
  const token = login("alice");
  await clock.advance(10_000);
  login("bob");
  assert.ok(bearer(token));
});

test("beyond 100,000 tokens the one that has been unused the longest ends", () => {
  const { tokens, login, bearer } = lab();
  const [used, unused, next] = [login("alice"), login("bob"), login("carol")];
  bearer(used);
  for (let raftIndex = 3; raftIndex <= 100_000; raftIndex += 1) {
    tokens.assign({ userName: "dave", authRevision: 3, raftIndex, secret: "" });
  }
  assert.deepEqual(
    [used, unused, next].map((token) => bearer(token)?.userName),
    ["alice", undefined, "carol"],
  );
});

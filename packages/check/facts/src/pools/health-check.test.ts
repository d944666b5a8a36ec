import assert from "node:assert/strict";
import { test } from "node:test";
import { isSuccessReply, passesHealthCheck, summarizeReply } from "./health-check.ts";

test("a health check passes with a status from 200 to 399 and a matching body", () => {
  const reply = (status: number, body = "Abc") => ({ status, headers: [], body });
  const checkOf = (...bodies: readonly object[]) =>
    ({ bodies }) as unknown as Parameters<typeof passesHealthCheck>[0];
  assert.deepEqual(
    [199, 200, 399, 400].filter((status) => passesHealthCheck(checkOf(), reply(status))),
    [200, 399],
  );
  assert.deepEqual([reply(399), reply(400), "untrusted" as const].map(isSuccessReply), [
    true,
    false,
    false,
  ]);
  const passes = (pattern: string, isRegex: boolean, isNegated = false) =>
    passesHealthCheck(checkOf({ pattern, isRegex, isNegated }), reply(200));
  assert.deepEqual(
    [passes("(?i)^a", true), passes("^A", false), passes("A", false, true)],
    [true, false, false],
  );
  assert.equal(passesHealthCheck(checkOf(), "refused"), false);
  const replies = [reply(400, "No\n"), reply(404, "{}"), reply(501, ""), "silent" as const];
  assert.deepEqual(replies.map(summarizeReply), ["400 (No)", "404", "501", "silent"]);
});

import assert from "node:assert/strict";

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import type { Log } from "../../common/log.ts";
import { createTokenProvider } from "./create-token-provider.ts";

/** The result of `--auth-token`, and what is logged. */
function provided(authToken: string) {
  const said: [string, unknown][] = [];
  const log: Log = (_level, message, fields = {}) =>
    void said.push([message, fields["error"] ?? fields]);
  const [clock, random] = [createVirtualClock(), createSeededRandom(1)];
  try {
    const tokens = createTokenProvider({ authToken, ttlSeconds: 0, clock, random, log });
    return { tokens, said };
  } catch (error) {
    return { refusal: (error as Error).message, said };
  }
}

const invalid = "auth: invalid auth options";

test("an unknown kind of token is refused", () => {
  assert.equal(provided("bad").refusal, invalid);
  assert.deepEqual(
    provided("bad").said.map(([message]) => message),
    ["unknown token type", "failed to create token provider"],
  );
});

test("options are name=value, each once, also for simple tokens, which ignore them", () => {
  for (const text of ["simple,foo", "jwt,ttl", "simple,a=b=c", "jwt,ttl=1m,ttl=2m"]) {
    const { refusal, said } = provided(text);
    assert.equal(refusal, invalid, text);
    assert.equal(said[0]?.[0], "invalid token option");
  }
  assert.ok(provided("simple,foo=bar").tokens?.verifiesSync);
});

test("mistakes in the options of a JWT are only logged", () => {
  const reasons = {
    jwt: "auth: invalid auth signature method",
    "jwt,sign-method=XX": "auth: invalid auth signature method",
    "jwt,sign-method=HS256,ttl=abc": 'time: invalid duration "abc"',
    "jwt,sign-method=RS256,priv-key=/nowhere/x.pem":
      "open /nowhere/x.pem: no such file or directory",
  };
  for (const [text, reason] of Object.entries(reasons)) {
    const { refusal, said } = provided(text);
    assert.equal(refusal, invalid);
    assert.deepEqual(said[0], ["problem loading JWT options", reason]);
  }
});

test("a JWT without a method or without a key is refused", () => {
  assert.equal(
    provided("jwt,sign-method=none").refusal,
    "unsupported signing method: *jwt.signingMethodNone",
  );
  assert.equal(provided("jwt,sign-method=HS256").refusal, "auth: missing key data");
});

test("an unknown option of a JWT is logged", () => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-"));
  try {
    const file = join(folder, "key");
    writeFileSync(file, "secret", { mode: 0o600 });
    const { tokens, said } = provided(`jwt,sign-method=HS256,priv-key=${file},what=ever`);
    assert.equal(tokens?.verifiesSync, false);
    assert.deepEqual(said, [["unknown JWT options", { keys: ["what"] }]]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("without a kind there are no tokens", () => {
  const { tokens } = provided("");
  assert.throws(() => tokens?.assign({ userName: "u", authRevision: 1, raftIndex: 1 }), {
    reason: "authFailed",
  });
});

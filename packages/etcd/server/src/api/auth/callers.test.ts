import assert from "node:assert/strict";
import { test } from "node:test";
import type { Call } from "@leaderlab/rpc";
import { Callers } from "./callers.ts";
import type { CallerResolver, TokenProvider } from "./token-provider.ts";

const alice = { userName: "alice", authRevision: 7 };

/** Tokens, of which `good` belongs to alice. */
function tokens(verifiesSync = true): TokenProvider {
  const bearer =
    (token: string): CallerResolver =>
    () =>
      token === "good" ? alice : undefined;
  return {
    verifiesSync,
    assign: () => "good",
    read: (token) => (verifiesSync ? bearer(token) : Promise.resolve(bearer(token))),
    invalidateTokens() {},
  };
}

function call(metadata: Readonly<Record<string, readonly string[]>>, commonName?: string): Call {
  return {
    method: {} as Call["method"],
    transport: "grpc",
    peer: "",
    commonName,
    signal: new AbortController().signal,
    metadata: (key) => metadata[key] ?? [],
  };
}

test("a token is sent as `token` or `authorization`; the former has priority, and the first of several counts", () => {
  const callers = new Callers({ tokens: tokens(), usesCertificates: false });
  const identify = (metadata: Readonly<Record<string, readonly string[]>>) =>
    callers.identify(call(metadata), 9);
  assert.equal(identify({}), "anonymous");
  assert.deepEqual(identify({ token: ["good"] }), alice);
  assert.deepEqual(identify({ authorization: ["good"] }), alice);
  assert.deepEqual(identify({ authorization: ["Bearer good"] }), alice);
  assert.equal(identify({ token: ["bad"], authorization: ["good"] }), "invalidToken");
  assert.equal(identify({ token: ["bad", "good"] }), "invalidToken");
  assert.equal(identify({ authorization: ["bearer good"] }), "invalidToken");
});

test("a certificate's name is a user name only if configured, and only without a token", () => {
  const [uses, ignores] = [true, false].map(
    (usesCertificates) => new Callers({ tokens: tokens(), usesCertificates }),
  );
  const shown = call({}, "carol");
  assert.deepEqual(uses?.identify(shown, 9), { userName: "carol", authRevision: 9 });
  assert.equal(ignores?.identify(shown, 9), "anonymous");
  assert.deepEqual(uses?.identify(call({ token: ["good"] }, "carol"), 9), alice);
  assert.equal(uses?.identify(call({ token: ["bad"] }, "carol"), 9), "invalidToken");
  assert.deepEqual(uses?.identify(call({}, ""), 9), { userName: "", authRevision: 9 });
});

test("a token that takes time to verify is verified before the call, also for internal calls", async () => {
  const callers = new Callers({ tokens: tokens(false), usesCertificates: false });
  const outer = call({ token: ["good"] });
  assert.equal(callers.identify(outer, 9), "invalidToken", "no client has received it");
  await callers.prepare(outer);
  assert.deepEqual(callers.identify(outer, 9), alice);
  assert.deepEqual(callers.identify({ ...outer, origin: outer }, 9), alice);
});

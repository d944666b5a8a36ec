import assert from "node:assert/strict";
import { test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import { answerInMemory, createRouter, implement } from "@leaderlab/rpc";
import { createRestHandler } from "./rest-handler.ts";

const state = implement(lnd.state, { GetState: () => ({ state: "NON_EXISTING" }) });
const router = createRouter({ implementations: [state], onFault: assert.ifError });

async function ask(origins: readonly string[], origin: string, method = "GET", path = "/v1/state") {
  const headers = origin === "" ? [] : [["Origin", origin] as const];
  const response = answerInMemory(createRestHandler(router, origins), {
    method,
    path,
    headers,
    body: "",
  });
  await response.completed;
  const cors = response.headers.filter(([name]) => /^access-control/i.test(name));
  return { status: response.status, body: response.body, cors: cors.map(([, value]) => value) };
}

const [answered, allowed] = [
  { status: 200, body: '{"state":"NON_EXISTING"}' },
  ["Content-Type, Accept, Grpc-Metadata-Macaroon", "GET, POST, DELETE"],
];

test("only the configured origins may read responses, and their OPTIONS are answered at once", async () => {
  assert.deepEqual(await ask([], "a"), { ...answered, cors: [] });
  assert.deepEqual(await ask(["a"], ""), { ...answered, cors: [] });
  assert.deepEqual(await ask(["a"], "b"), { ...answered, cors: allowed });
  assert.deepEqual(await ask(["a"], "a"), { ...answered, cors: [...allowed, "a"] });
  assert.deepEqual(await ask(["*"], "b", "OPTIONS"), {
    status: 200,
    body: "",
    cors: [...allowed, "b"],
  });
});

test("an unknown path is answered with lnd's JSON error", async () => {
  const { status, body } = await ask([], "", "GET", "/nowhere");
  assert.deepEqual(
    [status, JSON.parse(body)],
    [404, { code: 5, message: "Not Found", details: [] }],
  );
});

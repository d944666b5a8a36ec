import assert from "node:assert/strict";
import { test } from "node:test";
import type { MethodDefinition } from "@leaderlab/proto";
import { echoes, type TextMessage, type TextMethods, texts } from "../testing/text-service.ts";
import { type Call, type Endpoint, type Handlers, implement } from "./handler.ts";
import type { Interceptor } from "./interceptor.ts";
import { type MessageMapper, mapMessages } from "./map-messages.ts";
import { createRouter, type RouterOptions } from "./router.ts";
import { codeName, isExpected, RpcError, toRpcError } from "./status.ts";

const names = ["Say", "Spell", "Join", "Chat"] as const;
const denied = new RpcError("PERMISSION_DENIED", "no");
const fail = (error: unknown) => () => {
  throw error;
};

function endpointOf(name: string, handlers: Handlers<TextMethods> = echoes): Endpoint {
  const { endpoints } = implement<TextMethods>(texts, handlers);
  return endpoints.find(({ method }) => method.name === name) ?? assert.fail(name);
}

/** Sends the text `a` to a method of any kind, and returns the texts of its responses. */
async function ask(
  endpoint: Endpoint,
  options: Partial<RouterOptions> = {},
  signal = new AbortController().signal,
) {
  const router = createRouter({ implementations: [], onFault() {}, ...options });
  const method: MethodDefinition = endpoint.method;
  const call: Call = { method, transport: "grpc", peer: "", signal, metadata: () => [] };
  const [request, requests] = [{ text: "a" }, echoes.Spell({ text: "a" })];
  const responses = await {
    unary: async () => [await router.answerUnary(endpoint, request, call)],
    clientStream: async () => [await router.answerClientStream(endpoint, requests, call)],
    serverStream: () => router.answerServerStream(endpoint, request, call),
    bidi: () => router.answerBidi(endpoint, requests, call),
  }[method.kind]();
  let text = "";
  for await (const response of responses) text += (response as TextMessage).text;
  return text;
}

test("every kind of call passes interceptors and guards in order", async () => {
  for (const name of names) {
    const seen: string[] = [];
    const note = (what: string) => () => {
      seen.push(what);
      return "pass" as const;
    };
    const guards = [async () => void note("first")(), () => void note("second")()];
    const interceptors = [
      () => ({ request: note("request"), response: note("response"), end: note("end") }),
    ];
    assert.equal(await ask(endpointOf(name), { guards, interceptors }), "a");
    const start =
      name === "Say" || name === "Spell" ? "request first second" : "first second request";
    assert.equal(seen.join(" "), `${start} response end`, name);
  }
});

test("a bug in any kind of handler is reported and hidden, but the reason of an abort is not a bug", async () => {
  const bug = new TypeError("secret");
  for (const name of names) {
    for (const [signal, code, reported] of [
      [AbortSignal.abort(), "INTERNAL", [bug]],
      [AbortSignal.abort(bug), "CANCELLED", []],
    ] as const) {
      const faults: unknown[] = [];
      const ends: unknown[] = [];
      const interceptors = [(): Interceptor => ({ end: (refusal) => ends.push(refusal?.code) })];
      const options = { interceptors, onFault: (error: unknown) => faults.push(error) };
      await assert.rejects(ask(endpointOf(name, { [name]: fail(bug) }), options, signal), { code });
      assert.deepEqual([faults, ends], [reported, [code]]);
    }
  }
});

test("an interceptor that refuses a message of a stream ends its handler", async () => {
  for (const response of [fail(denied), () => Promise.reject(denied)]) {
    let hasEnded = false;
    async function* Spell(request: TextMessage) {
      try {
        yield request;
      } finally {
        hasEnded = true;
      }
    }
    await assert.rejects(
      ask(endpointOf("Spell", { Spell }), { interceptors: [() => ({ response })] }),
      denied,
    );
    assert.equal(hasEnded, true);
  }
});

test("a mapper changes the messages and the expected errors of every kind of call", async () => {
  const append = (suffix: string) => async (message: unknown) => ({
    text: (message as TextMessage).text + suffix,
  });
  const mapper: MessageMapper = {
    request: append("b"),
    response: append("."),
    error: async ({ message }) => new RpcError("ABORTED", `mapped ${message}`),
  };
  for (const name of names) {
    const mapped = (handlers: Handlers<TextMethods>, given = mapper) =>
      ask(mapMessages(endpointOf(name, handlers), () => given));
    assert.equal(await mapped(echoes), name === "Spell" ? "a.b." : "ab.");
    assert.equal(await mapped(echoes, {}), "a");
    await assert.rejects(mapped({ [name]: fail(denied) }), {
      code: "ABORTED",
      message: "mapped no",
    });
    await assert.rejects(mapped({ [name]: fail(new Error("a bug")) }), { code: "INTERNAL" });
    await assert.rejects(mapped({}), { code: "UNIMPLEMENTED" });
  }
});

test("an error keeps its code and text only if the code is one of gRPC", () => {
  const coded = (code: unknown) => Object.assign(new Error("text"), { code });
  assert.deepEqual(
    [isExpected(coded("NOT_FOUND")), toRpcError(coded("NOT_FOUND"))],
    [true, new RpcError("NOT_FOUND", "text")],
  );
  for (const thrown of [
    coded("ENOENT"),
    coded("toString"),
    coded(5),
    { code: "NOT_FOUND" },
    "text",
  ]) {
    assert.deepEqual(
      [isExpected(thrown), toRpcError(thrown)],
      [false, new RpcError("INTERNAL", "internal error")],
    );
  }
  assert.deepEqual([0, 16, 17].map(codeName), ["OK", "UNAUTHENTICATED", "UNKNOWN"]);
});

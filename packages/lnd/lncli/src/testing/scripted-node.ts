import assert from "node:assert/strict";
import { createSeededRandom } from "@leaderlab/clock";
import { bakeMacaroon } from "@leaderlab/lnd-node/macaroon";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import type { Connection, ConnectionOptions } from "../core/connection.ts";
import type { LncliMachine } from "../core/lncli-terminal.ts";
import { runLncli } from "../run-lncli.ts";
import { createFakeTerminal, type FakeTerminalOptions } from "./fake-terminal.ts";

/** A call as the node receives it, with default values filled in. */
export interface ReceivedCall {
  readonly path: string;
  readonly request: unknown;
}

/** The node's responses to one call, which may end with an error. */
export interface ScriptedReply {
  readonly path: string;
  readonly messages: readonly unknown[];
}

export interface ScriptOptions extends FakeTerminalOptions {
  /** Each reply is used once. Other calls get an empty message or an empty stream. */
  readonly replies?: readonly ScriptedReply[];
  readonly files?: Readonly<Record<string, Buffer>>;
}

/** The macaroon in the scripted node's folder. */
export const adminMacaroon = bakeMacaroon({
  rootKey: Buffer.alloc(32),
  permissions: [{ entity: "info", action: "read" }],
  random: createSeededRandom(1),
});

/** Scripts the reply to the next call of a method. */
export function reply<T extends MethodTypes>(
  { path }: MethodDefinition<T>,
  ...messages: readonly (T["responseInput"] | Error)[]
): ScriptedReply {
  return { path, messages };
}

/** Returns the call that a node would receive for this request. */
export function call<T extends MethodTypes>(
  method: MethodDefinition<T>,
  request: T["requestInput"],
): ReceivedCall {
  return { path: method.path, request: method.decodeRequest(method.encodeRequest(request)) };
}

/** Runs a space-separated command line on an in-memory machine whose node replies from a script. */
export async function runScripted(line: string, options: ScriptOptions = {}) {
  const terminal = createFakeTerminal(options);
  const files = new Map(Object.entries({ "/lnd/admin": adminMacaroon, ...options.files }));
  const modes = new Map<string, number | undefined>();
  const calls: ReceivedCall[] = [];
  const dialled: ConnectionOptions[] = [];
  let openConnections = 0;
  const machine: LncliMachine = {
    ...terminal.machine,
    files: {
      read: (path) => files.get(path) ?? fail("ENOENT"),
      write(path, content, mode) {
        files.set(path, Buffer.from(content));
        modes.set(path, mode);
        if (path.startsWith("/full/")) fail("ENOSPC");
      },
      remove: (path) => void files.delete(path),
    },
    loadConnect: async () => (connectionOptions) => {
      dialled.push(connectionOptions);
      openConnections += 1;
      return {
        ...scriptedConnection(options.replies ?? [], calls),
        close: () => void openConnections--,
      };
    },
  };
  const argv = ["--insecure", "--macaroonpath=/lnd/admin", ...line.split(" ")];
  const code = await runLncli(argv, { ...terminal, machine });
  assert.equal(openConnections, 0, `${line} leaves its connection open`);
  const { stdout, stderr } = terminal;
  return { code, stdout, stderr, calls, dialled, files, modes };
}

function fail(code: string): never {
  throw Object.assign(new Error(code), { code });
}

function scriptedConnection(
  replies: readonly ScriptedReply[],
  calls: ReceivedCall[],
): Omit<Connection, "close"> {
  const remaining = [...replies];
  function* respond<T extends MethodTypes>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
  ) {
    calls.push(call(method, request));
    const index = remaining.findIndex(({ path }) => path === method.path);
    for (const message of index < 0 ? [] : (remaining.splice(index, 1)[0]?.messages ?? [])) {
      if (message instanceof Error) throw message;
      yield method.decodeResponse(method.encodeResponse(message as T["responseInput"]));
    }
  }
  return {
    unary: async (method, request) =>
      respond(method, request).next().value ?? method.decodeResponse(Buffer.alloc(0)),
    async *serverStream(method, request) {
      yield* respond(method, request);
    },
  };
}

/** Asserts that a command line makes exactly this call, with a macaroon. */
export async function assertSends<T extends MethodTypes>(
  line: string,
  method: MethodDefinition<T>,
  request: T["requestInput"],
  options?: ScriptOptions,
): Promise<void> {
  const { calls, dialled } = await runScripted(line, options);
  assert.deepEqual({ line, calls }, { line, calls: [call(method, request)] });
  assert.ok(dialled[0]?.metadata["macaroon"], `${line} sends no macaroon`);
}

/** Asserts that each command line fails with its message, and calls no node. */
export async function assertRejected(messages: Readonly<Record<string, string>>): Promise<void> {
  for (const [line, message] of Object.entries(messages)) {
    const { code, stderr, calls } = await runScripted(line);
    assert.deepEqual([line, code, stderr, calls], [line, 1, `[lncli] ${message}\n`, []]);
  }
}

/** Asserts that each command line only shows the help of its command. */
export async function assertShowsHelp(...lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    const { code, stdout, calls } = await runScripted(line);
    assert.deepEqual([line, code, calls], [line, 0, []]);
    assert.ok(stdout.startsWith(`NAME:\n   lncli ${line.split(" ")[0]} `), line);
  }
}

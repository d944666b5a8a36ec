import type { MessagePort, Worker } from "node:worker_threads";
import { SourceError } from "./model/files/source-error.ts";

/** What the thread answers. */
type Reply =
  | { readonly value: unknown }
  | { readonly error: Pick<SourceError, "name" | "message" | "position"> };

/** Longer than any check of a file takes. */
const limitMs = 120_000;

/** A file may be megabytes long, but it is sent once. */
const program = `
const { workerData: { module }, parentPort } = require("node:worker_threads");
parentPort.on("message", async ({ name, args, port, isDone }) => {
  try {
    const functions = await import(module);
    port.postMessage({ value: await functions[name](...args) });
  } catch ({ name, message, position }) {
    port.postMessage({ error: { name, message, position } });
  }
  Atomics.store(isDone, 0, 1);
  Atomics.notify(isDone, 0);
});`;

/** The module of most functions: in the workspace, and in the installed package. */
const usualModules = ["@leaderlab/check/lint", "leaderlab/contract/lint"];

const threads = new Map<string, Worker>();

/**
 * Calls an asynchronous function of this package, and waits for its result: for functions that were synchronous in
 * earlier releases. The thread stays for the next call, and does not keep the process running.
 */
export function callInThread(
  name: string,
  args: readonly unknown[],
  modules: readonly string[] = usualModules,
): unknown {
  const { MessageChannel, receiveMessageOnPort, Worker } =
    process.getBuiltinModule("node:worker_threads");
  const module = findModule(modules);
  const thread = threads.get(module) ?? new Worker(program, { eval: true, workerData: { module } });
  threads.set(module, thread);
  thread.unref();
  const isDone = new Int32Array(new SharedArrayBuffer(4));
  const { port1, port2 } = new MessageChannel();
  thread.postMessage({ name, args, port: port2, isDone }, [port2]);
  Atomics.wait(isDone, 0, 0, limitMs);
  const reply = replyOf(port1, receiveMessageOnPort(port1));
  if ("value" in reply) return reply.value;
  const { error } = reply;
  throw error.name === "SourceError"
    ? new SourceError(error.message, error.position)
    : new Error(error.message);
}

function findModule(modules: readonly string[]): string {
  for (const name of modules) {
    try {
      return import.meta.resolve(name);
    } catch {
      // The other name is the right one.
    }
  }
  throw new Error(`none of ${modules.join(", ")} is installed`);
}

function replyOf(port: MessagePort, received: { readonly message: Reply } | undefined): Reply {
  port.close();
  if (received === undefined) throw new Error(`the check did not end within ${limitMs / 1000} s`);
  return received.message;
}

import type { MessagePort, Worker } from "node:worker_threads";
import { formatSeconds } from "@leaderlab/clock";
import { SourceError } from "./model/files/source-error.ts";

/** A message from the worker: the function's result or error, or a request to read a file. */
type Reply =
  | { readonly value: unknown }
  | { readonly error: Pick<SourceError, "name" | "message" | "position"> }
  | { readonly read: string };

interface CallOptions {
  /** Specifiers of the module that exports the function. The first one that resolves is used. */
  readonly modules?: readonly string[];
  /** Passed to the function as `readFile` in its last argument. It runs in the calling thread. */
  readonly readFile?: ((path: string) => string | undefined) | undefined;
}

/** A generous timeout: no check of a file takes this long. */
const timeoutMs = 120_000;

/**
 * The worker's code. It must be valid as CommonJS and as an ES module, because a worker inherits
 * `--input-type`. `posted[0]` counts the worker's messages and `posted[1]` the caller's, so that
 * each side can block on the other with `Atomics.wait`.
 */
const workerSource = `{
  const threads = process.getBuiltinModule("node:worker_threads");
  threads.parentPort.on("message", async ({ name, args, canRead, port, posted }) => {
    const send = (message) => {
      port.postMessage(message);
      Atomics.add(posted, 0, 1);
      Atomics.notify(posted, 0);
    };
    const readFile = (path) => {
      const seen = Atomics.load(posted, 1);
      send({ read: path });
      Atomics.wait(posted, 1, seen);
      return threads.receiveMessageOnPort(port).message;
    };
    try {
      const functions = await import(threads.workerData);
      if (canRead) args.at(-1).readFile = readFile;
      send({ value: await functions[name](...args) });
    } catch ({ name, message, position }) {
      send({ error: { name, message, position } });
    }
  });
}`;

/** The specifiers of the `lint` entry point in this workspace and in the published package. */
const lintModules = ["@leaderlab/check/lint", "leaderlab/contract/lint"];

const workers = new Map<string, Worker>();

/**
 * Calls an async function of this package in a worker thread and blocks until it settles. This keeps functions working
 * that were synchronous in earlier releases. The worker is reused, and does not keep the process alive.
 */
export function callInThread(
  name: string,
  args: readonly unknown[],
  { modules = lintModules, readFile }: CallOptions = {},
): unknown {
  const { MessageChannel } = process.getBuiltinModule("node:worker_threads");
  const url = resolveModule(modules);
  const worker = workers.get(url) ?? startWorker(url);
  const posted = new Int32Array(new SharedArrayBuffer(8));
  const { port1, port2: port } = new MessageChannel();
  worker.postMessage({ name, args, canRead: readFile !== undefined, port, posted }, [port]);
  let reply: Exclude<Reply, { read: string }>;
  try {
    reply = waitForResult(port1, posted, readFile);
  } catch (error) {
    // The worker is still busy with this call, or waiting for a file.
    workers.delete(url);
    void worker.terminate();
    throw error;
  } finally {
    port1.close();
  }
  if ("value" in reply) return reply.value;
  const { error } = reply;
  throw error.name === "SourceError"
    ? new SourceError(error.message, error.position)
    : new Error(error.message);
}

function startWorker(url: string): Worker {
  const { Worker } = process.getBuiltinModule("node:worker_threads");
  const worker = new Worker(workerSource, { eval: true, workerData: url });
  worker.on("error", () => workers.delete(url)).unref();
  workers.set(url, worker);
  return worker;
}

/** Blocks until the worker sends a result, and serves its requests for files in the meantime. */
function waitForResult(port: MessagePort, posted: Int32Array, readFile: CallOptions["readFile"]) {
  const { receiveMessageOnPort } = process.getBuiltinModule("node:worker_threads");
  for (let received = 0; ; received++) {
    Atomics.wait(posted, 0, received, timeoutMs);
    const reply: Reply | undefined = receiveMessageOnPort(port)?.message;
    if (reply === undefined) {
      throw new Error(`the check did not finish within ${formatSeconds(timeoutMs)}`);
    }
    if (!("read" in reply)) return reply;
    port.postMessage(readFile?.(reply.read));
    Atomics.add(posted, 1, 1);
    Atomics.notify(posted, 1);
  }
}

/** Resolves with `require`'s algorithm, because test runners do not always provide `import.meta.resolve`. */
function resolveModule(specifiers: readonly string[]): string {
  const { resolve } = process.getBuiltinModule("node:module").createRequire(import.meta.url);
  for (const specifier of specifiers) {
    try {
      return process.getBuiltinModule("node:url").pathToFileURL(resolve(specifier)).href;
    } catch {
      // Try the next specifier.
    }
  }
  throw new Error(`cannot find ${specifiers.join(" or ")}: reinstall leaderlab`);
}

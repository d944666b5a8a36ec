/**
 * The module that the shell's worker thread loads. Only import it dynamically, so that a bundler
 * emits it as a separate chunk with these exports. The worker can then load it by the URL below.
 */
import type { MessagePort } from "node:worker_threads";
import type { FromWorker, NodeCall, ToWorker } from "./protocol.ts";

/**
 * The URL that this module was loaded from. It is destructured because our bundlers would rewrite a
 * direct property access to the location of the source file.
 */
export const { url } = import.meta;

/** Answers the main thread's requests for as long as the worker runs. */
export function serve(port: MessagePort): void {
  // The shell reads this global as it loads, which makes Node compile its whole HTTP client. Nothing here uses it.
  Reflect.deleteProperty(globalThis, "Headers");
  const send = (message: FromWorker) => port.postMessage(message);
  const pendingCalls = new Map<number, (value: unknown) => void>();
  let nextId = 0;
  const callNode = (call: NodeCall) =>
    new Promise((resolve) => {
      const id = nextId++;
      pendingCalls.set(id, resolve);
      send({ type: "call", id, call });
    });
  port.on("message", async (message: ToWorker) => {
    if (message.type === "reply") {
      pendingCalls.get(message.id)?.(message.value);
      pendingCalls.delete(message.id);
      return;
    }
    try {
      const { handleRequest } = await import("./handle-request.ts");
      send({ type: "result", result: await handleRequest(message.request, callNode) });
    } catch (error) {
      send({ type: "error", message: error instanceof Error ? error.message : String(error) });
    }
  });
}

import type { Worker } from "node:worker_threads";
import { createRealClock, formatSeconds } from "@leaderlab/clock";
import { ConcurrencyLimit } from "./concurrency-limit.ts";
import type {
  CallNode,
  FromWorker,
  ParseResult,
  RunResult,
  ShellRequest,
  ToWorker,
} from "./protocol.ts";

/** Thrown when the virtual shell gives up on a script: it used too much CPU time or memory, or crashed the shell. */
export class ScriptAbortedError extends Error {
  override readonly name = "ScriptAbortedError";
}

/** The CPU time that one script has used so far, over all of its requests. */
export interface CpuAccount {
  usedMs: number;
}

/** The CPU time that one script may use in total. A typical probe needs well under a second for all states. */
const defaultMaxCpuMs = 8000;
const maxHeapMb = 512;
const watchdogIntervalMs = 100;

/** Works as CommonJS and as an ES module, because a worker inherits `--input-type` from its process. */
const bootstrap = `{
  const { parentPort, workerData } = process.getBuiltinModule("node:worker_threads");
  import(workerData).then(({ serve }) => serve(parentPort));
}`;

/**
 * Runs the virtual shell in a worker thread, one request at a time. A script can compute without ever yielding, for
 * example in a backtracking regular expression, and terminating its thread is the only way to stop that. The main thread
 * stays free to handle signals.
 *
 * The limit is on CPU time rather than elapsed time, so a busy machine does not change a verdict.
 */
export class ShellWorker {
  readonly #maxCpuMs: number;
  readonly #clock = createRealClock();
  readonly #queue = new ConcurrencyLimit(1);
  #worker: Worker | undefined;

  constructor(maxCpuMs = defaultMaxCpuMs) {
    this.#maxCpuMs = maxCpuMs;
  }

  /** Resolves with the request's result. Rejects with a ScriptAbortedError, after which the next request works again. */
  send(
    request: ShellRequest,
    callNode: CallNode,
    account: CpuAccount,
  ): Promise<ParseResult | RunResult> {
    return this.#queue.take(async () => {
      if (account.usedMs >= this.#maxCpuMs) throw new ScriptAbortedError(this.#timeoutReason);
      this.#worker ??= await this.#start();
      if (this.#worker !== undefined)
        return this.#exchange(this.#worker, request, callNode, account);
      const { handleRequest } = await import("./handle-request.ts");
      return handleRequest(request, callNode);
    });
  }

  /**
   * Starts the worker. Returns undefined where the shell has to run in the calling thread: in a browser, where the page
   * already calls it from a Web Worker, and under a TypeScript loader, which worker threads do not inherit.
   */
  async #start(): Promise<Worker | undefined> {
    const threads = globalThis.process?.getBuiltinModule?.("node:worker_threads");
    if (threads === undefined) return undefined;
    const { url } = await import("./worker-entry.ts");
    if (!/^file:.*\.m?js$/.test(url)) return undefined;
    const worker = new threads.Worker(bootstrap, {
      eval: true,
      workerData: url,
      resourceLimits: { maxOldGenerationSizeMb: maxHeapMb },
    });
    // During a request, the watchdog's timer keeps the process alive.
    worker.on("error", () => this.#discard(worker)).unref();
    return worker;
  }

  get #timeoutReason(): string {
    return `it was still computing after ${formatSeconds(this.#maxCpuMs)} of CPU time`;
  }

  #discard(worker: Worker): void {
    if (this.#worker === worker) this.#worker = undefined;
    void worker.terminate();
  }

  #exchange(worker: Worker, request: ShellRequest, callNode: CallNode, account: CpuAccount) {
    const post = (message: ToWorker) => worker.postMessage(message);
    return new Promise<ParseResult | RunResult>((resolve, reject) => {
      const cpuAtStart = process.cpuUsage();
      const totalUsedMs = () => {
        const { user, system } = process.cpuUsage(cpuAtStart);
        return account.usedMs + (user + system) / 1000;
      };
      const cleanUp = () => {
        account.usedMs = totalUsedMs();
        watchdog.cancel();
        worker.off("message", onMessage).off("messageerror", onError).off("error", onError);
      };
      const abort = (reason: string) => {
        cleanUp();
        this.#discard(worker);
        reject(new ScriptAbortedError(reason));
      };
      const onError = ({ message }: Error) => abort(`the virtual shell failed: ${message}`);
      const onMessage = (message: FromWorker) => {
        if (message.type === "call") {
          const { id, call } = message;
          callNode(call).then((value) => post({ type: "reply", id, value }), onError);
        } else if (message.type === "error") {
          onError(new Error(message.message));
        } else {
          cleanUp();
          resolve(message.result);
        }
      };
      const watchdog = this.#clock.setTimer(watchdogIntervalMs, () => {
        if (totalUsedMs() < this.#maxCpuMs) watchdog.reset(watchdogIntervalMs);
        else abort(this.#timeoutReason);
      });
      worker.on("message", onMessage).on("messageerror", onError).on("error", onError);
      post({ type: "request", request });
    });
  }
}

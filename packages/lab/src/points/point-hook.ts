import type { CallHook } from "@leaderlab/lnd-sim";
import type { Call } from "@leaderlab/rpc";
import { type FailureKind, isWrite } from "./point-names.ts";
import { type News, readNews } from "./read-news.ts";
import type { TracedCall } from "./traced-call.ts";

/** What the hook of one call needs from the lab. */
export interface PointHookDeps {
  /** Records a point, and starts the failover if it is the armed one. */
  pass(name: string, subject?: string): void;
  isStale(news: News): boolean;
  /** Returns how the call's node is failing, if it is. */
  getFailure(): FailureKind | undefined;
  /** Returns a promise while the app's requests have to wait. */
  getDelay(): Promise<void> | undefined;
  /** Called for each response, even a lost one. */
  onResponse(): void;
  /** Called for each response that is not lost. */
  onSent(news: readonly News[]): void;
  onEnd(): void;
}

/** Creates the hook that finds the points of a call, and loses its messages once the node fails. */
export function createPointHook(call: Call, traced: TracedCall, deps: PointHookDeps): CallHook {
  const { name } = call.method;
  const writes = isWrite(call.method);
  // Every call that changes something is a point of its own, while repeated reads share one.
  const ownSubject = writes ? undefined : "";
  return {
    request(message) {
      if (name === "SubscribeInvoices") {
        traced.settleIndex = Number((message as { settle_index?: unknown }).settle_index ?? 0);
      }
      if (writes) deps.pass(`before:${name}`);
      if (deps.getFailure()) return "lose";
      return deps.getDelay()?.then(() => (call.signal.aborted ? "lose" : "pass")) ?? "pass";
    },
    response(message) {
      deps.onResponse();
      const all = readNews(message);
      const news = all.filter((each) => !deps.isStale(each));
      for (const { state, subject } of news)
        deps.pass(`lost:${name}:${state}`, subject || ownSubject);
      if (all.length === 0 || name.startsWith("List")) deps.pass(`lost:${name}`, ownSubject);
      if (deps.getFailure()) return "lose";
      deps.onSent(all);
      traced.lastState = (news.at(-1) ?? all.at(-1))?.state ?? "";
      return "pass";
    },
    status(error) {
      if (call.signal.aborted) return "pass";
      if (error !== undefined) deps.pass(`lost:${name}:${error.code}`, ownSubject);
      // A graceful stop ends streams as lnd does, but a payment's stream never ends well without its result.
      const isShutdown = error
        ? /shutting down$|subscription terminated$/.test(error.message)
        : name.startsWith("Subscribe");
      const failure = deps.getFailure();
      return failure === undefined || (failure === "stop" && isShutdown) ? "pass" : "lose";
    },
    end(error) {
      traced.end = { code: error?.code ?? "OK", message: error?.message ?? "" };
      deps.onEnd();
    },
  };
}

import { isShutdownStatus, readStateUpdates, type StateUpdate } from "@leaderlab/lnd-lightning";
import { type CallHook, isWrite } from "@leaderlab/lnd-node";
import type { Call, MessageOutcome, RpcError } from "@leaderlab/rpc";
import type { InterceptedCall } from "./call-interceptors.ts";
import { sendsPayment } from "./point-names.ts";
import type { TracedCall } from "./traced-call.ts";

/** What the hook of one call needs from the lab. */
export interface AppCallDeps {
  /** Records a point, and injects the fault if it is the armed one. */
  pass(name: string, subject?: string): void;
  isArmed(name: string): boolean;
  isStale(update: StateUpdate): boolean;
  /** Gates a request: returns a promise to delay it, or throws to reject it. */
  admit(call: InterceptedCall): Promise<unknown> | undefined;
  /** Called for each response, even a lost one, with the latest request. */
  onResponse(request: unknown, response: unknown): void;
  /** Called for each response that is not lost. */
  onSent(updates: readonly StateUpdate[]): void;
  onEnd(): void;
}

/** How a call is cut off. A graceful cut still lets through the status that a shutdown sends. */
export type Cut = "abrupt" | "graceful";

/** The hook of one of the app's calls. It finds the call's points, and traces what the app is sent. */
export class AppCall implements CallHook {
  readonly trace: { -readonly [Key in keyof TracedCall]: TracedCall[Key] };
  readonly path: string;
  /** Once it is set, no more messages of the call arrive, in either direction. */
  cut: Cut | undefined;
  /** Set by a disconnect. The request is delivered or dropped when it resolves, despite the cut. */
  lateRequest: Promise<MessageOutcome> | undefined;
  readonly #call: Call;
  readonly #deps: AppCallDeps;
  readonly #writes: boolean;
  /** Only payment calls have one, because it slows down every message. */
  readonly #abort: AbortController | undefined;
  #hasSentStatus = false;
  #request: unknown;

  constructor(call: Call, deps: AppCallDeps) {
    this.trace = { method: call.method.name };
    this.path = call.method.path;
    this.#call = call;
    this.#deps = deps;
    this.#writes = isWrite(call.method);
    this.#abort = sendsPayment(call.method.name) ? new AbortController() : undefined;
  }

  get signal(): AbortSignal | undefined {
    return this.#abort?.signal;
  }

  /** Ends a payment call with an error. Its payment goes on. */
  abort(error: RpcError): void {
    this.#abort?.abort(error);
  }

  /** Whether the app has canceled the call, or its connection has closed. */
  get isAborted(): boolean {
    return this.#call.signal.aborted;
  }

  request(message: unknown): MessageOutcome | Promise<MessageOutcome> {
    const { trace } = this;
    if (this.cut) return "lose";
    this.#request = message;
    if (trace.method === "SubscribeInvoices") {
      trace.settleIndex = Number((message as { settle_index?: unknown }).settle_index ?? 0);
    }
    if (this.#writes) this.#deps.pass(`before:${trace.method}`);
    if (this.cut) return this.lateRequest ?? "lose";
    const call = {
      method: trace.method,
      request: message,
      isWrite: this.#writes,
      isAborted: () => this.isAborted,
    };
    return (
      this.#deps.admit(call)?.then(() => (this.isAborted || this.cut ? "lose" : "pass")) ?? "pass"
    );
  }

  response(message: unknown): MessageOutcome {
    const [deps, { method }] = [this.#deps, this.trace];
    deps.onResponse(this.#request, message);
    if (this.cut) return "lose";
    const updates = readStateUpdates(method, message);
    const fresh = updates.filter((update) => !deps.isStale(update));
    for (const { state, hash, isUncollected } of fresh) {
      // The point `released` stands for these replies, which a slow poller gets only by chance.
      if (!isUncollected || deps.isArmed(`lost:${method}:${state}`))
        this.#passLost(`${method}:${state}`, hash);
    }
    // A response with a state is listed under that state, but can also be armed without it.
    if (updates.length === 0 || method.startsWith("List") || deps.isArmed(`lost:${method}`))
      this.#passLost(method);
    if (this.cut) return "lose";
    deps.onSent(updates);
    this.trace.lastState = (fresh.at(-1) ?? updates.at(-1))?.state ?? "";
    return "pass";
  }

  status(error: RpcError | undefined): MessageOutcome {
    if (this.isAborted) return "pass";
    if (error !== undefined && !this.cut) this.#passLost(`${this.trace.method}:${error.code}`);
    const isShutdown = this.cut === "graceful" && isShutdownStatus(this.#call.method, error);
    this.#hasSentStatus = !this.cut || isShutdown;
    return this.#hasSentStatus ? "pass" : "lose";
  }

  end(error: RpcError | undefined): void {
    const isSent = !this.isAborted && (!this.cut || this.#hasSentStatus);
    this.trace.end = isSent
      ? { code: error?.code ?? "OK", message: error?.message ?? "" }
      : { code: "CANCELLED", message: "" };
    this.#deps.onEnd();
  }

  /** Every call that changes something is a point of its own, while repeated reads share one. */
  #passLost(name: string, hash = ""): void {
    this.#deps.pass(`lost:${name}`, hash || (this.#writes ? undefined : ""));
  }
}

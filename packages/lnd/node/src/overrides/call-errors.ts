import type { Call, RpcError } from "@leaderlab/rpc";
import { getRequiredPermissions, isWrite } from "../permissions/method-permissions.ts";
import type { CallHook } from "./call-hooks.ts";

/** An error that a node returns for one method. Several nodes may share a rule. */
export interface CallErrorRule {
  /** The gRPC paths that the rule applies to. */
  readonly paths: readonly string[];
  /** How many responses arrive before the error. Undefined if the call never takes effect. */
  readonly responses: number | undefined;
  /** Returns the error for one more call, or undefined if the rule is spent. */
  take(): RpcError | undefined;
  /** Called when a call that has taken the error has ended. */
  onEnd(): void;
}

/** The errors that are injected into one node's calls, across its restarts. */
export class CallErrors {
  readonly #rules = new Set<CallErrorRule>();
  readonly #openCalls = new Set<FailableCall>();

  /** Returns a function that removes the rule. */
  add(rule: CallErrorRule): () => void {
    this.#rules.add(rule);
    // An app subscribes when it starts, so a rule for a subscription has to reach the open one.
    if (rule.responses === undefined)
      for (const call of this.#openCalls) if (call.isSubscription) call.fail(rule);
    return () => this.#rules.delete(rule);
  }

  /** Adds the errors to a call's hook, which sees them as the node's own. */
  wrap(call: Call, outer: CallHook | undefined): CallHook | undefined {
    const { path } = call.method;
    const mayFailLater = isStream(call) && getRequiredPermissions(path) !== undefined;
    if (!mayFailLater && !this.#rules.values().some(({ paths }) => paths.includes(path)))
      return outer;
    const hook: FailableCall = new FailableCall(call, outer, this.#rules, () =>
      this.#openCalls.delete(hook),
    );
    this.#openCalls.add(hook);
    return hook;
  }
}

const isStream = ({ method }: Call) => method.kind === "serverStream" || method.kind === "bidi";

/** The hook of a call that a rule may end. */
class FailableCall implements CallHook {
  readonly signal: AbortSignal;
  readonly stateHub: CallHook["stateHub"];
  /** Whether the call is a stream that an app keeps open, rather than one action, such as a payment. */
  readonly isSubscription: boolean;
  readonly #path: string;
  readonly #outer: CallHook | undefined;
  readonly #rules: ReadonlySet<CallErrorRule>;
  readonly #onEnd: () => void;
  readonly #abort = new AbortController();
  /** How many responses have arrived since each rule was added. */
  readonly #responseCounts = new WeakMap<CallErrorRule, number>();
  #failedBy: CallErrorRule | undefined;
  #hasStarted = false;

  constructor(
    call: Call,
    outer: CallHook | undefined,
    rules: ReadonlySet<CallErrorRule>,
    onEnd: () => void,
  ) {
    this.signal = this.#abort.signal;
    this.stateHub = outer?.stateHub;
    this.isSubscription = call.method.kind === "bidi" || (isStream(call) && !isWrite(call.method));
    this.#path = call.method.path;
    this.#outer = outer;
    this.#rules = rules;
    this.#onEnd = onEnd;
    outer?.signal?.addEventListener("abort", () => this.#abort.abort(outer.signal?.reason));
  }

  /** Ends the call with a rule's error, if the rule applies. */
  fail(rule: CallErrorRule): void {
    if (!this.#hasStarted || this.signal.aborted || !rule.paths.includes(this.#path)) return;
    const error = rule.take();
    if (error === undefined) return;
    this.#failedBy = rule;
    this.#abort.abort(error);
  }

  request(message: unknown) {
    return this.#outer?.request?.(message) ?? "pass";
  }

  start(): void {
    if (this.#hasStarted) return;
    this.#hasStarted = true;
    for (const rule of this.#rules) if (rule.responses === undefined) this.fail(rule);
  }

  response(message: unknown) {
    for (const rule of this.#rules) {
      const count = this.#responseCounts.get(rule) ?? 0;
      if (count === rule.responses) this.fail(rule);
      this.#responseCounts.set(rule, count + 1);
    }
    if (this.#failedBy !== undefined) return "lose";
    return this.#outer?.response(message) ?? "pass";
  }

  status(error: RpcError | undefined) {
    // If the stream ends before the rule's response count, inject the error now. Never replace an error from lnd.
    if (error === undefined && !this.signal.aborted) {
      for (const rule of this.#rules) if (rule.responses !== undefined) this.fail(rule);
      if (this.signal.aborted) return "lose";
    }
    return this.#outer?.status(error) ?? "pass";
  }

  end(error: RpcError | undefined): void {
    this.#onEnd();
    this.#outer?.end?.(error);
    this.#failedBy?.onEnd();
  }
}

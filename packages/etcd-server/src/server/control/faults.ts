import type { Clock, Random } from "@leaderlab/clock";
import type { MethodDefinition } from "@leaderlab/proto";
import {
  type Call,
  type CreateInterceptor,
  type MessageOutcome,
  RpcError,
  type StatusCode,
} from "@leaderlab/rpc";
import { type Fault, faultProblem, methodsOf } from "./fault.ts";

/** A fault that is active until it is undone, or has reached its count. Disposing of it undoes it. */
export interface InjectedFault extends Disposable {
  readonly fault: Fault;
  /** The number of affected messages. */
  readonly struck: number;
  /** Whether it can affect further messages. */
  readonly active: boolean;
  /** Ends it: held messages continue. Has no effect the second time. */
  undo(): void;
}

/** The faults of a server. */
export interface Faults {
  /** For the router. */
  readonly interceptor: CreateInterceptor;
  /** The active ones, in the order in which they were injected and are applied. */
  readonly active: readonly InjectedFault[];
  /** Throws an Error that says why the fault is invalid. */
  inject(fault: Fault): InjectedFault;
}

export interface FaultsParts {
  readonly clock: Clock;
  readonly random: Random;
  /** Every served method: a fault that matches none is refused. */
  readonly methods: readonly MethodDefinition[];
}

/** Starts without faults; a call then only costs a look at an empty list. */
export function createFaults({ clock, random, methods }: FaultsParts): Faults {
  const active = new Set<ActiveFault>();
  const strike = async (call: Call, at: "request" | "response"): Promise<MessageOutcome> => {
    for (const fault of [...active]) {
      if (!fault.strikes(call, at)) continue;
      if ((await fault.effect(call)) === "lose") return "lose";
    }
    return "pass";
  };
  const interceptor: CreateInterceptor = (call) => {
    // A fault may be injected while a stream is open.
    if (active.size === 0 && call.method.kind === "unary") return undefined;
    const outcome = (at: "request" | "response") => () =>
      active.size === 0 ? "pass" : strike(call, at);
    return { request: outcome("request"), response: outcome("response") };
  };
  return {
    interceptor,
    get active() {
      return [...active];
    },
    inject(fault) {
      const problem = faultProblem(fault);
      if (problem !== undefined) throw new RangeError(`injectFault: ${problem}`);
      const struckMethods = methodsOf(fault, methods);
      if (struckMethods.size === 0) {
        throw new RangeError(`injectFault: no method is called ${fault.method}`);
      }
      const injected = new ActiveFault(fault, struckMethods, { clock, random });
      injected.onEnd = () => active.delete(injected);
      active.add(injected);
      return injected;
    },
  };
}

class ActiveFault implements InjectedFault {
  readonly fault: Fault;
  readonly #methods: ReadonlySet<string>;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #undone = new AbortController();
  #struck = 0;
  #active = true;
  onEnd: () => void = () => {};

  constructor(
    fault: Fault,
    methods: ReadonlySet<string>,
    { clock, random }: Pick<FaultsParts, "clock" | "random">,
  ) {
    this.fault = { ...fault };
    this.#methods = methods;
    this.#clock = clock;
    this.#random = random;
  }

  get struck(): number {
    return this.#struck;
  }

  get active(): boolean {
    return this.#active;
  }

  /** Whether this message is affected, which counts towards the limit. */
  strikes({ method }: Call, at: "request" | "response"): boolean {
    const { rate = 1, count = Number.POSITIVE_INFINITY } = this.fault;
    if (!this.#active || (this.fault.at ?? "request") !== at) return false;
    if (!this.#methods.has(method.path)) return false;
    if (rate < 1 && this.#random.nextFloat() >= rate) return false;
    this.#struck += 1;
    if (this.#struck >= count) this.#end();
    return true;
  }

  async effect({ signal }: Call): Promise<MessageOutcome> {
    const { delayMs = 0, code, text = "injected fault", drop, hang } = this.fault;
    if (delayMs > 0) await this.#clock.sleep(delayMs, signal).catch(() => refuse("CANCELLED"));
    if (code !== undefined) refuse(code, text);
    if (drop) return "lose";
    if (hang) await this.#held(signal);
    return "pass";
  }

  undo(): void {
    this.#end();
    this.#undone.abort();
  }

  [Symbol.dispose](): void {
    this.undo();
  }

  #end(): void {
    this.#active = false;
    this.onEnd();
  }

  /** Resolves when the fault is undone; rejects when the client gives up. */
  async #held(signal: AbortSignal): Promise<void> {
    const undone = this.#undone.signal;
    await new Promise<void>((resolve) => {
      if (signal.aborted || undone.aborted) return resolve();
      const go = () => {
        signal.removeEventListener("abort", go);
        undone.removeEventListener("abort", go);
        resolve();
      };
      signal.addEventListener("abort", go);
      undone.addEventListener("abort", go);
    });
    if (signal.aborted) refuse("CANCELLED");
  }
}

function refuse(code: StatusCode, text = "context canceled"): never {
  throw new RpcError(code, text);
}

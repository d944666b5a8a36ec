import type { Clock, Random } from "@leaderlab/clock";
import { checkOptions, type WithDurations } from "@leaderlab/options";
import type { MethodDefinition } from "@leaderlab/proto";
import {
  type Call,
  type CreateInterceptor,
  type MessageOutcome,
  RpcError,
  type StatusCode,
} from "@leaderlab/rpc";
import { type Fault, faultTable, matchMethods, validateFault } from "./fault.ts";

/**
 * A fault that stays active until it is undone or has affected `count` messages. Disposing of it
 * undoes it.
 */
export interface InjectedFault extends Disposable {
  readonly fault: Fault;
  /** The number of messages affected so far. */
  readonly struck: number;
  /** Whether it can affect further messages. */
  readonly active: boolean;
  /** Removes the fault and releases any held messages. Calling it again has no effect. */
  undo(): void;
}

/** The fault injector of one server. */
export interface Faults {
  /** The router interceptor that applies the faults. */
  readonly interceptor: CreateInterceptor;
  /**
   * The active faults, in the order in which they were injected. They are applied in that order.
   */
  readonly active: readonly InjectedFault[];
  /** Activates a fault. Throws a RangeError if it is invalid. */
  inject(fault: WithDurations<Fault>): InjectedFault;
}

export interface FaultsDeps {
  readonly clock: Clock;
  readonly random: Random;
  /** All served methods. A fault that matches none of them is rejected. */
  readonly methods: readonly MethodDefinition[];
}

/** Creates a fault injector with no active faults. */
export function createFaults({ clock, random, methods }: FaultsDeps): Faults {
  const active = new Set<ActiveFault>();
  const applyFaults = async (call: Call, at: "request" | "response"): Promise<MessageOutcome> => {
    for (const fault of [...active]) {
      if (!fault.shouldAffect(call, at)) continue;
      if ((await fault.effect(call)) === "lose") return "lose";
    }
    return "pass";
  };
  const interceptor: CreateInterceptor = (call) => {
    // Every call is intercepted, because a fault may be injected while it waits or streams.
    const outcome = (at: "request" | "response") => () =>
      active.size === 0 ? "pass" : applyFaults(call, at);
    return { request: outcome("request"), response: outcome("response") };
  };
  return {
    interceptor,
    get active() {
      return [...active];
    },
    inject(given) {
      const fault = checkOptions("injectFault", given, faultTable);
      const problem = validateFault(fault);
      if (problem !== undefined) throw new RangeError(`injectFault: ${problem}`);
      const matchedMethods = matchMethods(fault, methods);
      if (matchedMethods.size === 0) {
        throw new RangeError(`injectFault: no method is called ${fault.method}`);
      }
      const injected = new ActiveFault(fault, matchedMethods, { clock, random });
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
  readonly #undoController = new AbortController();
  #affectedCount = 0;
  #active = true;
  onEnd: () => void = () => {};

  constructor(
    fault: Fault,
    methods: ReadonlySet<string>,
    { clock, random }: Pick<FaultsDeps, "clock" | "random">,
  ) {
    this.fault = { ...fault };
    this.#methods = methods;
    this.#clock = clock;
    this.#random = random;
  }

  get struck(): number {
    return this.#affectedCount;
  }

  get active(): boolean {
    return this.#active;
  }

  /** Decides whether to affect this message, and counts it if so. */
  shouldAffect(call: Call, at: "request" | "response"): boolean {
    const { rate = 1, count = Number.POSITIVE_INFINITY } = this.fault;
    if (!this.#active || (this.fault.at ?? "request") !== at) return false;
    if (!this.#methods.has(call.method.path)) return false;
    if (this.fault.matchesPeer?.(call.peer) === false) return false;
    if (rate < 1 && this.#random.nextFloat() >= rate) return false;
    this.#affectedCount += 1;
    if (this.#affectedCount >= count) this.#end();
    return true;
  }

  async effect({ signal }: Call): Promise<MessageOutcome> {
    const { delayMs = 0, code, text = "injected fault", drop, hang } = this.fault;
    if (delayMs > 0) await this.#clock.sleep(delayMs, signal).catch(() => fail("CANCELLED"));
    if (code !== undefined) fail(code, text);
    if (drop) return "lose";
    if (hang) await this.#waitUntilUndone(signal);
    return "pass";
  }

  undo(): void {
    this.#end();
    this.#undoController.abort();
  }

  [Symbol.dispose](): void {
    this.undo();
  }

  #end(): void {
    this.#active = false;
    this.onEnd();
  }

  /** Resolves when the fault is undone, or rejects when the client cancels. */
  async #waitUntilUndone(signal: AbortSignal): Promise<void> {
    const undoSignal = this.#undoController.signal;
    await new Promise<void>((resolve) => {
      if (signal.aborted || undoSignal.aborted) return resolve();
      const release = () => {
        signal.removeEventListener("abort", release);
        undoSignal.removeEventListener("abort", release);
        resolve();
      };
      signal.addEventListener("abort", release);
      undoSignal.addEventListener("abort", release);
    });
    if (signal.aborted) fail("CANCELLED");
  }
}

function fail(code: StatusCode, text = "context canceled"): never {
  throw new RpcError(code, text);
}

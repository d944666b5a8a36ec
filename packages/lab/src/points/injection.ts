import { type Clock, nextTurn, withTimeout } from "@leaderlab/clock";
import type { ClusterNode } from "@leaderlab/lnd-cluster";
import type { AppCall, Cut } from "./app-call.ts";
import type { ArmedFault } from "./fault-kinds.ts";
import type { TracedCall } from "./traced-call.ts";

/** A response needs one turn of the event loop for each relay on its way out of this process. */
const flushTurns = 16;
const maxTracedCalls = 1000;
/** How long the app's requests wait for the customer's payment, which may itself need the app. */
const maxDelayMs = 5000;

/** One fault at one point. It controls the app's calls meanwhile, and records what the app saw. */
export class Injection {
  readonly fault: ArmedFault;
  readonly leader: ClusterNode;
  /** It is `over` once lnd serves the app again, although the fault may have more to do. */
  phase: "pending" | "active" | "over" = "pending";
  /** The calls that were open when the fault began. */
  interrupted: readonly TracedCall[] = [];
  /** The calls that the app has made since. */
  readonly later: TracedCall[] = [];
  /** Whether the counterparty has paid while the app's requests were still waiting. */
  wasPaidFirst = false;
  /** The payment that is kept in flight, until a node has reported it to the app. */
  unreportedHash: string | undefined;
  /** How many of the app's requests a reboot has refused, not counting subscriptions. */
  refusedCount = 0;
  /** How the leader's new calls are cut off. */
  cutsNewCalls: Cut | undefined;
  /** Sees each later request. It can delay one with a promise, and refuse one by throwing. */
  onRequest: ((call: AppCall) => Promise<unknown> | undefined) | undefined;
  /** Settles when the phase is `over`. */
  readonly serving: Promise<void>;
  #markServing = () => {};
  /** What the app's requests wait for, so that the customer's payment arrives first. */
  #delay: Promise<void> | undefined;
  readonly #endedEarly = new AbortController();

  constructor(fault: ArmedFault, leader: ClusterNode) {
    this.fault = fault;
    this.leader = leader;
    this.serving = new Promise((resolve) => {
      this.#markServing = resolve;
    });
  }

  /** Aborts when the fault has to end, however long it was meant to last. */
  get signal(): AbortSignal {
    return this.#endedEarly.signal;
  }

  endEarly(): void {
    this.#endedEarly.abort();
  }

  noteCall(call: AppCall, node: ClusterNode): void {
    if (this.phase !== "pending" && this.later.length < maxTracedCalls) this.later.push(call.trace);
    if (node === this.leader) call.cut = this.cutsNewCalls;
  }

  /** Gates a request: returns a promise to delay it, or throws to reject it. */
  admit(call: AppCall): Promise<unknown> | undefined {
    return this.phase === "pending" ? undefined : (this.onRequest?.(call) ?? this.#delay);
  }

  /** Declares that lnd serves the app again. Resolves when the customers who waited for that have paid. */
  async resumeService(): Promise<void> {
    this.phase = "over";
    this.cutsNewCalls = undefined;
    this.#markServing();
    await this.#delay;
  }

  /** Delays the app's requests until this payment has ended, so that even a fast app misses it. */
  delayAppUntil(payment: Promise<unknown>, realClock: Clock): void {
    const paid = this.serving.then(async () => {
      await withTimeout(realClock, maxDelayMs, payment);
      this.wasPaidFirst = true;
    });
    const delay = Promise.allSettled([this.#delay, paid]).then(() => {
      if (this.#delay === delay) this.#delay = undefined;
    });
    this.#delay = delay;
  }
}

/** Waits until the responses that were already sent have left this process. */
export async function flushResponses(): Promise<void> {
  for (let turn = 0; turn < flushTurns; turn++) await nextTurn();
}

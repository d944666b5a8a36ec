import { type Clock, nextTurn, withTimeout } from "@leaderlab/clock";
import type { ClusterNode } from "@leaderlab/cluster-core";
import type { DialHold } from "@leaderlab/lnd-lightning";
import type { CallHook, StateHub } from "@leaderlab/lnd-node";
import type { Call } from "@leaderlab/rpc";
import type { AppCall, Cut } from "./app-call.ts";
import { resolvesHold } from "./point-names.ts";
import type { TracedCall } from "./traced-call.ts";

/** A response needs one turn of the event loop for each relay on its way out of this process. */
const flushTurns = 16;
/** How many of the app's calls after a fault are traced. */
export const maxTracedCalls = 100_000;
/** How long the app's requests wait for what it has to miss, which may itself need the app. */
const maxDelayMs = 5000;

/** A customer's payment, or the blocks that confirm a deposit. */
type MissedChange = "payment" | "blocks";

/** When and for how long a fault is injected. */
export interface FaultSettings {
  readonly point: string;
  /** The least real time for which it lasts. */
  readonly durationMs: number;
  /** Controls the app's process. A fault that hits the app needs it. */
  readonly app?: { kill(): Promise<void>; start(): Promise<void> };
  /** Called as the fault begins. `over` settles when it has ended. */
  readonly onStart?: ((over: Promise<void>) => void) | undefined;
}

/** One fault at one point. It controls the app's calls meanwhile, and records what the app saw. */
export class Injection<Fault extends FaultSettings = FaultSettings> {
  readonly fault: Fault;
  readonly leader: ClusterNode;
  /** How a report refers to the node that serves after a kill or a stop. */
  readonly successor: string;
  /** It is `over` once lnd serves the app again, although the fault may have more to do. */
  phase: "pending" | "active" | "over" = "pending";
  /** The calls that were open when the fault began. */
  interrupted: readonly TracedCall[] = [];
  /** The calls that the app has made since. */
  readonly later: TracedCall[] = [];
  /** The nodes that the fault keeps from taking over, until its outage ends. */
  heldNodes: readonly ClusterNode[] = [];
  /** Whether `later` is full, and lacks the latest calls. */
  isTraceTruncated = false;
  /** The counterparty's changes that completed while the app's requests were delayed. */
  readonly missed = new Set<MissedChange>();
  /** Keeps the next leader's channels inactive. It outlasts the phase `active`. */
  dialHold: DialHold | undefined;
  /** Whether the app was told that a payment had failed while those channels were inactive. */
  hasPaidTooEarly = false;
  /** The payment that is kept in flight, until a node has reported it to the app. */
  unreportedHash: string | undefined;
  /** The invoice that holds its payment, if the point is `held`. */
  heldHash: string | undefined;
  /** Whether the app has been sent that invoice as held. */
  hasSeenHeld = false;
  /** False if the lab saw no sign that the fault took effect. */
  isConfirmed = true;
  /** Whether the app has exited by itself, so that the fault need not wait for its reaction. */
  hasAppExited = false;
  /** A note for the report, if the fault affected the app only in part. */
  caveat: string | undefined;
  /** The states that the leader shows to the app in place of its own. */
  shownStates: StateHub | undefined;
  /** How the leader's new calls are cut off. */
  cutsNewCalls: Cut | undefined;
  /** Sees each later request. It can delay one with a promise, and refuse one by throwing. */
  onRequest: ((call: Pick<AppCall, "path" | "trace">) => Promise<unknown> | undefined) | undefined;
  /** Settles when the phase is `over`. */
  readonly serving: Promise<void>;
  readonly #served = Promise.withResolvers<void>();
  readonly #begun = Promise.withResolvers<void>();
  /** What the app's requests wait for, so that a payment or a block arrives first. */
  #delay: Promise<void> | undefined;
  readonly #endedEarly = new AbortController();

  constructor(fault: Fault, leader: ClusterNode, isCluster: boolean) {
    this.successor = isCluster ? "next leader" : "restarted node";
    this.fault = fault;
    this.leader = leader;
    this.serving = this.#served.promise;
  }

  /** Enters the phase `active`. The fault has to cut off the app's calls in the same turn. */
  begin(calls: readonly AppCall[]): void {
    this.phase = "active";
    this.interrupted = calls.map(({ trace }) => trace);
    this.#begun.resolve();
  }

  /** Aborts when the fault has to end, however long it was meant to last. */
  get signal(): AbortSignal {
    return this.#endedEarly.signal;
  }

  endEarly(): void {
    this.#endedEarly.abort();
    this.dialHold?.release();
  }

  noteCall(call: AppCall, node: ClusterNode): void {
    if (this.later.length >= maxTracedCalls) this.isTraceTruncated = true;
    else if (this.phase !== "pending") this.later.push(call.trace);
    if (node === this.leader) call.cut = this.cutsNewCalls;
  }

  /** Gates a request: returns a promise to delay it, or throws to reject it. */
  admit(call: AppCall): Promise<unknown> | undefined {
    if (this.phase !== "pending") return this.onRequest?.(call) ?? this.#delay;
    // A quick app must not end the hold before the fault has begun.
    if (this.heldHash === undefined || !resolvesHold(call.trace.method)) return undefined;
    return this.#begun.promise.then(() => (call.cut ? undefined : this.admit(call)));
  }

  /** Applies the fault to a call that needs no macaroon, such as GetState. Such a call has no points. */
  hookStateCall({ method }: Call, node: ClusterNode): CallHook | undefined {
    if (node !== this.leader || this.phase !== "active") return undefined;
    return {
      stateHub: this.shownStates,
      request: () => {
        const call = { path: method.path, trace: { method: method.name } };
        const gate = this.cutsNewCalls ? this.serving : this.onRequest?.(call);
        return gate?.then(() => "pass") ?? "pass";
      },
      response: () => "pass",
      status: () => "pass",
    };
  }

  /** Declares that lnd serves the app again. Resolves when the customers who waited for that have paid. */
  async resumeService(): Promise<void> {
    this.phase = "over";
    this.cutsNewCalls = undefined;
    this.#served.resolve();
    await this.#delay;
  }

  /**
   * Delays the app's requests until `work` has ended, so that even a fast app misses its change.
   * If it resolves with false, there was none.
   */
  delayAppUntil(change: MissedChange, work: Promise<unknown>, realClock: Clock): void {
    const done = this.serving.then(async () => {
      if ((await withTimeout(realClock, maxDelayMs, work)) !== false) this.missed.add(change);
    });
    const delay = Promise.allSettled([this.#delay, done]).then(() => {
      if (this.#delay === delay) this.#delay = undefined;
    });
    this.#delay = delay;
  }
}

/** Waits until the responses that were already sent have left this process. */
export async function flushResponses(): Promise<void> {
  for (let turn = 0; turn < flushTurns; turn++) await nextTurn();
}

import { abortable, type Clock, ignoreTimeout, nextTurn, withTimeout } from "@leaderlab/clock";
import { type ClusterNode, FaultError } from "@leaderlab/lnd-cluster";
import { controlProcess } from "../nodes/control-node.ts";
import type { LabLifecycle } from "../nodes/lab-lifecycle.ts";
import type { Failure } from "./point-names.ts";
import type { TracedCall } from "./traced-call.ts";

/** A response needs one turn of the event loop for each relay on its way out of this process. */
const flushTurns = 16;
/** How long a payment to the leader may delay its failure. The payment may be waiting for the app. */
const paymentTimeoutMs = 1000;
const maxTracedCalls = 1000;

/** A failure that waits for its point. */
export interface ArmedFailure extends Failure {
  /** The least real time for which no node serves. */
  readonly outageMs: number;
}

/** Fails the leader, and brings it back as a standby. It records what the app saw meanwhile. */
export class Failover {
  readonly failure: ArmedFailure;
  readonly leader: ClusterNode;
  /** The calls that were open when the leader failed. */
  interrupted: readonly TracedCall[] = [];
  /** The calls that the app has made since. */
  readonly later: TracedCall[] = [];
  /** While it is `failing`, the leader neither receives the app's messages nor sends any. */
  phase: "pending" | "failing" | "down" | "over" = "pending";
  /** Whether the counterparty has paid the successor while the app's requests were still waiting. */
  wasPaidFirst = false;
  /** The payment that is kept in flight, until a successor has reported it to the app. */
  unreportedHash: string | undefined;
  readonly #outageEnded = new AbortController();

  constructor(failure: ArmedFailure, leader: ClusterNode) {
    this.failure = failure;
    this.leader = leader;
  }

  noteCall(call: TracedCall): void {
    if (this.phase !== "pending" && this.later.length < maxTracedCalls) this.later.push(call);
  }

  /** Lets a successor start, however long the outage was meant to last. */
  endOutage(): void {
    this.#outageEnded.abort();
  }

  /** Whether a node has answered the app since the failure. */
  get hasReconnected(): boolean {
    return this.later.some(
      ({ lastState, end }) => lastState !== undefined || end?.code !== "CANCELLED",
    );
  }

  /** Whether the app has reopened every subscription that the failure ended. */
  get hasResubscribed(): boolean {
    return this.interrupted.every(
      ({ method, isSubscription }) =>
        !isSubscription ||
        this.later.some((call) => call.method === method && call.end === undefined),
    );
  }

  /**
   * Cuts the app off from the leader at once, and resolves when a successor serves. `payments` are
   * the counterparty's, which are allowed to finish first, so that they never fail by chance.
   */
  async run(
    lifecycle: LabLifecycle,
    realClock: Clock,
    open: { calls: Iterable<TracedCall>; payments: Iterable<Promise<unknown>> },
  ): Promise<void> {
    this.phase = "failing";
    this.interrupted = [...open.calls];
    const { cluster, waits } = lifecycle;
    try {
      await withTimeout(realClock, paymentTimeoutMs, Promise.allSettled(open.payments), {
        signal: cluster.peers.signal,
      }).catch(ignoreTimeout);
      await flushResponses();
      await this.#causeOutage(lifecycle, realClock);
      await waits.forLeader();
    } finally {
      this.phase = "over";
    }
  }

  async #causeOutage(lifecycle: LabLifecycle, realClock: Clock): Promise<void> {
    const { cluster } = lifecycle;
    const { leader, failure } = this;
    // Whichever node is elected next waits here, so the outage lasts as long after a stop as after a kill.
    const held = cluster.nodes.filter(({ overrides }) => overrides.holdIn === null);
    for (const node of held) node.override({ holdIn: "WAITING_TO_START" });
    try {
      const leavesLease = leader.isElected && failure.by === "kill";
      await controlProcess(lifecycle, leader, failure.by);
      this.phase = "down";
      const restart = async () => {
        if (leavesLease) await revokeLease(lifecycle, leader);
        await controlProcess(lifecycle, leader, "start");
      };
      const outage = realClock.sleep(failure.outageMs, this.#outageEnded.signal).catch(() => {});
      await Promise.all([restart(), abortable(outage, cluster.peers.signal)]);
    } finally {
      for (const node of held) node.override({ holdIn: null });
    }
  }
}

/** Waits until the responses that were already sent have left this process. */
export async function flushResponses(): Promise<void> {
  for (let turn = 0; turn < flushTurns; turn++) await nextTurn();
}

/** Skips the wait for a dead leader's lease. In an external etcd, the lease expires as usual. */
async function revokeLease({ cluster, waits }: LabLifecycle, { name }: ClusterNode): Promise<void> {
  const revoked = cluster.administer({ action: "revokeLease", node: name }).catch((error) => {
    if (!(error instanceof FaultError)) throw error;
  });
  await waits.finish(`revoke the lease of ${name}`, revoked);
}

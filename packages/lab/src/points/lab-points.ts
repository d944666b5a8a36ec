import { type Clock, withTimeout } from "@leaderlab/clock";
import type { StuckPayment } from "@leaderlab/ledger";
import { type ClusterNode, findLeader } from "@leaderlab/lnd-cluster";
import {
  type CallHook,
  type Counterparty,
  clusterName,
  getRequiredPermissions,
} from "@leaderlab/lnd-sim";
import type { Call } from "@leaderlab/rpc";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import { takesCalls } from "../nodes/takes-calls.ts";
import { type ArmedFailure, Failover, flushResponses } from "./failover.ts";
import { createPointHook } from "./point-hook.ts";
import { PointRecording } from "./point-recording.ts";
import type { PointsStatus } from "./points-status.ts";
import { isSubscription, type TracedCall } from "./traced-call.ts";

/** How long a payment stays in flight after a failover, unless the app asks about it sooner. */
const maxInFlightMs = 3000;
/** How long the app's requests wait for the customer's payment, which may itself need the app. */
const maxDelayMs = 5000;
const onChainSend = /^(SendCoins|SendMany|SendOutputs|OpenChannelSync|BatchOpenChannel)$/;

/** Follows an app from point to point, and fails the leader at the one that is armed. */
export class LabPoints {
  /** The failover of the current recording, once its point has been reached. */
  failover: Failover | undefined;
  /** Settles when that failover is over, and its payment has been let through. */
  recovery: Promise<void> = Promise.resolve();
  /** How many of the app's calls have sent coins on chain. */
  onChainSendCount = 0;
  /** While it is set, `pay` waits for a leader by default. */
  isSweeping = false;
  readonly #nodes: LabNodes;
  readonly #realClock: Clock;
  readonly #openCalls = new Set<TracedCall>();
  readonly #payments = new Set<Promise<unknown>>();
  #recording = new PointRecording();
  #armed: ArmedFailure | undefined;
  /** Settles when the latest failover has a successor. */
  #serving: Promise<void> = Promise.resolve();
  /** What the app's requests to that successor wait for. */
  #delay: Promise<void> | undefined;

  /** `realClock` is never paused. */
  constructor(nodes: LabNodes, realClock: Clock) {
    this.#nodes = nodes;
    this.#realClock = realClock;
    for (const node of nodes.cluster.nodes) node.createCallHook = (call) => this.#hook(node, call);
    const stuck = nodes.deps.lightning.failures?.stuck;
    if (stuck) stuck.shouldStick = (payment) => this.#passInFlight(payment);
  }

  get status(): PointsStatus {
    return {
      passed: [...this.#recording.points],
      armed: this.#armed?.point ?? null,
      failedAt: this.failover?.failure.point ?? null,
    };
  }

  /** The methods of the subscriptions that the app has open. */
  get subscriptions(): readonly string[] {
    return [...this.#openCalls].flatMap(({ method, isSubscription }) =>
      isSubscription ? method : [],
    );
  }

  get isFailingOver(): boolean {
    return this.failover !== undefined && this.failover.phase !== "over";
  }

  /** Finishes the last failover, starts a new recording, and arms a failure if one is given. */
  async reset(failure?: ArmedFailure): Promise<void> {
    this.disarm();
    this.failover?.endOutage();
    await this.recovery.catch(() => {});
    const activity = this.#nodes.deps.lightning.activity?.get(this.#identity);
    this.#recording = new PointRecording(activity);
    for (const call of this.#openCalls) delete call.lastState;
    this.failover = undefined;
    this.recovery = Promise.resolve();
    this.#armed = failure;
  }

  disarm(): void {
    this.#armed = undefined;
  }

  /** Makes the counterparty's `pay` pass the point `unpaid`, and outwait a failover at any point. */
  wrapPay(pay: Counterparty["pay"]): Counterparty["pay"] {
    return (invoice, options) => {
      const send = (wait: boolean) => {
        const payment = pay(invoice, wait ? { wait, ...options } : options);
        const forget = () => this.#payments.delete(payment);
        this.#payments.add(payment);
        payment.then(forget, forget);
        return payment;
      };
      const failover = this.#isOwnInvoice(invoice) && this.#pass("unpaid", invoice);
      if (failover) this.#track(this.#runAfterFlush(failover));
      if (!this.isFailingOver) return send(this.isSweeping);
      const payment = this.#serving.then(() => send(true));
      this.#delayAppUntil(payment);
      return payment;
    };
  }

  get #identity(): string {
    return this.#nodes.getPubkey(clusterName) ?? "";
  }

  /** `text` may be a URI, or in upper case. */
  #isOwnInvoice(text: unknown): boolean {
    const invoices =
      this.#nodes.deps.lightning.activity?.get(this.#identity)?.invoices.list() ?? [];
    const lowerCase = String(text).toLowerCase();
    return invoices.some(({ request }) => request !== "" && lowerCase.includes(request));
  }

  /** Delays the app's requests until this payment has ended, so that even a fast app misses it. */
  #delayAppUntil(payment: Promise<unknown>): void {
    const { failover } = this;
    const paid = this.#serving.then(async () => {
      await withTimeout(this.#realClock, maxDelayMs, payment);
      if (failover) failover.wasPaidFirst = true;
    });
    const delay = Promise.allSettled([this.#delay, paid]).then(() => {
      if (this.#delay === delay) this.#delay = undefined;
    });
    this.#delay = delay;
  }

  /** Returns whether a payment has to stay in flight, because the leader now fails. */
  #passInFlight(payment: StuckPayment): boolean {
    const failover = payment.from === this.#identity && this.#pass("in-flight", payment.hash);
    if (!failover) return false;
    const { deps, lifecycle } = this.#nodes;
    failover.unreportedHash = payment.hash;
    const hasAsked = () =>
      failover.unreportedHash === undefined ||
      failover.later.some(({ end }) => end?.message === "payment is in transition");
    const recovery = this.#runAfterFlush(failover)
      .then(() => lifecycle.waits.poll(hasAsked, { timeoutMs: maxInFlightMs, holdsClock: true }))
      .then(flushResponses)
      .finally(() => deps.lightning.failures?.stuck.release(payment, "delivered"));
    this.#track(recovery);
    return true;
  }

  /** Records a point. If it is the armed one, returns a failover for the caller to run. */
  #pass(name: string, subject?: string): Failover | undefined {
    const leader = findLeader(this.#nodes.cluster);
    if (leader === undefined || !takesCalls(leader) || this.isFailingOver) return undefined;
    const point = this.#recording.add(name, subject);
    if (this.#armed === undefined || point !== this.#armed.point) return undefined;
    this.failover = new Failover(this.#armed, leader);
    this.disarm();
    return this.failover;
  }

  #run(failover: Failover): Promise<void> {
    const open = { calls: this.#openCalls, payments: this.#payments };
    this.#serving = failover.run(this.#nodes.lifecycle, this.#realClock, open);
    return this.#serving;
  }

  /** Like `#run`, for a point that loses no message: what the node is about to send still arrives. */
  #runAfterFlush(failover: Failover): Promise<void> {
    this.#serving = flushResponses().then(() => this.#run(failover));
    return this.#serving;
  }

  #track(recovery: Promise<void>): void {
    const { cluster, lifecycle } = this.#nodes;
    this.recovery = recovery;
    recovery.catch(({ message }: Error) => {
      if (!cluster.peers.signal.aborted) lifecycle.warn(`the failover did not finish: ${message}`);
    });
  }

  #hook(node: ClusterNode, call: Call): CallHook | undefined {
    const { name: method, path } = call.method;
    // Probes and proxies call the methods that need no macaroon.
    if (getRequiredPermissions(path) === undefined) return undefined;
    const traced = { method, isSubscription: isSubscription(method) };
    this.#openCalls.add(traced);
    this.failover?.noteCall(traced);
    return createPointHook(call, traced, {
      pass: (name, subject) => {
        const failover = node === findLeader(this.#nodes.cluster) && this.#pass(name, subject);
        if (failover) this.#track(this.#run(failover));
      },
      isStale: (news) => this.#recording.isFull || this.#recording.isStale(news),
      getFailure: () => {
        const { leader, phase, failure } = this.failover ?? {};
        return leader === node && phase === "failing" ? failure?.by : undefined;
      },
      getDelay: () => (this.failover?.phase === "pending" ? undefined : this.#delay),
      onResponse: () => {
        if (onChainSend.test(method)) this.onChainSendCount += 1;
      },
      onSent: (news) => {
        const { failover } = this;
        if (failover === undefined || failover.phase === "pending") return;
        if (news.some(({ subject }) => subject === failover.unreportedHash))
          failover.unreportedHash = undefined;
      },
      onEnd: () => this.#openCalls.delete(traced),
    });
  }
}

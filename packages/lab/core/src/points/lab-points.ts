import type { Clock } from "@leaderlab/clock";
import { type ClusterNode, findLeader } from "@leaderlab/cluster-core";
import type { KeptPayment, StuckPayment } from "@leaderlab/ledger";
import { type CallHook, getRequiredPermissions, lndErrors } from "@leaderlab/lnd-node";
import { type Counterparty, clusterName, parseInvoice } from "@leaderlab/lnd-sim";
import type { Call } from "@leaderlab/rpc";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import { takesCalls } from "../nodes/takes-calls.ts";
import { AppCall } from "./app-call.ts";
import { CallInterceptors } from "./call-interceptors.ts";
import { DepositPoints } from "./deposit-points.ts";
import { waitForPayments } from "./faults/fault-context.ts";
import { type ArmedFault, nameFault } from "./faults/fault-kind.ts";
import { flushResponses, Injection } from "./injection.ts";
import { OnChainSends } from "./on-chain-sends.ts";
import { parsePoint, sendsPayment } from "./point-names.ts";
import { PointRecording } from "./point-recording.ts";
import type { PointsStatus } from "./points-status.ts";
import { isSubscription, type TracedCall } from "./traced-call.ts";

/** How long a payment stays in flight after a fault, unless the app asks about it sooner. */
const maxInFlightMs = 3000;
/** How long an invoice stays released after a fault, unless the app looks at it or subscribes sooner. */
const maxReleasedMs = 1000;

/** Follows an app from point to point, and injects a fault at the one that is armed. */
export class LabPoints {
  /** The fault of the current recording, once its point has been reached. */
  injection: Injection<ArmedFault> | undefined;
  /** Settles when that fault is over, and its payment has been let through. */
  recovery: Promise<void> = Promise.resolve();
  /** While it is set, `pay` waits for a leader by default. */
  isSweeping = false;
  readonly interceptors = new CallInterceptors();
  readonly #nodes: LabNodes;
  readonly #realClock: Clock;
  readonly #openCalls = new Map<AppCall, ClusterNode>();
  readonly #payments = new Set<Promise<unknown>>();
  readonly #onChainSends = new OnChainSends();
  #recording = new PointRecording();
  #armed: ArmedFault | undefined;

  /** `realClock` is never paused. */
  constructor(nodes: LabNodes, realClock: Clock) {
    this.#nodes = nodes;
    this.#realClock = realClock;
    for (const node of nodes.cluster.nodes) node.createCallHook = (call) => this.#hook(node, call);
    nodes.deps.lightning.failures.stuck.shouldStick = (payment) => this.#passInFlight(payment);
    nodes.deps.lightning.collections.shouldKeep = (payment) => this.#passReleased(payment);
    nodes.deps.lightning.collections.onHeld = (payment) => this.#passHeld(payment);
  }

  /** How many times the app has sent coins on chain. */
  get onChainSendCount(): number {
    return this.#onChainSends.count;
  }

  get status(): PointsStatus {
    return {
      passed: [...this.#recording.points],
      armed: this.#armed?.point ?? null,
      failedAt: this.injection?.fault.point ?? null,
    };
  }

  /** The methods of the subscriptions that the app has open. */
  get subscriptions(): readonly string[] {
    return [...this.#openCalls.keys()].flatMap(({ trace, cut }) =>
      isSubscription(trace) && !cut ? trace.method : [],
    );
  }

  /** Whether a fault has begun, and lnd does not serve the app again yet. */
  get isInjecting(): boolean {
    return this.injection !== undefined && this.injection.phase !== "over";
  }

  /** Finishes the last fault, starts a new recording, and arms a fault if one is given. */
  async reset(fault?: ArmedFault): Promise<void> {
    await this.end();
    this.#recording = new PointRecording(this.#activity, this.#recording);
    for (const { trace } of this.#openCalls.keys()) trace.lastState = undefined;
    this.injection = undefined;
    this.recovery = Promise.resolve();
    this.#armed = fault;
  }

  /** Disarms the point, and finishes the last fault. */
  async end(): Promise<void> {
    this.disarm();
    this.injection?.endEarly();
    await this.recovery.catch(() => {});
  }

  /** Disarms the point, and lets the last fault's successor connect to its peers for the next run. */
  disarm(): void {
    this.#armed = undefined;
    this.injection?.dialHold?.release();
  }

  /** Returns a counterparty whose calls pass their points, and outwait the faults there. */
  wrap(counterparty: Counterparty): Counterparty {
    const { fund, mine } = new DepositPoints(counterparty, {
      realClock: this.#realClock,
      isArmed: () =>
        this.#armed !== undefined && parsePoint(this.#armed.point).kind === "unconfirmed",
      pass: (txid) => this.#passUnconfirmed(txid),
    });
    return { ...counterparty, pay: this.#wrapPay(counterparty.pay), fund, mine };
  }

  /** Makes `pay` pass the point `unpaid`, and outwait a fault at any point. */
  #wrapPay(pay: Counterparty["pay"]): Counterparty["pay"] {
    const send = this.#passUnpaid(pay);
    return async (invoice, options) => {
      const payment = await send(invoice, options);
      if (payment.status !== "released" || options?.collect === false) return payment;
      // A fault at the point `released` has kept the payment, and lets it go when it is over.
      const { collections } = this.#nodes.deps.lightning;
      const key = { to: this.#identity, hash: payment.paymentHash };
      if (!collections.getKept(key)) return payment;
      await this.recovery.catch(() => {});
      return collections.getKept(key) ? payment : { ...payment, status: "settled" };
    };
  }

  #passUnpaid(pay: Counterparty["pay"]): Counterparty["pay"] {
    return (invoice, options) => {
      const send = (wait: boolean) => {
        this.injection?.dialHold?.release();
        const payment = pay(invoice, wait ? { wait, ...options } : options);
        const forget = () => this.#payments.delete(payment);
        this.#payments.add(payment);
        payment.then(forget, forget);
        return payment;
      };
      const started = this.#isOwnInvoice(invoice) && this.#pass("unpaid", invoice);
      if (started) this.#track(this.#runAfterFlush(started));
      const { injection } = this;
      const sparesCalls = injection?.fault.kind.sparesCalls;
      if (!injection || !this.isInjecting || (sparesCalls && !started))
        return send(this.isSweeping);
      const payment = injection.serving.then(() => send(true));
      if (!sparesCalls) injection.delayAppUntil("payment", payment, this.#realClock);
      return payment;
    };
  }

  get #identity(): string {
    return this.#nodes.getPubkey(clusterName) ?? "";
  }

  get #activity() {
    return this.#nodes.deps.lightning.activity?.get(this.#identity);
  }

  /** `text` may be a URI, or in upper case. */
  #isOwnInvoice(text: unknown): boolean {
    const network = this.#nodes.cluster.nodes[0]?.network ?? "regtest";
    try {
      return parseInvoice(text, network).payeeKey === this.#identity;
    } catch {
      // `pay` reports an invalid invoice.
      return false;
    }
  }

  /** Returns whether a payment has to stay in flight, because the fault now begins. */
  #passInFlight(payment: StuckPayment): boolean {
    const injection = payment.from === this.#identity && this.#pass("in-flight", payment.hash);
    if (!injection) return false;
    const { deps, lifecycle } = this.#nodes;
    if (!injection.fault.kind.sparesCalls) injection.unreportedHash = payment.hash;
    // With `no_inflight_updates`, a call reports nothing until the payment is final.
    const isTracking = ({ method, end }: TracedCall) => method === "TrackPaymentV2" && !end;
    const hasAsked = () =>
      injection.unreportedHash === undefined ||
      (!injection.fault.kind.outlastsTracking && injection.later.some(isTracking)) ||
      injection.later.some(({ end }) => end?.message.endsWith(lndErrors.paymentInFlight.text()));
    const recovery = this.#runAfterFlush(injection)
      .then(() => lifecycle.waits.poll(hasAsked, { timeoutMs: maxInFlightMs, holdsClock: true }))
      .then(flushResponses)
      .finally(() => deps.lightning.failures.stuck.release(payment, "delivered"));
    this.#track(recovery);
    return true;
  }

  #passUnconfirmed(txid: string): Injection<ArmedFault> | undefined {
    if (!this.#activity?.listDeposits?.().some((deposit) => deposit.txid === txid)) return;
    const injection = this.#pass("unconfirmed", txid);
    if (injection) this.#track(this.#runAfterFlush(injection));
    return injection;
  }

  #passHeld({ to, hash }: KeptPayment): void {
    const injection = to === this.#identity && this.#pass("held", hash);
    if (!injection) return;
    injection.heldHash = hash;
    const [{ lifecycle }, realClock, payments] = [this.#nodes, this.#realClock, this.#payments];
    // The counterparty's `pay` has to learn that its payment is held. It ends by itself if the lab stops.
    const paid = waitForPayments({ lifecycle, realClock, payments }).catch(() => {});
    this.#track(paid.then(() => this.#runAfterFlush(injection)));
  }

  /** Passes the point `released`. If that is armed, starts the fault and returns true to keep the payment. */
  #passReleased(payment: KeptPayment): boolean {
    const injection = payment.to === this.#identity && this.#pass("released", payment.hash);
    if (!injection) return false;
    const { deps, lifecycle } = this.#nodes;
    const { collections } = deps.lightning;
    if (!injection.fault.kind.sparesCalls) injection.unreportedHash = payment.hash;
    const hasLooked = () =>
      injection.unreportedHash === undefined ||
      injection.later.some(({ method, end }) => method === "SubscribeInvoices" && !end);
    const collect = async () => {
      collections.decide(payment, "all");
      const isFinal = () => collections.getKept(payment) === undefined;
      await lifecycle.waits.poll(isFinal, { timeoutMs: maxInFlightMs, keepsPace: true });
    };
    const recovery = this.#runAfterFlush(injection)
      .then(() => lifecycle.waits.poll(hasLooked, { timeoutMs: maxReleasedMs, holdsClock: true }))
      .then(flushResponses)
      .finally(collect);
    this.#track(recovery);
    return true;
  }

  /** Records a point. If it is the armed one, returns a fault for the caller to run. */
  #pass(name: string, subject?: string, node?: ClusterNode): Injection<ArmedFault> | undefined {
    const leader = findLeader(this.#nodes.cluster);
    if (!leader || (node ?? leader) !== leader || !takesCalls(leader) || this.isInjecting) return;
    const [point, armed] = [this.#recording.add(name, subject), this.#armed];
    if (armed === undefined || point !== armed.point) return;
    this.injection = new Injection(armed, leader, this.#nodes.cluster.nodes.length > 1);
    this.disarm();
    return this.injection;
  }

  /** Injects a fault, and resolves when it is over. It cuts off the app's calls before it returns. */
  async #run(injection: Injection<ArmedFault>, trigger?: AppCall): Promise<void> {
    const calls = [...this.#openCalls].flatMap(([call, node]) =>
      node === injection.leader ? call : [],
    );
    const [{ lifecycle }, realClock, payments] = [this.#nodes, this.#realClock, this.#payments];
    injection.begin(calls);
    const description = `the fault "${nameFault(injection.fault)}" begins`;
    lifecycle.cluster.timeline.append({ kind: "labAction", category: "fault", description });
    try {
      const deps = { lifecycle, realClock, payments, identity: this.#identity };
      const [{ real }, { network }] = [this.#nodes.deps, this.#nodes];
      await injection.fault.kind.run({ ...deps, real, network, injection, calls, trigger });
    } finally {
      void injection.resumeService();
    }
  }

  /** Like `#run`, for a point that loses no message: what the node is about to send still arrives. */
  #runAfterFlush(injection: Injection<ArmedFault>): Promise<void> {
    return flushResponses().then(() => this.#run(injection));
  }

  #track(recovery: Promise<void>): void {
    const { lifecycle } = this.#nodes;
    this.recovery = recovery;
    this.injection?.fault.onStart?.(recovery);
    recovery.catch(({ message }: Error) => {
      // A sweep rejects with the error itself.
      if (lifecycle.isStopping || this.injection?.signal.aborted || this.isSweeping) return;
      lifecycle.warn(`the fault at the point did not finish: ${message}`);
    });
  }

  #hook(node: ClusterNode, call: Call): CallHook | undefined {
    // Probes and proxies call the methods that need no macaroon.
    if (getRequiredPermissions(call.method.path) === undefined)
      return this.injection?.hookStateCall(call, node);
    const appCall: AppCall = new AppCall(call, {
      pass: (name, subject) => {
        const injection = this.#pass(name, subject, node);
        if (injection) this.#track(this.#run(injection, appCall));
      },
      isArmed: (name) => name === this.#armed?.point,
      isStale: (update) => this.#recording.isFull || this.#recording.isStale(update),
      admit: (request) => this.interceptors.run(request, this.injection?.admit(appCall)),
      onResponse: (request, response) =>
        this.#onChainSends.note(call.method.name, request, response),
      onSent: (updates) => {
        const { injection } = this;
        this.#recording.noteSent(updates);
        if (injection === undefined) return;
        injection.hasSeenHeld ||= updates.some(
          ({ hash, state }) => hash === injection.heldHash && state === "ACCEPTED",
        );
        if (injection.phase === "pending") return;
        if (updates.some(({ hash }) => hash === injection.unreportedHash))
          injection.unreportedHash = undefined;
        if (injection.dialHold?.isReleased === false && sendsPayment(call.method.name))
          injection.hasPaidTooEarly ||= updates.some(({ state }) => state === "FAILED");
      },
      onEnd: () => this.#openCalls.delete(appCall),
    });
    this.#openCalls.set(appCall, node);
    this.injection?.noteCall(appCall, node);
    return appCall;
  }
}

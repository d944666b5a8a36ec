import type { Clock } from "@leaderlab/clock";
import type { KeptPayment } from "@leaderlab/ledger";

/** Identifies an incoming payment by its payee and its hash. */
export type IncomingKey = Pick<KeptPayment, "to" | "hash">;

/** The outcome of a kept payment: the payee collects all, part or none of it. */
export type Collected = NonNullable<KeptPayment["outcome"]>;

/** The key of `ReleasedHtlcs.kept` in the ledger. */
const formatKey = ({ to, hash }: IncomingKey) => `${to} ${hash}`;

/** The part of a running node that finalizes its released invoices. */
export interface Collector {
  /** False if the node's release has no released stage. */
  readonly finalizes: boolean;
  /** Rechecks an invoice's HTLCs, and finalizes those that have been resolved. */
  review(hash: string): void;
  /** See `Collections.finish`. */
  finish(hash: string): Promise<boolean>;
}

/** The stage in which a reply has shown an invoice to the app. */
export type SeenStage = "released" | "final";

/** Decides when the nodes of a network collect the payments whose preimage they have released. */
export class Collections {
  /** Decides whether a payment is kept for a while, as its payee releases the preimage. */
  shouldKeep: ((payment: IncomingKey) => boolean) | undefined;
  /** Called when a hold invoice has accepted a payment, which its payee may release later. */
  onHeld: ((payment: IncomingKey) => void) | undefined;
  /** While it is set, an invoice is finalized without waiting for an app to see it released. */
  skipsStage = false;
  readonly #kept: Map<string, KeptPayment>;
  readonly #collectors = new Map<Collector, string>();
  /** The invoices that have uncollected HTLCs. This outlives the payee's process. */
  readonly #released = new Set<string>();
  /** The calls that have asked to keep each payment. A signal aborts when its call has ended. */
  readonly #claims = new Map<string, Set<AbortSignal>>();
  readonly #watchers = new Map<(stage: SeenStage) => void, string>();
  #clock: Clock | undefined;
  #lncliMs = Number.NEGATIVE_INFINITY;

  /** `kept` is the ledger's table if there is one, so that a stored lab keeps its payments. */
  constructor(kept = new Map<string, KeptPayment>()) {
    this.#kept = kept;
    for (const payment of [...kept.values()]) if (payment.isTemporary) this.decide(payment, "all");
  }

  /** The clock of the apps that call the nodes. Without one, a node finalizes an invoice as soon as it can. */
  get clock(): Clock | undefined {
    return this.#clock;
  }

  /** Makes the released stage last long enough for an app to observe it. `clock` must never be paused. */
  start(clock: Clock): void {
    this.#clock ??= clock;
  }

  /** How long ago lncli last called one of the nodes. */
  get msSinceLncli(): number {
    return (this.#clock?.now() ?? 0) - this.#lncliMs;
  }

  noteLncli(): void {
    this.#lncliMs = this.#clock?.now() ?? 0;
  }

  /** Registers a process of the node `identity` until the signal aborts. */
  join(identity: string, collector: Collector, signal: AbortSignal): void {
    if (signal.aborted) return;
    this.#collectors.set(collector, identity);
    signal.addEventListener("abort", () => this.#collectors.delete(collector), { once: true });
  }

  /** Whether the payee is running, and its release has the released stage. */
  canKeep(key: IncomingKey): boolean {
    const collectors = this.#find(key);
    return collectors.length > 0 && collectors.every(({ finalizes }) => finalizes);
  }

  /** The kept payments whose invoices are not final yet. */
  listKept(): readonly KeptPayment[] {
    return [...this.#kept.values()];
  }

  getKept(key: IncomingKey): KeptPayment | undefined {
    return this.#kept.get(formatKey(key));
  }

  /** Keeps a payment uncollected until `decide`. Call it before its preimage is released. */
  keep(payment: KeptPayment): void {
    this.#kept.set(formatKey(payment), payment);
  }

  /** Keeps a payment on behalf of the call that `signal` belongs to. Several calls may race for it. */
  claim(key: IncomingKey, signal: AbortSignal): void {
    if (!this.getKept(key)) this.keep(key);
    const claims = this.#claims.get(formatKey(key)) ?? new Set();
    this.#claims.set(formatKey(key), claims.add(signal));
  }

  /** Called when a call's payment has failed. Forgets the payment unless another call has a claim. */
  withdraw(key: IncomingKey, signal: AbortSignal): void {
    const claims = this.#claims.get(formatKey(key));
    if (claims?.delete(signal) && claims.size === 0) this.forgetAbandoned(key);
  }

  /** Whether a `pay` call for a kept payment is running, and its preimage is not released yet. */
  isStarting(key: IncomingKey): boolean {
    const claims = this.#claims.get(formatKey(key)) ?? [];
    return !this.#released.has(formatKey(key)) && [...claims].some(({ aborted }) => !aborted);
  }

  /** Forgets a payment unless it is starting or released. */
  forgetAbandoned(key: IncomingKey): void {
    if (!this.isStarting(key) && !this.#released.has(formatKey(key))) this.forget(key);
  }

  /** Records whether an invoice has uncollected HTLCs. */
  setReleased(key: IncomingKey, isReleased: boolean): void {
    if (isReleased) this.#released.add(formatKey(key));
    else this.#released.delete(formatKey(key));
  }

  /** Calls `listener` for each reply that shows the app an invoice as released or final, until disposed. */
  watch(hash: string, listener: (stage: SeenStage) => void): Disposable {
    this.#watchers.set(listener, hash);
    return { [Symbol.dispose]: () => void this.#watchers.delete(listener) };
  }

  /** Called when a reply shows an invoice to the app. */
  noteSeen(hash: string, stage: SeenStage): void {
    for (const [listener, watched] of this.#watchers) if (watched === hash) listener(stage);
  }

  /** Sets the outcome of a kept payment, unless it already has one. */
  decide(key: IncomingKey, outcome: Collected): void {
    const payment = this.getKept(key);
    if (payment === undefined || payment.outcome !== undefined) return;
    this.keep({ ...payment, outcome });
    for (const collector of this.#find(key)) collector.review(key.hash);
  }

  /** Called when an invoice is released. Keeps its payment if `shouldKeep` asks for that. */
  onRelease(key: IncomingKey): void {
    if (!this.getKept(key) && this.shouldKeep?.(key)) this.keep({ ...key, isTemporary: true });
  }

  /** Called when an invoice is final. */
  forget(key: IncomingKey): void {
    this.#claims.delete(formatKey(key));
    if (this.getKept(key)) this.#kept.delete(formatKey(key));
  }

  /**
   * Ends an invoice's released stage as early as the app's polling allows. Resolves with false if
   * the invoice stays released: its payment is kept, its channel is down, or its node has stopped.
   */
  async finish(key: IncomingKey): Promise<boolean> {
    const results = await Promise.all(this.#find(key).map((each) => each.finish(key.hash)));
    return !results.includes(false) && !this.getKept(key) && !this.#released.has(formatKey(key));
  }

  #find({ to }: IncomingKey): readonly Collector[] {
    return [...this.#collectors].flatMap(([collector, identity]) =>
      identity === to ? collector : [],
    );
  }
}

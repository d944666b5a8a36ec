/** Makes simultaneous requests overlap, by holding the calls of each at lnd until the others have arrived. */
import { createHash } from "node:crypto";
import { type InterceptedCall, interceptCalls } from "@leaderlab/lab-core";
import type { Context } from "./context.ts";
import { awaitEnd } from "./real-time.ts";

/** How long a call is held for a request that has yet to arrive. */
export const maxHoldMs = 3000;
/** How long each call is held once the requests have met, so that they stay in step. */
const maxStepMs = 250;

/** One of the operations in a race. */
export interface Racer {
  start(): Promise<unknown>;
  /** Recognizes the calls that the app makes for it. */
  readonly owns?: (call: InterceptedCall) => boolean;
  /** Whether it starts only once the others are held, because lnd gets no call of it to hold. */
  readonly isLate?: boolean;
}

/** Where the requests are held until they have met: at their first call, or at the first that changes something. */
export type MeetingPoint = "first call" | "first write";

interface Entry extends Racer {
  state: "waiting" | "running" | "ended";
  /** Whether it has ended while another was held, or by a refusal, which only another can have caused. */
  hasMet: boolean;
}

interface HeldCall {
  readonly owners: readonly Entry[];
  /** Apps look up their invoices in the background, so such a call does not show that a request has arrived. */
  readonly isLookup: boolean;
  isAborted(): boolean;
  release(): void;
}

/** Runs a race, and resolves when all of its operations have ended. */
export async function runRace(context: Context, racers: readonly Racer[], point: MeetingPoint) {
  const race = new Race(racers, point);
  using _ = interceptCalls(context.lab, (call) => race.hold(call));
  const results = await race.run();
  return { results, hasOverlapped: race.hasOverlapped };
}

/** Recognizes a call whose request has one of these invoices, hashes or addresses, or the preimage of a hash. */
export function mentions(...subjects: readonly string[]) {
  const has = (value: unknown): boolean => {
    if (typeof value === "string") return subjects.includes(value.toLowerCase());
    if (!(value instanceof Uint8Array))
      return value instanceof Object && Object.entries(value).flat().some(has);
    return (
      has(Buffer.from(value).toString("hex")) ||
      has(createHash("sha256").update(value).digest("hex"))
    );
  };
  return ({ request }: InterceptedCall) => has(request);
}

class Race {
  hasOverlapped = false;
  readonly #entries: readonly Entry[];
  readonly #point: MeetingPoint;
  readonly #held = new Set<HeldCall>();
  readonly #lateStart = Promise.withResolvers<void>();
  #isOver = false;

  constructor(racers: readonly Racer[], point: MeetingPoint) {
    this.#entries = racers.map((racer) => ({ ...racer, state: "waiting", hasMet: false }));
    this.#point = point;
  }

  async run(): Promise<PromiseSettledResult<unknown>[]> {
    const results = this.#entries.map(async (entry) => {
      if (entry.isLate) await this.#lateStart.promise;
      entry.state = "running";
      const [result] = await Promise.allSettled([entry.start()]);
      entry.state = "ended";
      entry.hasMet = result.status === "rejected" || this.#listHeld().length > 0;
      this.#review();
      return result;
    });
    this.#review();
    return Promise.all(results);
  }

  hold(call: InterceptedCall): Promise<void> | undefined {
    const owners = this.#entries.filter(({ state, owns }) => state !== "ended" && owns?.(call));
    const isEarly = this.#point === "first write" && !this.hasOverlapped && !call.isWrite;
    if (this.#isOver || owners.length === 0 || isEarly) return undefined;
    const { promise, resolve } = Promise.withResolvers<void>();
    const isLookup = /^(Lookup|SubscribeSingle)Invoice/.test(call.method);
    const held = { owners, isLookup, isAborted: call.isAborted, release: resolve };
    const isBrief = this.hasOverlapped || isLookup;
    this.#held.add(held);
    this.#review();
    return awaitEnd(isBrief ? maxStepMs : maxHoldMs, promise).then(() => {
      if (this.#held.delete(held) && !isBrief) this.#end();
    });
  }

  /** Lets the held calls through if every request has one, or has ended. */
  #review(): void {
    const requests = this.#entries.filter(({ isLate }) => !isLate);
    const running = requests.filter(({ state }) => state !== "ended");
    const isLateRunning = this.#entries.some(({ isLate, state }) => isLate && state !== "ended");
    if (this.#isOver) return;
    if (!this.hasOverlapped && hasCallOfEach(running, this.#listHeld())) {
      this.#lateStart.resolve();
      if (isLateRunning) return;
      const hasMet = ({ state, hasMet }: Entry) => state !== "ended" || hasMet;
      // Customers' payments start together, and the app's lookups of them were held until now.
      this.hasOverlapped =
        requests.length === 0 || (running.length > 0 && this.#entries.every(hasMet));
      if (running.length <= 1 || !this.hasOverlapped) this.#end();
      else this.#release(() => true);
    } else if (this.hasOverlapped && running.length <= 1) this.#end();
    else if (hasCallOfEach(running, this.#listHeld(true)))
      this.#release(({ isLookup }) => this.hasOverlapped || isLookup);
  }

  /** With `hasLookups`, this includes each lookup but the first of an invoice, which may be a poller's. */
  #listHeld(hasLookups = false): HeldCall[] {
    const held = [...this.#held].filter(({ isAborted }) => !isAborted());
    const isFirstLookup = (call: HeldCall) =>
      call === held.find(({ isLookup, owners }) => isLookup && owners[0] === call.owners[0]);
    return held.filter((call) => !call.isLookup || (hasLookups && !isFirstLookup(call)));
  }

  #release(isChosen: (call: HeldCall) => boolean): void {
    for (const call of [...this.#held].filter(isChosen)) {
      this.#held.delete(call);
      call.release();
    }
  }

  #end(): void {
    this.#isOver = true;
    this.#lateStart.resolve();
    this.#release(() => true);
  }
}

/** Whether each of the requests has a call of its own. Requests about one invoice own the same calls. */
function hasCallOfEach(requests: readonly Entry[], calls: readonly HeldCall[]): boolean {
  const unused = new Set(calls);
  return requests.every((request) => {
    const call = unused.values().find(({ owners }) => owners.includes(request));
    return call !== undefined && unused.delete(call);
  });
}

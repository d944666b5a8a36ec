import { type Clock, ignoreTimeout, withTimeout } from "@leaderlab/clock";
import type { Counterparty } from "@leaderlab/lnd-sim";
import type { ArmedFault } from "./faults/fault-kind.ts";
import type { Injection } from "./injection.ts";

/** How long the app waits for a test to mine, which may first wait for the app to show the deposit. */
const mineTimeoutMs = 1000;

/** The dependencies of `DepositPoints`. */
export interface DepositPointsDeps {
  /** A clock that is never paused. */
  readonly realClock: Clock;
  /** Whether a fault waits at one of the points `unconfirmed`. */
  isArmed(): boolean;
  /** Passes the point if the transaction pays your node. If it is the armed one, starts its fault. */
  pass(txid: string): Injection<ArmedFault> | undefined;
}

type ChainCalls = Pick<Counterparty, "fund" | "mine">;

/** Makes the counterparty's `fund` pass the point `unconfirmed`, and mine after a fault there. */
export class DepositPoints implements ChainCalls {
  readonly #chain: ChainCalls;
  readonly #deps: DepositPointsDeps;
  /** The fault whose deposit has yet to be mined. */
  #waiting: { readonly serving: Promise<void>; onMining(work: Promise<unknown>): void } | undefined;

  constructor(chain: ChainCalls, deps: DepositPointsDeps) {
    this.#chain = chain;
    this.#deps = deps;
  }

  readonly mine: Counterparty["mine"] = (...args) => this.#confirm(() => this.#chain.mine(...args));

  readonly fund: Counterparty["fund"] = async (to, satoshis, options) => {
    const send = async (given: typeof options) => {
      const result = await this.#chain.fund(to, satoshis, given);
      const injection = this.#deps.pass(result.txid);
      if (injection) this.#awaitBlocks(injection);
      return result;
    };
    // `fund` itself refuses options that are invalid.
    const mines =
      options === undefined ||
      (options?.constructor === Object && [undefined, true].includes(options.confirmed));
    if (!mines) return send(options);
    if (!this.#deps.isArmed()) return this.#confirm(() => send(options));
    const result = await send({ ...options, confirmed: false });
    await this.mine(1);
    return result;
  };

  #awaitBlocks(injection: Injection<ArmedFault>): void {
    const { realClock } = this.#deps;
    const { serving } = injection;
    const mining = Promise.withResolvers<{ work: Promise<unknown> }>();
    const waiting = { serving, onMining: (work: Promise<unknown>) => mining.resolve({ work }) };
    this.#waiting = waiting;
    if (injection.fault.kind.sparesCalls) return;
    const mined = serving
      .then(() => withTimeout(realClock, mineTimeoutMs, mining.promise).catch(ignoreTimeout))
      .then((started) => started?.work ?? false);
    injection.delayAppUntil("blocks", mined, realClock);
  }

  /** Runs a call that mines, but not before the fault at its deposit is over. */
  #confirm<T>(mine: () => Promise<T>): Promise<T> {
    const waiting = this.#waiting;
    if (waiting === undefined) return mine();
    const work = waiting.serving.then(() => {
      if (this.#waiting === waiting) this.#waiting = undefined;
      return mine();
    });
    waiting.onMining(work);
    return work;
  }
}

import type { Clock } from "@leaderlab/clock";
import { checkOptions } from "@leaderlab/options";
import type { Call } from "@leaderlab/rpc";
import { type OverrideSettings, overrideNames } from "../config/override-settings.ts";
import { startupTexts } from "../errors/index.ts";
import type { WalletState } from "../state/wallet-state.ts";

/** The current settings of one node, and the places in its life cycle where they apply. */
export class SimulationOverrides {
  readonly #clock: Clock;
  readonly #listeners = new Set<() => void>();
  #settings: OverrideSettings;

  constructor(settings: OverrideSettings, clock: Clock) {
    this.#settings = settings;
    this.#clock = clock;
  }

  get settings(): OverrideSettings {
    return this.#settings;
  }

  /** Changes some of them; a held node continues when it is released. Throws a TypeError for a mistyped name. */
  update(changes: Partial<OverrideSettings>): void {
    checkOptions("update", changes, overrideNames);
    this.#settings = { ...this.#settings, ...changes };
    for (const listener of [...this.#listeners]) listener();
  }

  /** @deprecated Use `update`. */
  turn(changes: Partial<OverrideSettings>): void {
    this.update(changes);
  }

  /**
   * Called before the node leaves a state: waits while it must stay there. Rejects when the node must fail in it, and
   * with the signal's reason when that aborts. `onHeld` is called once when it is held.
   */
  async beforeLeaving(state: WalletState, signal: AbortSignal, onHeld: () => void): Promise<void> {
    const delayMs = this.#settings.stateDelayMs[state] ?? 0;
    if (delayMs > 0) await this.#clock.sleep(delayMs, signal);
    if (this.#settings.failIn === state) throw new Error(startupTexts.madeToFail(state));
    if (this.#settings.holdIn !== state) return;
    onHeld();
    await this.#until(() => this.#settings.holdIn !== state, signal);
    if (this.#settings.failIn === state) throw new Error(startupTexts.madeToFail(state));
  }

  /** The delay of one call; undefined without one. Rejects when the client gives up. */
  beforeCall(call: Call): Promise<void> | undefined {
    const delayMs = delayOf(this.#settings.callDelayMs, call.method.path);
    if (delayMs === undefined || delayMs === 0) return undefined;
    if (delayMs === null) return this.#until(() => false, call.signal);
    return this.#clock.sleep(delayMs, call.signal);
  }

  #until(isSo: () => boolean, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const settle = (done: () => void) => {
        this.#listeners.delete(check);
        signal.removeEventListener("abort", abort);
        done();
      };
      const check = () => {
        if (isSo()) settle(resolve);
      };
      const abort = () => settle(() => reject(signal.reason as Error));
      this.#listeners.add(check);
      signal.addEventListener("abort", abort, { once: true });
      if (signal.aborted) abort();
      else check();
    });
  }
}

/** `/lnrpc.Lightning/GetInfo` is looked up as `GetInfo`, `Lightning.GetInfo` and, last, `*`. */
function delayOf(delays: OverrideSettings["callDelayMs"], path: string): number | null | undefined {
  const [, service = "", method = ""] = /^\/(?:\w+\.)*(\w+)\/(\w+)$/.exec(path) ?? [];
  for (const name of [`${service}.${method}`, method, "*"]) {
    if (Object.hasOwn(delays, name)) return delays[name];
  }
  return undefined;
}

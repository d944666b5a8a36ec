import type { Clock } from "@leaderlab/clock";
import { checkOptions } from "@leaderlab/options";
import type { Call } from "@leaderlab/rpc";
import { type OverrideSettings, overrideNames } from "../config/override-settings.ts";
import { listMethodNames } from "../config/override-table.ts";
import { startupTexts } from "../errors/index.ts";
import type { WalletState } from "../state/wallet-state.ts";
import type { CallHook } from "./call-hooks.ts";
import { setupCallKey } from "./metadata-keys.ts";

/** Holds a node's `--sim.*` settings, and applies them during startup and to RPC calls. */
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

  /**
   * Changes some settings. A held node continues once `holdIn` changes. Throws a `TypeError` for an
   * unknown name.
   */
  update(changes: Partial<OverrideSettings>): void {
    checkOptions("update", changes, overrideNames);
    this.#settings = { ...this.#settings, ...changes };
    for (const listener of [...this.#listeners]) listener();
  }

  /**
   * Called before the node leaves a state. Waits for `stateDelayMs`, and then for as long as
   * `holdIn` names the state. Calls `onHeld` once if the node is held. `released` ends the hold
   * early. Rejects if `failIn` names the state, or if the signal aborts.
   */
  async beforeLeaving(
    state: WalletState,
    signal: AbortSignal,
    onHeld: () => void,
    released?: Promise<void>,
  ): Promise<void> {
    const delayMs = this.#settings.stateDelayMs[state] ?? 0;
    if (delayMs > 0) await this.#clock.sleep(delayMs, signal);
    if (this.#settings.failIn === state) throw new Error(startupTexts.injectedFailure(state));
    if (this.#settings.holdIn !== state) return;
    onHeld();
    const changed = this.#until(() => this.#settings.holdIn !== state, signal);
    await (released ? Promise.race([changed, released]) : changed);
    if (this.#settings.failIn === state) throw new Error(startupTexts.injectedFailure(state));
  }

  /** Delays a call, or returns undefined if it has no delay. Rejects if the client cancels. */
  beforeCall(call: Call): Promise<void> | undefined {
    const delayMs = findDelay(this.#settings.callDelayMs, call.method.path);
    if (delayMs === undefined || delayMs === 0) return undefined;
    if (call.metadata(setupCallKey).includes("true")) return undefined;
    if (delayMs === null) return this.#until(() => false, call.signal);
    return this.#clock.sleep(delayMs, call.signal);
  }

  /** @internal Returns a hook that loses all of a call's replies, if `withholdReplies` names its method. */
  createCallHook(call: Call): CallHook | undefined {
    const method = this.#settings.withholdReplies;
    const isWithheld = method && listMethodNames(call.method.path).includes(method);
    return isWithheld ? { response: () => "lose", status: () => "lose" } : undefined;
  }

  #until(predicate: () => boolean, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const settle = (done: () => void) => {
        this.#listeners.delete(check);
        signal.removeEventListener("abort", abort);
        done();
      };
      const check = () => {
        if (predicate()) settle(resolve);
      };
      const abort = () => settle(() => reject(signal.reason as Error));
      this.#listeners.add(check);
      signal.addEventListener("abort", abort, { once: true });
      if (signal.aborted) abort();
      else check();
    });
  }
}

/**
 * Finds the delay for a path such as `/lnrpc.Lightning/GetInfo`, trying `Lightning.GetInfo`,
 * `GetInfo` and `*`.
 */
function findDelay(
  delays: OverrideSettings["callDelayMs"],
  path: string,
): number | null | undefined {
  for (const name of [...listMethodNames(path), "*"]) {
    if (Object.hasOwn(delays, name)) return delays[name];
  }
  return undefined;
}

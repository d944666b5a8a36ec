import type { Clock, Timer } from "@leaderlab/clock";
import { LndError } from "@leaderlab/lnd-node";
import type { InvoiceRegistry } from "./invoice-registry.ts";

/** The dependencies of `KeysendTimers`. */
export interface KeysendTimersDeps {
  readonly invoices: Pick<InvoiceRegistry, "cancel">;
  readonly clock: Pick<Clock, "setTimer">;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
  readonly onFault: (error: unknown) => void;
}

/**
 * Cancels held keysend payments after `--keysend-hold-time`. As in lnd, the timers end with the
 * process: its successor holds an accepted payment until the HTLC is about to expire.
 */
export class KeysendTimers {
  readonly #deps: KeysendTimersDeps;
  readonly #timers = new Set<Timer>();

  constructor(deps: KeysendTimersDeps) {
    this.#deps = deps;
    deps.signal.addEventListener("abort", () => {
      for (const timer of this.#timers) timer.cancel();
    });
  }

  /** Cancels an invoice after `holdMs`, unless it has been settled or deleted by then. */
  start(hash: string, holdMs: number): void {
    const { invoices, clock, signal, onFault } = this.#deps;
    if (signal.aborted) return;
    const timer = clock.setTimer(Math.max(0, holdMs), () => {
      this.#timers.delete(timer);
      invoices.cancel(hash).catch((error) => {
        const reason = error instanceof LndError ? error.reason : undefined;
        if (reason !== "invoiceSettled" && reason !== "invoiceNotFound") onFault(error);
      });
    });
    this.#timers.add(timer);
  }
}

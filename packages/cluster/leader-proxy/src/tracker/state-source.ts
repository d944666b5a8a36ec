import type { WalletState } from "@leaderlab/proto/lnd";
import type { Backend } from "./backend.ts";

/** Connects to backends' State services, over sockets or in memory. */
export interface StateSource {
  /** Starts connecting. Errors are reported by the connection's methods. */
  connect(backend: Backend): StateConnection;
}

/**
 * A connection to one backend. It never reconnects, so all responses come from the same process.
 */
export interface StateConnection {
  /**
   * Calls SubscribeState, which yields the current state and then each change. Throws if the
   * connection breaks. Call it only once.
   */
  states(): AsyncIterable<WalletState>;
  /** Calls GetState. Rejects if the connection breaks. */
  state(): Promise<WalletState>;
  /** Closes the connection immediately and fails pending calls. It is safe to call twice. */
  close(): void;
}

import { AsyncQueue } from "@leaderlab/clock";
import { canTransition, type WalletState } from "./wallet-state.ts";

/** How many states are buffered for a slow subscriber. A process never goes through this many. */
const maxBuffered = 16;

/** Holds a node's current state and publishes its changes. */
export interface StateHub {
  readonly state: WalletState;
  /** Changes the state. Throws for a transition that lnd never makes, which indicates a bug. */
  move(next: WalletState): void;
  /** Yields the current state and then every change, until the signal aborts. */
  subscribe(signal: AbortSignal): AsyncIterable<WalletState>;
  /** Registers a listener for every change. Listeners run in the order of registration. */
  onChange(listener: (state: WalletState) => void): void;
}

/** Creates a hub in WAITING_TO_START, the state in which every lnd starts. */
export function createStateHub(): StateHub {
  let state: WalletState = "WAITING_TO_START";
  const listeners = new Set<(state: WalletState) => void>();

  async function* subscribe(signal: AbortSignal): AsyncIterable<WalletState> {
    const queue = new AsyncQueue<WalletState>({ capacity: maxBuffered, signal });
    const listener = (next: WalletState) => void queue.push(next);
    queue.push(state);
    listeners.add(listener);
    try {
      yield* queue;
    } finally {
      listeners.delete(listener);
    }
  }
  return {
    get state() {
      return state;
    },
    move(next) {
      if (!canTransition(state, next))
        throw new Error(`invalid state transition from ${state} to ${next}`);
      state = next;
      for (const listener of listeners) listener(next);
    },
    subscribe,
    onChange: (listener) => listeners.add(listener),
  };
}

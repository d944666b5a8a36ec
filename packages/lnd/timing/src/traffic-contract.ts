import { type LndState, lndStates, stateTable, type TrafficContract } from "./lnd-states.ts";

/**
 * Whether a node in this wallet state receives traffic under the contract. Unknown states never do.
 */
export function getsTraffic(state: string | number, contract: TrafficContract): boolean {
  const row = Object.hasOwn(stateTable, state) ? stateTable[state as LndState] : undefined;
  return row?.traffic.some((name) => name === contract) ?? false;
}

/** Returns the states that receive traffic, in the order in which a node goes through them. */
export function statesWithTraffic(contract: TrafficContract): readonly LndState[] {
  return lndStates.filter((state) => getsTraffic(state, contract));
}

import { type LndState, lndStates, stateTable, type TrafficContract } from "./lnd-states.ts";

/** Whether a node in this state of lnd's wallet gets traffic. An unknown state gets none. */
export function getsTraffic(state: string | number, contract: TrafficContract): boolean {
  const row = Object.hasOwn(stateTable, state) ? stateTable[state as LndState] : undefined;
  return row?.traffic.some((name) => name === contract) ?? false;
}

/** The states that get traffic, in the order in which a node passes them. */
export function statesWithTraffic(contract: TrafficContract): readonly LndState[] {
  return lndStates.filter((state) => getsTraffic(state, contract));
}

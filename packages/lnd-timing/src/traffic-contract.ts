import { type LndState, lndStates, stateTable } from "./lnd-states.ts";

/**
 * Which states get traffic. `serving`: only SERVER_ACTIVE, in which every call works. `leader`: everything except
 * WAITING_TO_START, as lnd's guide means it, so that a leader's wallet can be unlocked through a proxy.
 */
export const trafficContracts = ["serving", "leader"] as const;

/** The name of a contract. */
export type TrafficContract = (typeof trafficContracts)[number];

/** Whether a node in this state of lnd's wallet gets traffic. An unknown state gets none. */
export function getsTraffic(state: string | number, contract: TrafficContract): boolean {
  const row = Object.hasOwn(stateTable, state) ? stateTable[state as LndState] : undefined;
  return row?.traffic.some((name) => name === contract) ?? false;
}

/** The states that get traffic, in the order in which a node passes them. */
export function statesWithTraffic(contract: TrafficContract): readonly LndState[] {
  return lndStates.filter((state) => getsTraffic(state, contract));
}

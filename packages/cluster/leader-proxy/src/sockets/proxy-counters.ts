import type { Refusal } from "./refusal.ts";

/** The two listeners ("gates") that forward to the leader. */
export type GateName = "grpc" | "rest";

/** Cumulative counters of one listener. */
export interface GateCounters {
  accepted: number;
  routed: number;
  /** Connections closed because the leader changed. */
  cut: number;
  readonly refused: { [R in Refusal]: number };
  bytesToLeader: number;
  bytesToClients: number;
}

/** Creates counters that start at zero. */
export function createGateCounters(): GateCounters {
  return {
    accepted: 0,
    routed: 0,
    cut: 0,
    refused: { noLeader: 0, unreachable: 0, tooMany: 0 },
    bytesToLeader: 0,
    bytesToClients: 0,
  };
}

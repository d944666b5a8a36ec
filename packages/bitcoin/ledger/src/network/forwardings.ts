import type { Attempt } from "./attempt-table.ts";
import { circuitAt, htlcAmount, nodeAt } from "./circuit.ts";

/** An entry in a node's forwarding history. */
export interface Forwarding {
  readonly node: string;
  /** When it settled, in Unix milliseconds. */
  readonly atMs: number;
  readonly incomingChannel: string;
  readonly outgoingChannel: string;
  readonly incomingIndex: number;
  readonly outgoingIndex: number;
  readonly incomingMsat: bigint;
  readonly outgoingMsat: bigint;
}

/** Describes the forward of the node at a position in an attempt's route. */
export function describeForwarding(attempt: Attempt, position: number, atMs: number): Forwarding {
  return {
    ...circuitAt(attempt, position),
    node: nodeAt(attempt, position),
    atMs,
    incomingMsat: htlcAmount(attempt.legs[position - 1]).amountMsat,
    outgoingMsat: htlcAmount(attempt.legs[position]).amountMsat,
  };
}

import { LndError } from "@leaderlab/lnd-node";
import type { NodeServices } from "./node-services.ts";

/** The services of a node that has a ledger. */
export type OnChainServices = NodeServices & {
  readonly [K in "ledger" | "psbtFundings"]: NonNullable<NodeServices[K]>;
};

/**
 * Returns the services if the node has a ledger, and otherwise throws an `LndError` that names the
 * method.
 */
export function requireLedger(services: NodeServices, name: string): OnChainServices {
  if (services.ledger === undefined) throw new LndError("notSimulated", name);
  return services as OnChainServices;
}

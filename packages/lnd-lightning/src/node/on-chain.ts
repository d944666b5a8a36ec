import { LndError } from "@leaderlab/lnd-node";
import type { NodeServices } from "./node-services.ts";

/** The services of a node that has a chain. */
export type OnChain = NodeServices & {
  readonly [K in "ledger" | "psbtFundings"]: NonNullable<NodeServices[K]>;
};

/** Throws an LndError for a node without a chain; `name` is the call's. */
export function onChain(services: NodeServices, name: string): OnChain {
  if (services.ledger === undefined) throw new LndError("notSimulated", name);
  return services as OnChain;
}

import type { Endpoint } from "@leaderlab/rpc";
import { refuseFields } from "../fields/refuse-fields.ts";
import { createInvoicesService } from "./invoices.ts";
import { withLegacyPayments } from "./legacy/legacy-payments.ts";
import type { LightningParts } from "./lightning/lightning-parts.ts";
import { createLightningService } from "./lightning.ts";
import { createRouterService } from "./router.ts";
import { createSmallerServices } from "./smaller-services.ts";

/**
 * Returns the endpoints of every lnd version, starting with the node's built-in ones. An endpoint
 * without a handler fails like an unknown method, after the state and macaroon checks.
 */
export function createLndEndpoints(
  builtIn: readonly Endpoint[],
  parts: LightningParts,
): readonly Endpoint[] {
  const services = [
    createLightningService(parts),
    createRouterService(parts),
    createInvoicesService(parts),
    ...createSmallerServices(parts),
  ];
  const endpoints = [...builtIn, ...services.flatMap((service) => service.endpoints)];
  return withLegacyPayments(
    endpoints.map((endpoint) => refuseFields(endpoint)),
    parts,
  );
}

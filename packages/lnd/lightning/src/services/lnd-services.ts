import type { Endpoint } from "@leaderlab/rpc";
import { refuseFields } from "../fields/refuse-fields.ts";
import type { HandlerDeps } from "./handler-deps.ts";
import { createInvoicesService } from "./invoices.ts";
import { withLegacyPayments } from "./legacy/legacy-payments.ts";
import { createLightningService } from "./lightning.ts";
import { createRouterService } from "./router.ts";
import { createSubservers } from "./subservers.ts";

/**
 * Returns the endpoints of every lnd version, starting with the node's built-in endpoints. An
 * endpoint without a handler fails like an unknown method, after the state and macaroon checks.
 */
export function createLndEndpoints(
  builtIn: readonly Endpoint[],
  deps: HandlerDeps,
): readonly Endpoint[] {
  const services = [
    createLightningService(deps),
    createRouterService(deps),
    createInvoicesService(deps),
    ...createSubservers(deps),
  ];
  const endpoints = [...builtIn, ...services.flatMap((service) => service.endpoints)];
  return withLegacyPayments(
    endpoints.map((endpoint) => refuseFields(endpoint)),
    deps,
  );
}

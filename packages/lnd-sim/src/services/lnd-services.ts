import type { Clock, Random } from "@leaderlab/clock";
import type { Endpoint, Implementation } from "@leaderlab/rpc";
import type { MacaroonPaths } from "../config/lnd-config.ts";
import { refuseFields } from "../fields/refuse-fields.ts";
import type { DeriveKey } from "../host/derive-key.ts";
import type { Files } from "../host/files.ts";
import type { StateHub } from "../node/state-hub.ts";
import { asVersion, hasMethod } from "../versions/as-version.ts";
import { withLegacyPayments } from "../versions/legacy-payments.ts";
import type { WalletLoader } from "../wallet/wallet-loader.ts";
import { createInvoicesService } from "./invoices.ts";
import type { LightningParts } from "./lightning/lightning-parts.ts";
import { createLightningService } from "./lightning.ts";
import { createRouterService } from "./router.ts";
import { createSmallerServices } from "./smaller-services.ts";
import { createStateService } from "./state.ts";
import { createVersionerService } from "./versioner.ts";
import { createWalletUnlockerService } from "./wallet-unlocker.ts";

/** What lnd's services need. */
export interface LndServicesParts extends LightningParts {
  readonly hub: StateHub;
  readonly loader: WalletLoader;
  readonly macaroonPaths: MacaroonPaths;
  readonly clock: Clock;
  readonly random: Random;
  readonly files: Files;
  readonly deriveKey: DeriveKey;
}

/** The methods of all versions of lnd. One without a handler is refused after the checks, like an unknown one. */
export function createLndEndpoints(parts: LndServicesParts): readonly Endpoint[] {
  const { hub, loader, macaroonPaths } = parts;
  const services = [
    createStateService(hub),
    createWalletUnlockerService(loader, macaroonPaths, parts),
    createVersionerService(parts.release),
    createLightningService(parts),
    createRouterService(parts),
    createInvoicesService(parts),
    ...createSmallerServices(parts),
  ];
  const endpoints = services.flatMap((service) => service.endpoints);
  return withLegacyPayments(
    endpoints.map((endpoint) => refuseFields(endpoint)),
    parts,
  );
}

/** The services of the node's version of lnd. */
export function createLndServices(parts: LndServicesParts): readonly Implementation[] {
  const { api } = parts.release;
  const endpoints = createLndEndpoints(parts)
    .filter(({ method }) => hasMethod(api, method.path))
    .map((endpoint) => parts.middleware.intercept(asVersion(api, endpoint)));
  return [...new Set(endpoints.map(({ service }) => service))].map((service) => ({
    service,
    endpoints: endpoints.filter((endpoint) => endpoint.service === service),
  }));
}

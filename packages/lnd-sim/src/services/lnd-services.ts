import type { Clock, Random } from "@leaderlab/clock";
import type { Implementation } from "@leaderlab/rpc";
import type { MacaroonPaths } from "../config/lnd-config.ts";
import { refuseFields } from "../fields/refuse-fields.ts";
import type { DeriveKey } from "../host/derive-key.ts";
import type { Files } from "../host/files.ts";
import type { StateHub } from "../node/state-hub.ts";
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

/** Every service of lnd. Unsimulated methods are refused after the checks, like unknown ones. */
export function createLndServices(parts: LndServicesParts): readonly Implementation[] {
  const { hub, loader, macaroonPaths } = parts;
  return [
    createStateService(hub),
    createWalletUnlockerService(loader, macaroonPaths, parts),
    createVersionerService(),
    createLightningService(parts),
    createRouterService(parts),
    createInvoicesService(parts),
    ...createSmallerServices(parts),
  ].map(({ service, endpoints }) => ({
    service,
    endpoints: endpoints.map((one) => refuseFields(one)),
  }));
}

import { addSchema } from "./codec/known-schema.ts";
import { createSchemaServices } from "./codec/schema-service.ts";
import type * as gen from "./gen/lnd.ts";
import type * as autopilotGen from "./gen/lnd-autopilot.ts";
import type * as chainGen from "./gen/lnd-chain.ts";
import type * as invoicesGen from "./gen/lnd-invoices.ts";
import { lndMethods } from "./gen/lnd-methods.ts";
import type * as neutrinoGen from "./gen/lnd-neutrino.ts";
import type * as peersGen from "./gen/lnd-peers.ts";
import type * as routerGen from "./gen/lnd-router.ts";
import { lndSchema } from "./gen/lnd-schema.ts";
import type * as signerGen from "./gen/lnd-signer.ts";
import type * as walletKitGen from "./gen/lnd-walletkit.ts";
import type * as watchtowerGen from "./gen/lnd-watchtower.ts";
import type * as wtclientGen from "./gen/lnd-wtclient.ts";

export type * from "./gen/lnd.ts";
export type * as chainrpc from "./gen/lnd-chain.ts";
export type * as invoicesrpc from "./gen/lnd-invoices.ts";
export type * as peersrpc from "./gen/lnd-peers.ts";
export type * as routerrpc from "./gen/lnd-router.ts";
export type * as signrpc from "./gen/lnd-signer.ts";
export type * as walletrpc from "./gen/lnd-walletkit.ts";

addSchema(lndSchema);
const defineService = createSchemaServices(lndSchema, lndMethods);

/** lnd's State service, which is available in every wallet state. */
export const state = defineService<gen.StateService>("lnrpc.State");
/** lnd's WalletUnlocker service, which creates and unlocks the wallet. */
export const walletUnlocker = defineService<gen.WalletUnlockerService>("lnrpc.WalletUnlocker");
/** lnd's main service. */
export const lightning = defineService<gen.LightningService>("lnrpc.Lightning");
/** lnd's Versioner service, which `lncli version` calls. */
export const versioner = defineService<gen.VersionerService>("verrpc.Versioner");
/** lnd's Router service, for payments. */
export const router = defineService<routerGen.RouterService>("routerrpc.Router");
/** lnd's Invoices service, for hold invoices. */
export const invoices = defineService<invoicesGen.InvoicesService>("invoicesrpc.Invoices");
/** lnd's WalletKit service, for the on-chain wallet. */
export const walletKit = defineService<walletKitGen.WalletKitService>("walletrpc.WalletKit");
/** lnd's Signer service. */
export const signer = defineService<signerGen.SignerService>("signrpc.Signer");
/** lnd's ChainKit service, for block queries. */
export const chainKit = defineService<chainGen.ChainKitService>("chainrpc.ChainKit");
/** lnd's ChainNotifier service, for block, confirmation and spend notifications. */
export const chainNotifier = defineService<chainGen.ChainNotifierService>("chainrpc.ChainNotifier");
/** lnd's Peers service, which updates the node announcement. */
export const peers = defineService<peersGen.PeersService>("peersrpc.Peers");
/** lnd's Autopilot service. */
export const autopilot = defineService<autopilotGen.AutopilotService>("autopilotrpc.Autopilot");
/** lnd's NeutrinoKit service, for the light client. */
export const neutrinoKit = defineService<neutrinoGen.NeutrinoKitService>("neutrinorpc.NeutrinoKit");
/** lnd's Watchtower service. */
export const watchtower = defineService<watchtowerGen.WatchtowerService>(
  "watchtowerrpc.Watchtower",
);
/** lnd's WatchtowerClient service. */
export const watchtowerClient = defineService<wtclientGen.WatchtowerClientService>(
  "wtclientrpc.WatchtowerClient",
);

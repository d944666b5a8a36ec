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
import { addSchema } from "./known-schema.ts";
import { createSchemaServices } from "./schema-service.ts";

export type * from "./gen/lnd.ts";
export type * as chainrpc from "./gen/lnd-chain.ts";
export type * as invoicesrpc from "./gen/lnd-invoices.ts";
export type * as peersrpc from "./gen/lnd-peers.ts";
export type * as routerrpc from "./gen/lnd-router.ts";
export type * as signrpc from "./gen/lnd-signer.ts";
export type * as walletrpc from "./gen/lnd-walletkit.ts";

addSchema(lndSchema);
const serviceOf = createSchemaServices(lndSchema, lndMethods);

/** lnd's State service: answers in every wallet state. */
export const state = serviceOf<gen.StateService>("lnrpc.State");
/** lnd's WalletUnlocker service: creates and opens the wallet. */
export const walletUnlocker = serviceOf<gen.WalletUnlockerService>("lnrpc.WalletUnlocker");
/** lnd's main service. */
export const lightning = serviceOf<gen.LightningService>("lnrpc.Lightning");
/** lnd's Versioner service: what `lncli version` asks. */
export const versioner = serviceOf<gen.VersionerService>("verrpc.Versioner");
/** lnd's Router service: payments. */
export const router = serviceOf<routerGen.RouterService>("routerrpc.Router");
/** lnd's Invoices service: hold invoices. */
export const invoices = serviceOf<invoicesGen.InvoicesService>("invoicesrpc.Invoices");
/** lnd's WalletKit service: the on-chain wallet. */
export const walletKit = serviceOf<walletKitGen.WalletKitService>("walletrpc.WalletKit");
/** lnd's Signer service. */
export const signer = serviceOf<signerGen.SignerService>("signrpc.Signer");
/** lnd's ChainKit service: blocks. */
export const chainKit = serviceOf<chainGen.ChainKitService>("chainrpc.ChainKit");
/** lnd's ChainNotifier service: news of the chain. */
export const chainNotifier = serviceOf<chainGen.ChainNotifierService>("chainrpc.ChainNotifier");
/** lnd's Peers service: the node's announcement. */
export const peers = serviceOf<peersGen.PeersService>("peersrpc.Peers");
/** lnd's Autopilot service. */
export const autopilot = serviceOf<autopilotGen.AutopilotService>("autopilotrpc.Autopilot");
/** lnd's NeutrinoKit service: the light client's own calls. */
export const neutrinoKit = serviceOf<neutrinoGen.NeutrinoKitService>("neutrinorpc.NeutrinoKit");
/** lnd's Watchtower service. */
export const watchtower = serviceOf<watchtowerGen.WatchtowerService>("watchtowerrpc.Watchtower");
/** lnd's WatchtowerClient service. */
export const watchtowerClient = serviceOf<wtclientGen.WatchtowerClientService>(
  "wtclientrpc.WatchtowerClient",
);

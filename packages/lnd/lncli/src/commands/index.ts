import type { Command } from "../core/command.ts";
import { chainCommands } from "./chain.ts";
import { channelManagementCommands } from "./channel-management.ts";
import { channelCommands } from "./channels.ts";
import { invoiceCommands } from "./invoices.ts";
import { macaroonCommands } from "./macaroons.ts";
import { networkCommands } from "./network.ts";
import { nodeCommands } from "./node.ts";
import { offerCommands } from "./offers.ts";
import { onChainCommands } from "./on-chain.ts";
import { paymentCommands } from "./payments.ts";
import { psbtCommands } from "./psbt.ts";
import { routeCommands } from "./routes.ts";
import { startupCommands } from "./startup.ts";
import { sweepCommands } from "./sweeps.ts";
import { walletCommands } from "./wallet.ts";
import { walletKitCommands } from "./wallet-kit.ts";

/** All simulated commands. */
export const commands: readonly Command[] = [
  ...startupCommands,
  ...nodeCommands,
  ...walletCommands,
  ...channelCommands,
  ...invoiceCommands,
  ...offerCommands,
  ...paymentCommands,
  ...routeCommands,
  ...channelManagementCommands,
  ...onChainCommands,
  ...chainCommands,
  ...walletKitCommands,
  ...sweepCommands,
  ...psbtCommands,
  ...networkCommands,
  ...macaroonCommands,
];

import type { Command } from "../core/command.ts";
import { channelManagementCommands } from "./channel-management.ts";
import { channelCommands } from "./channels.ts";
import { invoiceCommands } from "./invoices.ts";
import { macaroonCommands } from "./macaroons.ts";
import { networkCommands } from "./network.ts";
import { nodeCommands } from "./node.ts";
import { onChainCommands } from "./on-chain.ts";
import { paymentCommands } from "./payments.ts";
import { routeCommands } from "./routes.ts";
import { startupCommands } from "./startup.ts";
import { walletCommands } from "./wallet.ts";

/** All simulated commands. */
export const commands: readonly Command[] = [
  ...startupCommands,
  ...nodeCommands,
  ...walletCommands,
  ...channelCommands,
  ...invoiceCommands,
  ...paymentCommands,
  ...routeCommands,
  ...channelManagementCommands,
  ...onChainCommands,
  ...networkCommands,
  ...macaroonCommands,
];

/**
 * The real lncli's other commands, which fail with a "not simulated" error. Remove a name when you
 * implement it.
 */
export const unsupportedCommands: ReadonlySet<string> = new Set(
  (
    "autopilot chain closeallchannels " +
    "createwatchonly decryptdebugpackage deletecanceledinvoice deletefwdhistory " +
    "encryptdebugpackage " +
    "fish-completion generatemanpage " +
    "importmc loadmc profile " +
    "neutrino sendcustom sendonionmessage " +
    "sendtoroute setmccfg subscribecustom subscribeonionmessages " +
    "tower wtclient"
  ).split(" "),
);

import { channelVerbs } from "./tables/channel-verbs.ts";
import { coinVerbs } from "./tables/coin-verbs.ts";
import { invoiceVerbs } from "./tables/invoice-verbs.ts";
import { macaroonVerbs } from "./tables/macaroon-verbs.ts";
import { managingVerbs } from "./tables/managing-verbs.ts";
import { networkVerbs } from "./tables/network-verbs.ts";
import { nodeVerbs } from "./tables/node-verbs.ts";
import { paymentVerbs } from "./tables/payment-verbs.ts";
import { routeVerbs } from "./tables/route-verbs.ts";
import { startupVerbs } from "./tables/startup-verbs.ts";
import { walletVerbs } from "./tables/wallet-verbs.ts";
import type { Verb } from "./verb.ts";

/** The verbs that are simulated. */
export const verbs: readonly Verb[] = [
  ...startupVerbs,
  ...nodeVerbs,
  ...walletVerbs,
  ...channelVerbs,
  ...invoiceVerbs,
  ...paymentVerbs,
  ...routeVerbs,
  ...managingVerbs,
  ...coinVerbs,
  ...networkVerbs,
  ...macaroonVerbs,
];

/** The real lncli's other commands, which are refused by name. Move one to the table when it becomes simulated. */
export const verbsNotSimulated: ReadonlySet<string> = new Set(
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

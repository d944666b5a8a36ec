import { channelVerbs } from "./tables/channel-verbs.ts";
import { coinVerbs } from "./tables/coin-verbs.ts";
import { invoiceVerbs } from "./tables/invoice-verbs.ts";
import { macaroonVerbs } from "./tables/macaroon-verbs.ts";
import { managingVerbs } from "./tables/managing-verbs.ts";
import { networkVerbs } from "./tables/network-verbs.ts";
import { nodeVerbs } from "./tables/node-verbs.ts";
import { paymentVerbs } from "./tables/payment-verbs.ts";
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
  ...managingVerbs,
  ...coinVerbs,
  ...networkVerbs,
  ...macaroonVerbs,
];

/** The real lncli's other commands, which are refused by name. Move one to the table when it becomes simulated. */
export const verbsNotSimulated: ReadonlySet<string> = new Set(
  (
    "buildroute closeallchannels " +
    "createwatchonly decryptdebugpackage deletecanceledinvoice deletefwdhistory " +
    "deletepayments encryptdebugpackage estimateroutefee " +
    "fish-completion generatemanpage getmccfg " +
    "importmc loadmc profile " +
    "querymc resetmc sendcustom sendonionmessage " +
    "sendtoroute setmccfg subscribecustom subscribeonionmessages " +
    "wtclient"
  ).split(" "),
);

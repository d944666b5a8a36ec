import type { Command } from "../core/command.ts";
import { booleanFlag, stringFlag } from "../core/flag.ts";

const category = "Wallet";
const needsMacaroon = true;

/** Commands for addresses, balances and message signing. */
export const walletCommands: readonly Command[] = [
  {
    name: "newaddress",
    category,
    usage: "Generates a new address.",
    argsUsage: "address-type",
    description: ["The type is p2wkh, np2wkh (nested in p2sh) or p2tr."],
    flags: [
      stringFlag("account", "the account to use; a simulated wallet only has the default account"),
      booleanFlag("unused", "return the oldest unused address, if there is one"),
    ],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await import("../handlers/wallet.ts")).runNewAddress,
  },
  {
    name: "walletbalance",
    category,
    usage: "Shows the on-chain balance.",
    flags: [stringFlag("account", "show only this account")],
    needsMacaroon,
    load: async () => (await import("../handlers/wallet.ts")).runWalletBalance,
  },
  {
    name: "signmessage",
    category,
    usage: "Signs a message with the node's key.",
    argsUsage: "msg",
    flags: [stringFlag("msg", "the message")],
    needsMacaroon,
    load: async () => (await import("../handlers/wallet.ts")).runSignMessage,
  },
  {
    name: "verifymessage",
    category,
    usage: "Verifies a message signature and shows the signer's key.",
    argsUsage: "msg signature",
    description: ["valid is true only for keys of nodes that are in the graph."],
    flags: [stringFlag("msg", "the message"), stringFlag("sig", "its signature, in zbase32")],
    needsMacaroon,
    load: async () => (await import("../handlers/wallet.ts")).runVerifyMessage,
  },
];

import type { Command } from "../core/command.ts";
import { booleanFlag, integerFlag, stringFlag } from "../core/flag.ts";

const category = "Wallet";
const needsMacaroon = true;

/** The `wallet` subcommands for transactions, leases, accounts and addresses. */
export const walletKitCommands: readonly Command[] = [
  {
    name: "wallet gettx",
    category,
    usage: "Shows one of the wallet's transactions.",
    argsUsage: "txid",
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await import("../handlers/wallet-transactions.ts")).runGetTransaction,
  },
  {
    name: "wallet labeltx",
    category,
    usage: "Labels a transaction.",
    argsUsage: "txid label",
    flags: [booleanFlag("overwrite", "replace an existing label")],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await import("../handlers/wallet-transactions.ts")).runLabelTransaction,
  },
  {
    name: "wallet publishtx",
    category,
    usage: "Broadcasts a signed transaction.",
    argsUsage: "tx_hex",
    flags: [stringFlag("label", "ignored, as by the real lncli; use labeltx")],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await import("../handlers/wallet-transactions.ts")).runPublishTransaction,
  },
  {
    name: "wallet leaseoutput",
    category,
    usage: "Excludes a coin from coin selection for a while.",
    flags: [
      stringFlag("outpoint", "the coin, as txid:output_index"),
      stringFlag("lockid", "a 32-byte ID for the lease, in hexadecimal"),
      integerFlag("unsigned", "expiry", "the length of the lease, in seconds"),
    ],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await import("../handlers/leases.ts")).runLeaseOutput,
  },
  {
    name: "wallet releaseoutput",
    category,
    usage: "Ends a coin's lease.",
    argsUsage: "outpoint",
    flags: [
      stringFlag("outpoint", "the coin, as txid:output_index"),
      stringFlag("lockid", "the lease's ID, in hexadecimal; default: lnd's own"),
    ],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await import("../handlers/leases.ts")).runReleaseOutput,
  },
  {
    name: "wallet listleases",
    category,
    usage: "Lists the leased coins.",
    needsMacaroon,
    load: async () => (await import("../handlers/leases.ts")).runListLeases,
  },
  {
    name: "wallet accounts list",
    category,
    usage: "Lists the wallet's accounts.",
    flags: [
      stringFlag("name", "only accounts with this name"),
      stringFlag("address_type", "only this type: p2wkh, np2wkh, np2wkh-p2wkh or p2tr"),
    ],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await import("../handlers/accounts.ts")).runListAccounts,
  },
  {
    name: "wallet accounts create",
    category,
    usage: "Creates an account with coins of its own.",
    argsUsage: "name",
    flags: [
      stringFlag("address_type", "p2wkh, np2wkh-p2wkh or p2tr; default: p2tr"),
      booleanFlag("i_know_what_i_am_doing", "accept that the seed alone does not restore it"),
    ],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await import("../handlers/accounts.ts")).runCreateAccount,
  },
  {
    name: "wallet addresses list",
    category,
    usage: "Lists the wallet's addresses and their balances.",
    flags: [
      stringFlag("account_name", "only those of this account"),
      booleanFlag("show_custom_accounts", "include lnd's internal accounts"),
    ],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await import("../handlers/accounts.ts")).runListAddresses,
  },
  {
    name: "wallet addresses signmessage",
    category,
    usage: "Signs a message with an address's key.",
    argsUsage: "address msg",
    flags: [
      stringFlag("address", "one of the wallet's addresses"),
      stringFlag("msg", "the message"),
    ],
    needsMacaroon,
    load: async () => (await import("../handlers/accounts.ts")).runSignWithAddress,
  },
  {
    name: "wallet addresses verifymessage",
    category,
    usage: "Verifies that an address's key signed a message.",
    argsUsage: "address sig msg",
    flags: [
      stringFlag("address", "the signer's address"),
      stringFlag("sig", "the signature, in base64"),
      stringFlag("msg", "the message"),
    ],
    needsMacaroon,
    load: async () => (await import("../handlers/accounts.ts")).runVerifyWithAddress,
  },
];

import type { Command } from "../core/command.ts";
import { booleanFlag, type Flag, integerFlag, stringFlag } from "../core/flag.ts";
import { simpleCall } from "./simple-call.ts";

const category = "Macaroons";
const needsMacaroon = true;

/** Flags that add caveats to a macaroon. */
const restrictions: readonly Flag[] = [
  integerFlag("unsigned", "timeout", "how many seconds the macaroon stays valid"),
  stringFlag("ip_address", "the IP address to restrict the macaroon to"),
  stringFlag("custom_caveat_name", "the name of a custom caveat, which an RPC middleware checks"),
  stringFlag("custom_caveat_condition", "the optional condition of the custom caveat"),
];

/** Commands for macaroons. */
export const macaroonCommands: readonly Command[] = [
  {
    name: "bakemacaroon",
    category,
    usage: "Bakes a macaroon with the given permissions.",
    argsUsage: "permissions...",
    description: [
      "A permission is entity:action, such as info:read or invoices:write, or uri:/lnrpc.Lightning/GetInfo",
      "for a single method; listpermissions lists them. With --root_key it works offline.",
    ],
    flags: [
      stringFlag("save_to", "save the macaroon to this file instead of printing it in hex"),
      ...restrictions,
      integerFlag("unsigned", "root_key_id", "the ID of the root key to sign it with"),
      booleanFlag("allow_external_permissions", "allow permissions that the node does not know"),
      stringFlag("root_key", "the root key in hex, to bake the macaroon offline"),
    ],
    needsMacaroon,
    connectsLazily: true,
    load: async () => (await import("../handlers/bake-macaroon.ts")).runBakeMacaroon,
  },
  {
    name: "listmacaroonids",
    category,
    usage: "Lists the root key IDs.",
    ...simpleCall(({ lightning }) => lightning.methods.ListMacaroonIDs),
  },
  {
    name: "deletemacaroonid",
    category,
    usage: "Deletes a root key, which invalidates its macaroons.",
    argsUsage: "root_key_id",
    needsMacaroon,
    load: async () => (await import("../handlers/delete-macaroon-id.ts")).runDeleteMacaroonId,
  },
  {
    name: "listpermissions",
    category,
    usage: "Lists the methods and the permissions that they need.",
    ...simpleCall(({ lightning }) => lightning.methods.ListPermissions),
  },
  {
    name: "printmacaroon",
    category,
    usage: "Decodes a macaroon.",
    argsUsage: "[macaroon_content_hex]",
    flags: [stringFlag("macaroon_file", "the file to read the macaroon from")],
    needsMacaroon: false,
    connectsLazily: true,
    load: async () => (await import("../handlers/print-macaroon.ts")).runPrintMacaroon,
  },
  {
    name: "constrainmacaroon",
    category,
    usage: "Adds restrictions to a macaroon.",
    argsUsage: "input-macaroon-file constrained-macaroon-file",
    flags: restrictions,
    needsMacaroon: false,
    connectsLazily: true,
    load: async () => (await import("../handlers/constrain-macaroon.ts")).runConstrainMacaroon,
  },
];

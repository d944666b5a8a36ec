import { statelessFlags } from "../core/admin-macaroon.ts";
import type { Command } from "../core/command.ts";

const [statelessInit, saveTo] = statelessFlags;

/** Commands that create and unlock the wallet, and query its state. */
export const startupCommands: readonly Command[] = [
  {
    name: "create",
    category: "Startup",
    usage: "Creates the node's wallet.",
    description: [
      "Prompts for a password, which encrypts the wallet and is needed to unlock it after",
      "every restart. The wallet is created from one of:",
      " - a new seed, which is printed for you to write down,",
      " - an existing 24-word seed, with its passphrase if it has one,",
      " - an extended master root key, which a simulated node refuses.",
      "",
      "With --stateless_init the node writes no macaroon files; the admin macaroon is printed",
      "instead, or saved by --save_to, and is the only way to access the node.",
    ],
    flags: [
      { names: ["single_backup"], kind: "string", usage: "not simulated" },
      { names: ["multi_backup"], kind: "string", usage: "not simulated" },
      { names: ["multi_file"], kind: "string", usage: "not simulated" },
      statelessInit,
      saveTo,
      {
        names: ["mac_root_key"],
        kind: "string",
        usage: "the 32-byte macaroon root key in hex; random by default",
      },
    ],
    needsMacaroon: false,
    load: async () => (await import("../handlers/create.ts")).runCreate,
  },
  {
    name: "unlock",
    category: "Startup",
    usage: "Unlocks a node's wallet.",
    description: [
      "Prompts for the password, waits for the LOCKED state, and unlocks the wallet.",
      "A follower does not open its wallet before it is elected, so on a follower this",
      "command waits until it becomes the leader.",
      "",
      "A wallet that was created with --stateless_init needs that flag at every unlock.",
    ],
    flags: [
      {
        names: ["recovery_window"],
        kind: "integer",
        usage: "the address look-ahead for a wallet recovery",
      },
      {
        names: ["stdin"],
        kind: "boolean",
        usage: "read the password from standard input, terminated by a newline",
      },
      statelessInit,
    ],
    needsMacaroon: false,
    load: async () => (await import("../handlers/unlock.ts")).runUnlock,
  },
  {
    name: "changepassword",
    category: "Startup",
    usage: "Changes the password of a locked wallet and unlocks it.",
    description: [
      "A wallet that was created with --noseedbackup has a default password, so leave the",
      "current one empty. Macaroons stay valid unless --new_mac_root_key is given.",
    ],
    flags: [
      statelessInit,
      saveTo,
      {
        names: ["new_mac_root_key"],
        kind: "boolean",
        usage: "use a new root key, which invalidates existing macaroons",
      },
    ],
    needsMacaroon: false,
    load: async () => (await import("../handlers/change-password.ts")).runChangePassword,
  },
  {
    name: "state",
    category: "Startup",
    usage: "Shows a node's wallet state.",
    description: [
      "It needs neither a wallet nor a macaroon, and works in every state:",
      " - WAITING_TO_START: not the leader, or the database is not open yet.",
      " - NON_EXISTING: there is no wallet yet.",
      " - LOCKED: the wallet exists and is waiting for its password.",
      " - UNLOCKED: the wallet is open, the RPC server is starting.",
      " - RPC_ACTIVE: RPCs are accepted, but the main server is still starting.",
      " - SERVER_ACTIVE: everything is up.",
    ],
    needsMacaroon: false,
    load: async () => (await import("../handlers/state.ts")).runState,
  },
];

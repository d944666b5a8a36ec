import type { Command } from "../core/command.ts";
import { booleanFlag, stringFlag } from "../core/flag.ts";
import { simpleCall } from "./simple-call.ts";

/** Commands for the node as a whole. */
export const nodeCommands: readonly Command[] = [
  {
    name: "getinfo",
    usage: "Shows a node's identity and sync status.",
    ...simpleCall(({ lightning }) => lightning.methods.GetInfo),
  },
  {
    name: "getrecoveryinfo",
    usage: "Shows the progress of a wallet recovery.",
    ...simpleCall(({ lightning }) => lightning.methods.GetRecoveryInfo),
  },
  {
    name: "debuglevel",
    usage: "Sets the node's log level.",
    description: [
      "--level takes trace, debug, info, warn, error, critical or off, either for all subsystems or",
      "per subsystem: SRVR=debug,LTND=off. --show lists the subsystems.",
    ],
    flags: [
      booleanFlag("show", "list the subsystems"),
      stringFlag("level", "the log level, or a list of subsystem=level pairs"),
    ],
    needsMacaroon: true,
    load: async () => (await import("../handlers/node.ts")).runDebugLevel,
  },
  {
    name: "stop",
    usage: "Stops a node; a leader resigns.",
    ...simpleCall(({ lightning }) => lightning.methods.StopDaemon),
  },
  {
    name: "version",
    usage: "Shows the versions of lncli and of a node.",
    needsMacaroon: true,
    load: async () => (await import("../handlers/version.ts")).runVersion,
  },
];

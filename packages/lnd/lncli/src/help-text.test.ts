import assert from "node:assert/strict";
import { test } from "node:test";
import { commands } from "./commands/index.ts";
import { unsupportedCommands } from "./commands/unsupported.ts";
import type { Command } from "./core/command.ts";
import type { Flag } from "./core/flag.ts";
import { appHelp, commandHelp } from "./help-text.ts";

const load: Command["load"] = async () => async () => {};

const flags: readonly Flag[] = [
  {
    names: ["network", "n"],
    kind: "string",
    usage: "Net.",
    defaultValue: "mainnet",
    variable: "LNCLI_N",
  },
  { names: ["window"], kind: "integer", usage: "Win." },
  { names: ["profile"], kind: "string", usage: "Prof." },
  { names: ["stdin"], kind: "boolean", usage: "In." },
  { names: ["insecure"], kind: "boolean", usage: "Hidden.", isHidden: true },
];

test("the help has lncli's layout: columns by category, defaults and variables after the flags", () => {
  const some: readonly Command[] = [
    { name: "unlock", category: "Startup", usage: "Unlocks.", needsMacaroon: false, load },
    { name: "getinfo", usage: "Informs.", needsMacaroon: true, load },
    { name: "addinvoice", category: "Invoices", usage: "Adds.", needsMacaroon: true, load },
    { name: "state", category: "Startup", usage: "States.", needsMacaroon: false, load },
  ];
  const help = appHelp({ version: "1 commit=", commands: some, flags });
  assert.equal(
    help.slice(help.indexOf("USAGE:")),
    `USAGE:
   lncli [global options] command [command options] [arguments...]

VERSION:
   1 commit=

COMMANDS:
   getinfo  Informs.
   help, h  Shows a list of commands or help for one command

   Invoices:
     addinvoice  Adds.

   Startup:
     unlock  Unlocks.
     state   States.

GLOBAL OPTIONS:
   --network value, -n value  Net. (default: "mainnet") [$LNCLI_N]
   --window value             Win. (default: 0)
   --profile value            Prof.
   --stdin                    In.
`,
  );
});

test("the help of a command has its category, its description and its flags", () => {
  const command: Command = {
    name: "unlock",
    category: "Startup",
    usage: "Unlocks.",
    description: ["One.", "", "Two."],
    flags: flags.slice(1, 2),
    needsMacaroon: false,
    load,
  };
  assert.equal(
    commandHelp(command),
    `NAME:
   lncli unlock - Unlocks.

USAGE:
   lncli unlock [command options] [arguments...]

CATEGORY:
   Startup

DESCRIPTION:
   ${""}
  One.

  Two.
  ${""}

OPTIONS:
   --window value  Win. (default: 0)
   ${""}
`,
  );
  assert.equal(
    commandHelp({ name: "stop", usage: "Stops.", needsMacaroon: true, load }),
    "NAME:\n   lncli stop - Stops.\n\nUSAGE:\n   lncli stop [arguments...]\n",
  );
});

test("every command is either in the table and loads, or in the list of those that are not simulated", async () => {
  for (const command of commands) {
    assert.ok(!unsupportedCommands.has(command.name), command.name);
    assert.equal(typeof (await command.load()), "function");
  }
});

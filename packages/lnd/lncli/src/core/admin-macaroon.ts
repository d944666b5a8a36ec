import { goFileError } from "@leaderlab/golang";
import type { CommandContext } from "./command.ts";
import { expandPath } from "./files.ts";
import type { Flag } from "./flag.ts";
import { LncliError, lncliTexts } from "./lncli-texts.ts";

/**
 * The flags of commands that can return the admin macaroon instead of having the node write
 * macaroon files.
 */
export const statelessFlags: readonly [stateless: Flag, saveTo: Flag] = [
  {
    names: ["stateless_init"],
    kind: "boolean",
    usage: "do not write macaroon files on the node",
  },
  {
    names: ["save_to"],
    kind: "string",
    usage: "save the returned admin macaroon to this file",
  },
];

/** Throws an LncliError if `--save_to` is given without `--stateless_init`. */
export function checkSaveTo({ flags }: CommandContext): void {
  if (flags.isSet("save_to") && !flags.boolean("stateless_init")) {
    throw new LncliError(lncliTexts.saveToWithoutStateless);
  }
}

/** With `--stateless_init`, saves the macaroon to `--save_to` or prints it. Throws LncliError. */
export function storeOrPrintMacaroon({ flags, terminal }: CommandContext, macaroon: Buffer): void {
  if (!flags.boolean("stateless_init")) return;
  if (!flags.isSet("save_to")) {
    terminal.out(`Admin macaroon: ${macaroon.toString("hex")}\n`);
    return;
  }
  const { files } = terminal.machine;
  const path = expandPath(flags.string("save_to"), terminal);
  try {
    files.write(path, macaroon, 0o644);
  } catch (error) {
    removeFile(path, files);
    throw new LncliError(goFileError("open", path, error));
  }
  terminal.out(`Admin macaroon saved to ${path}\n`);
}

/** Removes a partly written macaroon file, ignoring errors. */
function removeFile(path: string, files: CommandContext["terminal"]["machine"]["files"]): void {
  try {
    files.remove(path);
  } catch {
    // The caller reports the write error, which matters more.
  }
}

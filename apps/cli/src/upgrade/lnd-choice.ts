/** What `--from` and `--to` name: a release to simulate, or a folder with real programs. */
import { statSync } from "node:fs";
import { resolve } from "node:path";
import { type LndRelease, parseLndRelease, versionChoices } from "@leaderlab/lnd-node/release";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { flag } from "../command-line/flag.ts";

/** A release, or the absolute path of a folder. */
export type LndChoice = LndRelease | { readonly folder: string };

/** Defines `--from` or `--to`. A folder that is named like a release needs a slash, as in `./0.22`. */
export function lndChoiceFlag(help: string) {
  return flag({
    placeholder: "VERSION|FOLDER",
    help,
    read(text, name): LndChoice {
      const release = parseLndRelease(text);
      if (release !== undefined) return release;
      // An invalid path is reported later, when the programs are looked up.
      if (text.includes("/") || isFolder(text)) return { folder: resolve(text) };
      throw new UsageError(
        `--${name} takes ${versionChoices}, or a folder with the real lnd and btcd of any release. ${quoteInput(text)} is neither.`,
      );
    },
  });
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

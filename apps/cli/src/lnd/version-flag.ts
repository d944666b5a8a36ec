import { parseLndRelease, versionChoices } from "@leaderlab/lnd-sim/versions";
import { flag } from "../command-line/flag.ts";
import { UsageError } from "../command-line/usage-error.ts";

/**
 * An lnd version in two forms. `text` is the user's input (`0.19.1`), and `api` is its API version
 * (`0.19`).
 */
export interface ChosenVersion {
  readonly text: string;
  readonly api: string;
}

/** Defines a flag that takes an lnd version. */
export function versionFlag(purpose: string) {
  return flag({
    placeholder: "VERSION",
    help: `${purpose}: ${versionChoices}.`,
    read(text, name): ChosenVersion {
      const api = parseLndRelease(text)?.api;
      if (api !== undefined) return { text, api };
      throw new UsageError(`--${name} takes ${versionChoices}, not "${text}"`);
    },
  });
}

import { parseLndRelease, versionChoices } from "@leaderlab/lnd-sim/versions";
import { flag } from "../command-line/flag.ts";
import { UsageError } from "../command-line/usage-error.ts";

/** A version of lnd as the user wrote it, and whose API it has. */
export interface ChosenVersion {
  readonly text: string;
  readonly api: string;
}

/** A flag that takes a version of lnd. */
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

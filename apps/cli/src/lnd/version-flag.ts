import { type LndRelease, parseLndRelease, versionChoices } from "@leaderlab/lnd-node/release";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { flag } from "../command-line/flag.ts";

/** Defines a flag that takes an lnd version. */
export function versionFlag(purpose: string) {
  return flag({
    placeholder: "VERSION",
    help: `${purpose}: ${versionChoices}. A minor version, such as 0.21, means its latest patch.`,
    read(text, name): LndRelease {
      const release = parseLndRelease(text);
      if (release !== undefined) return release;
      throw new UsageError(`--${name} takes ${versionChoices}, not ${quoteInput(text)}`);
    },
  });
}

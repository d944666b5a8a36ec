import {
  formatRelease,
  type LndRelease,
  parseLndRelease,
  versionChoices,
} from "@leaderlab/lnd-node/release";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { flag } from "../command-line/flag.ts";

/**
 * An lnd version in several forms. `text` is the user's input (`0.19.1`), and `api` is its API version
 * (`0.19`).
 */
export interface ChosenVersion {
  readonly text: string;
  readonly api: string;
  readonly release: LndRelease;
  /** The name in reports, with a patch number only if the user gave one. */
  readonly label: string;
}

/** Defines a flag that takes an lnd version. */
export function versionFlag(purpose: string) {
  return flag({
    placeholder: "VERSION",
    help: `${purpose}: ${versionChoices}. You can name a patch release, such as 0.18.2.`,
    read(text, name): ChosenVersion {
      const release = parseLndRelease(text);
      if (release !== undefined) {
        const { api } = release;
        return { text, api, release, label: /\.\d+\./.test(text) ? formatRelease(release) : api };
      }
      throw new UsageError(`--${name} takes ${versionChoices}, not ${quoteInput(text)}`);
    },
  });
}

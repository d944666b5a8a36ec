import { parseLndRelease, versionChoices } from "@leaderlab/lnd-node";
import { is, type Rule, wrongType } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";

const version: Rule<string> = (value, name) => {
  // The number 0.19 names a version, but 0.20 prints as 0.2 and is refused.
  const isText = typeof value === "string";
  if ((isText || typeof value === "number") && parseLndRelease(`${value}`)) return `${value}`;
  if (value === "") return value;
  if (!isText) throw wrongType(name, 'a string such as "0.20"', value);
  throw new RangeError(`${name} ${quoteInput(value)} is not simulated; expected ${versionChoices}`);
};

/** The options that `startLnd`, `startNetwork` and `startCluster` have in common. */
export const nodeOptionTable = {
  directPayments: is.boolean,
  lndVersion: version,
  clock: is.clockOption,
  seed: is.finite,
  random: is.random,
  lndFlags: is.list(is.string, '["--accept-keysend"]'),
  history: is.history,
} as const;

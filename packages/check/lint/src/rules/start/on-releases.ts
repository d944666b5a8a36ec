import type { AffectedReleases } from "@leaderlab/check-model/release";
import type { RuleMatch } from "../rule.ts";

const conditions = {
  "before 0.22": "lnd is older than 0.22",
  "since 0.22": "lnd is 0.22 or later",
} as const;

/** Returns the fields of a match that holds only for some releases, on a node that names none. */
export function onReleases(
  releases: AffectedReleases,
  advice: string,
): Pick<RuleMatch, "impact" | "advice"> {
  return {
    impact: { consequence: "no-recovery", uncertainty: { condition: conditions[releases] } },
    advice: `${advice} The files do not show lnd's release: name it with --lnd-version.`,
  };
}

import { allowsHandover, handoverRule, minWatchdogTtlSeconds } from "@leaderlab/lnd-timing";
import { OptionError } from "../messages/lab-error.ts";
import { defaultTtlSeconds } from "./lab-defaults.ts";
import type { LabOptions } from "./lab-options.ts";

/**
 * Reads `watchdog`, `handover`, and the TTL that depends on them. Throws an OptionError if a watchdog
 * cannot work.
 */
export function readWatchdogOptions(given: LabOptions, nodes: number) {
  const { watchdog: hasWatchdog = false, handover: hasHandover = false, dir, election } = given;
  // A stored lab may remember the other options, so `mergeStoredOptions` checks that case.
  if (dir === undefined) checkHandover(given);
  const ttlSeconds = Number(given.ttl ?? (hasWatchdog ? minWatchdogTtlSeconds : defaultTtlSeconds));
  if (!hasWatchdog) return { hasWatchdog, hasHandover, ttlSeconds };
  // A stored lab has its own number of nodes, so `mergeStoredOptions` checks that case.
  if (nodes < 2 && dir === undefined)
    throw new OptionError((spell) => `${spell("watchdog")} needs ${spell("nodes", 2)} or more`);
  if (election === false) {
    throw new OptionError(
      (spell) => `${spell("watchdog")} needs an election. Remove ${spell("election", false)}.`,
    );
  }
  if (ttlSeconds < minWatchdogTtlSeconds) {
    throw new OptionError(
      (spell) =>
        `${spell("watchdog")} can kill a healthy node whose TTL is ${ttlSeconds} s. Pass ${spell("ttl", `${minWatchdogTtlSeconds}s`)} or more.`,
    );
  }
  return { hasWatchdog, hasHandover, ttlSeconds };
}

/** Throws an OptionError if `handover` lacks the watchdog or the fence. */
export function checkHandover({ handover, watchdog, fence }: LabOptions): void {
  if (!handover || allowsHandover({ watchdog, fence })) return;
  throw new OptionError(
    (spell) =>
      `${spell("handover")} ${handoverRule.reason}. Pass ${spell("watchdog", true)} and ${spell("fence", true)} too.`,
  );
}

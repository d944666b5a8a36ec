import type { ApiUsage, ApiUse, UsageCounter } from "@leaderlab/lnd-lightning";
import type { RequestHistory } from "@leaderlab/rpc";

/**
 * The calls that a node received, and a report of which calls an lnd upgrade affects. Usage counts
 * include calls that the history has dropped because of its limits.
 */
export interface LndHistory extends RequestHistory {
  /**
   * Returns the methods, routes and request fields that clients used and that any lnd version has
   * deprecated or removed.
   */
  deprecated(): readonly ApiUse[];
  /** Like `deprecated`, but also includes what older versions lack or handle differently. */
  usage(): ApiUsage;
}

/** Combines the recorded calls with the usage counts. */
export function createLndHistory(recorded: RequestHistory, counter: UsageCounter): LndHistory {
  return {
    calls: recorded.calls.bind(recorded),
    get dropped() {
      return recorded.dropped;
    },
    clear() {
      recorded.clear();
      counter.clear();
    },
    deprecated: () =>
      counter.usage.uses.filter(({ versions }) => versions.deprecated ?? versions.removed),
    usage: () => counter.usage,
  };
}

import type { ApiUsage, ApiUse, UsageCounter } from "@leaderlab/lnd-lightning";
import type { RequestHistory } from "@leaderlab/rpc";

/** The calls of a node, and which of them an upgrade of lnd affects. The counts are not subject to the history's limits. */
export interface LndHistory extends RequestHistory {
  /** The methods, routes and request fields that clients used and that lnd has deprecated or removed, in any version. */
  deprecated(): readonly ApiUse[];
  /** The same, plus what older versions lack or answer differently. */
  usage(): ApiUsage;
}

/** Combines the recorded calls with the counts. */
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

import { parseDuration } from "@leaderlab/clock";
import { allowsHandover, handoverRule } from "@leaderlab/lnd-timing";
import { allowsWatchdog } from "./run-link.ts";
import type { Safeguards } from "./view/safeguards.ts";

/** The settings with which Simulation can replay its faults. */
export interface ReplaySettings extends Partial<Safeguards> {
  readonly ttl: string;
}

/** What each setting buys and what it costs. */
export const tradeOffs = {
  fence: {
    name: "Fence",
    gain: "Postgres serves only the node that opened it last, so an old leader can't write.",
    cost: "The data must be in Postgres, and a takeover can take seconds longer.",
  },
  watchdog: {
    name: "Watchdog",
    gain: "It kills a partitioned leader before its lease expires, so a partition causes no split brain.",
    cost: "A long etcd outage gets healthy nodes killed. A successor is elected no sooner.",
  },
  handover: {
    name: "Handover",
    gain: "If only lnd crashes (Kill), its watchdog revokes the lease, so nobody waits for it.",
    cost: "It needs the fence. A lost machine (Freeze) can't revoke its lease, so that wait remains.",
  },
  ttl: {
    name: "A longer lease",
    gain: "A partitioned leader has more time to exit before its successor starts.",
    cost: "Downtime is longer whenever the successor must wait for the lease.",
  },
} as const;

/** The safeguards in the order of their switches. The last one needs the others. */
export const safeguardNames = ["fence", "watchdog", "handover"] as const;

/** Applies a change. It also turns on what the change needs, and turns off what it rules out. */
export function changeSettings(
  settings: ReplaySettings,
  change: Partial<ReplaySettings>,
): Required<ReplaySettings> {
  const next = { ...settings, ...change, ...(change.handover && handoverRule.needs) };
  const fence = next.fence === true;
  const watchdog = next.watchdog === true && allowsWatchdog(next.ttl);
  const handover = next.handover === true && allowsHandover({ fence, watchdog });
  return { ttl: next.ttl, fence, watchdog, handover };
}

const nameList = new Intl.ListFormat("en-GB");

/**
 * Returns the title, bar labels and trade-off for a comparison of two runs. If several safeguards
 * were switched, the trade-off is that of one which was `active` in either run.
 */
export function describeChange(
  before: ReplaySettings,
  after: ReplaySettings,
  active: readonly (keyof Safeguards)[] = [],
) {
  const switched = safeguardNames.filter((name) => !before[name] !== !after[name]).reverse();
  const main = switched.find((name) => active.includes(name)) ?? switched[0] ?? "watchdog";
  const names = `the ${nameList.format(switched)}`;
  if (before.ttl === after.ttl) {
    const label = (settings: ReplaySettings) => (settings[main] ? "with" : "without");
    return {
      title: `The same faults ${label(after)} ${names}`,
      labels: [label(before), label(after)] as const,
      tradeOff: tradeOffs[main],
    };
  }
  const isLonger = (parseDuration(after.ttl) ?? 0) > (parseDuration(before.ttl) ?? 0);
  const label = ({ ttl }: ReplaySettings) => ttl.replace("s", " s lease");
  const loss = switched.length > 0 ? `, and without ${names}` : "";
  return {
    title: `The same faults with a ${isLonger ? "longer" : "shorter"} lease${loss}`,
    labels: [label(before), label(after)] as const,
    tradeOff: tradeOffs.ttl,
  };
}

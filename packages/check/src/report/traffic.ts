import type { ScenarioVerdict } from "../model/check-report.ts";
import { formatList } from "../model/format.ts";
import { isTrafficKind, protocolNames, trafficKinds } from "../model/requirement.ts";

/** Names the traffic that every proxy in the runs carried over each protocol, and what could not be tried. */
export function describeTraffic(scenarios: readonly ScenarioVerdict[]): readonly string[] {
  const all = scenarios.flatMap(({ demands, tolerated = [] }) => [...demands, ...tolerated]);
  return Object.entries(protocolNames).flatMap(([protocol, protocolName]) => {
    const own = all.filter((item) => item.protocol === protocol);
    const names = own
      .filter(({ id }) => own.every((other) => other.id !== id || other.holds))
      .flatMap(({ id }) => {
        if (id === "passes-macaroon") return "macaroons";
        if (id === "writes-once") return "a write whose response was lost";
        return isTrafficKind(id) ? trafficKinds[id] : [];
      });
    if (names.length === 0) return [];
    const carried = `Carried over ${protocolName}: ${formatList(names)}.`;
    const hasSkippedLostWrite =
      names.includes(trafficKinds.writes) && !own.some(({ id }) => id === "writes-once");
    const skipped = `Not checked over ${protocolName}: whether a write is repeated, because the write whose response was to be lost never reached a node.`;
    return hasSkippedLostWrite ? [carried, skipped] : carried;
  });
}

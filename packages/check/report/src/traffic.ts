import {
  formatList,
  isTrafficKind,
  protocolNames,
  type ScenarioVerdict,
  trafficKinds,
} from "@leaderlab/check-model";

const lostWrite = "a write whose response was lost";

/** Lists, for each protocol, the traffic that every proxy in the runs carried. */
function listTraffic(scenarios: readonly ScenarioVerdict[]) {
  const proxies = [...Map.groupBy(scenarios, ({ subject }) => subject).values()];
  return Object.entries(protocolNames).flatMap(([protocol, protocolName]) => {
    const lists = proxies.flatMap((runs) => listCarried(runs, protocol));
    const names = lists[0]?.filter((name) => lists.every((list) => list.includes(name))) ?? [];
    const hasUntriedWrite = names.includes(trafficKinds.writes) && !names.includes(lostWrite);
    return names.length === 0 ? [] : { protocolName, names, hasUntriedWrite };
  });
}

/** Names the traffic that every proxy in the runs carried over each protocol, and what could not be tried. */
export function describeTraffic(scenarios: readonly ScenarioVerdict[]): readonly string[] {
  return listTraffic(scenarios).flatMap(({ protocolName, names, hasUntriedWrite }) => {
    const carried = `Carried over ${protocolName}: ${formatList(names)}.`;
    const skipped = `Not checked over ${protocolName}: whether a write is repeated, because the proxy did not forward the test write.`;
    return hasUntriedWrite ? [carried, skipped] : carried;
  });
}

/** Counts the traffic that `describeTraffic` names. */
export function summarizeTraffic(scenarios: readonly ScenarioVerdict[]): readonly string[] {
  const counts = listTraffic(scenarios).map(
    ({ protocolName, names }) => `${names.length} over ${protocolName}`,
  );
  return counts.length === 0 ? [] : [`Kinds of traffic carried: ${formatList(counts)}.`];
}

/** Counts the protocols on which a repeated write could not be tried. */
export const countUntriedWrites = (scenarios: readonly ScenarioVerdict[]) =>
  listTraffic(scenarios).filter(({ hasUntriedWrite }) => hasUntriedWrite).length;

/** Returns the list of what one proxy carried, or no list if it does not serve the protocol. */
function listCarried(runs: readonly ScenarioVerdict[], protocol: string): readonly string[][] {
  const own = runs
    .flatMap(({ demands, tolerated = [] }) => [...demands, ...tolerated])
    .filter((item) => item.protocol === protocol);
  const names = own
    .filter(({ id }) => own.every((other) => other.id !== id || other.holds))
    .flatMap(({ id }) => {
      if (id === "passes-macaroon") return "macaroons";
      if (id === "writes-once") return lostWrite;
      return isTrafficKind(id) ? trafficKinds[id] : [];
    });
  return own.length === 0 ? [] : [names];
}

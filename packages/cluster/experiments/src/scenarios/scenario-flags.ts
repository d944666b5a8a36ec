import { hasChange, type LndRelease, parseLndRelease } from "@leaderlab/lnd-node/release";
import { predictionFlags } from "@leaderlab/lnd-timing";
import { formatLndVersion, type Scenario } from "./scenario.ts";

const versionFlag = "--sim.version=";

/** Returns the release that lnd flags select, or undefined if they select none. */
function findRelease(flags: readonly string[]): LndRelease | undefined {
  const flag = flags.findLast((candidate) => candidate.startsWith(versionFlag));
  return flag === undefined ? undefined : parseLndRelease(flag.slice(versionFlag.length));
}

/** Returns the lnd flags that a scenario sets for one of its nodes. */
export function scenarioFlags(scenario: Scenario, node: string): readonly string[] {
  const { healthCheck = {}, lnd = {}, lndVersion } = scenario;
  const version =
    typeof lndVersion === "object" ? (lndVersion[node] ?? lndVersion["*"]) : lndVersion;
  const flags = [
    ...(scenario.version === 1 ? [] : predictionFlags),
    ...(version === undefined ? [] : [versionFlag + formatLndVersion(version)]),
    ...(lnd["*"] ?? []),
    ...(lnd[node] ?? []),
  ];
  if (!hasChange(findRelease(flags), "leaderCheck")) return flags;
  const healthCheckFlags = Object.entries(healthCheck).map(
    ([field, value]) => `--healthcheck.leader.${field}=${value}`,
  );
  return [...healthCheckFlags, ...flags];
}

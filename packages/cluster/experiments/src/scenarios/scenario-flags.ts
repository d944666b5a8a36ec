import {
  hasChange,
  type LndRelease,
  latestRelease,
  parseLndRelease,
  replaceMaster,
} from "@leaderlab/lnd-node/release";
import { predictionFlags } from "@leaderlab/lnd-timing";
import { formatLndVersion, type Scenario } from "./scenario.ts";

const versionFlag = "--sim.version=";

/** Returns the release that lnd flags select. */
export function findRelease(flags: readonly string[]): LndRelease {
  const flag = flags.findLast((candidate) => candidate.startsWith(versionFlag));
  return parseLndRelease(flag?.slice(versionFlag.length) ?? "") ?? latestRelease;
}

/** Returns the default lnd version of scenario formats 1 and 2, or undefined for later formats. */
function getImpliedVersion({ version = 3 }: Scenario): string | undefined {
  return version < 3 ? "0.21.8" : undefined;
}

/** Returns the lnd flags that a scenario sets for one of its nodes. */
export function scenarioFlags(scenario: Scenario, node: string): readonly string[] {
  const { healthCheck = {}, lnd = {}, lndVersion } = scenario;
  const named = typeof lndVersion === "object" ? (lndVersion[node] ?? lndVersion["*"]) : lndVersion;
  const version = named ?? getImpliedVersion(scenario);
  const flags = [
    ...(scenario.version === 1 ? [] : predictionFlags),
    ...(version === undefined ? [] : [versionFlag + formatLndVersion(version)]),
    ...(lnd["*"] ?? []),
    ...(lnd[node] ?? []),
  ].map(replaceMaster);
  if (!hasChange(findRelease(flags), "leaderCheck")) return flags;
  const healthCheckFlags = Object.entries(healthCheck).map(
    ([field, value]) => `--healthcheck.leader.${field}=${value}`,
  );
  return [...healthCheckFlags, ...flags];
}

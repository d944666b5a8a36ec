import { latestRelease } from "@leaderlab/lnd-node/release";
import {
  assumesFence,
  electionOptions,
  grantedTtlMs,
  hasHandover,
  lndCosts,
  planTakeover,
  type TimingSettings,
} from "@leaderlab/lnd-timing";
import { type Scenario, type ScenarioStep, scenarioSchema } from "../scenarios/scenario.ts";
import { toSpan } from "./incident-steps.ts";
import { type SearchOptions, WorstCaseSearch } from "./worst-case-search.ts";

/** An incident whose steps begin once a leader serves. */
type IncidentScenario = Pick<Scenario, "scenario" | "title" | "nodes"> &
  Partial<Pick<Scenario, "etcdMembers" | "supervised" | "probes">> & {
    readonly steps: readonly ScenarioStep[];
  };

interface Options extends Pick<SearchOptions, "probes" | "triesInvoices"> {
  /** Whether the nodes take over in the shortest or the longest time of `settings.takeover`. */
  readonly takeoverEnd: "minMs" | "maxMs";
}

/**
 * Returns the search for an incident's worst run on nodes with these settings. `timing`, `check`
 * and the page all start here, so that they simulate the same nodes for one lnd.conf.
 */
export function searchSettings(
  settings: TimingSettings,
  incident: IncidentScenario,
  { takeoverEnd, ...options }: Options,
): WorstCaseSearch {
  const { takeover, etcdLatencyMs = 0 } = settings;
  const { lndVersion, kdfMs } = planTakeover(settings, takeoverEnd);
  const flags = [
    ...Object.entries(electionOptions(settings)).filter(([name]) =>
      name.startsWith("healthcheck."),
    ),
    ...(kdfMs === lndCosts.kdfMs ? [] : [["sim.kdf-time", toSpan(kdfMs)]]),
  ];
  const scenario = scenarioSchema.parse({
    // The flags and `takeover` set the startup time here.
    version: 1,
    ...incident,
    lndVersion: lndVersion ?? latestRelease.version,
    ttl: toSpan(grantedTtlMs(settings)),
    ...(settings.database === "postgres" && { database: "postgres" }),
    ...(assumesFence(settings) && { fence: true }),
    ...(settings.watchdog && { watchdog: true }),
    ...(hasHandover(settings) && { handover: true }),
    lnd: { "*": flags.map(([name, value]) => `--${name}=${value}`) },
    steps: [{ await: { kind: "state", state: "SERVER_ACTIVE" } }, ...incident.steps],
    expect: [],
  });
  return new WorstCaseSearch({
    scenario,
    etcdLatencyMs,
    takeover,
    abridgesStartup: true,
    ...options,
  });
}

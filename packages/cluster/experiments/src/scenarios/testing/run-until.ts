import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { latestRelease } from "@leaderlab/lnd-node/release";
import { scenarioSchema } from "../scenario.ts";
import { ScenarioRun, type ScenarioRunOptions } from "../scenario-run.ts";

/** Builds a two-node scenario, overridden by `fields`. */
export const buildScenario = (fields: object) =>
  scenarioSchema.parse({
    version: 1,
    lndVersion: latestRelease.version,
    scenario: "a",
    title: "a",
    nodes: 2,
    steps: [],
    expect: [],
    ...fields,
  });

/** Scenario fields that start only etcd. */
export const withoutLnd = { nodes: 1, startsNodes: false };

/** Runs a test scenario in memory until time `atMs`. */
export async function runUntil(
  atMs: number,
  fields: object,
  options: Partial<ScenarioRunOptions> = {},
) {
  const run = await ScenarioRun.start({ scenario: buildScenario(fields), seed: 1, ...options });
  await run.runTo(atMs);
  return run;
}

/** Returns the events of one kind. */
export function filterEvents<Kind extends TimelineEvent["kind"]>(
  { events }: { readonly events: readonly TimelineEvent[] },
  kind: Kind,
) {
  return events.filter((event): event is TimelineEvent & { kind: Kind } => event.kind === kind);
}

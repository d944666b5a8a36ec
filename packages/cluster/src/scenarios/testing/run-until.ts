import type { TimelineEvent } from "../../timeline/timeline-event.ts";
import { scenarioSchema } from "../scenario.ts";
import { ScenarioRun, type ScenarioRunOptions } from "../scenario-run.ts";

/** A scenario of two nodes, with these fields. */
export const scenarioOf = (fields: object) =>
  scenarioSchema.parse({ scenario: "a", title: "a", nodes: 2, steps: [], expect: [], ...fields });

/** The fields of a scenario in which only etcd runs. */
export const withoutLnd = { nodes: 1, startsNodes: false };

/** Runs such a scenario in memory, up to a time. */
export async function runUntil(
  atMs: number,
  fields: object,
  options: Partial<ScenarioRunOptions> = {},
) {
  const run = await ScenarioRun.start({ scenario: scenarioOf(fields), seed: 1, ...options });
  await run.runTo(atMs);
  return run;
}

/** The events of one kind. */
export function eventsOf<Kind extends TimelineEvent["kind"]>(
  { events }: { readonly events: readonly TimelineEvent[] },
  kind: Kind,
) {
  return events.filter((event): event is TimelineEvent & { kind: Kind } => event.kind === kind);
}

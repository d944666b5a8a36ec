import { startCluster, type TimelineEvent } from "@leaderlab/cluster-core";
import { runScenario, type ScenarioOutcome, scenarioCluster } from "@leaderlab/experiments";
import { type ParsedScenario, walletStates } from "@leaderlab/experiments/scenarios";
import type { RecordedEvent, Run } from "./recordings.ts";

/** An incident begins this long after the leader's SERVER_ACTIVE, unless it starts the nodes itself. */
const phaseMs = 3000;

/** Runs an incident in memory, and returns its outcome and its events in the recordings' format. */
export async function predict(
  scenario: ParsedScenario,
  seed: number,
): Promise<{ readonly run: Run; readonly outcome: ScenarioOutcome }> {
  await using cluster = await startCluster({
    runtime: "memory",
    seed,
    ...scenarioCluster(scenario),
  });
  const readyMs = cluster.clock.now();
  const outcome = await runScenario(scenario, cluster);
  const states = walletStates(cluster.nodes);
  const endMs = cluster.clock.now();
  const endSeq = cluster.timeline.events.at(-1)?.seq ?? 0;

  // Each recording ends with one call to every node that serves.
  const finalCalls = Object.keys(states)
    .filter((node) => states[node] === "SERVER_ACTIVE")
    .map((node) => ({ call: { node, method: "AddInvoice", deadline: "8s" } }) as const);
  await runScenario(
    { ...scenario, supervised: false, steps: [...finalCalls, { after: "9s" }] },
    cluster,
  );

  const { events } = cluster.timeline;
  const awaitsLeader = scenario.steps.some((step) => step.await?.["state"] === "SERVER_ACTIVE");
  const serving = events.find((event) => event.kind === "state" && event.state === "SERVER_ACTIVE");
  const startMs = awaitsLeader ? (serving?.atMs ?? Number.NaN) + phaseMs : readyMs;
  const toSeconds = (atMs: number) => Math.round((atMs - startMs) / 100) / 10;
  const run = events
    .filter(({ seq, kind }) => seq <= endSeq || kind === "callEnded")
    .flatMap((event) => toRecorded(event, toSeconds))
    .filter(({ t }) => t >= 0)
    .concat({ t: toSeconds(endMs), kind: "end", states })
    .toSorted((a, b) => a.t - b.t);
  return { run, outcome };
}

function toRecorded(event: TimelineEvent, toSeconds: (atMs: number) => number): RecordedEvent[] {
  const t = toSeconds(event.atMs);
  switch (event.kind) {
    case "elected":
    case "leadershipLost":
    case "state":
    case "exited":
      return [{ ...event, t }];
    case "killed":
      return [{ t, kind: "exited", node: event.node, code: 137 }];
    case "callEnded": {
      const { node, method, code, atMs, tookMs } = event;
      const result = code === "OK" ? "ok" : code;
      return [{ t: toSeconds(atMs - tookMs), kind: "call", node, method, result }];
    }
    default:
      return [];
  }
}

import { once } from "node:events";
import { createRealClock } from "@leaderlab/clock/real";
import { withDeadline } from "@leaderlab/election";
import type { Incident } from "./incident.ts";
import type { MemberCluster } from "./member-cluster.ts";
import { type Fact, Scene } from "./scene.ts";
import { startMembers } from "./start-members.ts";

/** An incident that hangs is reported by name, well before the whole suite times out. */
const incidentTimeoutMs = 120_000;

/** The result of checking one fact. */
export interface Finding {
  readonly sentence: string;
  /** The error if the check failed, or undefined if it passed. */
  readonly problem: unknown;
}

/** Runs an incident once, on a new cluster. */
export async function playIncident(incident: Incident, signal: AbortSignal): Promise<Finding[]> {
  await using cluster = await startNext(incident, signal);
  using scene = new Scene(cluster);
  const play = (deadline: AbortSignal) =>
    Promise.race([
      incident.play(scene),
      once(deadline, "abort").then(() => deadline.throwIfAborted()),
    ]);
  await withDeadline(createRealClock(), incidentTimeoutMs, play).catch((error) => {
    scene.check("it can be played to its end", Promise.reject(error));
  });
  return await Promise.all(scene.facts.map(lookAt));
}

async function lookAt({ sentence, check }: Fact): Promise<Finding> {
  try {
    await check;
    return { sentence, problem: undefined };
  } catch (problem) {
    return { sentence, problem };
  }
}

let lastStart: Promise<unknown> = Promise.resolve();

/**
 * Starts clusters one at a time. Startup is CPU-heavy, and would make other members miss
 * heartbeats.
 */
function startNext(incident: Incident, signal: AbortSignal): Promise<MemberCluster> {
  const started = lastStart.then(async () => {
    const cluster = await startMembers(signal, incident);
    using scene = new Scene(cluster);
    await scene.roles();
    return cluster;
  });
  lastStart = started.catch(() => {});
  return started;
}
